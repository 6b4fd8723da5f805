package io.mpreg.engine.queue.store;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.journal.Journal;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.time.Scheduler;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Releases journal records in batches. Releases that arrive while one batch is in flight form the
 * next one.
 *
 * <p><b>Threads.</b> Thread-safe. Adding never blocks, so the journal's thread may call it.
 */
final class ReleaseWriter implements AppendListener {

    private static final Logger LOG = System.getLogger(ReleaseWriter.class.getName());
    private static final String LOST =
            "duplicates of {0} messages will not be detected after a restart: {1}";
    private static final Waiting[] NONE = new Waiting[0];
    private static final Duration RETRY = Duration.ofMillis(5);
    private static final int FINISH_ROUNDS = 5_000;
    private static final long FINISH_WAIT_MS = 2;

    private final Journal journal;
    private final MarkWriter marks;
    private final SyncLevel level;
    private final Scheduler retries;
    private final Durability durability;
    private final Object lock = new Object();

    // Guarded by lock.
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private boolean busy;

    // The batch in flight.
    private Waiting[] batch = NONE;
    private boolean unmarked;

    ReleaseWriter(Journal journal, MarkWriter marks, SyncLevel level, Scheduler retries) {
        this.journal = journal;
        this.marks = marks;
        this.level = level;
        this.retries = retries;
        this.durability = level == SyncLevel.DISK ? Durability.DISK : Durability.OS;
    }

    /**
     * Releases a record, and {@code another} unless that is 0.
     *
     * @param known the marks that must be stored before the release
     */
    void add(long position, long another, List<StoredMark> known, Progress progress) {
        synchronized (lock) {
            waiting.addLast(new Waiting(position, known, progress));
            if (another != 0) {
                waiting.addLast(new Waiting(another, List.of(), Progress.IGNORED));
            }
            if (busy) {
                return;
            }
            busy = true;
        }
        next();
    }

    /** Waits a bounded time for all pending releases. */
    void finish() {
        boolean interrupted = false;
        for (int i = 0; i < FINISH_ROUNDS; i++) {
            journal.drive();
            synchronized (lock) {
                if (!busy) {
                    break;
                }
                try {
                    lock.wait(FINISH_WAIT_MS);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void next() {
        synchronized (lock) {
            int count = Math.min(waiting.size(), Journal.MAX_RELEASE);
            if (count == 0) {
                busy = false;
                lock.notifyAll();
                return;
            }
            batch = new Waiting[count];
            for (int i = 0; i < count; i++) {
                batch[i] = waiting.removeFirst();
            }
        }
        unmarked = true;
        release();
    }

    private void release() {
        long[] positions = new long[batch.length];
        for (int i = 0; i < positions.length; i++) {
            positions[i] = batch[i].position;
        }
        try {
            mark();
            journal.tryRelease(positions, level, this);
        } catch (MpregLimitException e) {
            // The journal's write buffer is full, so try again shortly.
            retries.after(RETRY, this::release);
        } catch (MpregException e) {
            failed(e);
        }
    }

    private void mark() {
        List<StoredMark> known = new ArrayList<>(0);
        for (Waiting one : unmarked ? batch : NONE) {
            known.addAll(one.known);
        }
        if (!known.isEmpty()) {
            try {
                marks.write(known, level);
            } catch (MpregStorageException e) {
                // The deduplication marks could not be stored. Release the messages anyway, because
                // only releases make room in a full journal. If the journal has failed, the release
                // fails too.
                LOG.log(Logger.Level.WARNING, LOST, known.size(), e.getMessage());
            }
        }
        unmarked = false;
    }

    @Override
    public void onDurable(long position) {
        for (Waiting one : batch) {
            one.progress.reached(one.position, durability);
        }
        next();
    }

    @Override
    public void onFailure(MpregStorageException failure) {
        failed(failure);
    }

    private void failed(MpregException failure) {
        Waiting @Nullable [] rest;
        synchronized (lock) {
            rest = waiting.toArray(new Waiting[0]);
            waiting.clear();
            busy = false;
            lock.notifyAll();
        }
        for (Waiting one : batch) {
            one.progress.failed(failure);
        }
        for (Waiting one : rest) {
            one.progress.failed(failure);
        }
    }

    private record Waiting(long position, List<StoredMark> known, Progress progress) {}
}
