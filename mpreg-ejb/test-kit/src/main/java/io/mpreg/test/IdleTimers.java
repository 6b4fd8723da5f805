package io.mpreg.test;

import io.mpreg.engine.time.Timers;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Virtual timers whose upkeep slows down while nothing else happens: its pause grows to a hundredth
 * of the idle time. Three idle days then have some thousand rounds instead of 400,000. Once the
 * test itself has done nothing for an hour, the pause doubles after each other timer, up to a
 * hundredth of that time.
 *
 * <p><b>Threads.</b> Thread-safe. No task runs under its lock.
 */
final class IdleTimers implements Timers {
    private static final int IDLE_PART = 100;
    private static final long LONG_ADVANCE_NANOS = Duration.ofHours(1).toNanos();

    private final VirtualTime time;

    // Guarded by this.
    private final Set<Round> postponed = new LinkedHashSet<>();
    private long idleSince;
    private long unattendedSince;

    IdleTimers(VirtualTime time) {
        this.time = time;
    }

    @Override
    public Timer schedule(Duration delay, Runnable task) {
        return time.schedule(
                delay,
                () -> {
                    endIdleTime();
                    task.run();
                });
    }

    @Override
    public synchronized Timer upkeep(Duration delay, Runnable task) {
        long idle = time.nanos() - idleSince;
        long unattended = time.nanos() - unattendedSince;
        long pause =
                unattended < LONG_ADVANCE_NANOS
                        ? idle / IDLE_PART
                        : Math.min(idle, unattended / IDLE_PART);
        if (pause <= delay.toNanos()) {
            return time.schedule(delay, task);
        }
        Round round = new Round(time.nanos() + delay.toNanos(), task);
        postponed.add(round);
        round.runAfter(pause);
        return round;
    }

    /** Notes that the test acts. */
    synchronized void wake() {
        unattendedSince = time.nanos();
        endIdleTime();
    }

    /** Ends the idle time, and gives each round its own due time back. */
    private synchronized void endIdleTime() {
        idleSince = time.nanos();
        for (Round round : List.copyOf(postponed)) {
            if (round.cancel()) {
                round.runAfter(round.due - time.nanos());
            }
        }
    }

    /** A round of upkeep that has been put off. */
    private final class Round implements Timer {
        private final long due;
        private final Runnable task;

        /** Guarded by the timers. */
        private @Nullable Timer timer;

        Round(long due, Runnable task) {
            this.due = due;
            this.task = task;
        }

        void runAfter(long nanos) {
            timer =
                    time.schedule(
                            Duration.ofNanos(nanos),
                            () -> {
                                cancel();
                                task.run();
                            });
        }

        @Override
        public boolean cancel() {
            synchronized (IdleTimers.this) {
                postponed.remove(this);
                return timer != null && timer.cancel();
            }
        }
    }
}
