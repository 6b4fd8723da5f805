package io.mpreg.engine.federation.durable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.relay.Relay;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The records of the arrived ids in a replicated queue, where {@code mpreg.queue.replicas} asks for
 * one. A gateway reads them before it takes its first message, and removes those that a later
 * snapshot includes.
 *
 * <p><b>Threads.</b> Confined to the store loop.
 */
final class IdReplicas {

    private static final String QUEUE = "mpreg.federation.arrived";
    private static final String CONTENT_TYPE = "application/x-mpreg-arrived";
    private static final int RECORDS_PER_SNAPSHOT = 500;
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final FederationHost host;
    private final Relay relay;
    private final FederationQueues queues;
    private final Consumer<byte[]> reader;
    private final Supplier<List<byte[]>> snapshot;
    private volatile int replicas;

    /** The gateway's term in which it has read the queue. */
    private @Nullable Object readIn;

    private boolean reading;
    private boolean compacting;
    private int records;

    /** Creates the replicas, with a reader of their records and a supplier of the whole state. */
    IdReplicas(
            FederationHost host,
            Relay relay,
            FederationQueues queues,
            Consumer<byte[]> reader,
            Supplier<List<byte[]>> snapshot) {
        this.host = host;
        this.relay = relay;
        this.queues = queues;
        this.reader = reader;
        this.snapshot = snapshot;
        replicas = queues.replicas(QUEUE);
        if (host.node.cluster().isPresent()) {
            host.storeLoop.every(host.settings.heartbeat(), this::review);
        }
    }

    /* With mpreg.queue.replicas=auto, the number rises with the cluster. */
    private void review() {
        if (replicas == 1) {
            replicas = queues.replicas(QUEUE);
        }
        var unused = isRead();
    }

    /** Returns whether there are no unread records; otherwise it begins to read them. */
    boolean isRead() {
        boolean exists = queues.leaders.isReplicated(QUEUE);
        if (!exists && replicas == 1) {
            return true;
        }
        Object term = relay.term().orElse(null);
        if (term == null || Objects.equals(term, readIn)) {
            return term != null;
        }
        if (!exists && !queues.canCreate(replicas)) {
            if (host.isCurrent()) {
                host.events.warn(
                        "the ids of arrived messages are not replicated yet",
                        MpregException.of(
                                ErrorCode.UNAVAILABLE,
                                "queue '"
                                        + QUEUE
                                        + "' needs "
                                        + replicas
                                        + " nodes; start the missing ones"));
            }
            return host.isCurrent();
        }
        if (!reading) {
            reading = true;
            CompletableFuture.supplyAsync(this::read, host.replicaLoop)
                    .whenCompleteAsync((all, failure) -> adopt(term, all, failure), host.storeLoop);
        }
        return false;
    }

    private List<byte[]> read() {
        if (!queues.leaders.isReplicated(QUEUE)) {
            queues.client.create(FederationHost.queue(QUEUE, Integer.MAX_VALUE, replicas));
        }
        return queues.client.browse(QUEUE, Integer.MAX_VALUE).stream()
                .map(record -> record.payload().bytes())
                .toList();
    }

    private void adopt(Object term, List<byte[]> all, @Nullable Throwable failure) {
        reading = false;
        if (failure != null) {
            host.events.warn(
                    "the ids of arrived messages were not read", FederationHost.typed(failure));
            return;
        }
        all.forEach(reader);
        readIn = term;
        compact();
    }

    /**
     * Stores a record that the snapshot includes already. The future completes when a majority has
     * it, or at once if there are no replicas; it never fails.
     */
    CompletableFuture<?> append(byte[] record) {
        if (!queues.leaders.isReplicated(QUEUE)) {
            return CompletableFuture.completedFuture(true);
        }
        CompletableFuture<Boolean> stored = new CompletableFuture<>();
        repeat(record, stored);
        if (++records >= RECORDS_PER_SNAPSHOT) {
            compact();
        }
        return stored;
    }

    private void repeat(byte[] record, CompletableFuture<Boolean> stored) {
        send(record)
                .whenComplete(
                        (receipt, failure) -> {
                            if (failure == null) {
                                stored.complete(true);
                                return;
                            }
                            host.events.warn(
                                    "arrivals wait for the replicas of their ids",
                                    FederationHost.typed(failure));
                            host.storeLoop.after(PAUSE, () -> repeat(record, stored));
                        });
    }

    private CompletableFuture<?> send(byte[] record) {
        return queues.existing
                .sendAsync(
                        QUEUE,
                        QueueMessage.of(new Payload(CONTENT_TYPE, record))
                                .guarantee(Guarantee.AT_LEAST_ONCE))
                .toCompletableFuture();
    }

    /* Only a gateway that has read the queue in this term knows all that the queue does. */
    private void compact() {
        Optional<Object> term = Optional.ofNullable(readIn);
        if (compacting || term.isEmpty() || !term.equals(relay.term())) {
            return;
        }
        compacting = true;
        records = 0;
        queues.ordered
                .depth(QUEUE)
                .thenComposeAsync(
                        old ->
                                Futures.allOf(snapshot.get().stream().map(this::send).toList())
                                        .thenApply(stored -> old),
                        host.storeLoop)
                .thenComposeAsync(old -> drop(term.equals(relay.term()) ? old : 0), host.storeLoop)
                .whenCompleteAsync(
                        (done, failure) -> {
                            compacting = false;
                            if (failure != null) {
                                host.events.warn(
                                        "queue '" + QUEUE + "' was not compacted",
                                        FederationHost.typed(failure));
                            }
                        },
                        host.storeLoop);
    }

    private CompletableFuture<?> drop(long count) {
        return Futures.allOf(
                LongStream.range(0, count)
                        .mapToObj(
                                one ->
                                        queues.client
                                                .dropOldest(QUEUE, List.of())
                                                .toCompletableFuture())
                        .toList());
    }
}
