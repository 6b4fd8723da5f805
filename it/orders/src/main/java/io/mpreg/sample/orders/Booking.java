package io.mpreg.sample.orders;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A stored event of an order, such as its payment. */
@Entity
@Table(name = "bookings")
@SuppressWarnings("UnusedVariable") // the fields are for those who read the table
public class Booking {

    @Id private String id = "";

    @Column(name = "order_id")
    private String orderId = "";

    private String kind = "";

    /** Creates an empty booking for JPA. */
    protected Booking() {}

    Booking(String id, String orderId, String kind) {
        this.id = id;
        this.orderId = orderId;
        this.kind = kind;
    }
}
