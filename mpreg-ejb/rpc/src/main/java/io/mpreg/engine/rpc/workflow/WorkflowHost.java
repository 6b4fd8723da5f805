package io.mpreg.engine.rpc.workflow;

import io.mpreg.concurrent.SerialExecutor;

/** The services of an activation for its workflow. They are used on its serial executor. */
interface WorkflowHost {

    SerialExecutor<Runnable> serial();

    /**
     * Returns whether calls of a function may start.
     *
     * @param joinsLine true if the workflow is otherwise to be activated again in its turn
     */
    boolean takeTurn(String function, boolean joinsLine);

    /** Returns whether a further task will follow, which may bring an event. */
    boolean expectsMore();
}
