package io.mpreg.engine.queue.backup;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.backup.BackupBlock;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.state.Deduplication;
import io.mpreg.engine.queue.state.QueueContents;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.queue.store.RecordFormats;
import io.mpreg.engine.queue.stream.LiveStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * The blocks of one queue as of one moment. The store keeps its messages until this is closed, and
 * the queue goes on serving.
 *
 * <p><b>Threads.</b> Thread-safe. Reads block.
 */
final class SnapshotReader implements AutoCloseable {
    private static final int BLOCK_ITEMS = 2_048;

    /** Larger arrays are humongous for G1 in a small heap, and each may start a marking cycle. */
    private static final int BLOCK_BYTES = 256 << 10;

    private final LiveQueue queue;
    private final QueueStore.KeptMessages kept;
    private final Moment moment;
    private final BackupPace pace;
    private final BlockBody body = new BlockBody(256);
    private long offset;
    private int marksDone;
    private long lost;
    private long first;
    private boolean closed;

    /** The result of the step that fixes the moment. */
    private record Moment(
            QueueHead head, QueueContents.Snapshot messages, List<StoredMark> marks) {}

    private SnapshotReader(LiveQueue queue, QueueStore.KeptMessages kept, Moment moment) {
        this.queue = queue;
        this.kept = kept;
        this.moment = moment;
        this.offset = moment.head.first();
        this.first = offset;
        this.pace =
                new BackupPace(() -> queue.call(QueueContents::operations), queue.shared().now());
    }

    /** Takes the snapshot of a pinned queue; empty during a job, whose messages are in no queue. */
    static Optional<SnapshotReader> take(LiveQueue queue) {
        QueueStore.KeptMessages kept = queue.shared().store.keep();
        Optional<Moment> moment = Optional.empty();
        try {
            moment =
                    queue.call(
                            state ->
                                    queue.pins().hasJob()
                                            ? Optional.empty()
                                            : Optional.of(moment(queue, state)));
        } finally {
            if (moment.isEmpty()) {
                kept.close();
            }
        }
        return moment.map(one -> new SnapshotReader(queue, kept, one));
    }

    private static Moment moment(LiveQueue queue, QueueState state) {
        long millis = queue.shared().millis();
        QueueContents.Snapshot messages = new QueueContents.Snapshot(state, queue.number());
        Optional<StreamStore> log = queue.stream().map(LiveStream::store);
        long first = log.map(StreamStore::first).orElse(0L);
        long next = log.map(StreamStore::next).orElse(0L);
        StoredQueue stored = queue.definition();
        StoredQueue definition =
                new StoredQueue(
                                0,
                                stored.name(),
                                queue.settings(),
                                stored.paused(),
                                state.groups().stored(),
                                stored.bindings(),
                                stored.owner())
                        .withSubscription(stored.subscription())
                        .withOwnRetries(stored.ownRetries());
        return new Moment(
                new QueueHead(
                        definition,
                        millis,
                        messages.copies() + next - first,
                        state.holds().size(),
                        first,
                        next,
                        log.isPresent() ? state.streamGroups().export() : List.of()),
                messages,
                state.deduplication().openMarks(0, state.now(), millis).stream()
                        .filter(mark -> isConfirmed(state, mark))
                        .toList());
    }

    /*
     * Only the deduplication keys of confirmed sends go into a backup. An unfinished send is not in
     * the snapshot, so after a restore its key would make the sender's retry be dropped as a
     * duplicate. The mark of a MessageSeries, which records the highest id of the series so far, is
     * saved without this check.
     */
    private static boolean isConfirmed(QueueState state, StoredMark mark) {
        if (mark.isOfSeries()) {
            return true;
        }
        Deduplication.FirstSend send = state.deduplication().find(List.of(mark.key()), state.now());
        return send != null && send.outcome().isDone();
    }

    QueueHead head() {
        return moment.head;
    }

    /** Yields the next block: retained messages, other messages, keys, and last the end. */
    CompletableFuture<BackupBlock> read(Executor workers) {
        // A backup rests between blocks to leave time for live traffic. It does not rest on a
        // stopping node, whose timer may never fire.
        return !queue.shared().stopping.get() && pace.restsAt(queue.shared().now())
                ? queue.shared()
                        .workers
                        .pause(BackupPace.REST)
                        .thenApplyAsync(rested -> next(), workers)
                : CompletableFuture.completedFuture(next());
    }

    private synchronized BackupBlock next() {
        if (closed) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "the snapshot has been given up");
        }
        if (offset < moment.head.next()) {
            return retained();
        }
        List<QueueContents.Message> run = run();
        if (!run.isEmpty()) {
            return messages(run);
        }
        if (marksDone < moment.marks.size()) {
            int end = Math.min(moment.marks.size(), marksDone + BLOCK_ITEMS);
            moment.marks
                    .subList(marksDone, end)
                    .forEach(mark -> body.sized(RecordFormats.bytes(mark)));
            int count = end - marksDone;
            marksDone = end;
            return new BackupBlock(BackupBlock.Kind.KEYS, count, body.toBytes());
        }
        return BackupBlock.json(BackupBlock.Kind.QUEUE_END, Map.of("first", first, "lost", lost));
    }

    private BackupBlock retained() {
        queue.checkOpen();
        StreamStore log = queue.stream("a backup").store();
        long end = moment.head.next();
        int[] count = {0};
        long reached =
                log.read(
                        offset,
                        (int) Math.min(BLOCK_ITEMS, end - offset),
                        BLOCK_BYTES,
                        (at, head, content) -> {
                            if (at < end) {
                                count[0]++;
                                new SavedMessage(
                                                at,
                                                new StoredMessage(head, content),
                                                StoredCopies.FRESH)
                                        .write(body);
                            }
                        });
        queue.checkOpen();
        reached = Math.min(reached, end);
        if (reached - offset > count[0]) {
            lost += reached - offset - count[0];
            // Messages are missing, because of damage or of the retention. If the retention has
            // removed them before the backup could read them, the saved stream begins after that
            // gap.
            if (log.first() > offset) {
                first = Math.min(log.first(), end);
            }
        }
        offset = reached;
        return new BackupBlock(BackupBlock.Kind.MESSAGES, count[0], body.toBytes());
    }

    private List<QueueContents.Message> run() {
        List<QueueContents.Message> run = new ArrayList<>();
        for (long bytes = 0; bytes < BLOCK_BYTES && run.size() < BLOCK_ITEMS; ) {
            QueueContents.Message listed = moment.messages.next();
            if (listed == null) {
                break;
            }
            run.add(listed);
            bytes += listed.size();
        }
        return run;
    }

    private BackupBlock messages(List<QueueContents.Message> run) {
        List<MessageContent> contents =
                kept.read(run.stream().mapToLong(QueueContents.Message::ref).toArray());
        for (int i = 0; i < run.size(); i++) {
            new SavedMessage(
                            SavedMessage.NO_OFFSET,
                            new StoredMessage(run.get(i).head(), contents.get(i)),
                            run.get(i).copies())
                    .write(body);
        }
        return new BackupBlock(BackupBlock.Kind.MESSAGES, run.size(), body.toBytes());
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            kept.close();
        }
    }
}
