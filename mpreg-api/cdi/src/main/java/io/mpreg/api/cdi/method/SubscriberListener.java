package io.mpreg.api.cdi.method;

import io.mpreg.api.Message;
import io.mpreg.api.cdi.bean.BeanInvoker;
import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.cdi.carrier.ReceiverValues;
import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.receiver.SubscriberCalls;
import io.mpreg.api.cdi.security.Callers;
import io.mpreg.api.cdi.transaction.InboxShare;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.wire.topic.KeptListener;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The listener of a subscriber method. Where the edition says so, a guaranteed message of a
 * persistent name is done only when the method's work has ended, as a consumer's is.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
record SubscriberListener(
        SubscriberMethod method,
        SubscriptionSpec spec,
        BeanInvoker invoker,
        CallsInFlight running,
        NodeTracker node,
        SubscriberCalls calls,
        SubscriberSeat seat,
        ReceiverValues values)
        implements KeptListener<Object> {

    @Override
    public void onMessage(Message<Object> message) throws Exception {
        // Nobody can give the node's own events a guarantee.
        if (spec.shared() && !message.topic().startsWith("mpreg.")) {
            method.transaction().warnOfPlainPublication();
        }
        deliver(message, () -> begin(arguments(message)));
    }

    @Override
    public void onKept(Message<Object> message) throws Exception {
        deliver(
                message,
                () -> {
                    if (spec.shared() && method.transaction().applies()) {
                        return callInTransaction(message);
                    }
                    return spec.persistent() && settings().edition().has(EditionOption.LONG_RETRIES)
                            ? callApart(arguments(message))
                            : begin(arguments(message));
                });
    }

    @Override
    public boolean isFinal(Throwable failure) {
        return method.finalFailures().includes(failure, settings().edition());
    }

    private void deliver(Message<Object> message, Callable<?> call) throws Exception {
        calls.deliver(
                message.id(),
                () -> {
                    invoker.hold().await();
                    Callers callers = node.callers();
                    return method.guard()
                            .call(
                                    method.guard().admit(message.headers(), callers),
                                    callers,
                                    values.around(message, call));
                });
    }

    @SuppressWarnings("try") // the place only needs closing
    private @Nullable Object callInTransaction(Message<Object> message) throws Exception {
        String name = spec.durable().orElseThrow();
        Callable<?> transaction =
                () ->
                        method.transaction()
                                .run(
                                        name,
                                        message.id(),
                                        message.headers(),
                                        settings().maxRunTime(),
                                        cause -> seat.vacate(),
                                        () -> callAndWait(arguments(message)));
        try (InboxShare.Place place = method.transaction().awaitPlace(1, running::isStopping)) {
            return seat.call(() -> invoker.inContext(transaction));
        }
    }

    private @Nullable Object callApart(@Nullable Object[] arguments) throws Exception {
        if (!method.transaction().needsObserver()) {
            return callAndWait(arguments);
        }
        ObservedEnd end =
                new ObservedEnd(
                        method.observed(),
                        method.signature().method(),
                        method.transaction().leavesThread(),
                        node.application().threads(),
                        settings().maxRunTime());
        return calls.awaitEnd(end.of(arguments, () -> callAndWait(arguments)));
    }

    private @Nullable Object callAndWait(@Nullable Object[] arguments) throws Exception {
        return calls.awaitEnd(invoker.call(arguments));
    }

    /** Calls the method, and returns the stage or future of the work that goes on. */
    private @Nullable Object begin(@Nullable Object[] arguments) throws Exception {
        Object result =
                method.admittedLater() ? callUntilAdmitted(arguments) : invoker.call(arguments);
        if (result instanceof CompletionStage<?> stage) {
            node.host().subscriberReturned(method.signature().method(), stage);
        }
        return result;
    }

    private @Nullable Object callUntilAdmitted(@Nullable Object[] arguments) throws Exception {
        ObservedCalls.Call call = method.observed().expect(method.signature().method(), arguments);
        try {
            Object result = invoker.call(arguments);
            calls.awaitAdmission(call.ended(), result);
            return result;
        } finally {
            call.withdraw();
        }
    }

    private @Nullable Object[] arguments(Message<Object> message) {
        return new @Nullable Object[] {
            method.signature().payloads().get(0).whole() ? message : message.body()
        };
    }

    private ApplicationSettings settings() {
        return node.application().settings();
    }
}
