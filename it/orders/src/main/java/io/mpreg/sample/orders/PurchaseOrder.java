package io.mpreg.sample.orders;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.UUID;

/** A stored order. */
@Entity
@Table(name = "orders")
public class PurchaseOrder {

    @Id private String id = "";
    private String customer = "";
    private String article = "";
    private long cents;

    @Column(name = "placed_at")
    @SuppressWarnings("UnusedVariable") // read by queries
    private long placedAt;

    /** Creates an empty order for JPA. */
    protected PurchaseOrder() {}

    PurchaseOrder(OrderForm form) {
        id = UUID.randomUUID().toString();
        customer = form.customer();
        article = form.article();
        cents = form.cents();
        placedAt = System.currentTimeMillis();
    }

    PlacedOrder placed() {
        return new PlacedOrder(id, customer, article, cents);
    }
}
