package io.mpreg.engine.federation.durable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.queue.spi.client.OrderedSends;
import io.mpreg.engine.queue.spi.client.OrderedSends.Send;
import io.mpreg.engine.queue.spi.client.OrderedSends.Taken;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The arrivals of one cluster at one queue, in order. They go to the queue until it refuses one or
 * keeps it waiting, and then to a holding queue until that is empty. Those that neither takes wait
 * here unacknowledged, so the windows of their senders bound them.
 *
 * <p><b>Threads.</b> Confined to the store loop, except {@link #held}.
 */
final class ArrivalLine {

    /** The time that a queue has to take a batch, for example during a move or an election. */
    private static final Duration PATIENCE = Duration.ofMillis(500);

    private static final Duration COUNT_EVERY = Duration.ofMillis(500);
    private static final Duration AFTER_REFUSAL = Duration.ofMillis(100);
    private static final Duration UNUSED = Duration.ofMinutes(1);

    /**
     * The polls for which arrivals wait for an almost empty holding queue, so that holding ends.
     */
    private static final int DRAIN_POLLS = 4;

    private static final class Arrival {
        final CompletableFuture<SendReceipt> stored;
        Send send;

        /** Whether the holding queue may have it already. */
        boolean uncertain;

        Arrival(Send send, CompletableFuture<SendReceipt> stored) {
            this.send = send;
            this.stored = stored;
        }
    }

    private final FederationHost host;
    private final FederationQueues queues;
    private final OrderedSends sends;
    private final Holding holding;
    private final Consumer<String> onHeld;
    private final SerialLoop.Step step;
    private final AtomicLong held = new AtomicLong();
    private final Deque<Arrival> waiting = new ArrayDeque<>();

    /** The holding queues that may have messages; arrivals go to the first. */
    private final Deque<String> holds = new ArrayDeque<>(2);

    /** Whether {@link #holds} includes what another gateway may have filled. */
    private boolean informed;

    private boolean busy;
    private boolean closed;
    private long progressAt;
    private long countedAt;
    private boolean counted;
    private int drainPolls;

    /** Creates a line, which reports the name of a holding queue whenever that gets messages. */
    ArrivalLine(
            FederationHost host,
            FederationQueues queues,
            Holding holding,
            Consumer<String> onHeld) {
        this.host = host;
        this.queues = queues;
        this.holding = holding;
        this.onHeld = onHeld;
        sends = queues.ordered;
        step = host.storeLoop.step(this::step);
        progressAt = host.clock.nanos();
        step.wake();
    }

    /** Returns the number of messages in the holding queue. */
    long held() {
        return held.get();
    }

    void add(Send send, CompletableFuture<SendReceipt> stored) {
        if (waiting.isEmpty()) {
            progressAt = host.clock.nanos();
            CompletableFuture<SendReceipt> written =
                    !busy && inform(send.queue()) && holds.isEmpty() ? sends.writeHere(send) : null;
            if (written != null) {
                written.whenComplete(
                        (receipt, failure) -> {
                            if (failure == null) {
                                stored.complete(receipt);
                            } else {
                                stored.completeExceptionally(failure);
                            }
                        });
                return;
            }
        }
        waiting.add(new Arrival(send, stored));
        step.wake();
    }

    /* Only a current node knows whether there is a replicated holding queue. */
    private boolean inform(String queue) {
        if (!informed && (host.isCurrent() || seemsUnreplicated(queue))) {
            informed = true;
            Stream.of(holding.replicated(), holding.own())
                    .filter(queues::exists)
                    .forEach(holds::add);
        }
        return informed;
    }

    /* A node that has lost its disk knows no queue yet, but one without a majority may create them. */
    private boolean seemsUnreplicated(String queue) {
        return replicas(queue) == 1
                && (queues.exists(queue) || host.elapsed(progressAt, host.settings.silence()));
    }

    /* The messages of a replicated queue do not wait on one disk. */
    private int replicas(String queue) {
        return Math.max(sends.replicas(queue), queues.replicas(holding.own()));
    }

    private void step() {
        if (busy || closed) {
            return;
        }
        if (!inform(waiting.isEmpty() ? holding.queue() : waiting.element().send.queue())) {
            step.wakeAfter(AFTER_REFUSAL);
        } else if (holds.isEmpty()) {
            if (!waiting.isEmpty()) {
                offer();
            }
        } else if (!counted || host.elapsed(countedAt, COUNT_EVERY)) {
            count();
        } else if (!waiting.isEmpty()) {
            hold();
        } else {
            step.wakeAfter(COUNT_EVERY);
        }
    }

    /** Keeps the line busy until a future, which must not fail, has completed. */
    private <T> void after(CompletableFuture<T> work, Consumer<T> then) {
        busy = true;
        work.thenAcceptAsync(
                result -> {
                    busy = false;
                    step.wake();
                    if (!closed) {
                        then.accept(result);
                    }
                },
                host.storeLoop);
    }

    private void pause(Duration time) {
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        host.storeLoop.after(time, () -> over.complete(true));
        after(over, done -> {});
    }

    private void offer() {
        List<Send> batch =
                waiting.stream().limit(OrderedSends.MAX_BATCH).map(one -> one.send).toList();
        boolean exists = queues.exists(batch.get(0).queue());
        CompletableFuture<Taken> answer = sends.offer(batch).copy();
        if (exists && !answer.isDone()) {
            // An owner that has stopped answering is a member until its failure is detected.
            Taken silence = new Taken(List.of(), Optional.empty(), batch.size());
            Timers.Timer timer =
                    host.node
                            .platform()
                            .timers()
                            .schedule(PATIENCE, () -> answer.complete(silence));
            answer.thenRun(timer::cancel);
        }
        after(answer, this::offered);
    }

    private void offered(Taken taken) {
        confirm(taken);
        waiting.stream().limit(taken.uncertain()).forEach(one -> one.send = one.send.repeated());
        MpregException refusal = taken.refusal().orElse(null);
        if (refusal == null && !taken.stored().isEmpty()) {
            return;
        }
        if (refusal == null && !host.elapsed(progressAt, PATIENCE)) {
            pause(Scheduler.POLL);
        } else if (refusal != null && ReliableSender.isPermanent(refusal)) {
            waiting.remove().stored.completeExceptionally(refusal);
        } else if (refusal != null && !queues.exists(waiting.element().send.queue())) {
            // Nothing is held for a queue that cannot be created, or any name would make a queue.
            failAll(refusal);
        } else {
            beginHolding(waiting.element().send.queue(), refusal);
        }
    }

    private void confirm(Taken taken) {
        for (SendReceipt receipt : taken.stored()) {
            progressAt = host.clock.nanos();
            waiting.remove().stored.complete(receipt);
        }
    }

    private void beginHolding(String queue, @Nullable MpregException cause) {
        host.events.warn(
                "the messages of cluster '"
                        + holding.source()
                        + "' for queue '"
                        + queue
                        + "' are held",
                cause != null
                        ? cause
                        : MpregException.of(ErrorCode.UNAVAILABLE, "the queue does not answer"));
        int replicas = replicas(queue);
        String name = replicas > 1 ? holding.replicated() : holding.own();
        Runnable create =
                () ->
                        queues.client.create(
                                FederationHost.queue(name, host.settings.queueDepth(), replicas));
        CompletableFuture<Void> created =
                queues.exists(name)
                        ? CompletableFuture.completedFuture(null)
                        : CompletableFuture.runAsync(
                                create, replicas > 1 ? host.replicaLoop : host.storeLoop);
        after(
                created.handle((done, failure) -> Optional.ofNullable(failure)),
                failure -> {
                    if (failure.isPresent()) {
                        stall(FederationHost.typed(failure.get()));
                    } else {
                        holds.add(name);
                        counted = true;
                        countedAt = host.clock.nanos();
                    }
                });
    }

    private void hold() {
        String name = holds.element();
        if (!queues.exists(name)) {
            held.set(0);
            holds.remove();
            step.wake();
            return;
        }
        List<Send> batch = new ArrayList<>();
        long bytes = 0;
        for (Arrival one : waiting) {
            Send entry = sends.wrap(name, one.send);
            batch.add(one.uncertain ? entry.repeated() : entry);
            bytes += entry.content().size();
            if (batch.size() == OrderedSends.MAX_BATCH || bytes >= OrderedSends.BATCH_BYTES) {
                break;
            }
        }
        after(sends.offer(batch).whenComplete((taken, never) -> onHeld.accept(name)), this::taken);
    }

    private void taken(Taken taken) {
        confirm(taken);
        waiting.stream().limit(taken.uncertain()).forEach(one -> one.uncertain = true);
        MpregException refusal = taken.refusal().orElse(null);
        if (!taken.stored().isEmpty()) {
            held.addAndGet(taken.stored().stream().filter(one -> !one.duplicate()).count());
        } else if (refusal == null) {
            pause(Scheduler.POLL);
        } else if (refusal.code() == ErrorCode.PAYLOAD_TOO_LARGE) {
            waiting.remove().stored.completeExceptionally(refusal);
        } else {
            stall(refusal);
        }
    }

    private void stall(MpregException cause) {
        host.events.warn(
                "the messages of cluster '"
                        + holding.source()
                        + "' wait, because no more can be held for queue '"
                        + holding.queue()
                        + "' (mpreg.federation.queue-depth)",
                cause);
        pause(AFTER_REFUSAL);
    }

    /* No write is under way, so an empty holding queue stays empty. */
    private void count() {
        after(sends.depth(holds.element()).exceptionally(unknown -> -1L), this::counted);
    }

    private void counted(long depth) {
        boolean draining =
                depth > 0 && depth <= ReliableSender.WINDOW && (depth < held() || drainPolls > 0);
        if (depth >= 0) {
            held.set(depth);
        }
        countedAt = host.clock.nanos();
        drainPolls = draining && drainPolls < DRAIN_POLLS ? drainPolls + 1 : 0;
        counted = depth != 0 && drainPolls == 0;
        if (depth == 0) {
            // The messages of the own holding queue may have moved to the replicated one.
            if (holds.remove().equals(holding.own()) && queues.exists(holding.replicated())) {
                holds.add(holding.replicated());
            }
            progressAt = countedAt;
        } else if (drainPolls > 0) {
            pause(Scheduler.POLL);
        }
    }

    /**
     * Ends a line that has been unused for long, with its own holding queue; else returns false.
     */
    boolean retire() {
        if (busy
                || !informed
                || !waiting.isEmpty()
                || !holds.isEmpty()
                || !host.elapsed(progressAt, UNUSED)) {
            return false;
        }
        try {
            if (queues.exists(holding.own()) && queues.client.browse(holding.own(), 1).isEmpty()) {
                queues.client.delete(holding.own());
            }
        } catch (MpregException e) {
            host.events.warn("queue '" + holding.own() + "' was not deleted", e);
        }
        closed = true;
        return true;
    }

    /** Ends the line. The sources send again what it has not confirmed. */
    void close() {
        closed = true;
        failAll(MpregException.of(ErrorCode.UNAVAILABLE, "the gateway has changed"));
    }

    private void failAll(MpregException cause) {
        while (!waiting.isEmpty()) {
            waiting.remove().stored.completeExceptionally(cause);
        }
    }
}
