package io.mpreg.it.probe.carried.eclipselink;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.eclipse.persistence.annotations.Multitenant;
import org.eclipse.persistence.annotations.MultitenantType;
import org.eclipse.persistence.annotations.TenantTableDiscriminator;
import org.eclipse.persistence.annotations.TenantTableDiscriminatorType;

/** An invoice in its tenant's schema. */
@Entity
@Table(name = "own_invoices")
@Multitenant(MultitenantType.TABLE_PER_TENANT)
@TenantTableDiscriminator(type = TenantTableDiscriminatorType.SCHEMA)
public class EclipseLinkSchemaRow {
    @Id String text = "";

    protected EclipseLinkSchemaRow() {}

    EclipseLinkSchemaRow(String text) {
        this.text = text;
    }
}
