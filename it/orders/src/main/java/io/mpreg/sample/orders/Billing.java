package io.mpreg.sample.orders;

import io.mpreg.api.Sender;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.topic.MpregTopic;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

/** The consumer: writes an invoice for each order. */
@ApplicationScoped
public class Billing {

    static final String QUEUE = "order-desk-invoices";

    @PersistenceContext EntityManager database;

    @Inject
    @MpregTopic("order-desk.invoiced")
    Sender<PlacedOrder> invoiced;

    /**
     * Writes an invoice. It needs no check for duplicates: the inbox records the message in the
     * same transaction.
     */
    @MpregConsumer(queue = QUEUE, concurrency = 4)
    @Transactional
    public void invoice(PlacedOrder order) {
        database.persist(new Invoice(order));
        invoiced.send(order);
    }
}
