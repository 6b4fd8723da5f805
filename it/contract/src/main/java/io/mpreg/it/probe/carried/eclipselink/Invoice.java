package io.mpreg.it.probe.carried.eclipselink;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.eclipse.persistence.annotations.Multitenant;
import org.eclipse.persistence.annotations.TenantDiscriminatorColumn;

/** An invoice in the table of all tenants. */
@Entity
@Table(name = "invoices")
@Multitenant
@TenantDiscriminatorColumn(name = "tenant")
public class Invoice {
    @Id String text = "";

    protected Invoice() {}

    Invoice(String text) {
        this.text = text;
    }
}
