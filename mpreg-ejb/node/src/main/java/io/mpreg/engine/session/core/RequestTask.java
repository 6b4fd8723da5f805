package io.mpreg.engine.session.core;

import io.mpreg.concurrent.SerialExecutor;
import io.mpreg.concurrent.SerialExecutor.Handler;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * A request that waits for a worker.
 *
 * @param action executes the request
 * @param refusal answers the request if no thread is available or the action throws
 */
record RequestTask(Runnable action, Consumer<Throwable> refusal) implements Runnable {

    /** Number of requests after which the thread is given back. */
    private static final int PER_TURN = 64;

    /**
     * Capacity for compact messages that do not count as open requests. It is several times the
     * number that the Java client keeps in flight.
     */
    private static final int MAX_COMPACT = 65_536;

    /** Refuses requests for which the workers have no thread. */
    private static final Handler<RequestTask> HANDLER =
            new Handler<>() {
                @Override
                public void refused(RequestTask task, Throwable why) {
                    task.refuse(why);
                }
            };

    private static final Logger LOG = System.getLogger(RequestTask.class.getName());

    /**
     * Creates the executor for a session's blocking requests and the requests queued behind them.
     *
     * @param openRequests the limit that {@link RequestAdmission} applies to JSON requests and
     *     compact calls
     */
    static SerialExecutor<RequestTask> inOrder(Executor workers, int openRequests) {
        int capacity = (int) Math.min(Integer.MAX_VALUE, (long) openRequests + MAX_COMPACT);
        return new SerialExecutor<>(workers, PER_TURN, capacity, HANDLER);
    }

    @Override
    public void run() {
        try {
            action.run();
        } catch (RuntimeException | Error e) {
            refuse(e);
        }
    }

    private void refuse(Throwable failure) {
        try {
            refusal.accept(failure);
        } catch (RuntimeException | Error e) {
            LOG.log(Level.ERROR, "MPREG-1500: a request was not answered", LogText.of(e));
        }
    }
}
