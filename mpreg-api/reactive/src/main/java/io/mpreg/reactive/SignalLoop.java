package io.mpreg.reactive;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * An action that runs at least once after each signal, on a thread of the application, and never
 * twice at a time.
 *
 * <p><b>Threads.</b> Thread-safe. Each run sees the effects of the one before.
 */
final class SignalLoop {

    private static final System.Logger LOG = System.getLogger(SignalLoop.class.getName());

    /** The runs after which a busy loop gives its thread back, lest the server think it hung. */
    private static final int RUNS_PER_TASK = 256;

    private final ChannelThreads threads;
    private final long lingerNanos;
    private final Runnable action;
    private final AtomicInteger signals = new AtomicInteger();

    private volatile @Nullable Thread lingering;

    /**
     * Creates a loop.
     *
     * @param linger the time for which it keeps its thread for the next signal. Waking a thread
     *     costs far less than giving a new task the application's context
     */
    SignalLoop(ChannelThreads threads, Duration linger, Runnable action) {
        this.threads = threads;
        this.lingerNanos = linger.toNanos();
        this.action = action;
    }

    void signal() {
        if (signals.getAndIncrement() == 0) {
            threads.execute(this::run);
            return;
        }
        Thread waiting = lingering;
        if (waiting != null) {
            lingering = null;
            LockSupport.unpark(waiting);
        }
    }

    /** Signals from a listener thread of the client, and runs an idle loop on it. */
    void signalHere() {
        if (signals.getAndIncrement() == 0) {
            run();
        }
    }

    private void run() {
        for (int runs = 0; runs < RUNS_PER_TASK; runs++) {
            int seen = signals.get();
            try {
                action.run();
            } catch (RuntimeException | Error e) {
                LOG.log(System.Logger.Level.ERROR, "a step of a channel has failed", e);
            }
            linger(seen);
            if (signals.addAndGet(-seen) == 0) {
                return;
            }
        }
        threads.execute(this::run);
    }

    /* A wake-up that is lost only delays its signal by the linger time. */
    private void linger(int seen) {
        if (lingerNanos > 0 && signals.get() == seen) {
            lingering = Thread.currentThread();
            if (signals.get() == seen) {
                LockSupport.parkNanos(this, lingerNanos);
            }
            lingering = null;
        }
    }
}
