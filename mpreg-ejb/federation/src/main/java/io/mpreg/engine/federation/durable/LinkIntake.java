package io.mpreg.engine.federation.durable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.SerialLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * The choice between this node's own link queue for a target and the replicated one. Messages take
 * the replicated queue if there is or should be one, but only once the own queue is empty, because
 * two queues have no common order.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Its lock keeps delayed messages in
 * order.
 */
final class LinkIntake {

    /** The time for which messages wait for the last ones of the own queue. */
    private static final Duration DRAIN = Duration.ofSeconds(1);

    private static final Duration BETWEEN_DRAINS = Duration.ofSeconds(5);

    /** The heap of a delayed entry, apart from its payload. */
    private static final int ENTRY_BYTES = 512;

    /** Stands for any entry in a check for room, which so encodes nothing. */
    private static final QueueMessage PROBE =
            QueueMessage.of(Payload.NULL).messageId(new Ulid(0, 0));

    private enum State {
        /** The own queue takes the messages, behind its backlog. */
        OWN,
        /** Messages are delayed until the own queue is empty, or for {@link #DRAIN}. */
        DRAINING,
        /** Messages are delayed until the replicated queue exists. */
        CREATING,
        REPLICATED
    }

    private record Delayed(
            QueueMessage entry,
            boolean admitted,
            long size,
            long since,
            CompletableFuture<SendReceipt> stored) {}

    private final FederationHost host;
    private final FederationQueues queues;
    private final BooleanSupplier flowing;
    private final String own;
    private final String replicated;

    private final SerialLoop.Step step;
    private final AtomicInteger ownWrites = new AtomicInteger();
    private final AtomicBoolean creating = new AtomicBoolean();
    private final Deque<Delayed> delayed = new ArrayDeque<>();
    private long delayedBytes;
    private long changedAt;
    private volatile State state = State.OWN;
    private volatile boolean prepared;

    /**
     * With {@code auto} it rises with the cluster, and a node that is cut off does not lower it.
     */
    private volatile int replicas;

    LinkIntake(
            FederationHost host, FederationQueues queues, String target, BooleanSupplier flowing) {
        this.host = host;
        this.queues = queues;
        this.flowing = flowing;
        own = LinkQueues.PREFIX + target;
        replicated = ReplicatedLinks.name(target);

        step = host.storeLoop.step(this::advance);
        changedAt = host.clock.nanos();
        advance();
    }

    /** Returns the queue that takes messages now. It blocks while the replicated one is created. */
    String queue() {
        State now = state;
        if (now == State.OWN || now == State.DRAINING || (replicas == 1 && !exists())) {
            return own;
        }
        if (!exists()) {
            create();
        }
        return replicated;
    }

    private boolean exists() {
        return queues.leaders.isReplicated(replicated);
    }

    void checkRoom() {
        State now = state;
        if (now == State.DRAINING || now == State.CREATING) {
            checkDelayed();
        }
        queues.client.checkRoom(now == State.OWN ? own : replicated, PROBE);
    }

    private synchronized void checkDelayed() {
        if (delayedBytes > host.settings.bufferBytes()) {
            throw MpregException.of(
                    ErrorCode.LIMIT_REACHED, "too many messages wait for its replicas");
        }
    }

    CompletableFuture<SendReceipt> store(QueueMessage entry, boolean admitted) {
        if (state == State.REPLICATED && exists()) {
            return send(replicated, entry, admitted);
        }
        if (state == State.OWN && replicas == 1 && !exists()) {
            return send(own, entry, admitted);
        }
        synchronized (this) {
            if (state == State.OWN) {
                return sendOwn(entry, admitted);
            }
            if (!admitted) {
                checkDelayed();
            }
            long size =
                    ENTRY_BYTES + (entry.payload() instanceof Payload bytes ? bytes.size() : 0L);
            Delayed one =
                    new Delayed(
                            entry, admitted, size, host.clock.nanos(), new CompletableFuture<>());
            delayed.add(one);
            delayedBytes += one.size;
            host.memory.add(one.size);
            state = state == State.REPLICATED ? State.CREATING : state;
            step.wake();
            return one.stored;
        }
    }

    private CompletableFuture<SendReceipt> send(
            String queue, QueueMessage entry, boolean admitted) {
        return queues.client.sendCopy(queue, entry, admitted, false);
    }

