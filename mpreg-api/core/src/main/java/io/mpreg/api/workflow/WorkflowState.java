package io.mpreg.api.workflow;

/**
 * The state of a request. The last four are final.
 *
 * @since 0.3
 */
public enum WorkflowState {
    /** No function runs. The request waits for an event, a time, a provider or its turn. */
    WAITING,
    /** A function runs. */
    RUNNING,
    /** The request has failed or was cancelled, and its commands are being undone. */
    COMPENSATING,
    /** Every command has succeeded. */
    SUCCEEDED,
    /** A command has failed. The request has no compensations, or an operator has skipped one. */
    FAILED,
    /** A command has failed, and every compensation that was due has succeeded. */
    COMPENSATED,
    /** The request was cancelled, and no compensation is left to run. */
    CANCELLED;

    /** Returns whether the request has ended, and has its result. */
    public boolean isFinal() {
        return this != WAITING && this != RUNNING && this != COMPENSATING;
    }
}
