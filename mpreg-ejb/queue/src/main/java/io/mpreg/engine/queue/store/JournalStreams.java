package io.mpreg.engine.queue.store;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.engine.journal.spi.JournalState;
import io.mpreg.engine.journal.spi.JournalStatus;
import io.mpreg.engine.journal.stream.StreamLog;
import io.mpreg.engine.journal.stream.StreamLogs;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.SerialLoop;
import java.lang.System.Logger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The streams of a {@link JournalStore}, with the folder of their logs.
 *
 * <p>The definitions in the journal decide which logs exist: a log is deleted after its definition,
 * a start sets aside the logs that have none, and a new stream deletes what it finds under its key.
 *
 * <p><b>Threads.</b> Thread-safe. The monitor guards the opening and deleting of logs; the
 * journal's writing thread does not take it.
 */
final class JournalStreams {
    private static final Logger LOG = System.getLogger(JournalStreams.class.getName());
    private static final String KEY = "queue-";
    private static final long MAX_CHECKPOINT_BYTES = 8 << 20;

    final OpenJournal work;

    /** Runs the checkpoints of all streams, so that they take one worker at most. */
    final SerialLoop checkpoints;

    private final JournalStore.LogFolder folder;
    private final Platform platform;
    private final Scheduler retries;
    private final long checkpointBytes;
    private final Map<Integer, JournalStream> byQueue = new ConcurrentHashMap<>();
    private final LongAdder refused = new LongAdder();

    /** The streams with messages in the current group commit. Used by the writing thread. */
    private final List<PendingAppends> confirmed = new ArrayList<>();

    private @Nullable StreamLogs logs;
    private volatile boolean closed;

    JournalStreams(
            OpenJournal work, JournalStore.LogFolder folder, Platform platform, Scheduler retries) {
        this.work = work;
        this.folder = folder;
        this.platform = platform;
        this.retries = retries;
        // If the workers refuse a checkpoint, it is retried later. It must not run on the calling
        // thread, which is the journal's own.
        this.checkpoints = new Scheduler(platform.workers(), platform, () -> closed).loop();
        JournalStatus status = work.journal.status();
        long segment = status.bytes() / Math.max(1, status.segments() + status.spareSegments());
        // A stream's appends occupy the journal until a checkpoint forces them to the stream's own
        // files. Start a checkpoint at the latest when a stream has appended a quarter of a journal
        // segment since the last one. A fixed threshold could let the appends fill a small journal.
        this.checkpointBytes = Math.min(MAX_CHECKPOINT_BYTES, segment / 4);
    }

    /** Opens the streams of a start, and sets all other logs aside. */
    synchronized void restore(Collection<StoredQueue> streams, StreamReplay replayed) {
        Set<String> keys = new HashSet<>();
        for (StoredQueue queue : streams) {
            keys.add(KEY + queue.number());
            open(queue, replayed.of(queue.number()));
        }
        for (String key : folder.exists().getAsBoolean() ? logs().list() : List.<String>of()) {
            if (key.startsWith(KEY) && !keys.contains(key)) {
                // This log has no definition. Set it aside and do not delete it: the journal may be
                // the wrong one, or may have lost the definition in a repair.
                LOG.log(
                        Logger.Level.WARNING,
                        "the journal has no stream for the files that are now in {0}. If they are left from a deletion or a move, remove them; otherwise stop the node, restore the folder ''queues'', and rename them to {1}",
                        logs().setAside(key),
                        key);
            }
        }
    }

    /** Returns the stream of a queue, which begins empty if the start has not found it. */
    JournalStream of(StoredQueue queue) {
        JournalStream known = byQueue.get(queue.number());
        return known != null ? known : create(queue);
    }

    private synchronized JournalStream create(StoredQueue queue) {
        JournalStream known = byQueue.get(queue.number());
        if (known != null) {
            return known;
        }
        String key = KEY + queue.number();
        if (logs().list().contains(key)) {
            logs().delete(key);
        }
        return open(queue, new StreamReplay.Found());
    }

    synchronized void checkRoomForStream(long bytes) {
        logs().checkRoom(bytes);
    }

