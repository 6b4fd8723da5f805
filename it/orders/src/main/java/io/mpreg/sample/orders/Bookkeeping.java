package io.mpreg.sample.orders;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.List;

/** The queries that compare orders with invoices. */
@ApplicationScoped
public class Bookkeeping {

    private static final int LATEST = 12;

    @PersistenceContext EntityManager database;

    /** Counts orders and invoices, and lists the newest orders. */
    @Transactional
    public Summary summary() {
        long invoices = count("select count(i) from Invoice i");
        long orders = count("select count(o) from PurchaseOrder o");
        long duplicates = count("select count(i) - count(distinct i.orderId) from Invoice i");
        long orphans =
                count(
                        """
                        select count(i) from Invoice i
                        where not exists (select o from PurchaseOrder o where o.id = i.orderId)
                        """);
        return new Summary(orders, invoices, duplicates, orphans, latest());
    }

    private List<OrderStatus> latest() {
        String query =
                """
                select new io.mpreg.sample.orders.OrderStatus(
                    o.id, o.customer, o.article, o.cents, o.placedAt, i.writtenAt)
                from PurchaseOrder o left join Invoice i on i.orderId = o.id
                order by o.placedAt desc
                """;
        return database.createQuery(query, OrderStatus.class).setMaxResults(LATEST).getResultList();
    }

    private long count(String query) {
        return database.createQuery(query, Number.class).getSingleResult().longValue();
    }
}
