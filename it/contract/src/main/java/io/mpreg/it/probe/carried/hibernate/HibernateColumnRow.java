package io.mpreg.it.probe.carried.hibernate;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.hibernate.annotations.TenantId;
import org.jspecify.annotations.Nullable;

/** An invoice in the table of all tenants. */
@Entity
@Table(name = "invoices", schema = "PUBLIC")
public class HibernateColumnRow {
    @Id String text = "";

    @TenantId @Nullable String tenant;

    protected HibernateColumnRow() {}

    HibernateColumnRow(String text) {
        this.text = text;
    }
}
