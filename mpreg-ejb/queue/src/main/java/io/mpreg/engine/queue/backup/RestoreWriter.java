package io.mpreg.engine.queue.backup;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.engine.backup.BackupBlock;
import io.mpreg.engine.queue.cluster.move.RestoredBatch;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.WriteResult;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.stream.LiveStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * One attempt to restore one queue, at its owner. The queue is paused until the whole restore has
 * ended, so a repetition finds all that an earlier attempt has stored.
 *
 * <p><b>Threads.</b> Used by one thread at a time, while the queue is pinned.
 */
final class RestoreWriter {
    /** The content type of a message that stands for one that damage had taken from a stream. */
    private static final String LOST = "application/vnd.mpreg.lost";

    private static final int MAX_GAP = 1 << 20;

    final LiveQueue queue;
    private final QueueHead head;
    private final Executor workers;
    private final RestoreProgress progress;
    private final Map<Integer, Integer> groups = new HashMap<>();
    private final PresentCopies present;
    private final boolean merge;

    /** The offset of the next message of a stream that keeps its offsets. */
    private long next;

    /** Pauses the queue and gives it the groups of the backup. */
    RestoreWriter(LiveQueue queue, QueueHead head, long series, boolean merge, Executor workers) {
        this.queue = queue;
        this.head = head;
        this.workers = workers;
        RestoreProgress before = RestoreProgress.in(queue, series);
        QueueBackups.Way way = way(queue, head, before, merge);
        boolean appends =
                queue.stream().isPresent()
                        && (way == QueueBackups.Way.MERGE
                                || (way == QueueBackups.Way.CONTINUE && before.appends()));
        this.progress =
                before.begun(
                        before.done() ? queue.definition().paused() : before.staysPaused(),
                        appends);
        this.present = new PresentCopies(queue, appends ? 0 : PresentCopies.NO_RETAINED);
        this.merge = merge;
        this.next =
                Math.max(
                        head.first(),
                        queue.stream().map(stream -> stream.store().next()).orElse(0L));
    }

    /** Decides how a queue takes its backup, or refuses that. It changes nothing. */
    static QueueBackups.Way way(
            LiveQueue queue, QueueHead head, RestoreProgress progress, boolean merge) {
        if (queue.settings().isStream() != head.definition().settings().isStream()) {
            throw conflict(
                    queue,
                    "only one of it and its backup is a stream; delete it, or rename the backup's queue");
        }
        Optional<StreamStore> log = queue.stream().map(LiveStream::store);
        if (!progress.done()
                && queue.definition().paused()
                && (progress.appends() || log.filter(one -> !continues(one, head)).isEmpty())) {
            return QueueBackups.Way.CONTINUE;
        }
        boolean empty =
                queue.load() == 0
                        && queue.gauges().dead() == 0
                        && log.filter(one -> one.first() < one.next()).isEmpty();
        if (empty && log.filter(one -> one.next() > head.first()).isEmpty()) {
            return QueueBackups.Way.FILL;
        }
        if (!merge) {
            throw conflict(
                    queue,
                    empty
                            ? "it has given out offsets of the backup; delete it first, or merge, which gives the messages new offsets"
                            : "it has messages; purge or delete it first, rename the backup's queue, or merge");
        }
        return QueueBackups.Way.MERGE;
    }

    /*
     * Returns whether an interrupted restore can go on writing this log with the original offsets.
     * It cannot if the log has a message that is newer than the backup, or extends beyond the
     * backup's end: the log then no longer matches the backup offset for offset.
     */
    private static boolean continues(StreamStore log, QueueHead head) {
        return log.next() <= head.next() && log.offsetAt(head.millis() + 1) == log.next();
    }

    private static MpregException conflict(LiveQueue queue, String reason) {
        return MpregException.of(
                ErrorCode.CONFLICT,
                "queue '" + queue.name() + "' cannot be restored: " + reason,
                Map.of("queue", queue.name()));
    }

