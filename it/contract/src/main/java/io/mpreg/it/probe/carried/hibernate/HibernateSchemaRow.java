package io.mpreg.it.probe.carried.hibernate;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** An invoice in its tenant's schema. */
@Entity
@Table(name = "own_invoices")
public class HibernateSchemaRow {
    @Id String text = "";

    protected HibernateSchemaRow() {}

    HibernateSchemaRow(String text) {
        this.text = text;
    }
}
