package io.mpreg.engine.queue.cluster.move;

import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueKeeper;
import io.mpreg.engine.queue.host.HostedQueue;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.WriteResult;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.state.QueueContents;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.queue.v050.OlderOwners;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to merge this node's part of a queue into the queue at its home. The queue stops
 * taking requests, lets its consumers settle for a moment, and closes. Each batch leaves this store
 * only after the other has it. If the attempt fails, the queue opens again with the rest.
 *
 * <p>Held copies never leave a node's store, because their settlements come to that store. So the
 * attempt fails before the queue closes, unless its transactions end in a moment.
 *
 * <p>A stream's log goes before the ordinary messages, as a {@link LogMerge}.
 *
 * <p><b>Threads.</b> Used by one worker at a time.
 */
final class QueueMerge {
    static final int BATCH_ITEMS = 2_048;
    static final int BATCH_BYTES = 1 << 20;
    private final OwnerContext context;
    private final LiveQueue queue;
    private final HostedQueue source;
    private final long id;

    /** The time before which messages are deleted instead of moved. */
    private final long since;

    private final MoveCarrier carrier;

    private final QueueClosing closing;
    private final CompletableFuture<Integer> outcome = new CompletableFuture<>();
    private QueueContents contents = new QueueContents(List.of(), List.of());

    /** Cancels this part's receipts, because its messages may come back in another merge. */
    private List<StoredMark> cancellation = List.of();

    private int messagesMoved;
    private int marksMoved;
    private int retainedMoved;
    private List<byte[]> cursors = List.of();
    private Optional<LogMerge> retained = Optional.empty();

    QueueMerge(OwnerContext context, QueueKeeper.Merge merge) {
        this.context = context;
        this.source = merge.source();
        this.queue = source.queue();
        this.id = merge.id();
        this.since = merge.since();
        this.carrier = new MoveCarrier(context, merge.target());
        this.closing = new QueueClosing(context, source);
    }

    /** Merges the part. The result is the number of its messages. */
    CompletableFuture<Integer> run() {
        closing.quieten(ChronoUnit.FOREVER.getDuration(), () -> isTied(source))
                .thenRun(this::close)
                .exceptionally(
                        failure -> {
                            outcome.completeExceptionally(failure);
                            return null;
                        });
        return outcome;
    }

    /**
     * Returns whether holds keep a queue in its store. Those of a former group do not: since its
     * recovery their settlements go to its successor.
     */
    static boolean isTied(HostedQueue source) {
        return !source.home().replicated() && source.queue().call(s -> s.holds().size()) > 0;
    }

    private void close() {
        closing.close(isTied(source));
        QueueContents all = queue.call(this::takeContents);
        Map<Boolean, List<QueueContents.Message>> moves =
                Stream.concat(
                                all.messages().stream(),
                                queue.records().stream()
                                        .flatMap(table -> table.contents().stream()))
                        .collect(Collectors.partitioningBy(one -> one.head().sentAt() >= since));
        contents =
                new QueueContents(
                        Objects.requireNonNull(moves.get(true)),
                        since == Long.MIN_VALUE ? all.marks() : List.of());
        CompletableFuture.completedFuture(cancellation)
                .thenAccept(queue.shared().store::putMarks)
                .thenCompose(cancelled -> release(Objects.requireNonNull(moves.get(false))))
                .thenComposeAsync(deleted -> beginLog(), context.workers())
                .thenApply(begun -> false)
                .whenCompleteAsync(this::released, context.workers());
    }

    /*
     * Reads the queue's messages and, for a stream, the positions (cursors) of its consumer groups
     * without releasing the lock in between. Otherwise a stream message that is just becoming a
     * dead letter could be lost: not yet among the dead letters, but already behind the cursor.
     */
    private QueueContents takeContents(QueueState state) {
        QueueContents all = QueueContents.of(state, queue.number(), context.shared().millis());
        cursors = queue.stream().isPresent() ? state.streamGroups().export() : List.of();
        cancellation =
                state.deduplication().receipts().cancellation(queue.number()).stream().toList();
        return OlderOwners.readable(all, context.cluster().releaseGate());
    }

