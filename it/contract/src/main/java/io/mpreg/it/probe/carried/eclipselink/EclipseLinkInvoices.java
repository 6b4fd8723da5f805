package io.mpreg.it.probe.carried.eclipselink;

import io.mpreg.it.probe.carried.Invoices;
import io.mpreg.it.probe.carried.Tenant;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** The invoices with EclipseLink. */
@ApplicationScoped
public class EclipseLinkInvoices implements Invoices {
    @PersistenceContext(unitName = "column")
    EntityManager byColumn;

    @PersistenceContext(unitName = "schema")
    EntityManager bySchema;

    @Inject Tenant tenant;

    @Override
    public void add(String text) {
        ofTenant(byColumn).persist(new EclipseLinkColumnRow(text));
        ofTenant(bySchema).persist(new EclipseLinkSchemaRow(text));
    }

    @Override
    public String count() {
        return ofTenant(byColumn)
                        .createQuery("SELECT COUNT(i) FROM EclipseLinkColumnRow i")
                        .getSingleResult()
                + " and "
                + ofTenant(bySchema)
                        .createQuery("SELECT COUNT(i) FROM EclipseLinkSchemaRow i")
                        .getSingleResult();
    }

    private EntityManager ofTenant(EntityManager database) {
        database.setProperty("eclipselink.tenant-id", tenant.id().orElseThrow());
        return database;
    }
}
