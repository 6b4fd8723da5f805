package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.spi.Failures;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The start and the end of the wait of each copy that a consumer could not decode. The start is an
 * age of the message, so it holds after a restart and on another node. Guarded by the queue's lock.
 *
 * @param <C> a copy
 */
final class UnreadableWaits<C> {

    private final Map<C, Long> starts = new HashMap<>(0);
    private final CopySchedule<C> ends = new CopySchedule<>(any -> false);

    /** Begins the wait of a copy unless it has begun, and returns the age at its start. */
    long begin(C copy, long age) {
        return starts.computeIfAbsent(copy, first -> age);
    }

    /** Sets the monotonic time at which {@link #poll} returns a copy. */
    void endAt(C copy, long due) {
        if (!ends.isDelayed(copy)) {
            ends.delay(copy, due);
        }
    }

    /** Returns the next copy whose wait is over, if any. Its start is kept. */
    @Nullable C poll(long now) {
        CopySchedule.Due<C> due = ends.poll(now);
        return due == null ? null : due.copy();
    }

    /** Returns the earliest end. */
    long next() {
        return ends.next();
    }

    void forget(C copy) {
        starts.remove(copy);
        if (ends.isDelayed(copy)) {
            ends.cancel(copy);
        }
    }

    /** Returns the {@link Failures#retryAge} to store for a copy: a pause, or else its wait. */
    long storedAge(C copy, long retryAge) {
        Long start = starts.isEmpty() ? null : starts.get(copy);
        return start == null || retryAge > Failures.RELEASED ? retryAge : ~start;
    }
}
