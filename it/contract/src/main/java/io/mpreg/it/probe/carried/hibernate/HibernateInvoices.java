package io.mpreg.it.probe.carried.hibernate;

import io.mpreg.it.probe.carried.Invoices;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** The invoices with Hibernate. */
@ApplicationScoped
public class HibernateInvoices implements Invoices {
    @PersistenceContext(unitName = "column")
    EntityManager byColumn;

    @PersistenceContext(unitName = "schema")
    EntityManager bySchema;

    @Override
    public void add(String text) {
        byColumn.persist(new HibernateColumnRow(text));
        bySchema.persist(new HibernateSchemaRow(text));
    }

    @Override
    public String count() {
        return byColumn.createQuery("SELECT COUNT(i) FROM HibernateColumnRow i").getSingleResult()
                + " and "
                + bySchema.createQuery("SELECT COUNT(i) FROM HibernateSchemaRow i")
                        .getSingleResult();
    }
}
