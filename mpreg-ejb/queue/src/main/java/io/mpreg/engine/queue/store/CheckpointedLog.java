package io.mpreg.engine.queue.store;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.journal.stream.StreamLog;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.spi.StoredMark;
import java.lang.System.Logger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The log of a stream, with the journal's records that stand in for its unforced part.
 *
 * <p>A <em>checkpoint</em> forces the log, stores the log's bounds and the open deduplication marks
 * in the journal, and then releases the records of the forced messages. So each offset that was
 * given is in a live record or below the stored bounds, and is not given again even if the log's
 * last file is lost.
 *
 * <p>A checkpoint runs on a worker. If the workers fall behind, an appender runs it; if its force
 * fails, the append is refused.
 *
 * <p><b>Threads.</b> Thread-safe. The journal's writing thread takes the monitor, so the log is
 * never forced under it.
 */
final class CheckpointedLog {
    private static final Logger LOG = System.getLogger(CheckpointedLog.class.getName());
    static final Duration INTERVAL = Duration.ofMillis(500);

    /** The number of checkpoints that may be overdue before an appender runs one. */
    private static final int OVERDUE = 8;

    /** The least that a record counts, which bounds the number of small ones on the heap. */
    private static final int MIN_RECORD_BYTES = 512;

    private final JournalStreams shared;
    private final StreamLog log;
    private final CursorWriter cursors;

    // Guarded by this.
    private final ArrayDeque<Unforced> unforced = new ArrayDeque<>();
    private boolean timed;
    private boolean requested;

    // Written under this.
    private volatile long unforcedBytes;
    private volatile boolean dropped;
    private volatile @Nullable MpregException failure;

    /** Whether the failure of the last force is logged. */
    private volatile boolean warned;

    /** A message whose record the journal must keep. */
    private record Unforced(long offset, long position, List<StoredMark> marks, int bytes) {}

    CheckpointedLog(JournalStreams shared, StreamLog log, CursorWriter cursors) {
        this.shared = shared;
        this.log = log;
        this.cursors = cursors;
    }

    /** Repeats the trims and appends that the log has lost. Called once, before any other use. */
    void restore(StreamReplay.Found found) {
        long end = 0;
        for (StreamReplay.Cursor one : found.cursors) {
            byte[] state = one.value().state();
            cursors.known(one.value().bit(), one.position());
            if (one.value().bit() == CursorWriter.BOUNDS && state != null) {
                ByteBuffer bounds = ByteBuffer.wrap(state);
                log.trim(bounds.getLong());
                end = bounds.getLong();
            }
        }
        for (StreamReplay.Message one : found.messages) {
            if (one.offset() >= log.next()) {
                log.skipTo(one.offset());
                shared.appendAgain(one.position(), log);
            }
            keep(one.offset(), one.position(), one.marks(), one.bytes());
        }
        log.skipTo(end);
        if (!found.messages.isEmpty() || log.needsForce() || !log.hasRoom()) {
            log.flush();
            checkpointSoon();
        }
        // The log reaches beyond the bounds in the journal if it came from another node, or if the
        // journal has lost its tail. Store its bounds now.
        if (found.messages.isEmpty() && log.next() > end) {
            storeBounds(Progress.IGNORED);
        }
    }

    /** Returns the reason why the stream takes no messages now, if any. */
    @Nullable MpregException problem() {
        return failure != null ? failure : log.problem().orElse(null);
    }

    /** Returns if the stream can take a message; may run a checkpoint first. */
    void admit() {
        MpregException problem = problem();
        if (problem == null && unforcedBytes > OVERDUE * shared.checkpointBytes()) {
            problem = checkpoint();
        }
        if (dropped) {
            throw MpregException.of(ErrorCode.NOT_FOUND, "the stream is deleted");
        }
        if (problem != null) {
            throw shared.refused(problem);
        }
    }

    /**
     * Makes confirmed messages readable, and returns null; or the failure after which the stream
     * takes none until the next start, which finds them in the journal.
     */
    @Nullable MpregException appendConfirmed(List<PendingAppends.Pending> messages) {
        boolean full;
        synchronized (this) {
            if (failure != null) {
                return failure;
            }
            if (dropped) {
                messages.forEach(one -> shared.work.discard(one.position));
                return null;
            }
            try {
                for (PendingAppends.Pending one : messages) {
                    log.append(one.offset, one.time, one.header, one.body);
                    keep(one.offset, one.position, one.marks, one.header.length + one.body.length);
                }
                log.flush();
            } catch (RuntimeException | OutOfMemoryError e) {
                LOG.log(Logger.Level.ERROR, "a stream takes no more messages", e);
                failure =
                        MpregException.of(
                                ErrorCode.STORAGE,
                                "a message could not be copied to the files of its stream; start the node again",
                                Map.of(),
                                e);
                return failure;
            }
            full = unforcedBytes >= shared.checkpointBytes();
        }
        if (full) {
            checkpointSoon();
        } else {
            checkpointLater();
        }
        return null;
    }

