package io.mpreg.sample.orders;

import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.rpc.CurrentCall;
import io.mpreg.api.rpc.MpregProvider;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

/**
 * The functions of the {@link Checkout}. They stand for a warehouse, a bank and a carrier, which
 * could as well be other applications on other nodes.
 *
 * <p>With the outbox, each takes effect once in the database. A real bank or carrier could be
 * called twice, and would get the idempotency key, which is the same for all tries of a step.
 */
@ApplicationScoped
@Transactional
@MpregProvider
public class CheckoutSteps implements Fulfilment {

    @Inject Bookings bookings;

    @Override
    public void reserve(PlacedOrder order) {
        bookings.book(key(), order.id(), "reserved");
    }

    @Override
    public void release(PlacedOrder order) {
        bookings.book(key(), order.id(), "released");
    }

    /** Returns the id of the payment. A refusal is an answer, so it is not tried again. */
    @Override
    public Payment charge(PlacedOrder order, String card) {
        if (card.equals("expired")) {
            throw new MpregRefusalException("CardDeclined", "The card has expired.");
        }
        bookings.book(key(), order.id(), "charged");
        return new Payment(key(), card.equals("transfer"));
    }

    /** Books under the payment's id, so that no payment is refunded twice. */
    @Override
    public void refund(PlacedOrder order, String payment) {
        bookings.book("refund of " + payment, order.id(), "refunded");
    }

    /** Hands the order to the carrier. The checkout tries this refusal again before it gives up. */
    @Override
    public void ship(PlacedOrder order, String address) {
        if (address.equals("Atlantis")) {
            throw new MpregRefusalException("NoCarrier", "The carrier does not answer.");
        }
        bookings.book(key(), order.id(), "shipped");
    }

    private static String key() {
        return CurrentCall.context().idempotencyKey();
    }
}
