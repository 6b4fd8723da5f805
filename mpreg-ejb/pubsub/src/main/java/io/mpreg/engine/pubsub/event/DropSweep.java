package io.mpreg.engine.pubsub.event;

import io.mpreg.engine.time.Platform;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Periodically reports the unreported drops of all subscriptions. No timer runs while nothing is
 * dropped.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class DropSweep {

    private static final Logger LOG = System.getLogger(DropSweep.class.getName());

    private static final Duration INTERVAL = Duration.ofMillis(10);

    private final Platform platform;
    private final Set<PendingDrops> active = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean due = new AtomicBoolean();

    DropSweep(Platform platform) {
        this.platform = platform;
    }

    /** Includes a subscription in the sweeps until a sweep finds no new drop. */
    void add(PendingDrops drops) {
        active.add(drops);
        if (due.compareAndSet(false, true)) {
            platform.timers().schedule(INTERVAL, this::start);
        }
    }

    /** Reports all drops so far. */
    public void flush() {
        for (PendingDrops drops : List.copyOf(active)) {
            // Remove first: a later drop adds the subscription again.
            active.remove(drops);
            if (drops.sweep()) {
                add(drops);
            }
        }
    }

    private void start() {
        try {
            platform.workers().execute(this::onTime);
        } catch (RuntimeException e) {
            LOG.log(Logger.Level.DEBUG, "no thread to report dropped messages", e);
            onTime();
        }
    }

    private void onTime() {
        due.set(false);
        flush();
    }
}
