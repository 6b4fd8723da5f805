package io.mpreg.engine.federation.durable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Registration;
import io.mpreg.api.federation.HopStrategy;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.protocol.FederationMessage;
import io.mpreg.engine.federation.relay.Relay;
import io.mpreg.engine.federation.rule.ClusterDirectory;
import io.mpreg.engine.monitor.Activity;
import io.mpreg.engine.queue.spi.client.OrderedSends;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.wire.transaction.RefusalKind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The consumer of one link queue. It sends the messages with sequence numbers, which count from 0
 * in each <i>epoch</i>. After a refusal, a timeout or a change of the path, it begins a new epoch
 * with the oldest unacknowledged message (go-back-N).
 *
 * <p><b>Threads.</b> Confined to the loop of its source, except {@link #activities}.
 */
final class ReliableSender {

    /** The limit of messages that were sent and could be sent again. */
    static final int WINDOW = 1024;

    /** The bytes of held messages beyond which the prefetch shrinks. */
    private static final long MAX_BYTES = 8 << 20;

    private static final int MAX_PATIENCE = 16;
    private static final Duration PAUSE = Duration.ofMillis(200);

    /**
     * A link queue and the handling of its messages.
     *
     * @param node the name under which the target remembers the ids of its messages
     * @param onAcknowledged takes each message that the target has acknowledged
     * @param replication empty for a queue that has replicas
     */
    record Source(
            String queue,
            String node,
            SerialLoop loop,
            Consumer<Delivery<Payload>> onAcknowledged,
            Runnable onDeleted,
            Optional<BacklogReplication> replication) {}

    private final FederationHost host;
    private final String target;
    private final ClusterDirectory directory;
    private final Relay relay;
    private final Source source;
    private final QueueClient queues;
    private final Deque<Delivery<Payload>> unsent = new ArrayDeque<>();
    private final Deque<Delivery<Payload>> sent = new LinkedBlockingDeque<>(WINDOW);

    private @Nullable Registration consumer;
    private int prefetch = WINDOW;
    private long heldBytes;
    private List<String> path = List.of();
    private HopStrategy strategy = HopStrategy.SHORTEST_PATH;
    private long epoch;

    /** The node in whose name this epoch is sent. */
    private String node;

    /** The acknowledged messages of this epoch. The window grows with them (slow start). */
    private long acknowledged;

    /** The acknowledgements that are not on disk yet. */
    private int settling;

    private long progressAt;
    private int patience = 1;
    private boolean paused;
    private boolean closed;

    ReliableSender(
            FederationHost host,
            String target,
            ClusterDirectory directory,
            Relay relay,
            Source source) {
        this.host = host;
        this.target = target;
        this.directory = directory;
        this.relay = relay;
        this.source = source;
        queues = host.ownQueues(source.loop);
        epoch = host.newSeries();
        node = source.node;
    }

    /** Returns whether a refusal makes a message a dead letter. */
    static boolean isPermanent(MpregException refusal) {
        return RefusalKind.isFinal(refusal, ErrorCode.CONFLICT);
    }

    void heartbeat() {
        if (consumer == null) {
            consume(prefetch);
        } else if (prefetch < WINDOW && heldBytes < MAX_BYTES / 8) {
            consume(WINDOW);
        } else if (!sent.isEmpty()
                && host.elapsed(progressAt, host.timeout().multipliedBy(patience))) {
            patience = Math.min(MAX_PATIENCE, 2 * patience);
            rewind();
        }
        send();
    }

    /* Released deliveries return to their places in the queue. */
    private void consume(int deliveries) {
        if (consumer != null) {
            consumer.close();
        }
        forget();
        prefetch = deliveries;
        try {
            var opened =
                    queues.<Payload>consume(
                            ConsumerSpec.of(source.queue).prefetch(deliveries),
                            Payload.class,
                            this::take);
            consumer = opened;
            opened.ended()
                    .whenCompleteAsync(
                            (done, failure) -> {
                                if (failure != null) {
                                    ended(FederationHost.typed(failure));
                                }
                            },
                            source.loop);
        } catch (MpregException e) {
            ended(e);
        }
    }

    private void ended(MpregException reason) {
        forget();
        if (reason.code() == ErrorCode.NOT_FOUND) {
            source.onDeleted.run();
        }
    }

    /** Gives all messages back, for the next sender of the queue. */
    void close() {
        closed = true;
        if (consumer != null) {
            consumer.close();
        }
        forget();
    }

    private void forget() {
        rewind();
        unsent.forEach(delivery -> delivery.nack(Refusal.release()));
        unsent.clear();
        host.memory.release(heldBytes);
        heldBytes = 0;
        consumer = null;
    }

    private void take(Delivery<Payload> delivery) {
        if (closed) {
            delivery.nack(Refusal.release());
            return;
        }
        if (!delivery.payload().contentType().equals(LinkQueues.CONTENT_TYPE)) {
            delivery.nack(
                    Refusal.deadLetter("its transaction was committed while federation was off"));
            return;
        }
        unsent.add(delivery);
        heldBytes += delivery.payload().size();
        host.memory.add(delivery.payload().size());
        int held = sent.size() + unsent.size();
        if (heldBytes > MAX_BYTES && prefetch > 1) {
            consume(Math.max(1, held / 2));
        } else {
            send();
        }
    }

    /** Sends as many messages as the window allows. */
    void send() {
        if (source.replication.filter(BacklogReplication::applies).isPresent()) {
            replicate(source.replication.orElseThrow());
            return;
        }

        List<String> now = directory.table().cluster(target).path();
        if (!now.equals(path)) {
            path = now;
            patience = 1;
            rewind();
        }
        while (!paused
                && !path.isEmpty()
                && !unsent.isEmpty()
                && sent.size() <= acknowledged
                && sent.size() + settling < WINDOW
                && takesNameOf(unsent.element())) {
            Delivery<Payload> next = unsent.remove();
            if (sent.isEmpty()) {
                // Messages in flight share one route, which keeps their order.
                strategy =
                        HopStrategy.valueOf(next.headers().get(LinkQueues.STRATEGY).orElseThrow());
                progressAt = host.clock.nanos();
            }
            byte[] body = next.payload().bytes();
            relay.send(
                    new Envelope(
                            Envelope.Type.STORED,
                            List.of(host.self, target),
                            new Envelope.Reference(node, epoch, acknowledged + sent.size()),
                            BacklogReplication.age(next, host.clock.millis()),
                            next.headers().get(LinkQueues.SHARED).isPresent(),
                            body,
                            FederationMessage.of(body)),
                    strategy);
            sent.add(next);
        }
    }

    /* The target keeps the order within one name only, so another waits for all acknowledgements. */
    private boolean takesNameOf(Delivery<Payload> next) {
        String name = next.headers().get(BacklogReplication.SENDER).orElse(source.node);
        if (sent.isEmpty() && !name.equals(node)) {
            node = name;
            rewind();
        }
        return name.equals(node);
    }

    /* A batch waits until the last is settled, so that a crash repeats one at most. */
    private void replicate(BacklogReplication replication) {
        if (!sent.isEmpty()) {
            rewind();
        }
        if (paused || settling > 0 || unsent.isEmpty()) {
            return;
        }
        paused = true;
        List<Delivery<Payload>> batch = unsent.stream().limit(OrderedSends.MAX_BATCH).toList();
        var unused =
                replication
                        .copy(batch)
                        .thenAcceptAsync(
                                copied -> {
                                    for (Delivery<Payload> one : batch.subList(0, copied)) {
                                        if (unsent.remove(one)) {
                                            settle(one, one.ack());
                                        }
                                    }
                                    pause(copied == 0 ? PAUSE : Duration.ZERO);
                                },
                                source.loop);
    }

    private void pause(Duration time) {
        paused = true;
        source.loop.after(
                time,
                () -> {
                    paused = false;
                    send();
                });
    }

    void acknowledged(String by, Envelope.Reference upTo) {
        if (upTo.number() != epoch || !by.equals(target)) {
            return;
        }
        progressAt = host.clock.nanos();
        patience = 1;
        while (!sent.isEmpty() && acknowledged <= upTo.sequence()) {
            acknowledged++;
            Delivery<Payload> done = sent.remove();
            settle(done, done.ack());
            source.onAcknowledged.accept(done);
        }
        send();
    }

    void refused(Envelope.Reference at, MpregException error) {
        if (at.number() != epoch || at.sequence() < acknowledged) {
            return;
        }
        Optional<Delivery<Payload>> refused =
                sent.stream().skip(at.sequence() - acknowledged).findFirst();
        rewind();
        if (refused.isPresent() && isPermanent(error)) {
            Delivery<Payload> dead = refused.get();
            unsent.remove(dead);
            host.events.warn("queue '" + dead.queue() + "' has a new dead letter", error);
            settle(
                    dead,
                    dead.nack(Refusal.deadLetter(error.code().id() + ": " + error.getMessage())));
            send();
        } else {
            if (error.code() != ErrorCode.UNAVAILABLE) {
                host.events.warn("the messages for cluster '" + target + "' wait", error);
            }
            pause(PAUSE);
        }
    }

    private void settle(Delivery<Payload> delivery, CompletionStage<Boolean> stored) {
        heldBytes -= delivery.payload().size();
        host.memory.release(delivery.payload().size());
        settling++;
        stored.whenCompleteAsync(
                (done, failure) -> {
                    settling--;
                    send();
                },
                source.loop);
    }

    void activities(Consumer<Activity> sink) {
        sent.forEach(
                one ->
                        sink.accept(
                                new Activity(
                                        one.messageId(),
                                        one.headers()
                                                .correlationId()
                                                .orElseGet(one.messageId()::toString),
                                        "transfer",
                                        target,
                                        one.timestamp().toEpochMilli(),
                                        "")));
    }

    private void rewind() {
        while (!sent.isEmpty()) {
            unsent.addFirst(sent.removeLast());
        }
        epoch++;
        acknowledged = 0;
    }
}
