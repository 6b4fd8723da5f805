package io.mpreg.test;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.client.ClientThreads;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Real worker threads and a virtual clock, which moves only while the workers are at rest. */
final class VirtualPlatform implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(VirtualPlatform.class.getName());
    private static final long POLL_NANOS = 5_000_000;
    private static final long FINISH_NANOS = 5_000_000_000L;

    /** The most time that is skipped at once, and the most for the stop of an application. */
    private static final Duration SKIP = Duration.ofSeconds(10);

    private final VirtualTime time = new VirtualTime();
    private final IdleTimers timers = new IdleTimers(time);
    private final ObservedWorkers workers = new ObservedWorkers();
    private final Platform platform = new Platform(time, timers, workers, ObservedWorkers::daemon);
    private volatile boolean closed;

    /** The blocker of the last stop for which time was skipped; guarded by this. */
    private @Nullable Object lastStop;

    Platform platform() {
        return platform;
    }

    VirtualTime time() {
        return time;
    }

    Instant now() {
        return Instant.ofEpochMilli(time.millis());
    }

    boolean isClosed() {
        return closed;
    }

    /** Returns the clock for an injected client, with an executor on these workers. */
    ClientThreads clientThreads(Executor callbacks) {
        return new ClientThreads() {
            @Override
            public Executor callbacks() {
                return callbacks;
            }

            @Override
            public Runnable after(Duration delay, Runnable action) {
                return timers.schedule(delay, action)::cancel;
            }

            @Override
            public Runnable upkeep(Duration delay, Runnable action) {
                return timers.upkeep(delay, action)::cancel;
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

    private static void checkForward(Duration duration) {
        if (duration.isNegative()) {
            throw MpregRequestException.field("time", "it must not be negative, was " + duration);
        }
    }

    synchronized void leap(Duration duration) {
        checkForward(duration);
        time.skip(duration);
    }

    synchronized void advance(Duration duration) {
        checkForward(duration);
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

    /** Advances in steps until a condition holds after one; returns false at the limit. */
    synchronized boolean advanceUntil(Duration step, Instant limit, BooleanSupplier condition) {
        workers.reconsider();
        while (now().isBefore(limit)) {
            long until = time.nanos() + step.toNanos();
            workers.repeatAtRest(() -> time.runNext(until));
            if (condition.getAsBoolean()) {
                return true;
            }
        }
        return false;
    }

    /** Gives the work that a test has left behind a bounded time to end. No timer fires. */
    void finishWork() {
        finishWork(() -> false);
    }

    /** Works like {@link #finishWork()}, but returns as soon as a condition holds. */
    void finishWork(BooleanSupplier enough) {
        long start = System.nanoTime();
        while (!enough.getAsBoolean()
                && !workers.atRest()
                && System.nanoTime() - start < FINISH_NANOS) {
            LockSupport.parkNanos(ObservedWorkers.POLL_NANOS);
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

    /* A stopping application waits in real time for deliveries that pause in virtual time. */
    private static boolean waitsForCalls(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(CallsInFlight.class.getName()));
    }

    @SuppressWarnings("ReferenceEquality") // the same instance
    private synchronized boolean skip(Thread test) {
        Object wait = LockSupport.getBlocker(test);
        if (wait == null || wait == lastStop || !workers.atRest()) {
            return false;
        }
        boolean stops = waitsForCalls(test);
        if (!(stops || ObservedWorkers.waitsForNode(test))
                || LockSupport.getBlocker(test) != wait) {
            return false;
        }
        if (stops) {
            lastStop = wait;
        }
        long until = time.nanos() + SKIP.toNanos();
        try {
            workers.repeatAtRest(
                    () -> ObservedWorkers.stillWaits(test, wait) && time.runNext(until));
        } catch (RejectedExecutionException e) {
            // The test has ended meanwhile.
            return false;
        } catch (AssertionError e) {
            // The test's later waits still need this thread.
            LOG.log(System.Logger.Level.ERROR, "time could not pass for a blocked test", e);
        }
        return true;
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
