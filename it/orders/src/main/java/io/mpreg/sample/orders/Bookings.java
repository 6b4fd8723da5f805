package io.mpreg.sample.orders;

import io.mpreg.api.MpregClient;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

/** The record of what has happened to each order in its {@link Checkout}. */
@ApplicationScoped
public class Bookings {

    @PersistenceContext EntityManager database;
    @Inject MpregClient mpreg;

    /** Stores an event of an order and publishes it, unless its key has been booked before. */
    @Transactional
    public void book(String key, String orderId, String event) {
        if (database.find(Booking.class, key) == null) {
            database.persist(new Booking(key, orderId, event));
            PlacedOrder order = database.find(PurchaseOrder.class, orderId).placed();
            mpreg.topics().publish("order-desk." + event, order);
        }
    }
}
