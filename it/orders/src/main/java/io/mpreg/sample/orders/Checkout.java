package io.mpreg.sample.orders;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Input;
import io.mpreg.api.workflow.Retry;
import io.mpreg.api.workflow.Signal;
import io.mpreg.api.workflow.Step;
import io.mpreg.api.workflow.WorkflowStatus;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.Optional;

/** The saga of an order: reserve, charge, ship. If a step refuses, the earlier ones are undone. */
@ApplicationScoped
public class Checkout {

    private static final String ENDED = "order-desk-checkouts";
    private static final Signal<String> PAID = Signal.of("paid", String.class);

    @Inject MpregClient mpreg;
    @Inject @MpregService Fulfilment steps;
    @Inject OrderDesk desk;
    @Inject Bookings bookings;

    /** Places an order and starts its saga, under the order's id. The two commit together. */
    @Transactional
    public PlacedOrder start(CheckoutForm form) {
        PlacedOrder order = desk.place(form.order());

        Flow flow = mpreg.workflows().define("checkout", order.id());
        flow.run(steps::reserve, order).undo(steps::release, order);
        Step<Payment> payment = flow.call(steps::charge, order, form.card());
        payment.undo(steps::refund, Input.of(order), payment.field(Payment::id));
        flow.await(PAID, Duration.ofDays(3)).when(payment.field(Payment::pending), true);
        flow.run(steps::ship, order, form.address())
                .delay(Duration.ofSeconds(1))
                .retry(Retry.attempts(3).backoff(Duration.ofMillis(400)).on("NoCarrier"));
        flow.onEnd(EndTarget.queue(ENDED)).start();
        return order;
    }

    /**
     * Books the end of a saga, which comes once, whatever has restarted meanwhile. A credit note
     * offsets the invoice of a cancelled order.
     */
    @MpregConsumer(queue = ENDED)
    @Transactional
    public void ended(RpcResult result) {
        String order = result.requestId();
        bookings.book(order, order, result.succeeded() ? "completed" : "cancelled");
        if (!result.succeeded()) {
            bookings.book("credit note for " + order, order, "credited");
        }
    }

    /** Books the money of a bank transfer, and lets its checkout go on with the same commit. */
    @Transactional
    public void paid(String order) {
        bookings.book("transfer for " + order, order, "paid");
        mpreg.workflows().signal(order, PAID, "bank transfer");
    }

    /** Returns the state of an order's saga and of its steps. */
    public Optional<WorkflowStatus> status(String order) {
        return mpreg.rpc().status(order);
    }
}
