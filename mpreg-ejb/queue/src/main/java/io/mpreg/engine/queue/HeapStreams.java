package io.mpreg.engine.queue;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.journal.HeapFolder;
import io.mpreg.engine.journal.stream.StreamLog;
import io.mpreg.engine.journal.stream.StreamLogs;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.spi.QueueStore.Recovery;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.store.RecordFormats;
import io.mpreg.engine.queue.store.RetainedMessages;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The streams of a store on the heap. They have real logs, so their retention works as on a disk.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class HeapStreams {
    private final HeapFolder folder;
    private final Durability reached;

    // Guarded by this.
    private final Map<Integer, SortedMap<Integer, byte[]>> cursors = new TreeMap<>();
    private final Map<Integer, HeapStream> open = new HashMap<>();
    private @Nullable StreamLogs logs;

    /** Creates streams that report one durability for every write. */
    public HeapStreams(Durability reached) {
        this(new HeapFolder(), reached);
    }

    private HeapStreams(HeapFolder folder, Durability reached) {
        this.folder = folder;
        this.reached = reached;
    }

    /** Decides when an append takes place. */
    @FunctionalInterface
    public interface Appends {

        /** Runs an append now or later and stores its marks with it, or throws to refuse it. */
        void run(Runnable append, List<StoredMark> marks, boolean drive);
    }

    /** Returns the streams as a start after a kill finds them. */
    public synchronized HeapStreams copy() {
        HeapStreams next = new HeapStreams(folder.copy(), reached);
        cursors.forEach((queue, states) -> next.cursors.put(queue, new TreeMap<>(states)));
        return next;
    }

    /** Passes the cursors to a recovery that has all queues. */
    public void recover(Recovery recovery) {
        Map<Integer, Map<Integer, byte[]>> all = new TreeMap<>();
        synchronized (this) {
            if (!folder.folders().isEmpty()) {
                // Opening removes the copies that were staged.
                logs();
            }
            cursors.forEach((queue, states) -> all.put(queue, new TreeMap<>(states)));
        }
        all.forEach(
                (queue, states) ->
                        states.forEach((bit, state) -> recovery.cursor(queue, bit, state)));
    }

    /** Returns the stream of a queue; its first caller decides how it appends. */
    public synchronized StreamStore of(StoredQueue queue, Appends appends) {
        HeapStream stream =
                open.computeIfAbsent(
                        queue.number(),
                        number -> new HeapStream(logs().open("queue-" + number), number, appends));
        configure(queue);
        return stream;
    }

    public synchronized void checkRoomForStream(long bytes) {
        logs().checkRoom(bytes);
    }

    /** Returns the names of the folders of all logs. */
    public List<String> folders() {
        return folder.folders();
    }

    /** Follows a change of a queue's settings. */
    public synchronized void configure(StoredQueue queue) {
        HeapStream stream = open.get(queue.number());
        if (stream != null) {
            RetainedMessages.limits(stream.log, queue.settings());
        }
    }

    /** Removes a queue's messages and cursors, if it has any. */
    public synchronized void drop(int queue) {
        cursors.remove(queue);
        if (open.remove(queue) != null || !folder.folders().isEmpty()) {
            logs().delete("queue-" + queue);
        }
    }

    /** Closes the logs. The next call of {@link #of} opens them again. */
    public synchronized void close() {
        if (logs != null) {
            logs.close();
        }
        logs = null;
        open.clear();
    }

    private StreamLogs logs() {
        if (logs == null) {
            logs = StreamLogs.open(folder);
        }
        return logs;
    }

    private final class HeapStream extends RetainedMessages {
        private final StreamLog log;
        private final int queue;
        private final Appends appends;

        HeapStream(StreamLog log, int queue, Appends appends) {
            super(log, queue, 0);
            this.log = log;
            this.queue = queue;
            this.appends = appends;
        }

        @Override
        public void append(
                StoredMessage message,
                List<StoredMark> marks,
                Durability level,
                Progress progress,
                boolean drive) {
            appends.run(() -> append(message, progress), marks, drive);
        }

        /* The monitor keeps the confirmations in the order of the offsets. */
        private synchronized void append(StoredMessage message, Progress progress) {
            long offset = log.next();
            try {
                log.append(
                        offset,
                        message.head().sentAt(),
                        RecordFormats.header(message, 0),
                        message.content().payload().bytes());
                log.flush();
            } catch (MpregException closed) {
                progress.failed(closed);
                return;
            }
            progress.reached(offset, reached);
        }

        @Override
        public void trim(long first, Progress progress) {
            synchronized (HeapStreams.this) {
                if (equals(open.get(queue))) {
                    log.trim(Math.min(first, log.next()));
                    log.force();
                }
            }
            progress.reached(first, reached);
        }

        @Override
        public void restartAt(long next, Progress progress) {
            synchronized (HeapStreams.this) {
                if (equals(open.get(queue))) {
                    log.trim(next);
                }
            }
            trim(next, progress);
        }

        @Override
        public void putCursor(
                int bit, byte @Nullable [] state, Durability level, Progress progress) {
            synchronized (HeapStreams.this) {
                if (equals(open.get(queue))) {
                    cursors.computeIfAbsent(queue, number -> new TreeMap<>(RECOVERY_ORDER))
                            .compute(bit, (same, before) -> state);
                }
            }
            progress.reached(0, reached);
        }
    }
}
