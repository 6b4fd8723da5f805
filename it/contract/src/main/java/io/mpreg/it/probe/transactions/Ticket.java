package io.mpreg.it.probe.transactions;

import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Table;
import java.util.ArrayList;
import java.util.List;

/** An entity whose id the database generates, and that has the id 0 until then. */
@Entity(name = "ProbeTicket")
@Table(name = "probe_tickets")
public class Ticket {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private long id;

    private String label = "new";

    @OneToMany(cascade = CascadeType.ALL)
    @JoinColumn(name = "ticket")
    private List<Seat> seats = new ArrayList<>();

    public long getId() {
        return id;
    }

    public String getLabel() {
        return label;
    }

    public List<Seat> getSeats() {
        return seats;
    }

    void relabel(String text) {
        label = text;
    }
}
