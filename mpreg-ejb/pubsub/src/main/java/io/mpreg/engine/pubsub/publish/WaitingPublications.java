package io.mpreg.engine.pubsub.publish;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The publications of one client that wait, in its order, because the node does not know all
 * receivers of the first one yet.
 *
 * <p>A plain publication needs no such knowledge, but must not overtake. If it has waited for a
 * short time, or too many wait, the guaranteed ones before it are refused.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class WaitingPublications {
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final long MAX_BYTES = 4 << 20;
    private static final int OVERHEAD = 1024;
    private static final long RETRY_AFTER_MS = 1_000;

    private final ExchangeContext shared;
    private final Publisher publisher;
    private volatile boolean holds;

    // Guarded by this.
    private final ArrayDeque<Entry> entries = new ArrayDeque<>(0);
    private long plainBytes;
    private boolean draining;

    private static final class Entry {
        /** Completes when the publication is routed, and fails if it is refused. */
        final CompletableFuture<Void> turn = new CompletableFuture<>();

        final boolean plain;

        /** The heap size of a plain publication. A guaranteed one counts at its gate. */
        final int size;

        /** Set by whoever routes or refuses the publication. */
        final AtomicBoolean taken = new AtomicBoolean();

        volatile boolean ready;

        Entry(boolean plain, int size) {
            this.plain = plain;
            this.size = size;
            this.ready = plain;
        }
    }

    /** The wait of a guaranteed publication for the knowledge of its receivers. */
    interface Wait {
        /**
         * Begins the wait, whose result fails if the publication is refused.
         *
         * @param gone completes when the publication is no longer held
         * @param ready to be run when the publication may be routed
         */
        CompletableFuture<?> begin(CompletableFuture<?> gone, Runnable ready);
    }

    WaitingPublications(ExchangeContext shared, Publisher publisher) {
        this.shared = shared;
        this.publisher = publisher;
    }

    /** Returns whether a plain publication has to go through {@link #follow}. */
    public boolean holds() {
        return holds;
    }

    /** Works like {@link #holds}, but is false within a burst, whose thread must not wait. */
    public boolean delays() {
        return holds && !shared.sequencer.isHeld();
    }

    /** Routes a guaranteed publication after its wait, and after the held ones. */
    <T> CompletableFuture<T> hold(Wait wait, Supplier<CompletableFuture<T>> routing) {
        Entry entry = new Entry(false, 0);
        CompletableFuture<T> outcome = entry.turn.thenCompose(turn -> routing.get());
        add(entry);
        CompletableFuture.completedFuture(entry)
                .thenCompose(any -> wait.begin(entry.turn, () -> release(entry)))
                .whenComplete(
                        (ready, failure) -> {
                            if (failure != null) {
                                refuse(entry, failure);
                            }
                        });
        return outcome;
    }

    /** Publishes a plain message after the held ones. */
    public CompletableFuture<PublishReceipt> follow(
            ClientContext context, Publication publication) {
        UnifiedMessage message = publisher.message(context, publication);
        Entry entry = new Entry(true, OVERHEAD + message.payload().size());
        CompletableFuture<PublishReceipt> outcome =
                entry.turn.thenApply(
                        turn ->
                                new PublishReceipt(
                                        message.id(),
                                        message.headers().correlationId(),
                                        publisher.publishHeld(context, publication, message)));
        if (add(entry) > MAX_BYTES) {
            refuseBefore(entry);
        } else {
            Timers.Timer timer =
                    shared.platform.timers().schedule(PATIENCE, () -> refuseOnWorker(entry));
            outcome.whenComplete((receipt, failure) -> timer.cancel());
        }
        drain();
        return outcome;
    }

    private synchronized long add(Entry entry) {
        entries.add(entry);
        holds = true;
        plainBytes += entry.size;
        return plainBytes;
    }

    private void refuseOnWorker(Entry plain) {
        try {
            shared.platform.workers().execute(() -> refuseBefore(plain));
        } catch (RejectedExecutionException e) {
            refuseBefore(plain);
        }
    }

    private void refuseBefore(Entry plain) {
        List<Entry> earlier;
        synchronized (this) {
            earlier =
                    entries.contains(plain)
                            ? entries.stream().takeWhile(one -> one != plain).toList()
                            : List.of();
        }
        for (Entry one : earlier) {
            if (!one.plain && !one.ready) {
                refuse(
                        one,
                        MpregException.of(
                                ErrorCode.UNAVAILABLE,
                                "the message was not published: node '"
                                        + shared.node.node()
                                        + "' does not know all its receivers yet, and later messages of this client cannot wait for that. Publish it again",
                                Map.of(
                                        "node",
                                        shared.node.node(),
                                        "uncertain",
                                        false,
                                        "retryAfterMs",
                                        RETRY_AFTER_MS)));
            }
        }
    }

    private void refuse(Entry guaranteed, Throwable cause) {
        if (!guaranteed.taken.getAndSet(true)) {
            guaranteed.turn.completeExceptionally(cause);
            release(guaranteed);
        }
    }

    private void release(Entry guaranteed) {
        guaranteed.ready = true;
        drain();
    }

    private void drain() {
        for (Entry next = next(true); next != null; next = next(false)) {
            if (!next.taken.getAndSet(true)) {
                next.turn.complete(null);
            }
        }
    }

    /* One thread routes at a time, and later publications are held until it is done. */
    private synchronized @Nullable Entry next(boolean first) {
        if (first && draining) {
            return null;
        }
        holds = !entries.isEmpty();
        draining = holds && entries.element().ready;
        if (!draining) {
            return null;
        }
        plainBytes -= entries.element().size;
        return entries.remove();
    }
}
