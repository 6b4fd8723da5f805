package io.mpreg.it.probe.ejbmodule;

import io.mpreg.api.MpregClient;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PostPersist;
import jakarta.persistence.Table;
import java.util.UUID;

/** A row that sends when the commit flushes it. */
@Entity
@Table(name = "probe_rows")
public class SendingRow {

    @SuppressWarnings("UnusedVariable") // JPA reads it
    @Id
    private String id = UUID.randomUUID().toString();

    private String label = "";

    protected SendingRow() {}

    SendingRow(String label) {
        this.label = label;
    }

    @PostPersist
    void written() {
        CDI.current().select(MpregClient.class).get().queues().send(label, "flushed");
    }

    String label() {
        return label;
    }
}
