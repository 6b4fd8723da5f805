package io.mpreg.engine.queue.cluster.move;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueKeeper;
import io.mpreg.engine.queue.host.HeldQueue;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueRecovery;
import io.mpreg.engine.queue.live.WriteResult;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.state.QueueContents;
import io.mpreg.wire.form.Nothing;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to move a queue of this node to another. The queue stops taking requests, lets its
 * consumers settle for a moment, and closes. Each batch leaves this store only after the other has
 * it. If the attempt fails, the queue opens again with the rest.
 *
 * <p><b>Threads.</b> Used by one worker at a time.
 */
final class QueueDeparture {
    private static final Duration SETTLING = Duration.ofSeconds(2);
    private static final int BATCH_ITEMS = 2_048;
    private static final int BATCH_BYTES = 1 << 20;
    private final OwnerContext context;
    private final LiveQueue queue;
    private final HeldQueue source;
    private final long id;
    private final boolean handOver;

    /** The time before which messages are deleted instead of moved. */
    private final long since;

    private final Function<byte[], CompletableFuture<Nothing>> carrier;
    private final CompletableFuture<Integer> outcome = new CompletableFuture<>();
    private QueueContents contents = new QueueContents(List.of(), List.of());
    private int messagesMoved;
    private int marksMoved;

    /**
     * Prepares a move.
     *
     * @param merge empty for a hand-over
     * @param carrier brings a batch to the other node
     */
    QueueDeparture(
            OwnerContext context,
            HeldQueue source,
            Optional<QueueKeeper.Merge> merge,
            Function<byte[], CompletableFuture<Nothing>> carrier) {
        this.context = context;
        this.source = source;
        this.queue = source.queue();
        this.id = merge.map(QueueKeeper.Merge::id).orElse(source.id());
        this.handOver = merge.isEmpty();
        this.since = merge.map(QueueKeeper.Merge::since).orElse(Long.MIN_VALUE);
        this.carrier = carrier;
    }

    /** Moves a queue that has begun to leave. The result is the number of its messages. */
    CompletableFuture<Integer> run() {
        CompletableFuture.completedFuture(true)
                .thenComposeAsync(
                        begun ->
                                context.workers()
                                        .until(
                                                () -> !queue.isPinned(),
                                                ChronoUnit.FOREVER.getDuration()),
                        context.workers())
                .thenCompose(
                        unused -> {
                            queue.freeze();
                            return context.workers()
                                    .until(
                                            () -> queue.call(s -> s.deliveries().unsettled()) == 0,
                                            SETTLING);
                        })
                .thenRun(this::close)
                .exceptionally(
                        failure -> {
                            outcome.completeExceptionally(failure);
                            return null;
                        });
        return outcome;
    }

    private void close() {
        if (queue.isClosed()) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "it was deleted or closed meanwhile");
        }
        queue.depose(
                MpregException.of(
                        ErrorCode.UNAVAILABLE,
                        "queue '" + queue.name() + "' moves to another node; try again"));
        QueueContents all =
                queue.call(
                        state ->
                                QueueContents.of(state, queue.number(), context.shared().millis()));
        Map<Boolean, List<QueueContents.Held>> moves =
                all.messages().stream()
                        .collect(Collectors.partitioningBy(held -> held.head().sentAt() >= since));
        contents =
                new QueueContents(
                        Objects.requireNonNull(moves.get(true)),
                        since == Long.MIN_VALUE ? all.marks() : List.of());
        release(Objects.requireNonNull(moves.get(false)))
                .thenApply(deleted -> false)
                .whenCompleteAsync(this::released, context.workers());
    }

    private void next() {
        CompletableFuture.supplyAsync(this::batch, Runnable::run)
                .thenCompose(
                        batch ->
                                carrier.apply(batch.toBytes(context.shared().millis()))
                                        .thenComposeAsync(
                                                stored -> release(batch), context.workers()))
                .whenCompleteAsync(this::released, context.workers());
    }

    /* The marks go last, or they would make duplicates of their own messages. */
    private TransferBatch batch() {
        List<TransferBatch.Moved> messages = new ArrayList<>();
        long bytes = 0;
        for (QueueContents.Held held : rest()) {
            if (bytes >= BATCH_BYTES || messages.size() == BATCH_ITEMS) {
                break;
            }
            messages.add(
                    new TransferBatch.Moved(
                            new StoredMessage(held.head(), queue.read(held.ref())), held.copies()));
            bytes += held.size();
        }
        boolean allMessages = messages.size() == rest().size();
        int marksEnd =
                allMessages ? Math.min(contents.marks().size(), marksMoved + BATCH_ITEMS) : 0;
        return new TransferBatch(
                queue.definition().identified(id),
                handOver,
                messagesMoved == 0,
                allMessages && marksEnd == contents.marks().size(),
                messages,
                contents.marks().subList(marksMoved, marksEnd));
    }

    private List<QueueContents.Held> rest() {
        return contents.messages().subList(messagesMoved, contents.messages().size());
    }

    /** Removes a confirmed batch from the store; the result is true after the last one. */
    private CompletableFuture<Boolean> release(TransferBatch batch) {
        List<QueueContents.Held> moved = rest().subList(0, batch.messages().size());
        messagesMoved += moved.size();
        marksMoved += batch.marks().size();
        return release(moved).thenApply(done -> batch.last());
    }

    private CompletableFuture<Void> release(List<QueueContents.Held> moved) {
        WriteResult[] writes = new WriteResult[moved.size()];
        for (int i = 0; i < writes.length; i++) {
            writes[i] = new WriteResult();
            queue.shared()
                    .store
                    .finish(
                            moved.get(i).ref(),
                            QueueStore.ALL,
                            queue.settings().durability(),
                            writes[i]);
        }
        queue.shared().store.drive();
        return CompletableFuture.allOf(writes);
    }

    private void released(Boolean last, @Nullable Throwable failure) {
        try {
            if (failure != null) {
                reopen();
                outcome.completeExceptionally(failure);
            } else if (last) {
                context.host().remove(source);
                outcome.complete(messagesMoved);
            } else {
                next();
            }
        } catch (RuntimeException e) {
            outcome.completeExceptionally(e);
        }
    }

    private void reopen() {
        QueueRecovery recovery = new QueueRecovery(queue.shared());
        recovery.queue(queue.definition());
        contents.marks().forEach(recovery::mark);
        rest().forEach(
                        held ->
                                recovery.message(
                                        held.ref(), held.head(), held.size(), held.copies()));
        recovery.queues()
                .values()
                .forEach(rebuilt -> context.host().reopen(new HeldQueue(source.home(), rebuilt)));
    }
}
