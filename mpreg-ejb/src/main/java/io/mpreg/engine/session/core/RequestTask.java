package io.mpreg.engine.session.core;

import io.mpreg.concurrent.SerialExecutor;
import io.mpreg.concurrent.SerialExecutor.Handler;
import io.mpreg.engine.log.LogText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * A part of the work for a request.
 *
 * @param action does the work
 * @param refusal answers the request if there is no thread for it, or if it throws
 */
record RequestTask(Runnable action, Consumer<Throwable> refusal) implements Runnable {

    /** Requests that run before others get the thread. */
    private static final int PER_TURN = 64;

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
     * Runs the requests of one session that may block, and those that came behind them. {@link
     * RequestAdmission} bounds their number.
     */
    static SerialExecutor<RequestTask> inOrder(Executor workers) {
        return new SerialExecutor<>(workers, PER_TURN, Integer.MAX_VALUE, HANDLER);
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
