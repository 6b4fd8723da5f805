package io.mpreg.it.probe.transactions;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PostPersist;
import jakarta.persistence.Table;
import java.util.UUID;

/** A database row. Labels are not unique, so repeated work shows. */
@Entity(name = "ProbeRow")
@Table(name = "probe_rows")
@SuppressWarnings("UnusedVariable") // JPA reads the fields
public class Row {
    @Id private String id = UUID.randomUUID().toString();
    private String label = "";

    private transient Runnable onInsert = () -> {};

    protected Row() {}

    Row(String label) {
        this.label = label;
    }

    Row(String label, Runnable onInsert) {
        this(label);
        this.onInsert = onInsert;
    }

    void relabel(String text) {
        label = text;
    }

    @PostPersist
    void inserted() {
        onInsert.run();
    }
}
