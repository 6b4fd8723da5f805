package io.mpreg.engine.queue.cluster.move;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.host.HostedQueue;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueRecovery;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.state.QueueContents;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** The steps by which a queue leaves its store, in a hand-over, a merge and a relocation. */
record QueueClosing(OwnerContext context, HostedQueue source) {

    /** The time that consumers get to settle, and transactions to end. */
    static final Duration SETTLING = Duration.ofSeconds(2);

    /**
     * Refuses requests, waits for those under way, stops deliveries, and lets consumers and
     * transactions end.
     *
     * @param patience the time after which requests that are still under way keep the queue here
     * @param tied whether holds keep the queue in its store
     */
    CompletableFuture<?> quieten(Duration patience, BooleanSupplier tied) {
        LiveQueue queue = source.queue();
        queue.pins().beginLeaving();
        context.shared().definitionChanged(queue.name());
        return CompletableFuture.completedFuture(true)
                .thenComposeAsync(
                        begun -> context.workers().until(() -> !queue.pins().isPinned(), patience),
                        context.workers())
                .thenCompose(
                        unused -> {
                            if (!unused) {
                                queue.pins().stay();
                                context.shared().definitionChanged(queue.name());
                                throw MpregException.of(
                                        ErrorCode.UNAVAILABLE,
                                        "requests or prepared transactions keep using it");
                            }
                            queue.freeze();
                            return context.workers().until(() -> !queue.isAtWork(), SETTLING);
                        })
                .thenCompose(
                        settled -> {
                            queue.run(state -> state.holds().refuseNew(true));
                            return context.workers().until(() -> !tied.getAsBoolean(), SETTLING);
                        });
    }

    /**
     * Closes a quiet queue; its consumers look for the next owner. A tied one serves again, and the
     * call throws.
     */
    void close(boolean tied) {
        LiveQueue queue = source.queue();
        if (queue.isClosed()) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "it was deleted or closed meanwhile");
        }
        if (tied) {
            queue.run(state -> state.holds().refuseNew(false));
            queue.stay();
            throw held();
        }
        queue.depose(
                MpregException.of(
                        ErrorCode.UNAVAILABLE,
                        "queue '" + queue.name() + "' moves to another node; try again"));
    }

    static MpregException held() {
        return MpregException.of(ErrorCode.UNAVAILABLE, "transactions hold some of its messages");
    }

    /**
     * Replaces the closed queue by one that is built from its contents. The result completes when
     * its cursors are stored.
     */
    CompletableFuture<Void> reopen(
            StoredQueue definition, QueueContents contents, List<byte[]> cursors) {
        QueueRecovery recovery = new QueueRecovery(source.queue().shared());
        recovery.queue(definition);
        LiveQueue rebuilt = Objects.requireNonNull(recovery.queues().get(definition.name()));
        CompletableFuture<Void> stored =
                definition.settings().isStream()
                        ? StreamCursors.adopt(rebuilt, cursors)
                        : CompletableFuture.completedFuture(null);
        contents.marks().forEach(recovery::mark);
        contents.messages()
                .forEach(
                        held ->
                                recovery.message(
                                        held.ref(), held.head(), held.size(), held.copies()));
        context.host().reopen(new HostedQueue(source.home(), rebuilt));
        return stored;
    }
}
