package io.mpreg.sample.orders;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.UUID;

/** A stored invoice. */
@Entity
@Table(name = "invoices")
@SuppressWarnings("UnusedVariable") // the fields are read by queries
public class Invoice {

    @Id private String id = "";

    @Column(name = "order_id")
    private String orderId = "";

    private long cents;

    @Column(name = "written_at")
    private Long writtenAt = 0L; // boxed, so that an outer join can yield null

    /** Creates an empty invoice for JPA. */
    protected Invoice() {}

    Invoice(PlacedOrder order) {
        id = UUID.randomUUID().toString();
        orderId = order.id();
        cents = order.cents();
        writtenAt = System.currentTimeMillis();
    }
}
