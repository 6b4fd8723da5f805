package io.mpreg.engine.pubsub.deliver;

import io.mpreg.engine.time.Clock;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The monitor lock of a subscriber, with a count of the threads that wait on it, and the thread
 * that is calling the listener.
 *
 * <p><b>Threads.</b> Callers synchronize on this object.
 */
public final class SubscriberLock {

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Clock clock;
    private int waiting;
    private @Nullable Thread delivering;

    public SubscriberLock(Clock clock) {
        this.clock = clock;
    }

    /** Records that the calling thread is about to call the listener. */
    public void beginDelivery() {
        delivering = Thread.currentThread();
    }

    public void endDelivery() {
        delivering = null;
        wake();
    }

    public boolean isDelivering() {
        return delivering != null;
    }

    /** Returns whether the calling thread is the listener's, which must not wait for itself. */
    boolean isCalledByListener() {
        return delivering == Thread.currentThread();
    }

    /**
     * Waits until the listener has returned, unless the listener is the caller.
     *
     * @return false on timeout
     */
    public boolean awaitQuiet(Duration time) {
        return isCalledByListener() || await(time, () -> delivering == null);
    }

    boolean hasWaiters() {
        return waiting > 0;
    }

    /** Wakes all waiting threads. */
    void wake() {
        if (waiting > 0) {
            notifyAll();
        }
    }

    /**
     * Waits for a condition. An interrupt is restored afterwards, because callers rely on the full
     * wait.
     *
     * @return false on timeout
     */
    boolean await(Duration time, BooleanSupplier done) {
        if (done.getAsBoolean()) {
            return true;
        }
        long end = clock.nanos() + time.toNanos();
        boolean interrupted = false;
        waiting++;
        try {
            while (!done.getAsBoolean()) {
                long millis = (end - clock.nanos()) / NANOS_PER_MILLI;
                if (millis <= 0) {
                    return false;
                }
                try {
                    wait(millis);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
            return true;
        } finally {
            waiting--;
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