    /** Stores the mark, and prepares the queue. */
    CompletableFuture<?> begin() {
        // Store the progress record before pausing the queue. It notes whether the queue was paused
        // already, which a repeated restore could no longer tell.
        return store(new RestoredBatch(), List.of(progress.stored()))
                .thenComposeAsync(
                        marked -> {
                            queue.pause(true);
                            for (StoredQueue.StoredGroup group : head.definition().groups()) {
                                group.name().ifPresent(name -> groups.put(group.bit(), join(name)));
                            }
                            WriteResult started = new WriteResult();
                            Optional<StreamStore> log =
                                    queue.stream()
                                            .map(LiveStream::store)
                                            .filter(
                                                    one ->
                                                            !progress.appends()
                                                                    && one.next() < head.first());
                            if (log.isEmpty()) {
                                return CompletableFuture.completedFuture(0L);
                            }
                            log.get().restartAt(head.first(), started);
                            queue.shared().store.drive();
                            return started;
                        },
                        workers);
    }

    private int join(String group) {
        if (!queue.definition().groupNames().contains(group)) {
            queue.join(group);
        }
        return Long.numberOfTrailingZeros(queue.call(state -> state.groups().join(group).mask()));
    }

    /** Stores the messages of a block that the queue lacks, and returns their number. */
    CompletableFuture<Integer> write(BackupBlock block) {
        if (block.kind() == BackupBlock.Kind.KEYS) {
            return store(new RestoredBatch(), SavedMessage.marks(block.body()))
                    .thenApply(stored -> 0);
        }
        RestoredBatch batch = new RestoredBatch();
        List<CompletableFuture<?>> writes = new ArrayList<>();
        int count = 0;
        for (SavedMessage one : SavedMessage.all(block.body())) {
            count += (one.isRetained() ? append(one, writes) : add(one, batch)) ? 1 : 0;
        }
        writes.add(store(batch, List.of()));
        int added = count;
        return CompletableFuture.allOf(writes.toArray(CompletableFuture<?>[]::new))
                .thenApplyAsync(
                        stored -> {
                            queue.stream()
                                    .ifPresent(
                                            stream ->
                                                    queue.run(
                                                            state ->
                                                                    state.streamFeeds().refresh()));
                            return added;
                        },
                        workers);
    }

    private CompletableFuture<Void> store(RestoredBatch batch, List<StoredMark> marks) {
        return batch.storeIn(queue, head.definition(), marks, workers);
    }

    private boolean add(SavedMessage one, RestoredBatch batch) {
        StoredMessage message = one.message();
        StoredHead of = message.head();
        if (!present.isEmpty() && of.terms().isDirected()) {
            if (isPresent(one, 0, 0)) {
                return false;
            }
        } else if (!present.isEmpty()) {
            long lacking = 0;
            for (long rest = of.groups(); rest != 0; rest &= rest - 1) {
                int group = Long.numberOfTrailingZeros(rest);
                lacking |=
                        isPresent(
                                        one,
                                        group,
                                        groups.getOrDefault(
                                                group,
                                                Long.numberOfTrailingZeros(queue.receivers())))
                                ? 0
                                : 1L << group;
            }
            if (lacking == 0) {
                return false;
            }
            message =
                    new StoredMessage(
                            new StoredHead(0, of.id(), of.sentAt(), of.terms(), lacking),
                            message.content());
        }
        batch.add(message, one.copies());
        return true;
    }

    /*
     * Returns whether the queue has this message already. A message and its delivery state (failed
     * attempts, dead letter) are separate writes, so an interrupted restore may have stored only
     * the message. That fails with a conflict, unless the restore merges into the queue's contents:
     * it then keeps the message as it is.
     */
    private boolean isPresent(SavedMessage one, int savedGroup, int group) {
        StoredHead of = one.message().head();
        boolean found = present.match(of.id(), group);
        if (found
                && !merge
                && PresentCopies.hasProgress(of, one.copies(), savedGroup)
                && !present.hadProgress(of.id(), group)) {
            throw conflict(
                    queue,
                    "the restore that broke off has left message "
                            + of.id()
                            + " without its attempts; delete the queue first, or merge, which keeps the message as it is");
        }
        return found;
    }