    private CompletableFuture<Void> beginLog() {
        if (!isStream()) {
            return CompletableFuture.completedFuture(null);
        }
        LogMerge merge =
                new LogMerge(
                        context, source, queue.stream("a merge").store(), carrier, since, cursors);
        retained = Optional.of(merge);
        return merge.begin();
    }

    /*
     * Uses the definition that was frozen when the merge began, and not queue.stream(). A queue
     * that became a stream after that moment has an empty log, so skipping the log loses nothing.
     */
    private boolean isStream() {
        return queue.definition().settings().isStream();
    }

    private void next() {
        CompletableFuture.supplyAsync(this::batch, Runnable::run)
                .thenCompose(this::send)
                .whenCompleteAsync(this::released, context.workers());
    }

    private CompletableFuture<Boolean> send(TransferBatch batch) {
        return carrier.ask(QueueArrivals.TRANSFER, batch.toBytes(context.shared().millis()))
                .thenComposeAsync(stored -> release(batch), context.workers());
    }

    /*
     * Retained messages go before dead letters. A dead letter has the same deduplication keys as
     * its retained message, which would be dropped as a duplicate if it came second.
     */
    private TransferBatch batch() {
        return retained.filter(LogMerge::hasMore).map(this::batchOf).orElseGet(this::ordinaryBatch);
    }

    private TransferBatch batchOf(LogMerge merge) {
        return new TransferBatch(
                queue.definition().identified(id),
                false,
                retainedMoved == 0,
                false,
                merge.read(BATCH_ITEMS, BATCH_BYTES),
                List.of(),
                true,
                Optional.empty());
    }

    /*
     * Deduplication marks go after all messages. If a mark came first, the receiver would drop its
     * message as a duplicate.
     */
    private TransferBatch ordinaryBatch() {
        List<TransferBatch.Moved> messages = new ArrayList<>();
        long bytes = 0;
        for (QueueContents.Message one : rest()) {
            if (bytes >= BATCH_BYTES || messages.size() == BATCH_ITEMS) {
                break;
            }
            messages.add(
                    new TransferBatch.Moved(
                            new StoredMessage(one.head(), queue.read(one.ref())), one.copies()));
            bytes += one.size();
        }
        boolean allMessages = messages.size() == rest().size();
        int marksEnd =
                allMessages ? Math.min(contents.marks().size(), marksMoved + BATCH_ITEMS) : 0;
        return new TransferBatch(
                queue.definition().identified(id),
                false,
                messagesMoved == 0,
                allMessages && marksEnd == contents.marks().size(),
                messages,
                contents.marks().subList(marksMoved, marksEnd),
                false,
                Optional.empty());
    }

    private List<QueueContents.Message> rest() {
        return contents.messages().subList(messagesMoved, contents.messages().size());
    }

    /** Removes a confirmed batch from the store; the result is true after the last one. */
    private CompletableFuture<Boolean> release(TransferBatch batch) {
        if (batch.retained()) {
            retainedMoved += batch.messages().size();
            return retained.orElseThrow().release().thenApply(trimmed -> false);
        }
        List<QueueContents.Message> moved = rest().subList(0, batch.messages().size());
        messagesMoved += moved.size();
        marksMoved += batch.marks().size();
        return release(moved).thenApply(done -> batch.last());
    }

    private CompletableFuture<Void> release(List<QueueContents.Message> moved) {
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
                outcome.complete(messagesMoved + retainedMoved);
            } else {
                next();
            }
        } catch (RuntimeException e) {
            outcome.completeExceptionally(e);
        }
    }

    private void reopen() {
        List<StoredMark> marks =
                Stream.concat(contents.marks().stream(), cancellation.stream()).toList();
        var unused = closing.reopen(queue.definition(), new QueueContents(rest(), marks), cursors);
    }
}