    private CompletableFuture<SendReceipt> sendOwn(QueueMessage entry, boolean admitted) {
        CompletableFuture<SendReceipt> stored = send(own, entry, admitted);
        ownWrites.incrementAndGet();
        return stored.whenComplete((receipt, failure) -> ownWrites.decrementAndGet());
    }

    /** Takes the next step towards the replicated queue. */
    synchronized void advance() {
        replicas = Math.max(replicas, queues.replicas(own));
        boolean exists = exists();
        if (exists ? state == State.REPLICATED && prepared : replicas == 1 && state == State.OWN) {
            return;
        }
        if (!exists && replicas == 1) {
            release(State.OWN);
            return;
        }
        if (!prepared || (!exists && !delayed.isEmpty())) {
            createLater(exists);
        }
        if (state == State.OWN || state == State.DRAINING) {
            drain(exists);
        }
        if (state == State.CREATING && exists) {
            release(State.REPLICATED);
        }
        while (!delayed.isEmpty() && host.elapsed(delayed.element().since, host.timeout())) {
            next().stored
                    .completeExceptionally(
                            MpregException.of(
                                    ErrorCode.UNAVAILABLE,
                                    "queue '"
                                            + replicated
                                            + "' needs "
                                            + replicas
                                            + " nodes; start the missing ones, or put "
                                            + LinkQueues.PREFIX
                                            + "*=1 first in mpreg.queue.replicas"));
        }
        if (!delayed.isEmpty()) {
            step.wakeAfter(Scheduler.POLL);
        }
    }

    private void drain(boolean exists) {
        // A write that ends between the two readings is then counted twice, and never missed.
        long backlog = ownWrites.get() + LinkQueues.depth(queues.client, own);
        if (backlog == 0) {
            state = State.CREATING;
        } else if (state == State.DRAINING) {
            if (host.elapsed(changedAt, DRAIN)) {
                release(State.OWN);
            }
        } else if (host.elapsed(changedAt, BETWEEN_DRAINS)) {
            if (exists && backlog <= ReliableSender.WINDOW && flowing.getAsBoolean()) {
                state = State.DRAINING;
                changedAt = host.clock.nanos();
            } else {
                host.events.warn(
                        "queue '" + own + "' is not replicated yet",
                        MpregException.of(
                                ErrorCode.UNAVAILABLE,
                                "new messages wait on this node's disk until its earlier ones are delivered"));
            }
        }
    }

    /* The state changes last, so that no sender passes the lock before the delayed messages. */
    private void release(State next) {
        while (!delayed.isEmpty()) {
            Delayed one = next();
            (next == State.OWN
                            ? sendOwn(one.entry, one.admitted)
                            : send(replicated, one.entry, one.admitted))
                    .whenComplete(
                            (receipt, failure) -> {
                                if (failure == null) {
                                    one.stored.complete(receipt);
                                } else {
                                    one.stored.completeExceptionally(failure);
                                }
                            });
        }
        changedAt = host.clock.nanos();
        state = next;
    }

    private Delayed next() {
        Delayed one = delayed.remove();
        delayedBytes -= one.size;
        host.memory.release(one.size);
        return one;
    }

    /* A waiting message is worth a try, since the replicas of other queues may take this one too. */
    private void createLater(boolean exists) {
        boolean promising = queues.canCreate(exists || !delayed.isEmpty() ? 1 : replicas);
        if (promising && creating.compareAndSet(false, true)) {
            host.replicaLoop.execute(
                    () -> {
                        try {
                            create();
                        } catch (MpregException e) {
                            host.events.warn("queue '" + replicated + "' was not created", e);
                        } finally {
                            creating.set(false);
                        }
                    });
        }
    }

    private void create() {
        int depth = host.settings.queueDepth();
        if (exists()
                || replicas == 1
                || !queues.client.create(FederationHost.queue(replicated, depth, replicas))) {
            queues.client.configure(QueueSpec.builder(replicated).maxDepth(depth).build());
        }
        prepared = true;
        step.wake();
    }

    /** Fails the delayed messages. */
    synchronized void close() {
        while (!delayed.isEmpty()) {
            next().stored
                    .completeExceptionally(
                            MpregException.of(ErrorCode.UNAVAILABLE, "it is closed"));
        }
    }
}
