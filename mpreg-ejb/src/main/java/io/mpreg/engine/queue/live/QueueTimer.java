package io.mpreg.engine.queue.live;

import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The single timer of a queue, which runs its tick on a worker.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class QueueTimer {

    private static final long MAX_WAIT_MS = Duration.ofDays(1).toMillis();

    private final QueueContext shared;
    private final Runnable tick;
    private long set = Deadlines.NEVER;
    private Timers.@Nullable Timer timer;
    private boolean off;

    QueueTimer(QueueContext shared, Runnable tick) {
        this.shared = shared;
        this.tick = tick;
    }

    /** Schedules a tick no later than a monotonic time. */
    synchronized void fireBy(long due) {
        if (due >= set || off) {
            return;
        }
        Timers.cancel(timer);
        set = due;
        long wait = Math.min(MAX_WAIT_MS, Math.max(0, Deadlines.after(due, -shared.now())));
        timer = shared.workers.after(Duration.ofMillis(wait), tick);
    }

    /** Clears the timer. Must precede the tick, which requests the next one. */
    synchronized void fired() {
        set = Deadlines.NEVER;
        timer = null;
    }

    synchronized void off() {
        off = true;
        Timers.cancel(timer);
    }
}
