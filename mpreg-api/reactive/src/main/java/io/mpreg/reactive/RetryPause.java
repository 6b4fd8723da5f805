package io.mpreg.reactive;

import io.mpreg.api.MpregException;
import io.mpreg.api.spi.NodeConventions;
import java.time.Duration;

/**
 * The growing pause of a loop between its attempts. Trouble that lasts only a moment is not logged.
 *
 * <p><b>Threads.</b> For the loop's thread.
 */
final class RetryPause {

    private static final long FIRST_MS = 10;
    private static final long LONGEST_MS = 1_000;

    /** The time after which transient trouble is logged. */
    private static final long QUIET_MS = 2_000;

    private final ChannelThreads threads;
    private final Runnable resume;
    private final ChannelWarning warning;

    private volatile boolean paused;
    private long next = FIRST_MS;
    private long since;

    RetryPause(ChannelThreads threads, Runnable resume, ChannelWarning warning) {
        this.threads = threads;
        this.resume = resume;
        this.warning = warning;
    }

    boolean isPaused() {
        return paused;
    }

    /** Returns whether an attempt has failed since the last success. */
    boolean hasFailed() {
        return next > FIRST_MS;
    }

    void failed(Throwable cause) {
        long now = threads.millis();
        if (!hasFailed()) {
            since = now;
        }
        if (now - since >= QUIET_MS || !isTransient(cause)) {
            warning.report(cause);
        }
        paused = true;
        threads.after(
                Duration.ofMillis(next),
                () -> {
                    paused = false;
                    resume.run();
                });
        next = Math.min(2 * next, LONGEST_MS);
    }

    void succeeded() {
        next = FIRST_MS;
    }

    static boolean isTransient(Throwable failure) {
        return failure instanceof MpregException known && NodeConventions.isTransient(known);
    }
}
