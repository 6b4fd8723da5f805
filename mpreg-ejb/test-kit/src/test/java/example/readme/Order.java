package example.readme;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity(name = "PlacedOrder")
public class Order {
    @Id public int id;

    static Order of(int id) {
        Order order = new Order();
        order.id = id;
        return order;
    }
}
