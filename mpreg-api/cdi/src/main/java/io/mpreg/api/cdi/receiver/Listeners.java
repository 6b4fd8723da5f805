package io.mpreg.api.cdi.receiver;

import io.mpreg.api.Message;
import io.mpreg.api.Registration;
import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.cdi.carrier.Carriers;
import io.mpreg.api.cdi.carrier.ReceiverValues;
import io.mpreg.api.cdi.definition.CallSite;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.cdi.node.TrackedRegistration.Registrar;
import io.mpreg.api.cdi.transaction.ApplicationTransactions;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.topic.MessageListener;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.client.Receiver;
import io.mpreg.wire.topic.KeptListener;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The code that an application registers through its injected client. Each listener is a receiver
 * with the name of the method that has registered it, and waits out the same trouble as an
 * annotated method.
 *
 * <p>One that the node has ended stays listed until the application closes it, or the same method
 * registers another.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Listeners {

    /** The connector of Reactive Messaging, whose channels are receivers themselves. */
    private static final String CONNECTOR = "io.mpreg.reactive.";

    private final NodeTracker node;
    private final ApplicationTransactions transactions;
    private final Map<String, Receiver> ended = new ConcurrentHashMap<>();

    public Listeners(NodeTracker node, ApplicationTransactions transactions) {
        this.transactions = transactions;
        this.node = node;
    }

    /** Creates the registration of a queue's listener. */
    public <T> TrackedRegistration<Consumer> consumer(
            ConsumerSpec spec, Type type, DeliveryListener<T> listener) {
        Objects.requireNonNull(listener, "listener");
        return listed(
                "the consumer of queue " + spec.queue(),
                (receiver, running) -> {
                    if (TemporaryQueue.isTemporary(spec.queue())) {
                        // It is meant to end with its queue.
                        receiver.remove();
                    }
                    DeliveryListener<T> watched = watched(spec, listener, receiver, running);
                    return (client, id) ->
                            client.queues().consume(id.map(spec::id).orElse(spec), type, watched);
                });
    }

    private <T> DeliveryListener<T> watched(
            ConsumerSpec spec,
            DeliveryListener<T> listener,
            Receiver receiver,
            CallsInFlight running) {
        FailedDeliveries failed =
                new FailedDeliveries(
                        receiver,
                        node.application()
                                .failureRule(
                                        receiver,
                                        null,
                                        "the messages of queue '" + spec.queue() + "'"),
                        running,
                        node.application().threads(),
                        ReceiverValues::isUnfit);
        ReceiverValues values = values(receiver);
        receiver.maxRunTime(node.application().settings().maxRunTime());
        return delivery -> {
            receiver.callBegins();
            try {
                Callable<?> call =
                        () -> {
                            listener.onDelivery(delivery);
                            return null;
                        };
                transactions.callClean(values.around(delivery, call));
                receiver.worked();
            } catch (Exception e) {
                if (ReceiverValues.isUnfit(e)) {
                    // The listener has not run, and so cannot settle it.
                    failed.settle(delivery, e);
                    return;
                }
                if (spec.autoAck()) {
                    receiver.failed(e);
                    throw e;
                }
                if (!failed.excuse(delivery, e)) {
                    throw e;
                }
            } finally {
                receiver.callReturned();
            }
        };
    }

    /** Creates the registration of a topic's listener. */
    public <T> TrackedRegistration<Subscription> subscription(
            SubscriptionSpec spec, Type type, MessageListener<T> listener) {
        Objects.requireNonNull(listener, "listener");
        return listed(
                "the subscription to " + String.join(", ", spec.patterns()),
                (receiver, running) -> {
                    MessageListener<T> watched =
                            watched(
                                    listener,
                                    new SubscriberCalls(spec, null, receiver, running, node),
                                    values(receiver));
                    return (client, id) ->
                            client.topics().subscribe(id.map(spec::id).orElse(spec), type, watched);
                });
    }

    private <T> MessageListener<T> watched(
            MessageListener<T> listener, SubscriberCalls calls, ReceiverValues values) {
        return new KeptListener<>() {
            @Override
            public void onMessage(Message<T> message) throws Exception {
                Callable<?> call =
                        () -> {
                            listener.onMessage(message);
                            return null;
                        };
                calls.deliver(
                        message.id(), () -> transactions.callClean(values.around(message, call)));
            }

            @Override
            public void onKept(Message<T> message) throws Exception {
                onMessage(message);
            }

            @Override
            public boolean isFinal(Throwable failure) {
                return ReceiverValues.isUnfit(failure);
            }
        };
    }

    /* A channel's method runs on another thread than its listener. */
    private ReceiverValues values(Receiver receiver) {
        return receiver.name().startsWith(CONNECTOR) ? ReceiverValues.NONE : values();
    }

    /** A listener is shared if the class that registers it is. */
    private ReceiverValues values() {
        if (node.carriers().isEmpty()) {
            return ReceiverValues.NONE;
        }
        return new ReceiverValues(
                node.carriers(),
                CallSite.find()
                        .filter(frame -> Carriers.isShared(null, frame.getDeclaringClass()))
                        .isPresent());
    }

    /** Returns a function's handler whose calls leave their thread clean. */
    public FunctionHandler clean(FunctionHandler handler) {
        Objects.requireNonNull(handler, "handler");
        ReceiverValues values = values();
        return call -> transactions.callClean(values.around(call, () -> handler.invoke(call)));
    }

    /**
     * Creates a registration whose failed calls have a caller who sees them, so that only its own
     * state is listed.
     */
    public <R extends Registration> TrackedRegistration<R> other(
            String description, Registrar<R> registrar) {
        return listed(description, (receiver, running) -> registrar);
    }

    private <R extends Registration> TrackedRegistration<R> listed(
            String description, BiFunction<Receiver, CallsInFlight, Registrar<R>> registrar) {
        String name =
                CallSite.find()
                        .map(frame -> frame.getClassName() + "." + frame.getMethodName())
                        .orElse("an unknown method");
        Receiver receiver = node.receivers().add(Receiver.Kind.LISTENER, name);
        if (name.startsWith(CONNECTOR)) {
            receiver.remove();
        }
        unlist(ended.remove(name));
        CallsInFlight running = new CallsInFlight();
        TrackedRegistration<R> tracked =
                new TrackedRegistration<>(description, registrar.apply(receiver, running))
                        .shownAs(receiver);
        tracked.beforeEnd(running::endWaits);
        tracked.ended()
                .whenComplete(
                        (none, failure) -> {
                            running.endWaits();
                            if (failure != null) {
                                unlist(ended.put(name, receiver));
                            }
                        });
        return tracked;
    }

    private static void unlist(@Nullable Receiver replaced) {
        if (replaced != null) {
            replaced.remove();
        }
    }
}
