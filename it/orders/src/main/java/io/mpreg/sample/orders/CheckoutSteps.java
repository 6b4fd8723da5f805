package io.mpreg.sample.orders;

import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.io.IOException;

/**
 * The functions of the {@link Checkout}. They stand for a warehouse, a bank and a carrier, which
 * could as well be other applications on other nodes.
 *
 * <p>After a crash a step can be called again. So each one books under its idempotency key, which
 * is the same for all calls of a step.
 */
@ApplicationScoped
@Transactional
public class CheckoutSteps {

    @Inject Bookings bookings;

    @MpregFunction("order-desk.reserve")
    public void reserve(PlacedOrder order, RpcContext call) {
        bookings.book(call.idempotencyKey(), order.id(), "reserved");
    }

    @MpregFunction("order-desk.release")
    public void release(PlacedOrder order, RpcContext call) {
        bookings.book(call.idempotencyKey(), order.id(), "released");
    }

    /** Returns the id of the payment. A refusal is an answer, so it is not tried again. */
    @MpregFunction("order-desk.charge")
    public Payment charge(PlacedOrder order, String card, RpcContext call) {
        if (card.equals("expired")) {
            throw new MpregRefusalException("CardDeclined", "The card has expired.");
        }
        bookings.book(call.idempotencyKey(), order.id(), "charged");
        return new Payment(call.idempotencyKey(), card.equals("transfer"));
    }

    /** Books under the payment's id, so that no payment is refunded twice. */
    @MpregFunction("order-desk.refund")
    public void refund(PlacedOrder order, String payment) {
        bookings.book("refund of " + payment, order.id(), "refunded");
    }

    /** Hands the order to the carrier. An {@code IOException} is tried again. */
    @MpregFunction("order-desk.ship")
    public void ship(PlacedOrder order, String address, RpcContext call) throws IOException {
        if (address.equals("Atlantis")) {
            throw new IOException("The carrier does not answer.");
        }
        bookings.book(call.idempotencyKey(), order.id(), "shipped");
    }
}
