package io.mpreg.engine.session.queue;

import static io.mpreg.engine.gate.Action.CONSUME;
import static io.mpreg.engine.session.core.BreakerRule.UNLESS_FORCED;
import static io.mpreg.engine.session.core.Threading.READER;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.spi.DistantConsumer;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.queue.spi.client.NodeTakes;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BlockCodec;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.queue.ConsumerForms;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** The consumer operations of one session, with its consumers and unsettled deliveries. */
public final class ConsumerOperations {

    private final SessionCore session;
    private final Map<String, ConsumerFeed> consumers = new ConcurrentHashMap<>();
    private final SessionDeliveries deliveries = new SessionDeliveries();

    /** Cancelled consumers whose deliveries the client may still settle. */
    private final ArrayDeque<ConsumerFeed> draining = new ArrayDeque<>(0);

    public ConsumerOperations(SessionCore session) {
        this.session = session;
    }

    public static void operations(OperationRows<ConsumerOperations> rows) {
        // By hand, because the reply must precede the first delivery.
        rows.addByHand(ConsumerForms.CONSUME, CONSUME, WORKER, ConsumerOperations::consume);

        rows.addByHand(ConsumerForms.PULL, CONSUME, WORKER, ConsumerOperations::pull);
        rows.addVoid(
                ConsumerForms.TAKE,
                CONSUME,
                READER,
                (on, take) -> on.feed(take.consumer()).takes().begin(take));
        OperationRows<ConsumerOperations> finishing = rows.breaker(UNLESS_FORCED);
        finishing.addVoid(
                ConsumerForms.WITHDRAW,
                CONSUME,
                READER,
                (on, named) -> on.feed(named.consumer()).takes().withdraw(named.take()));
        finishing.addVoid(ConsumerForms.CANCEL, CONSUME, WORKER, ConsumerOperations::cancel);
        finishing.addByHand("queue.ack", CONSUME, READER, ConsumerOperations::ack);
        finishing.addVoid(ConsumerForms.PASSED, CONSUME, READER, ConsumerOperations::passed);
        finishing.addAsync(ConsumerForms.NACK, CONSUME, READER, ConsumerOperations::nack);
        finishing.addAsync(ConsumerForms.EXTEND, CONSUME, READER, ConsumerOperations::extend);
    }

    private void consume(Fields fields, PendingReply answer) {
        start(fields, answer, false);
    }

    private void pull(Fields fields, PendingReply answer) {
        start(fields, answer, true);
    }

    private void start(Fields fields, PendingReply answer, boolean pulls) {
        ConsumerSpec asked = ConsumerForms.CONSUME.request().read(fields);
        String id = asked.id().orElseGet(() -> session.host().ulids().next().toString());
        session.admission()
                .checkRegistrationLimit("consumers", consumers.size(), consumers.containsKey(id));
        int prefetch = Math.min(asked.prefetch(), ConsumerSpec.MAX_PREFETCH);
        ConsumerFeed feed =
                new ConsumerFeed(
                        session,
                        id,
                        asked.autoAck(),
                        fields.flag(ConsumerForms.LONG_PAUSES),
                        consumers,
                        deliveries);
        ConsumerSpec spec = asked.id(id).prefetch(prefetch).autoAck(false);
        boolean longRetries = fields.flag(ConsumerForms.LONG_RETRIES);
        NodeConsumer consumer;
        if (pulls) {
            NodeTakes takes = session.client().queues().attachPull(spec, longRetries, feed);
            feed.attach(takes);
            consumer = takes.consumer();
        } else {
            consumer = session.client().queues().attach(spec, longRetries, feed);
            feed.attach(consumer, prefetch);
        }
        // Replace only now, so that a refused request leaves the existing consumer intact.
        ConsumerFeed before = consumers.put(id, feed);
        if (before != null) {
            before.abort();
        }
        boolean provisional = session.client().isProvisionalQueue(spec.queue());
        answer.announcesReceiver();
        answer.ok(
                PendingReply.fields(
                        ConsumerForms.CONSUME,
                        new ConsumerForms.Started(
                                id, prefetch, consumer.start(), consumer.truncated()),
                        provisional));
        feed.open();
        if (session.isClosed()) {
            close();
        }
    }

    private void cancel(String id) {
        ConsumerFeed feed = consumers.remove(id);
        if (feed == null) {
            throw MpregRequestException.notFound("consumer", id);
        }
        if (session.isBinary() && !session.supports(Feature.RELEASE)) {
            // Older client libraries do not release their deliveries themselves.
            feed.close();
            feed.abort();
        } else {
            feed.close();
            drain(feed);
        }
    }

    private void drain(ConsumerFeed feed) {
        synchronized (draining) {
            draining.addLast(feed);
            // Consumers finish roughly in the order of their cancellation.
            ConsumerFeed first;
            while ((first = draining.peekFirst()) != null && first.isSettled()) {
                draining.pollFirst();
                first.forget();
            }
        }
    }

    public void credit(String id, int n) {
        feed(id).allow(n);
    }