    private synchronized void keep(long offset, long position, List<StoredMark> marks, int size) {
        int bytes = Math.max(size, MIN_RECORD_BYTES);
        unforced.addLast(new Unforced(offset, position, marks, bytes));
        unforcedBytes += bytes;
    }

    /** Takes no further message, because the journal has failed. */
    synchronized void fail(MpregException reason) {
        if (failure == null) {
            failure = reason;
        }
    }

    /** Trims at once. The journal makes that durable, and a checkpoint deletes the files. */
    void trim(long first, Progress progress) {
        boolean gone;
        synchronized (this) {
            gone = dropped;
            if (!gone) {
                // Never trim beyond the end of the log. That would advance its next offset past
                // those of the appends that are under way.
                log.trim(Math.min(first, log.next()));
            }
        }
        if (gone) {
            progress.reached(first, Durability.DISK);
            return;
        }
        storeBounds(progress);
        checkpointSoon();
    }

    /** Releases the records of all messages, and ends the use of the log. */
    void drop() {
        List<Unforced> all;
        synchronized (this) {
            dropped = true;
            all = takeBelow(Long.MAX_VALUE);
        }
        all.forEach(one -> shared.work.discard(one.position));
    }

    private void checkpointSoon() {
        synchronized (this) {
            if (requested) {
                return;
            }
            requested = true;
        }
        shared.checkpoints.execute(
                () -> {
                    synchronized (this) {
                        requested = false;
                    }
                    checkpoint();
                });
    }

    private void checkpointLater() {
        synchronized (this) {
            if (timed) {
                return;
            }
            timed = true;
        }
        shared.checkpoints.after(
                INTERVAL,
                () -> {
                    synchronized (this) {
                        timed = false;
                    }
                    checkpoint();
                });
    }

    /** Runs a checkpoint; returns the failure of its force, if any. */
    private @Nullable MpregException checkpoint() {
        MpregException refusal = force();
        if (dropped || shared.isClosed()) {
            return null;
        }
        List<Unforced> forced = takeBelow(log.forced());
        if (!forced.isEmpty()) {
            storeBounds(new Release(forced));
        }
        // Schedule another checkpoint also if the log could not write its files, as on a full disk.
        // Only a checkpoint notices that there is space again.
        if (log.needsForce() || unforcedBytes > 0 || !log.hasRoom()) {
            checkpointLater();
        }
        return refusal;
    }

    private @Nullable MpregException force() {
        try {
            if (log.needsForce() || !log.hasRoom()) {
                log.force();
            }
            warned = false;
            return null;
        } catch (MpregException e) {
            // The journal keeps the messages, and the next checkpoint tries again.
            boolean news = !warned && e.code() != ErrorCode.UNAVAILABLE;
            LOG.log(news ? Logger.Level.WARNING : Logger.Level.DEBUG, "{0}", e.getMessage());
            warned = true;
            return e;
        }
    }

    private synchronized List<Unforced> takeBelow(long offset) {
        List<Unforced> taken = new ArrayList<>();
        long bytes = 0;
        while (!unforced.isEmpty() && unforced.getFirst().offset < offset) {
            bytes += unforced.getFirst().bytes;
            taken.add(unforced.removeFirst());
        }
        unforcedBytes -= bytes;
        return taken;
    }

    /*
     * Stores the log's first and next offset. All messages below that next offset precede this
     * record in the journal. The values are read at the moment of the write, so older bounds never
     * replace newer ones.
     */
    private void storeBounds(Progress progress) {
        cursors.put(CursorWriter.BOUNDS, this::bounds, Durability.DISK, progress);
    }

    private byte[] bounds() {
        return ByteBuffer.allocate(2 * Long.BYTES).putLong(log.first()).putLong(log.next()).array();
    }

    /** Releases the records of forced messages once the bounds are stored. */
    private final class Release implements Progress {
        private final List<Unforced> forced;

        Release(List<Unforced> forced) {
            this.forced = forced;
        }

        @Override
        public void reached(long ref, Durability level) {
            release();
        }

        /*
         * The bounds could not be stored, usually because the journal is full. Release the records
         * anyway: the log has their messages, and only releases make room.
         */
        @Override
        public void failed(MpregException reason) {
            release();
        }

        private void release() {
            long now = shared.millis();
            for (Unforced one : forced) {
                List<StoredMark> open =
                        one.marks.isEmpty()
                                ? one.marks
                                : one.marks.stream().filter(mark -> mark.until() > now).toList();
                shared.work.release(one.position, 0, open, Durability.OS, Progress.IGNORED);
            }
        }
    }
}
