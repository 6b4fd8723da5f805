package io.mpreg.sample.orders;

import io.mpreg.api.Sender;
import io.mpreg.api.queue.MpregQueue;
import io.mpreg.api.topic.MpregTopic;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

/** The producer: stores orders and hands them to {@link Billing}. */
@ApplicationScoped
public class OrderDesk {

    private static final long CREDIT_LIMIT_CENTS = 100_000;

    @PersistenceContext EntityManager database;

    @Inject
    @MpregQueue(Billing.QUEUE)
    Sender<PlacedOrder> billing;

    @Inject
    @MpregTopic("order-desk.placed")
    Sender<PlacedOrder> news;

    /**
     * Places an order. The row, the queue message and the publication take effect together.
     *
     * @throws OrderDeclinedException if the total exceeds the credit limit
     */
    @Transactional
    public PlacedOrder place(OrderForm form) {
        PurchaseOrder order = new PurchaseOrder(form);
        database.persist(order);

        PlacedOrder placed = order.placed();
        billing.send(placed);
        news.send(placed);

        // Checked last to show that a rollback takes back both messages.
        if (placed.cents() > CREDIT_LIMIT_CENTS) {
            throw new OrderDeclinedException("The total exceeds the credit limit.");
        }
        return placed;
    }
}
