package io.mpreg.engine.queue.live;

import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Wakes a queue when something in it falls due; there is at most one timer at a time. Guarded by
 * the queue's lock.
 */
public final class QueueTimer {

    public static final long NEVER = Deadlines.NEVER;
    private static final long MAX_WAIT_MS = Duration.ofDays(1).toMillis();
    private static final Duration RETRY = Duration.ofMillis(250);

    private final QueueContext hub;
    private final Runnable tick;
    private long set = NEVER;
    private Timers.@Nullable Timer timer;
    private boolean off;

    public QueueTimer(QueueContext hub, Runnable tick) {
        this.hub = hub;
        this.tick = tick;
    }

    /** Sees to it that the queue wakes at that time at the latest. */
    public void fireBy(long due) {
        if (due >= set || off) {
            return;
        }
        if (timer != null) {
            timer.cancel();
        }
        set = due;
        long wait = Math.min(MAX_WAIT_MS, Math.max(0, Deadlines.after(due, -hub.now())));
        timer = hub.platform.timers().schedule(Duration.ofMillis(wait), this::fire);
    }

    /** Notes that the queue is awake. */
    public void fired() {
        set = NEVER;
        timer = null;
    }

    void off() {
        off = true;
        if (timer != null) {
            timer.cancel();
        }
    }

    private void fire() {
        try {
            hub.platform.workers().execute(tick);
        } catch (RuntimeException e) {
            hub.platform.timers().schedule(RETRY, this::fire);
        }
    }
}
