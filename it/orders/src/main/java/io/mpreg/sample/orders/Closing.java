package io.mpreg.sample.orders;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.UUID;

/** The stored figures of one day. */
@Entity
@Table(name = "closings")
public class Closing {

    @Id private String id = "";

    @Column(name = "due_at")
    private long dueAt;

    @Column(name = "order_count")
    private long orders;

    private long cents;

    /** Creates an empty closing for JPA. */
    protected Closing() {}

    Closing(long dueAt, long orders, long cents) {
        this.id = UUID.randomUUID().toString();
        this.dueAt = dueAt;
        this.orders = orders;
        this.cents = cents;
    }

    ClosedDay figures() {
        return new ClosedDay(id, dueAt, orders, cents);
    }
}
