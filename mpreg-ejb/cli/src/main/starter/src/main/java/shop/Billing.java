package shop;

import io.mpreg.api.queue.MpregConsumer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

@ApplicationScoped
public class Billing {
    @PersistenceContext EntityManager database;

    @MpregConsumer(queue = "orders")
    public void bill(Order order) {
        database.persist(new Invoice(order));
        System.getLogger("billing").log(System.Logger.Level.INFO, "Billed order " + order.id());
    }
}
