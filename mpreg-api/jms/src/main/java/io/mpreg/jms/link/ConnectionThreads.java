package io.mpreg.jms.link;

import io.mpreg.client.ClientThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * The threads and the timer of a connection: the application's, or else its own.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ConnectionThreads implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(ConnectionThreads.class.getName());
    private static final Duration RETRY = Duration.ofMillis(100);

    private final ClientThreads threads;

    private final boolean owner;
    private volatile boolean closed;

    private ConnectionThreads(ClientThreads threads, boolean owner) {
        this.owner = owner;
        this.threads = threads;
    }

    /** Uses the application's threads, and never closes them. */
    public static ConnectionThreads of(ClientThreads given) {
        return new ConnectionThreads(given, false);
    }

    /**
     * Creates daemon threads with the caller's class loader. Their number needs no limit of its
     * own: each session and consumer has few tasks at a time.
     */
    public static ConnectionThreads own() {
        return new ConnectionThreads(ClientThreads.own("mpreg-jms", Integer.MAX_VALUE), true);
    }

    /** Returns the same threads for a further connection, whose close leaves them running. */
    ConnectionThreads borrowed() {
        return new ConnectionThreads(threads, false);
    }

    /** Returns the threads for a client that the connection opens. */
    public ClientThreads forClient() {
        return new Borrowed(threads);
    }

    /** Runs a task that may block. It is dropped if the threads have stopped. */
    public void execute(Runnable task) {
        execute(task, () -> {});
    }

    /** Runs a task that may block, or else the other one if the threads have stopped. */
    public void execute(Runnable task, Runnable ifStopped) {
        try {
            threads.callbacks().execute(task);
        } catch (RuntimeException refused) {
            // Servers refuse tasks with different exceptions, also when they are merely busy.
            if (closed || schedule(RETRY, () -> execute(task, ifStopped)).isEmpty()) {
                ifStopped.run();
            }
        }
    }

    /**
     * Runs a short action on the timer's thread after a delay.
     *
     * @return a handle that cancels it
     */
    public Runnable after(Duration delay, Runnable action) {
        return schedule(delay, action).orElse(() -> {});
    }

    private Optional<Runnable> schedule(Duration delay, Runnable action) {
        try {
            return Optional.of(threads.after(delay, action));
        } catch (RuntimeException stopped) {
            LOG.log(System.Logger.Level.DEBUG, "the timer has stopped", stopped);
            return Optional.empty();
        }
    }

    /** Returns the monotonic clock in milliseconds. */
    public long millis() {
        return threads.millis();
    }

    @Override
    public void close() {
        closed = true;
        if (owner) {
            threads.close();
        }
    }

    /** Threads that a client may use, but not close. */
    private record Borrowed(ClientThreads lent) implements ClientThreads {

        @Override
        public Executor callbacks() {
            return lent.callbacks();
        }

        @Override
        public Runnable after(Duration delay, Runnable action) {
            return lent.after(delay, action);
        }

        @Override
        public boolean dedicate(Runnable work) {
            return lent.dedicate(work);
        }

        @Override
        public boolean sharesConnections() {
            return lent.sharesConnections();
        }

        @Override
        public long millis() {
            return lent.millis();
        }

        @Override
        public long nanos() {
            return lent.nanos();
        }

        @Override
        public void close() {}
    }
}
