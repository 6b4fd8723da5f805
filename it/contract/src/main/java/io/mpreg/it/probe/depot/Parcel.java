package io.mpreg.it.probe.depot;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A parcel, with the number of its scans. */
@Entity
@Table(name = "parcels")
@SuppressWarnings("UnusedVariable") // JPA reads the fields
public class Parcel {
    @Id private String id = "";
    private int scans;

    protected Parcel() {}

    public void scanned() {
        scans++;
    }
}
