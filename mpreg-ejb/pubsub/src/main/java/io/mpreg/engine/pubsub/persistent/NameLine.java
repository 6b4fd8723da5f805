package io.mpreg.engine.pubsub.persistent;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues.WhenFull;
import io.mpreg.engine.topic.TopicName;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The messages of this node on their way to one name's queue. They enter under the sequencer lock
 * and leave after it, so the queue gets them in the order of all other subscribers.
 *
 * <p><b>Threads.</b> Thread-safe. One thread at a time sends.
 */
final class NameLine implements Runnable {

    /** The messages after which a publisher leaves those of others to a worker. */
    private static final int TURN = 1024;

    /**
     * The bound if the configured limits are smaller, which are meant for messages that have
     * arrived.
     */
    private static final long MIN_BYTES = 4 << 20;

    private static final int OVERHEAD = 256;
    private static final long RETRY_AFTER_MS = 250;

    private final ExchangeContext shared;
    private final SubscriptionQueues queues;
    private final String queue;

    // Guarded by this.
    private final ArrayDeque<Send> waiting = new ArrayDeque<>(0);
    private CompletableFuture<?> last = CompletableFuture.completedFuture(true);
    private boolean sending;

    /** True until the first message for a function, which must not overtake a detour. */
    private boolean followsDetours;

    /** The size of the messages without an outcome. */
    private long bytes;

    private record Send(
            SubscriptionQueues.Entry entry,
            WhenFull whenFull,
            int size,
            CompletableFuture<Void> outcome) {}

    NameLine(ExchangeContext shared, SubscriptionQueues queues, String queue, boolean ofFunction) {
        this.followsDetours = ofFunction;
        this.shared = shared;
        this.queues = queues;
        this.queue = queue;
    }

    /**
     * Adds a message without blocking, and returns its outcome. It fails at once if too many are
     * under way.
     */
    CompletableFuture<Void> add(SubscriptionQueues.Entry entry) {
        return add(entry, WhenFull.REFUSE);
    }

    /** Adds a message; one that has passed {@link #checkRoom} is never too many. */
    CompletableFuture<Void> add(SubscriptionQueues.Entry entry, WhenFull whenFull) {
        Send send =
                new Send(
                        entry,
                        whenFull,
                        OVERHEAD + entry.content().size(),
                        new CompletableFuture<>());
        long limit = limit(entry.terms().guarantee());
        boolean starts;
        CompletableFuture<?> earlier;
        synchronized (this) {
            if (whenFull == WhenFull.REFUSE && bytes >= Math.max(limit, MIN_BYTES)) {
                return CompletableFuture.failedFuture(full(limit));
            }
            bytes += send.size;
            waiting.add(send);
            // An arrival waits for as long as its holding queue is full, and precedes no local
            // message.
            last = whenFull == WhenFull.HOLD ? last : send.outcome;
            starts = !sending;
            sending = true;
            earlier = followsDetours ? shared.detours.settled() : null;
            followsDetours = false;
        }
        if (earlier != null && !earlier.isDone()) {
            var unused = earlier.whenComplete((done, failure) -> resume());
            return send.outcome;
        }
        // An event may come from the thread of the store, which must not wait for itself.
        if (starts && shared.sequencer.isHeld() && !isEvent(entry)) {
            shared.sequencer.defer(this);
        } else if (starts) {
            shared.sequencer.defer(this::resume);
        }
        return send.outcome;
    }

    /** Throws if too many messages are under way. */
    synchronized void checkRoom(Guarantee guarantee) {
        if (bytes >= Math.max(limit(guarantee), MIN_BYTES)) {
            throw full(limit(guarantee));
        }
    }

    private long limit(Guarantee guarantee) {
        return guarantee == Guarantee.FIRE_AND_FORGET
                ? shared.settings.bufferBytes()
                : Math.max(shared.settings.bufferBytes(), shared.settings.durableBytes());
    }

    private static boolean isEvent(SubscriptionQueues.Entry entry) {
        return entry.content().topic().orElseThrow().startsWith(TopicName.CONTROL_PREFIX);
    }

    private MpregException full(long limit) {
        return MpregLimitException.refusal(
                "the messages on their way to queue '"
                        + queue
                        + "' fill their buffer; wait for receipts before publishing more",
                limit,
                RETRY_AFTER_MS);
    }

    /** Waits until the messages that were added so far have their outcomes. */
    void flush() {
        CompletableFuture<?> newest;
        synchronized (this) {
            newest = last;
        }
        queues.await(newest.handle((stored, failure) -> true));
    }

    /**
     * Waits until the queues have all messages that were added so far, with or without an outcome.
     */
    void awaitSent() {
        boolean behind;
        synchronized (this) {
            behind = !waiting.isEmpty();
        }
        if (behind) {
            flush();
        }
    }

    @Override
    public void run() {
        for (int i = 0; i < TURN; i++) {
            Send next = take();
            if (next == null) {
                return;
            }
            send(next);
        }
        resume();
    }

    /* Nothing may escape, or no thread would send the later messages. */
    private void send(Send next) {
        CompletableFuture<?> stored;
        try {
            stored = queues.send(queue, next.entry, next.whenFull);
        } catch (RuntimeException | Error e) {
            stored = CompletableFuture.failedFuture(e);
        }
        stored.whenComplete((receipt, failure) -> end(next, failure));
    }

    private synchronized @Nullable Send take() {
        sending = !waiting.isEmpty();
        return waiting.poll();
    }

    private void resume() {
        try {
            shared.platform.workers().execute(this);
        } catch (RuntimeException e) {
            MpregException why =
                    MpregException.of(
                            ErrorCode.UNAVAILABLE,
                            "the node has no thread to send to queue '" + queue + "'; try again",
                            Map.of(),
                            e);
            for (Send next = take(); next != null; next = take()) {
                end(next, why);
            }
        }
    }

    private void end(Send send, @Nullable Throwable failure) {
        synchronized (this) {
            bytes -= send.size;
        }
        if (failure == null) {
            send.outcome.complete(null);
        } else {
            send.outcome.completeExceptionally(Futures.unwrap(failure));
        }
    }
}
