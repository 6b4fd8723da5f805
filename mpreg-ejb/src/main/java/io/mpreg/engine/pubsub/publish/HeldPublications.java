package io.mpreg.engine.pubsub.publish;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.StorageOutcomes;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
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
public final class HeldPublications {
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final long MAX_BYTES = 4 << 20;
    private static final int OVERHEAD = 1024;
    private static final long RETRY_AFTER_MS = 1_000;

    private final ExchangeContext shared;
    private final Publisher publisher;
    private volatile boolean holds;

    /** Held while the head is published, so that the gate routes no later message meanwhile. */
    private final Object draining = new Object();

    // Guarded by this.
    private final ArrayDeque<Entry> entries = new ArrayDeque<>(0);
    private long plainBytes;

    private static final class Entry {
        final CompletableFuture<PublishReceipt> outcome = new CompletableFuture<>();

        /** The routing of a plain publication; null for a guaranteed one, which its gate routes. */
        final @Nullable Supplier<PublishReceipt> plain;

        final int size;

        /** Set by whoever routes or refuses a guaranteed publication. */
        final AtomicBoolean taken = new AtomicBoolean();

        volatile boolean gone;

        Entry(@Nullable Supplier<PublishReceipt> plain, int size) {
            this.plain = plain;
            this.size = size;
        }
    }

    HeldPublications(ExchangeContext shared, Publisher publisher) {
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

    /** Holds a guaranteed publication until a gate calls for its routing. */
    CompletableFuture<PublishReceipt> hold(
            Function<Supplier<CompletableFuture<PublishReceipt>>, CompletableFuture<PublishReceipt>>
                    gate,
            Supplier<CompletableFuture<PublishReceipt>> routing) {
        Entry entry = new Entry(null, 0);
        add(entry);
        CompletableFuture.completedFuture(entry)
                .thenCompose(
                        any ->
                                gate.apply(
                                        () -> {
                                            try {
                                                return entry.taken.getAndSet(true)
                                                        ? entry.outcome
                                                        : routing.get();
                                            } finally {
                                                leave(entry);
                                            }
                                        }))
                .whenComplete(
                        (receipt, failure) -> {
                            leave(entry);
                            if (failure == null) {
                                entry.outcome.complete(receipt);
                            } else {
                                entry.outcome.completeExceptionally(failure);
                            }
                        });
        return entry.outcome;
    }

    /** Publishes a plain message after the held ones. */
    public CompletableFuture<PublishReceipt> follow(
            ClientContext context, Publication publication) {
        UnifiedMessage message = publisher.message(context, publication);
        Entry entry =
                new Entry(
                        () ->
                                new PublishReceipt(
                                        message.id(),
                                        message.headers().correlationId(),
                                        publisher.publish(
                                                context, message, false, new StorageOutcomes())),
                        OVERHEAD + message.payload().size());
        if (add(entry) > MAX_BYTES) {
            refuseBefore(entry);
        } else {
            Timers.Timer timer =
                    shared.platform.timers().schedule(PATIENCE, () -> refuseOnWorker(entry));
            entry.outcome.whenComplete((receipt, failure) -> timer.cancel());
        }
        drain();
        return entry.outcome;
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
            if (one.plain == null && !one.taken.getAndSet(true)) {
                one.outcome.completeExceptionally(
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
                leave(one);
            }
        }
    }

    private void leave(Entry guaranteed) {
        guaranteed.gone = true;
        drain();
    }

    private void drain() {
        synchronized (draining) {
            for (Entry next = next(); next != null; next = next()) {
                if (next.plain != null) {
                    next.outcome.completeAsync(next.plain, Runnable::run);
                }
            }
        }
    }

    private synchronized @Nullable Entry next() {
        holds = !entries.isEmpty();
        if (!holds || !(entries.element().gone || entries.element().plain != null)) {
            return null;
        }
        plainBytes -= entries.element().size;
        return entries.remove();
    }
}
