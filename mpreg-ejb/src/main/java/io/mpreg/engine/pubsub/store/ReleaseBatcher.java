package io.mpreg.engine.pubsub.store;

import io.mpreg.api.MpregException;
import io.mpreg.engine.journal.Journal;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.time.Platform;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Releases journal records in batches: when a batch is full, or shortly after its first record.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Releases that the journal refuses wait
 * for the next flush.
 */
final class ReleaseBatcher {

    private static final int BATCH_SIZE = 256;
    private static final int MAX_BATCH = 4096;
    private static final Duration DELAY = Duration.ofMillis(50);

    private final Journal journal;
    private final SyncLevel level;
    private final Platform platform;
    private final Object lock = new Object();

    // Guarded by lock.
    private List<DurableRecord> waiting = new ArrayList<>();
    private boolean timed;

    ReleaseBatcher(Journal journal, SyncLevel level, Platform platform) {
        this.journal = journal;
        this.level = level;
        this.platform = platform;
    }

    void add(DurableRecord record) {
        boolean enough;
        boolean later;
        synchronized (lock) {
            waiting.add(record);
            enough = waiting.size() % BATCH_SIZE == 0;
            later = !enough && !timed;
            timed |= later;
        }
        if (enough) {
            flush();
        } else if (later) {
            platform.timers().schedule(DELAY, this::onTimer);
        }
    }

    /** Releases the collected records without waiting. */
    void flush() {
        for (List<DurableRecord> some = next(); !some.isEmpty(); some = next()) {
            try {
                journal.tryRelease(positions(some), level, AppendListener.IGNORED);
            } catch (MpregException e) {
                // The journal is overloaded, failed or closed; its status reports that.
                synchronized (lock) {
                    waiting.addAll(some);
                }
                return;
            }
        }
    }

    /** Releases the collected records, waiting for room. */
    void finish() {
        for (List<DurableRecord> some = next(); !some.isEmpty(); some = next()) {
            journal.release(positions(some), level, AppendListener.IGNORED);
        }
    }

    private void onTimer() {
        synchronized (lock) {
            timed = false;
        }
        flush();
    }

    private List<DurableRecord> next() {
        synchronized (lock) {
            if (waiting.size() <= MAX_BATCH) {
                List<DurableRecord> all = waiting;
                waiting = new ArrayList<>();
                return all;
            }
            List<DurableRecord> rest = waiting.subList(MAX_BATCH, waiting.size());
            List<DurableRecord> some = new ArrayList<>(waiting.subList(0, MAX_BATCH));
            waiting = new ArrayList<>(rest);
            return some;
        }
    }

    private static long[] positions(List<DurableRecord> some) {
        return some.stream().mapToLong(DurableRecord::position).toArray();
    }
}
