package io.mpreg.jms.link;

import io.mpreg.api.spi.CleanCall;
import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.ExceptionListener;
import jakarta.jms.JMSException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The failures that no call of the application can throw. They go to the log, and to the exception
 * listener one at a time.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ExceptionReports {

    private static final System.Logger LOG = System.getLogger(ExceptionReports.class.getName());

    /** Further reports for a listener that is behind are only logged. */
    private static final int MAX_WAITING = 16;

    private final ConnectionThreads threads;
    private volatile @Nullable ExceptionListener listener;

    // Guarded by this.
    private final Deque<JMSException> waiting = new ArrayDeque<>();
    private boolean running;
    private boolean closed;

    ExceptionReports(ConnectionThreads threads) {
        this.threads = threads;
    }

    public @Nullable ExceptionListener listener() {
        return listener;
    }

    public void listener(@Nullable ExceptionListener next) {
        listener = next;
    }

    /** Reports a failure without blocking. */
    public void report(Exception failure) {
        JMSException report = JmsErrors.of(failure);
        synchronized (this) {
            if (closed) {
                return;
            }
            LOG.log(System.Logger.Level.WARNING, "{0}", report.getMessage());
            if (listener == null || waiting.size() == MAX_WAITING) {
                return;
            }
            waiting.add(report);
            if (running) {
                return;
            }
            running = true;
        }
        threads.execute(this::run);
    }

    private void run() {
        for (JMSException report = next(); report != null; report = next()) {
            ExceptionListener told = listener;
            try {
                if (told != null) {
                    JMSException current = report;
                    CleanCall.run(() -> told.onException(current));
                }
            } catch (RuntimeException | Error e) {
                LOG.log(System.Logger.Level.WARNING, "the exception listener failed", e);
            }
        }
    }

    private synchronized @Nullable JMSException next() {
        running = !waiting.isEmpty();
        return waiting.poll();
    }

    /** Ends the reports. It does not wait for the listener, which may be the caller. */
    public synchronized void close() {
        closed = true;
        waiting.clear();
    }
}
