package io.mpreg.engine.queue;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.api.spi.CleanCall;
import io.mpreg.api.spi.OrdinaryRetries;
import io.mpreg.api.spi.PullTerms;
import io.mpreg.api.spi.Taker;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.OpenRights;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.cluster.consume.ConsumerRequest;
import io.mpreg.engine.queue.live.Completions;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.SendTerms;
import io.mpreg.engine.queue.spi.client.DeliverySink;
import io.mpreg.engine.queue.spi.client.NameStanding;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.queue.spi.client.NodeTakes;
import io.mpreg.engine.queue.state.ConsumerState.Seat;
import io.mpreg.engine.selector.MessageSelector;
import io.mpreg.engine.traffic.TrafficMeter;
import java.lang.reflect.Type;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The starts of one client's consumers, with the checks of their options and permissions.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param admission refuses the name of a queue that the client may not use
 * @param scope attaches a consumer in the place of the client's earlier one with its id
 * @param standing knows the gaps of groups
 */
record ClientConsumers(
        QueueContext shared,
        ClientContext context,
        Completions completions,
        Consumer<String> admission,
        Function<ConsumerRequest, NodeConsumer> scope,
        Supplier<NameStanding> standing) {

    <T> NodeConsumer consume(ConsumerSpec spec, Type type, DeliveryListener<T> listener) {
        return attach(spec, type, sink(listener), client(hasLongRetries(listener), false));
    }

    <T> PullConsumer<T> openPull(ConsumerSpec spec, Type type) {
        PullTerms terms = PullTerms.of(type);
        return Taker.open(
                spec,
                context.callbacks(),
                shared.platform.clock()::nanos,
                listener ->
                        attachPull(
                                spec.autoAck(false),
                                terms.payload(),
                                client(hasLongRetries(terms.marked(listener)), false),
                                sink(listener)));
    }

    private boolean hasLongRetries(DeliveryListener<?> listener) {
        return OrdinaryRetries.areLengthened(context.codec().edition(), listener);
    }

    private LocalConsumer.Client client(boolean longRetries, boolean longPauses) {
        return new LocalConsumer.Client(context, completions)
                .retrying(
                        longRetries,
                        longPauses || context.codec().edition().has(EditionOption.LONG_PAUSES));
    }

    private DeliverySink<NodeDelivery> sink(DeliveryListener<?> listener) {
        @SuppressWarnings({"unchecked", "rawtypes"}) // The codec returns the requested type.
        DeliveryListener<Object> any = (DeliveryListener) listener;
        TrafficMeter traffic = context.traffic();
        return delivery -> {
            if (traffic.isDirect()) {
                traffic.delivered(1, delivery.payload().weight());
            }
            CleanCall clean = CleanCall.begin();
            try {
                any.onDelivery(delivery);
            } finally {
                clean.end();
            }
        };
    }

    NodeConsumer attach(
            ConsumerSpec spec, boolean longRetries, DeliverySink<NodeDelivery> listener) {
        return attach(
                spec, Payload.class, listener, client(longRetries, listener.asksForLongPauses()));
    }

    NodeTakes attachPull(
            ConsumerSpec spec,
            boolean longRetries,
            long maxBytes,
            DeliverySink<NodeDelivery> listener) {
        Taker.check(spec);
        return attachPull(
                spec,
                Payload.class,
                new LocalConsumer.Client(
                                context, completions, maxBytes, Optional.empty(), Seat.NONE)
                        .retrying(longRetries, listener.asksForLongPauses()),
                listener);
    }

    private NodeTakes attachPull(
            ConsumerSpec spec,
            Type type,
            LocalConsumer.Client client,
            DeliverySink<NodeDelivery> listener) {
        return TimedTakes.open(
                shared.workers, listener, sink -> attach(spec, type, sink, client.pulling()));
    }

    private NodeConsumer attach(
            ConsumerSpec spec,
            Type type,
            DeliverySink<NodeDelivery> listener,
            LocalConsumer.Client client) {
        if (spec.prefetch() < 0) {
            throw MpregRequestException.field(
                    "prefetch", "it must not be negative, was " + spec.prefetch());
        }
        SendTerms.text("consumer", spec.id().orElse("-"));
        spec.group().ifPresent(ClientConsumers::checkGroup);
        admission.accept(spec.queue());
        context.permissions().authorizeRead(Action.CONSUME, spec.queue());
        // Parse the selector here only to reject an invalid one. The owner would do that too, but a
        // consumer can start while its queue has no owner.
        MessageSelector.parse("selector", spec.selector());
        NodeConsumer consumer =
                scope.apply(
                        new ConsumerRequest(
                                spec,
                                spec.id().orElseGet(() -> shared.ulids.next().toString()),
                                client,
                                type,
                                listener));
        Permissions permissions = context.permissions();
        String queue = spec.queue();
        if (standing.get().takeGap(queue, spec.group().orElse(""))) {
            consumer.noteGap();
        }
        // End the consumer if its permission is revoked. A temporary queue needs no such watch: the
        // whole queue is deleted then, which ends its consumers.
        if (!TemporaryQueue.isTemporary(queue)) {
            OpenRights.Watch watch =
                    permissions.watch(
                            () -> permissions.authorizeRead(Action.CONSUME, queue),
                            consumer::disconnect);
            consumer.ended().whenComplete((none, failure) -> watch.close());
        }
        return consumer;
    }

    /** Refuses the name of a group that no queue can have. */
    static void checkGroup(String name) {
        if (!name.isEmpty()) {
            SendTerms.text("group", name);
        }
    }
}
