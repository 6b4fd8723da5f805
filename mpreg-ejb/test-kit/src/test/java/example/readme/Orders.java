package example.readme;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Sender;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregQueue;
import io.mpreg.api.topic.Publication;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

@ApplicationScoped
public class Orders {
    @PersistenceContext EntityManager database;
    @Inject MpregClient mpreg;

    @Inject
    @MpregQueue("invoices")
    Sender<Order> invoices;

    @Transactional
    public void place(Order order) {
        database.persist(order);
        invoices.send(order); // sent if, and only if, the order commits
    }

    @MpregConsumer(queue = "invoices") // commits once for each order, on any node
    public void bill(Order order) {
        database.persist(new Invoice(order));
        Publication billed = Publication.on("orders.billed").payload(order);
        mpreg.topics().publish(billed.guarantee(Guarantee.AT_LEAST_ONCE)); // in the same commit
    }
}