    private boolean append(SavedMessage one, List<CompletableFuture<?>> writes) {
        if (progress.appends()
                ? present.match(one.message().head().id(), PresentCopies.RETAINED)
                : one.offset() < next) {
            return false;
        }
        fillUpTo(one.offset(), one.message().head().sentAt(), writes);
        writes.add(append(one.message()));
        return true;
    }

    /*
     * A log has no gaps between offsets, but a backup may lack some messages. Each missing offset
     * gets a placeholder that has already expired, so later messages keep their offsets. A merge
     * gives the messages new offsets anyway, and needs no placeholders.
     */
    private void fillUpTo(long offset, long sentAt, List<CompletableFuture<?>> writes) {
        if (progress.appends()) {
            return;
        }
        if (offset - next > MAX_GAP) {
            throw conflict(
                    queue,
                    "its backup lacks the offsets "
                            + next
                            + " to "
                            + (offset - 1)
                            + "; merge it into a stream that has a message");
        }
        DeliveryTerms expired =
                new DeliveryTerms(
                        Guarantee.AT_LEAST_ONCE,
                        0,
                        0,
                        sentAt,
                        Optional.empty(),
                        Optional.empty(),
                        1);
        while (next < offset) {
            writes.add(
                    append(
                            new StoredMessage(
                                    new StoredHead(
                                            0, queue.shared().ulids.next(), sentAt, expired, 0),
                                    new MessageContent(
                                            Optional.empty(),
                                            Headers.NONE,
                                            new Payload(LOST, new byte[0])))));
        }
    }

    private CompletableFuture<?> append(StoredMessage from) {
        StoredHead of = from.head();
        WriteResult result = new WriteResult();
        queue.stream("a restore")
                .store()
                .append(
                        new StoredMessage(
                                new StoredHead(queue.number(), of.id(), of.sentAt(), of.terms(), 0),
                                from.content()),
                        List.of(),
                        queue.settings().durability(),
                        result,
                        false);
        long expected = next++;
        return result.thenAccept(
                offset -> {
                    if (!progress.appends() && offset != expected) {
                        throw conflict(
                                queue,
                                "a message was sent to it meanwhile, and has taken an offset of the backup; stop its senders, delete it, and restore again");
                    }
                });
    }

    /** Places the groups of a stream, after the last block. */
    CompletableFuture<?> end() {
        List<CompletableFuture<?>> writes = new ArrayList<>();
        if (queue.stream().isEmpty() || progress.appends()) {
            return CompletableFuture.completedFuture(true);
        }
        fillUpTo(head.next(), head.millis(), writes);
        queue.shared().store.drive();
        return CompletableFuture.allOf(writes.toArray(CompletableFuture<?>[]::new))
                .thenRunAsync(
                        () -> queue.stream("a restore").importCursors(head.cursors()), workers);
    }

    /** Ends the restore of a queue, and lets it deliver unless it was paused. Blocks. */
    static CompletableFuture<?> resume(
            LiveQueue queue, QueueHead head, long series, Executor workers) {
        RestoreProgress progress = RestoreProgress.in(queue, series);
        if (progress.done()) {
            return CompletableFuture.completedFuture(true);
        }
        // The progress record needs no force of its own: saving the definition afterwards forces
        // all earlier writes.
        return new RestoredBatch()
                .storeIn(queue, head.definition(), List.of(progress.ended().stored()), workers)
                .thenRunAsync(
                        () -> {
                            queue.pause(progress.staysPaused() || head.definition().paused());
                            queue.stream().ifPresent(LiveStream::watch);
                        },
                        workers);
    }
}
