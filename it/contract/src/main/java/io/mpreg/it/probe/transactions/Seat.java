package io.mpreg.it.probe.transactions;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.jspecify.annotations.Nullable;

/**
 * A part of a ticket, which every provider inserts only at the flush. Its id is null until then.
 */
@Entity(name = "ProbeSeat")
@Table(name = "probe_seats")
public class Seat {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private @Nullable Long id;

    private int place;

    public @Nullable Long getId() {
        return id;
    }

    public int getPlace() {
        return place;
    }
}
