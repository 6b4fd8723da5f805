package io.mpreg.engine.session.queue;

import static io.mpreg.engine.gate.Action.CONSUME;
import static io.mpreg.engine.session.core.BreakerRule.UNLESS_FORCED;
import static io.mpreg.engine.session.core.Threading.READER;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.Feature;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The consumer operations of one session, with its consumers and unsettled deliveries. */
public final class ConsumerOperations {

    private final SessionCore session;
    private final Map<String, ConsumerFeed> consumers = new ConcurrentHashMap<>();
    private final Map<String, ConsumerFeed> deliveries = new ConcurrentHashMap<>();

    /** Cancelled consumers whose deliveries the client may still settle. */
    private final ArrayDeque<ConsumerFeed> draining = new ArrayDeque<>(0);

    public ConsumerOperations(SessionCore session) {
        this.session = session;
    }

    public static void operations(OperationRows<ConsumerOperations> rows) {
        rows.addByHand("queue.consume", CONSUME, WORKER, ConsumerOperations::consume);
        rows.breaker(UNLESS_FORCED)
                .addByHand("queue.cancel", CONSUME, WORKER, ConsumerOperations::cancel);
        rows.breaker(UNLESS_FORCED)
                .addByHand("queue.ack", CONSUME, READER, ConsumerOperations::ack);
        rows.breaker(UNLESS_FORCED)
                .addByHand("queue.nack", CONSUME, READER, ConsumerOperations::nack);
        rows.breaker(UNLESS_FORCED)
                .addByHand("queue.extend", CONSUME, READER, ConsumerOperations::extend);
    }

    private void consume(Fields fields, PendingReply answer) {
        String id =
                fields.optionalText("consumer")
                        .orElseGet(() -> session.host().ulids().next().toString());
        session.admission()
                .checkRegistrationLimit("consumers", consumers.size(), consumers.containsKey(id));
        int prefetch = Math.min(fields.integer("prefetch", 0, 1), ConsumerSpec.MAX_PREFETCH);
        ConsumerFeed feed =
                new ConsumerFeed(session, id, fields.flag("autoAck", false), consumers, deliveries);
        ConsumerSpec spec =
                new ConsumerSpec(
                        fields.text("queue"),
                        Optional.of(id),
                        fields.optionalText("group"),
                        prefetch,
                        false,
                        fields.flag("exclusive", false));
        NodeConsumer consumer = session.client().queues().attach(spec, feed);
        feed.attach(consumer, prefetch);
        // Replace only now, so that a refused request leaves the existing consumer intact.
        ConsumerFeed before = consumers.put(id, feed);
        if (before != null) {
            before.abort();
        }
        if (prefetch > 0) {
            answer.ok(QueueOperations.about(session, fields, "consumer", id, "prefetch", prefetch));
        } else {
            answer.ok(QueueOperations.about(session, fields, "consumer", id));
        }
        feed.open();
        if (session.isClosed()) {
            close();
        }
    }

    private void cancel(Fields fields, PendingReply answer) {
        String id = fields.text("consumer");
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
        answer.ok();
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
        ConsumerFeed feed = consumers.get(id);
        if (feed == null) {
            throw MpregRequestException.notFound("consumer", id);
        }
        feed.allow(n);
    }

    private void ack(Fields fields, PendingReply answer) {
        List<String> ids = new ArrayList<>(fields.texts("deliveries"));
        fields.optionalText("delivery").ifPresent(ids::add);
        if (ids.isEmpty() && !fields.has("deliveries")) {
            throw fields.invalid("delivery", "either delivery or deliveries is required");
        }
        List<CompletableFuture<Boolean>> acks = new ArrayList<>(ids.size());
        for (String id : ids) {
            NodeDelivery delivery = take(id);
            if (delivery != null) {
                acks.add(delivery.ack().toCompletableFuture());
            }
        }
        CompletableFuture<Void> all =
                CompletableFuture.allOf(acks.toArray(CompletableFuture<?>[]::new));
        answer.okWhenDone(
                all,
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
        NodeDelivery delivery = take(id);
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
        long started = session.host().platform().clock().nanos();
        session.runInOrder(
                () -> ack(number, ids, started),
                refusal -> session.refuse(number, "queue.ack", started, refusal));
    }

    private void ack(long number, List<String> ids, long started) {
        BitSet failed = new BitSet(ids.size());
        List<NodeDelivery> found = new ArrayList<>(ids.size());
        int[] places = new int[ids.size()];
        for (int place = 0; place < places.length; place++) {
            NodeDelivery delivery = take(ids.get(place));
            if (delivery == null) {
                failed.set(place);
            } else {
                places[found.size()] = place;
                found.add(delivery);
            }
        }
        NodeDelivery.ackAll(found)
                .whenComplete(
                        (done, failure) -> {
                            if (failure != null) {
                                session.refuse(number, "queue.ack", started, failure);
                                return;
                            }
                            for (int i = done.nextClearBit(0); i < found.size(); ) {
                                failed.set(places[i]);
                                i = done.nextClearBit(i + 1);
                            }
                            session.requests().completed("queue.ack", 1, started);
                            session.send(new BatchAckReply(number, places.length, failed), true);
                        });
    }

    private void nack(Fields fields, PendingReply answer) {
        Refusal refusal =
                new Refusal(
                        fields.choice("action", Refusal.Action.class, Refusal.Action.REQUEUE),
                        fields.millis("delayMs"),
                        fields.text("reason", ""));
        String id = fields.text("delivery");
        // If the nack is refused, the delivery must remain unsettled.
        CompletionStage<Boolean> outcome = find(id).nack(refusal);
        take(id);
        answer.okWhenDone(outcome, settled -> new Object[] {"settled", settled});
    }

    private void extend(Fields fields, PendingReply answer) {
        String id = fields.text("delivery");
        Duration time =
                fields.optionalMillis("ms")
                        .orElseThrow(() -> fields.invalid("ms", "it is missing"));
        answer.okWhenDone(
                fields.flag("atLeast", false) ? find(id).keepAlive(time) : find(id).extend(time),
                extended -> {
                    if (!extended) {
                        throw MpregRequestException.notFound("delivery", id);
                    }
                    return new Object[0];
                });
    }

    private NodeDelivery find(String id) {
        ConsumerFeed feed = deliveries.get(id);
        NodeDelivery delivery = feed == null ? null : feed.find(id);
        if (delivery == null) {
            throw MpregRequestException.notFound("delivery", id);
        }
        return delivery;
    }

    private @Nullable NodeDelivery take(String id) {
        ConsumerFeed feed = deliveries.remove(id);
        return feed == null ? null : feed.take(id);
    }

    public void close() {
        consumers.values().removeIf(ConsumerFeed::abortQuietly);
        List<ConsumerFeed> cancelled;
        synchronized (draining) {
            cancelled = List.copyOf(draining);
            draining.clear();
        }
        cancelled.forEach(ConsumerFeed::abortQuietly);
        deliveries.clear();
    }
}
