package shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.UUID;

/** Its table is in META-INF/schema.sql. */
@Entity
public class Invoice {
    @Id String id = UUID.randomUUID().toString();
    int orderId;
    String article = "";
    int quantity;

    protected Invoice() {}

    Invoice(Order order) {
        orderId = order.id();
        article = order.article();
        quantity = order.quantity();
    }
}
