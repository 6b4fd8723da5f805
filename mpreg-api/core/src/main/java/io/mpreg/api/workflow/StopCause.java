package io.mpreg.api.workflow;

/**
 * The reason why a workflow does not succeed.
 *
 * @since 0.5
 */
public enum StopCause {
    /** A step has refused, for a business reason. */
    DECLINED,
    /** Somebody has cancelled the workflow. */
    CANCELLED,
    /** Its deadline has passed, or a wait has ended by its time. */
    EXPIRED,
    /** A step has failed without a refusal, or an operator has said that it is not done. */
    BROKEN
}
