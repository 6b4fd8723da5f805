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
public class EclipseLinkColumnRow {
    @Id String text = "";

    protected EclipseLinkColumnRow() {}

    EclipseLinkColumnRow(String text) {
        this.text = text;
    }
}
