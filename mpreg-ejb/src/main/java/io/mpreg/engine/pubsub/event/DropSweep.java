package io.mpreg.engine.pubsub.event;

import io.mpreg.engine.time.Platform;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Comes by the subscriptions that lost messages lately, and has them tell of it; at rest while
 * nobody loses any.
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

    /** Comes by from now on, until nothing was lost there since the last time. */
    void add(PendingDrops losses) {
        active.add(losses);
        if (due.compareAndSet(false, true)) {
            platform.timers().schedule(INTERVAL, this::start);
        }
    }

    /** Has everyone tell what was lost until now. */
    public void flush() {
        for (PendingDrops losses : active) {
            // Whoever loses something from here on comes again.
            active.remove(losses);
            if (losses.sweep()) {
                add(losses);
            }
        }
    }

    private void start() {
        try {
            platform.workers().execute(this::onTime);
        } catch (RuntimeException e) {
            LOG.log(Logger.Level.DEBUG, "no thread to tell of lost messages", e);
            onTime();
        }
    }

    private void onTime() {
        due.set(false);
        flush();
    }
}
