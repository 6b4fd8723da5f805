package io.mpreg.reactive;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * An action that runs at least once after each signal, on a thread of the application, and never
 * twice at a time.
 *
 * <p><b>Threads.</b> Thread-safe. Each run sees the effects of the one before.
 */
final class SignalLoop {

    private static final System.Logger LOG = System.getLogger(SignalLoop.class.getName());

    /** The runs after which a busy loop gives its thread back, lest the server think it hung. */
    private static final int RUNS_PER_TASK = 64;

    private final ChannelThreads threads;
    private final Runnable action;
    private final AtomicInteger signals = new AtomicInteger();

    SignalLoop(ChannelThreads threads, Runnable action) {
        this.threads = threads;
        this.action = action;
    }

    void signal() {
        if (signals.getAndIncrement() == 0) {
            threads.execute(this::run);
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
            if (signals.addAndGet(-seen) == 0) {
                return;
            }
        }
        threads.execute(this::run);
    }
}
