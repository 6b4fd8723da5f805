package io.mpreg.engine.queue.backup;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The rule by which a backup gives way to its queue: while that is busy, each slice of reading is
 * followed by a rest.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class BackupPace {

    static final Duration REST = Duration.ofMillis(30);

    private static final long SLICE_MS = 20;

    /** The sends and acknowledgements of a millisecond from which on a queue is busy. */
    private static final long BUSY = 2;

    private final LongSupplier operations;
    private long sliceBegan;
    private long operationsBefore;

    /** Begins the first slice, for a queue whose sends and acknowledgements a supplier counts. */
    BackupPace(LongSupplier operations, long now) {
        this.operations = operations;
        this.operationsBefore = operations.getAsLong();
        this.sliceBegan = now;
    }

    /** Returns whether the next block has to wait for {@link #REST}. */
    synchronized boolean restsAt(long now) {
        long worked = now - sliceBegan;
        if (worked < SLICE_MS) {
            return false;
        }
        long count = operations.getAsLong();
        boolean busy = count - operationsBefore >= BUSY * worked;
        operationsBefore = count;
        sliceBegan = busy ? now + REST.toMillis() : now;
        return busy;
    }
}
