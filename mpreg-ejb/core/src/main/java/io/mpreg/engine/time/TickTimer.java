package io.mpreg.engine.time;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A single timer for many deadlines, which runs a tick on a worker at the earliest of them.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class TickTimer {

    private static final long MAX_WAIT_MS = Duration.ofDays(1).toMillis();

    private final Scheduler workers;
    private final Clock clock;
    private final Runnable tick;
    private long set = Deadlines.NEVER;
    private Timers.@Nullable Timer timer;
    private boolean off;

    public TickTimer(Scheduler workers, Clock clock, Runnable tick) {
        this.workers = workers;
        this.clock = clock;
        this.tick = tick;
    }

    /** Schedules a tick no later than a monotonic time in milliseconds. */
    public synchronized void fireBy(long due) {
        if (due >= set || off) {
            return;
        }
        Timers.cancel(timer);
        set = due;
        long now = TimeUnit.NANOSECONDS.toMillis(clock.nanos());
        long wait = Math.min(MAX_WAIT_MS, Math.max(0, Deadlines.after(due, -now)));
        timer = workers.after(Duration.ofMillis(wait), tick);
    }

    /** Clears the timer. Must precede the tick, which requests the next one. */
    public synchronized void fired() {
        set = Deadlines.NEVER;
        timer = null;
    }

    /** Cancels the timer for good. */
    public synchronized void off() {
        off = true;
        Timers.cancel(timer);
    }
}
