package io.mpreg.reactive;

import io.mpreg.api.MpregException;
import io.mpreg.api.spi.NodeConventions;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * One kind of trouble of a channel, with its counter. The log gets the first case at once, and the
 * latest of the others each minute.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ChannelWarning {

    private static final System.Logger LOG = System.getLogger(ChannelWarning.class.getName());

    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final ChannelThreads threads;
    private final String trouble;

    // Guarded by this.
    private long count;
    private boolean muted;
    private @Nullable String unreported;

    /**
     * Creates a warning.
     *
     * @param trouble the start of its sentence, such as {@code channel 'a' has lost messages}
     */
    ChannelWarning(ChannelThreads threads, String trouble) {
        this.threads = threads;
        this.trouble = trouble;
    }

    /** Returns the failure that a stage has wrapped. */
    static Throwable unwrap(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof CompletionException && cause != null ? cause : failure;
    }

    static String describe(Throwable failure) {
        return failure instanceof MpregException known
                ? known.code().id() + " " + known.getMessage()
                : failure.toString();
    }

    void report(Throwable cause) {
        report(1, describe(cause));
    }

    synchronized void report(long cases, String cause) {
        count += cases;
        unreported = cause;
        if (!muted) {
            remind();
        }
    }

    private synchronized void remind() {
        muted = flush();
        if (muted) {
            threads.after(INTERVAL, this::remind);
        }
    }

    /** Logs the cases that the log lacks; returns whether there was one. */
    synchronized boolean flush() {
        if (unreported == null) {
            return false;
        }
        LOG.log(
                System.Logger.Level.WARNING,
                trouble + " (" + count + " so far): " + NodeConventions.forLog(unreported));
        unreported = null;
        return true;
    }
}