    private JournalStream open(StoredQueue queue, StreamReplay.Found found) {
        StreamLog log = logs().open(KEY + queue.number());
        RetainedMessages.limits(log, queue.settings());
        CursorWriter cursors = new CursorWriter(work, retries, queue.number());
        CheckpointedLog files = new CheckpointedLog(this, log, cursors);
        files.restore(found);
        PendingAppends tail =
                new PendingAppends(queue.number(), work.journal, files, log.next(), confirmed::add);
        JournalStream stream =
                new JournalStream(work.journal, log, queue.number(), tail, files, cursors);
        byQueue.put(queue.number(), stream);
        return stream;
    }

    private StreamLogs logs() {
        if (closed) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "the store of the queues is closed");
        }
        if (logs == null) {
            logs = folder.opener().get();
        }
        return logs;
    }

    /** Returns the stream behind the port, which must be one of these. */
    JournalStream of(StreamStore.Append append) {
        JournalStream stream = byQueue.get(append.message().head().queue());
        if (stream == null || !stream.equals(append.stream())) {
            throw MpregException.of(ErrorCode.NOT_FOUND, "the stream is deleted");
        }
        return stream;
    }

    /** Appends a message of the journal to its log. */
    void appendAgain(long position, StreamLog log) {
        JournalRecord record = work.read(position);
        StreamRecords.Appended one = StreamRecords.appended(record.header());
        ByteBuffer header = ByteBuffer.wrap(one.message());
        long time = MessageRecord.head(header.duplicate()).head().sentAt();
        log.append(one.offset(), time, header, record.body());
    }

    /** Runs the callbacks of a group commit, then makes its messages readable and confirms them. */
    void commit(Runnable callbacks) {
        callbacks.run();
        while (!confirmed.isEmpty()) {
            confirmed.remove(confirmed.size() - 1).drain();
        }
    }

    /** Follows a change of a queue's settings. */
    void configure(int queue, QueueSettings settings) {
        JournalStream stream = byQueue.get(queue);
        if (stream != null && settings.isStream()) {
            stream.limits(settings);
        }
    }

    /** Removes the records and files of a queue whose definition is gone, if it has any. */
    void drop(int queue) {
        JournalStream stream = byQueue.remove(queue);
        if (stream != null) {
            stream.files.drop();
            stream.cursors.drop();
            delete(KEY + queue);
        }
    }

    private synchronized void delete(String key) {
        try {
            logs().delete(key);
        } catch (MpregException e) {
            // The definition is already deleted, so the stream no longer exists. Files that remain
            // are only worth a warning.
            LOG.log(
                    Logger.Level.WARNING,
                    "the files of a deleted stream stay until the next start: {0}",
                    e.getMessage());
        }
    }

    /** Returns a status with the state of the worst stream, if that is worse than its own. */
    JournalStatus worsen(JournalStatus status) {
        JournalStatus worst = status;
        for (JournalStream stream : byQueue.values()) {
            MpregException problem = stream.files.problem();
            if (problem != null) {
                boolean full = problem.code() == ErrorCode.STORAGE_FULL;
                JournalState state = full ? JournalState.FULL : JournalState.FAILED;
                if (state.compareTo(worst.state()) > 0) {
                    worst = status.with(state, String.valueOf(problem.getMessage()));
                }
            }
        }
        return worst;
    }

    /** Returns the unforced bytes of a stream at which a checkpoint begins. */
    long checkpointBytes() {
        return checkpointBytes;
    }

    long millis() {
        return platform.clock().millis();
    }

    /** Counts the refusal of an append, and returns it. */
    MpregException refused(MpregException refusal) {
        refused.increment();
        return refusal;
    }

    long refused() {
        return refused.sum();
    }

    boolean isClosed() {
        return closed;
    }

    /** Ends the checkpoints, and hands the journal the cursors that wait behind others. */
    void finish() {
        closed = true;
        checkpoints.close();
        try {
            if (!byQueue.isEmpty()) {
                work.journal.force(AppendListener.IGNORED);
            }
        } catch (MpregException e) {
            LOG.log(Logger.Level.DEBUG, "the last cursors are not stored", e);
        }
    }

    /** Closes the logs, after the journal has confirmed its last records. */
    synchronized void close() {
        if (logs != null) {
            logs.close();
        }
    }
}
