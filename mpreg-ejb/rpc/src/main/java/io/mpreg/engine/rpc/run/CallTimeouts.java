package io.mpreg.engine.rpc.run;

import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Cheap timeouts for many calls that share a few durations. Timeouts of one duration expire in
 * insertion order, so they form a linked list with one timer for its head.
 *
 * <p><b>Threads.</b> Thread-safe. Actions run on the timer thread and must be short.
 */
final class CallTimeouts {

    /** The maximum number of durations with a list; further durations use individual timers. */
    private static final int MAX_LISTS = 64;

    private final Timers timers;
    private final Clock clock;
    private final Map<Duration, TimeoutList> lists = new ConcurrentHashMap<>();

    CallTimeouts(Timers timers, Clock clock) {
        this.timers = timers;
        this.clock = clock;
    }

    /** Runs an action after a delay, unless the returned timer is cancelled. */
    Timers.Timer schedule(Duration time, Runnable action) {
        TimeoutList list = lists.get(time);
        if (list == null) {
            if (lists.size() >= MAX_LISTS) {
                return timers.schedule(time, action);
            }
            list = lists.computeIfAbsent(time, TimeoutList::new);
        }
        return list.add(action);
    }

    /** The timeouts of one duration. */
    private final class TimeoutList {

        private final long nanos;

        // Guarded by this.
        private @Nullable Entry first;
        private @Nullable Entry last;
        private Timers.@Nullable Timer timer;

        TimeoutList(Duration time) {
            nanos = time.toNanos();
        }

        synchronized Entry add(Runnable action) {
            Entry entry = new Entry(this, action, clock.nanos() + nanos);
            entry.before = last;
            if (last == null) {
                first = entry;
            } else {
                last.after = entry;
            }
            last = entry;
            if (timer == null) {
                arm(nanos);
            }
            return entry;
        }

        private void arm(long delay) {
            timer = timers.schedule(Duration.ofNanos(delay), this::due);
        }

        synchronized boolean remove(Entry entry) {
            if (!entry.waits) {
                return false;
            }
            unlink(entry);
            Timers.Timer idle = timer;
            if (first == null && idle != null) {
                idle.cancel();
                timer = null;
            }
            return true;
        }

        private void unlink(Entry entry) {
            entry.waits = false;
            Entry before = entry.before;
            Entry after = entry.after;
            if (before == null) {
                first = after;
            } else {
                before.after = after;
            }
            if (after == null) {
                last = before;
            } else {
                after.before = before;
            }
        }

        private void due() {
            List<Runnable> actions = new ArrayList<>();
            synchronized (this) {
                timer = null;
                long now = clock.nanos();
                Entry next;
                while ((next = first) != null && next.due - now <= 0) {
                    unlink(next);
                    actions.add(next.action);
                }
                if (next != null) {
                    arm(next.due - now);
                }
            }
            actions.forEach(Runnable::run);
        }
    }

    /** One timeout. */
    private static final class Entry implements Timers.Timer {

        private final TimeoutList list;
        private final Runnable action;
        private final long due;

        // Guarded by the list.
        private @Nullable Entry before;
        private @Nullable Entry after;
        private boolean waits = true;

        Entry(TimeoutList list, Runnable action, long due) {
            this.list = list;
            this.action = action;
            this.due = due;
        }

        @Override
        public boolean cancel() {
            return list.remove(this);
        }
    }
}
