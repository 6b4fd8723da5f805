package io.mpreg.engine.gate;

import java.util.concurrent.Executor;

/**
 * A task for a client's executor on whose end somebody waits. A server may refuse the context of an
 * application that has stopped since the task was submitted.
 */
public interface AwaitedCallback extends Runnable {

    /**
     * Ends the task without running it; called on the thread that tried to.
     *
     * @return false if it has begun to run
     */
    boolean abandon(RuntimeException reason);

    /** Runs any task in an application's context, and abandons an awaited one that is refused. */
    static void runIn(Executor context, Runnable task) {
        try {
            context.execute(task);
        } catch (RuntimeException e) {
            if (!(task instanceof AwaitedCallback awaited && awaited.abandon(e))) {
                throw e;
            }
        }
    }
}
