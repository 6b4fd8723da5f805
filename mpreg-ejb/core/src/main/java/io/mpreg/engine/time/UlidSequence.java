package io.mpreg.engine.time;

import io.mpreg.api.Ulid;

/**
 * Generates ULIDs at a high rate by reserving blocks from a {@link UlidSource}. Its ids ascend, but
 * are unordered relative to the source's other ids of the same millisecond.
 *
 * <p><b>Threads.</b> Guarded by its owner's lock.
 */
public final class UlidSequence {

    /** Ids per block. */
    private static final int LENGTH = 64;

    private final UlidSource source;
    private long millis;
    private long high;
    private long low;
    private int left;

    public UlidSequence(UlidSource source) {
        this.source = source;
    }

    /**
     * Returns an id above all earlier ids of this run.
     *
     * @param now the time in epoch milliseconds
     */
    public Ulid next(long now) {
        if (left == 0 || now > millis) {
            Ulid first = source.take(now, LENGTH);
            millis = first.millis();
            high = first.high();
            low = first.low();
            left = LENGTH;
        }
        Ulid next = new Ulid(high, low);
        low++;
        high += low == 0 ? 1 : 0;
        left--;
        return next;
    }
}
