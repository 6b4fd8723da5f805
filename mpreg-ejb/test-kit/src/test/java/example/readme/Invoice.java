package example.readme;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;

@Entity
class Invoice {
    @Id @GeneratedValue long id;
    int orderId;

    Invoice() {}

    Invoice(Order order) {
        orderId = order.id;
    }
}
