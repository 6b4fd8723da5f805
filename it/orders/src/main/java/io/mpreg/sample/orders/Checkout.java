package io.mpreg.sample.orders;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Retry;
import io.mpreg.api.workflow.WorkflowStatus;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** The saga of an order: reserve, charge, ship. If a step fails, the earlier ones are undone. */
@ApplicationScoped
public class Checkout {

    private static final String ENDED = "order-desk-checkouts";

    @Inject MpregClient mpreg;
    @Inject OrderDesk desk;
    @Inject Bookings bookings;

    /** Places an order and starts its saga, under the order's id. The two commit together. */
    @Transactional
    public PlacedOrder start(CheckoutForm form) {
        PlacedOrder order = desk.place(form.order());

        Command reserve =
                Command.of("reserve", "order-desk.reserve", order)
                        .compensate("order-desk.release", order);
        Command charge =
                Command.of("charge", "order-desk.charge", order, form.card())
                        .retry(Retry.attempts(5))
                        .compensate("order-desk.refund", order, Ref.to("charge"));
        Command ship =
                Command.of("ship", "order-desk.ship", order, form.address())
                        .delay(Duration.ofSeconds(1))
                        .retry(
                                Retry.attempts(3)
                                        .backoff(Duration.ofMillis(400))
                                        .on(IOException.class));

        mpreg.rpc()
                .submit(
                        RpcRequest.inOrder(reserve, charge, ship)
                                .requestId(order.id())
                                .onEnd(EndTarget.queue(ENDED)));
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

    /** Returns the state of an order's saga and of its steps. */
    public Optional<WorkflowStatus> status(String order) {
        return mpreg.rpc().status(order);
    }
}