    /**
     * Sets the unsettled deliveries that a consumer may have beyond its prefetch. The reply comes
     * from the queue's owner.
     */
    public void readAhead(Fields fields, PendingReply answer) {
        int deliveries = fields.integer("readAhead");
        if (deliveries < 0 || deliveries > ConsumerSpec.MAX_PREFETCH) {
            throw fields.invalid(
                    "readAhead",
                    "it is " + deliveries + ", should be 0 to " + ConsumerSpec.MAX_PREFETCH);
        }
        if (fields.has("n") || !fields.has("consumer")) {
            throw fields.invalid("readAhead", "it is for a consumer, and takes the place of n");
        }
        answer.okWhenDone(
                feed(fields.text("consumer"))
                        .readAhead(fields.flag("paused") ? DistantConsumer.PAUSE : deliveries),
                set -> new Object[] {"set", set});
    }

    private ConsumerFeed feed(String id) {
        ConsumerFeed feed = consumers.get(id);
        if (feed == null) {
            throw MpregRequestException.notFound("consumer", id);
        }
        return feed;
    }

    private void ack(Fields fields, PendingReply answer) {
        List<String> ids = new ArrayList<>(fields.texts("deliveries"));
        fields.optionalText("delivery").ifPresent(ids::add);
        if (ids.isEmpty() && !fields.has("deliveries")) {
            throw fields.invalid("delivery", "either delivery or deliveries is required");
        }
        List<CompletableFuture<Boolean>> acks = new ArrayList<>(ids.size());
        for (String id : ids) {
            NodeDelivery delivery = deliveries.take(id);
            if (delivery != null) {
                acks.add(delivery.ack().toCompletableFuture());
            }
        }

        answer.okWhenDone(
                Futures.allOf(acks),
                done -> {
                    long count = acks.stream().filter(CompletableFuture::join).count();
                    return new Object[] {"acknowledged", count};
                });
    }

    /** Handles a compact acknowledgement. */
    public void ack(long number, String id) {
        long started = session.host().platform().clock().nanos();
        session.runInOrder(
                () -> ack(number, id, started),
                refusal -> session.refuse(number, "queue.ack", started, refusal));
    }

    private void ack(long number, String id, long started) {
        NodeDelivery delivery = deliveries.take(id);
        CompletionStage<Boolean> outcome =
                delivery == null ? CompletableFuture.completedFuture(false) : delivery.ack();
        outcome.whenComplete(
                (acknowledged, failure) -> {
                    if (failure != null) {
                        session.refuse(number, "queue.ack", started, failure);
                    } else {
                        session.requests().completed("queue.ack", 1, started);
                        session.send(new AckReply(number, acknowledged ? 1 : 0), true);
                    }
                });
    }

    /** Handles a batch of compact acknowledgements. */
    public void ack(long number, List<String> ids) {
        ackAll(number, ids.size(), () -> deliveries.ack(ids));
    }

    /** Handles the acknowledgement of a range. */
    public void ack(long number, BlockCodec.Range range) {
        ackAll(number, range.count(), () -> deliveries.ack(range));
    }

    private void ackAll(long number, int count, Supplier<CompletionStage<BitSet>> settling) {
        long started = session.host().platform().clock().nanos();
        BiConsumer<BitSet, Throwable> reply =
                (settled, failure) -> {
                    if (failure != null) {
                        session.refuse(number, "queue.ack", started, failure);
                        return;
                    }
                    BitSet failed = new BitSet(count);
                    failed.set(0, count);
                    failed.andNot(settled);
                    session.requests().completed("queue.ack", 1, started);
                    session.send(new BatchAckReply(number, count, failed), true);
                };
        session.runInOrder(
                () -> settling.get().whenComplete(reply),
                refusal -> session.refuse(number, "queue.ack", started, refusal));
    }

    private CompletionStage<Boolean> nack(ConsumerForms.Nack nack) {
        // If the nack is refused, the delivery must remain unsettled.
        CompletionStage<Boolean> outcome =
                find(nack.delivery()).reject(nack.refusal(), nack.exception());
        deliveries.take(nack.delivery());
        return outcome;
    }

    private CompletionStage<Nothing> extend(ConsumerForms.Extension more) {
        NodeDelivery delivery = find(more.delivery());
        return (more.atLeast() ? delivery.keepAlive(more.time()) : delivery.extend(more.time()))
                .thenApply(
                        extended -> {
                            if (!extended) {
                                throw MpregRequestException.notFound("delivery", more.delivery());
                            }
                            return Nothing.VALUE;
                        });
    }

    /* The delivery may have been settled meanwhile. */
    private void passed(String id) {
        NodeDelivery delivery = deliveries.find(id);
        if (delivery != null) {
            delivery.passed();
        }
    }

    private NodeDelivery find(String id) {
        NodeDelivery delivery = deliveries.find(id);
        if (delivery == null) {
            throw MpregRequestException.notFound("delivery", id);
        }
        return delivery;
    }

    public void close() {
        consumers.values().removeIf(ConsumerFeed::abortQuietly);
        List<ConsumerFeed> cancelled;
        synchronized (draining) {
            cancelled = List.copyOf(draining);
            draining.clear();
        }
        cancelled.forEach(ConsumerFeed::abortQuietly);
        deliveries.singles.clear();
    }
}
