package io.mpreg.test;

import io.mpreg.client.ClientThreads;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;

/** Real worker threads and a virtual clock, which moves only while the workers are at rest. */
final class VirtualPlatform implements AutoCloseable {
    private static final long POLL_NANOS = 5_000_000;

    private final VirtualTime time = new VirtualTime();
    private final IdleTimers timers = new IdleTimers(time);
    private final ObservedWorkers workers = new ObservedWorkers();
    private final Platform platform = new Platform(time, timers, workers, ObservedWorkers::daemon);
    private volatile boolean closed;

    Platform platform() {
        return platform;
    }

    /** Returns the same threads and clock for an injected client. */
    ClientThreads clientThreads() {
        return new ClientThreads() {
            @Override
            public Executor callbacks() {
                return workers;
            }

            @Override
            public Runnable after(Duration delay, Runnable action) {
                return timers.schedule(delay, action)::cancel;
            }

            @Override
            public long millis() {
                return Duration.ofNanos(time.nanos()).toMillis();
            }

            @Override
            public void close() {}
        };
    }

    void settle() {
        advance(Duration.ZERO);
    }

    synchronized void advance(Duration duration) {
        long until = time.nanos() + duration.toNanos();
        workers.reconsider();
        timers.wake();
        workers.repeatAtRest(() -> time.runNext(until));
        if (!duration.isZero()) {
            // The test sees the effect of all upkeep that was due.
            timers.wake();
            workers.repeatAtRest(() -> time.runNext(until));
        }
    }

    /** Fires timers whenever a thread waits for the node and nothing else can end its wait. */
    void skipWaitsOf(Thread test) {
        ObservedWorkers.daemon(
                        () -> {
                            while (!closed) {
                                if (!skip(test)) {
                                    LockSupport.parkNanos(POLL_NANOS);
                                }
                            }
                        })
                .start();
    }

    private synchronized boolean skip(Thread test) {
        Object wait = LockSupport.getBlocker(test);
        if (wait == null
                || !workers.atRest()
                || !ObservedWorkers.waitsForNode(test)
                || LockSupport.getBlocker(test) != wait) {
            return false;
        }
        return time.runNext(time.nanos() + Duration.ofSeconds(1).toNanos());
    }

    /**
     * Releases application code that a test has left blocked, so that stopping does not wait for
     * it.
     */
    void interruptWorkers() {
        workers.interrupt();
    }

    @Override
    public void close() {
        closed = true;
        workers.close();
    }
}
