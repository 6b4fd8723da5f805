package io.mpreg.network.database;

import io.mpreg.api.MpregException;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.time.Worker;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;

/**
 * A connection that stays out of its pool, with the thread that uses it, so that an application
 * that exhausts the pool cannot stop a failover.
 *
 * <p>A blocked driver cannot be interrupted. So a call that takes too long fails by a timer, and
 * the next call starts another thread. The first thread with a free connection serves the calls,
 * and the others end. A connection never changes its thread, because Open Liberty returns it to the
 * pool only when that thread ends.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. No method waits for the database.
 */
final class KeptConnection implements AutoCloseable {
    /** The time after which a call fails. It also bounds the calls that wait. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The most threads, and so connections, that a hanging database can occupy. */
    static final int MAX_THREADS = 4;

    private static final Logger LOG = System.getLogger(KeptConnection.class.getName());

    private final NamedDataSource source;
    private final WitnessErrors errors;
    private final Platform platform;
    private final Deque<Call<?>> waiting = new ArrayDeque<>();
    private final Set<Thread> threads = new HashSet<>();
    private final Set<Thread> connecting = new HashSet<>();

    /** The thread that is expected to take the next call. */
    private @Nullable Thread current;

    private boolean closed;

    private record Call<T>(SqlTable.Work<T> work, CompletableFuture<T> result) {
        void run(Connection connection) throws SQLException {
            result.complete(work.run(connection));
        }
    }

    KeptConnection(NamedDataSource source, WitnessErrors errors, Platform platform) {
        this.source = source;
        this.errors = errors;
        this.platform = platform;
    }

    /** Runs work on the connection. Work that has timed out may still take effect. */
    synchronized <T> CompletableFuture<T> submit(SqlTable.Work<T> work) {
        if (closed) {
            return CompletableFuture.failedFuture(errors.closed());
        }
        if (current == null && threads.size() < MAX_THREADS) {
            try {
                startThread();
            } catch (IllegalStateException | RejectedExecutionException e) {
                return CompletableFuture.failedFuture(errors.closed());
            }
        }
        Call<T> call = new Call<>(work, new CompletableFuture<>());
        Timers.Timer timer =
                platform.timers()
                        .schedule(TIMEOUT, () -> call.result.completeExceptionally(giveUp(call)));
        var unused = call.result.whenComplete((value, failure) -> timer.cancel());
        waiting.add(call);
        notifyAll();
        return call.result;
    }

    private void startThread() {
        Worker worker = Worker.of(platform.threads(), this::run);
        worker.start();
        Thread thread = worker.thread();
        threads.add(thread);
        connecting.add(thread);
        current = thread;
    }

    private synchronized MpregException giveUp(Call<?> call) {
        current = null;
        return waiting.remove(call) && !connecting.isEmpty()
                ? errors.noConnectionWithin(TIMEOUT)
                : errors.noAnswerWithin(TIMEOUT);
    }

    private void run() {
        Connection connection;
        try {
            connection = source.connect();
        } catch (SQLException | NamingException | RuntimeException | Error e) {
            fail(retire(), errors.notConnected(e));
            return;
        }
        try (connection) {
            serve(connection);
        } catch (SQLException | InterruptedException e) {
            LOG.log(Level.DEBUG, "the witness's connection has ended", e);
        } finally {
            fail(retire(), errors.closed());
        }
    }

    private void serve(Connection connection) throws InterruptedException {
        for (Call<?> call = next(); call != null; call = next()) {
            try {
                call.run(connection);
            } catch (SQLException | RuntimeException e) {
                // After a switchover, only a new connection leads to the new primary.
                boolean keep = !WitnessErrors.isReadOnly(e) && isValid(connection);
                MpregException error = errors.failed(e);
                if (!keep) {
                    fail(resign(), error);
                }
                call.result.completeExceptionally(error);
                if (!keep) {
                    return;
                }
            }
        }
    }

    private static boolean isValid(Connection connection) {
        try {
            return connection.isValid((int) TIMEOUT.toSeconds());
        } catch (SQLException e) {
            return false;
        }
    }

    /** Waits for a call; returns null if the calling thread is not needed any more. */
    private synchronized @Nullable Call<?> next() throws InterruptedException {
        Thread self = Thread.currentThread();
        connecting.remove(self);
        while (!closed
                && (current == null || current.equals(self) || connecting.contains(current))) {
            current = self;
            if (!waiting.isEmpty()) {
                return waiting.remove();
            }
            wait();
        }
        return null;
    }

    /** Lets the next call start another thread, and returns the calls that waited for this one. */
    private synchronized List<Call<?>> resign() {
        if (!closed && !Thread.currentThread().equals(current)) {
            return List.of();
        }
        current = null;
        List<Call<?>> calls = List.copyOf(waiting);
        waiting.clear();
        return calls;
    }

    private synchronized List<Call<?>> retire() {
        threads.remove(Thread.currentThread());
        connecting.remove(Thread.currentThread());
        return resign();
    }

    private static void fail(List<Call<?>> calls, MpregException error) {
        calls.forEach(call -> call.result.completeExceptionally(error));
    }

    /** Has each thread return its connection and end, as soon as its driver lets it. */
    @Override
    public synchronized void close() {
        closed = true;
        connecting.forEach(Thread::interrupt);
        notifyAll();
    }
}
