package io.mpreg.engine.rpc.workflow;

import io.mpreg.engine.rpc.history.Waits;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The times at which the requests of one store have something to do, with one timer for the
 * earliest. A timer for each request would be a quarter of its heap.
 *
 * <p><b>Threads.</b> Thread-safe. Requests are woken on a worker, without the lock.
 */
final class Alarms {

    /** The longest sleep, after which the wall clock is read again. */
    private static final long MAX_SLEEP_MS = Duration.ofDays(1).toMillis();

    private final WorkflowStore store;
    private final Consumer<WorkflowHandle> wake;

    // Guarded by this.
    private final TreeSet<WorkflowHandle> sleeping =
            new TreeSet<>(
                    Comparator.<WorkflowHandle>comparingLong(one -> one.wakeAt)
                            .thenComparing(one -> one.id)
                            .thenComparingLong(one -> one.since));
    private Timers.@Nullable Timer timer;
    private long timerAt = Waits.NEVER;
    private boolean running;

    Alarms(WorkflowStore store, Consumer<WorkflowHandle> wake) {
        this.store = store;
        this.wake = wake;
    }

    /** Replaces the time of a request, given by its own clock; {@link Waits#NEVER} for none. */
    void set(WorkflowHandle resident, long ownTime) {
        long time =
                ownTime >= Waits.NEVER - Math.abs(resident.shift)
                        ? ownTime
                        : ownTime + resident.shift;
        if (resident.wakeAt == time) {
            return;
        }
        synchronized (this) {
            if (resident.wakeAt != Waits.NEVER) {
                sleeping.remove(resident);
            }
            resident.wakeAt = time;
            if (time != Waits.NEVER) {
                sleeping.add(resident);
            }
            arm();
        }
    }

    /** Begins to wake the requests. */
    synchronized void start() {
        running = true;
        arm();
    }

    /* A timer that comes too early finds nothing, so a later time leaves it as it is. */
    private void arm() {
        if (!running
                || store.isClosed()
                || sleeping.isEmpty()
                || sleeping.first().wakeAt >= timerAt) {
            return;
        }
        Timers.cancel(timer);
        long now = store.now();
        long at = Math.min(sleeping.first().wakeAt, now + MAX_SLEEP_MS);
        timerAt = at;
        timer = store.later(Duration.ofMillis(Math.max(0, at - now)), () -> ring(at));
    }

    private void ring(long at) {
        List<WorkflowHandle> due = new ArrayList<>();
        synchronized (this) {
            // The time of the timer has passed, even if the wall clock was set back meanwhile.
            long now = Math.max(at, store.now());
            while (!sleeping.isEmpty() && sleeping.first().wakeAt <= now) {
                WorkflowHandle first = sleeping.pollFirst();
                first.wakeAt = Waits.NEVER;
                due.add(first);
            }
            if (timerAt == at) {
                timerAt = Waits.NEVER;
            }
            arm();
        }
        due.forEach(wake);
    }

    synchronized void close() {
        Timers.cancel(timer);
        sleeping.clear();
    }
}
