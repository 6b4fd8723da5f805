package io.mpreg.api.transaction;

/**
 * The state of a branch of a distributed transaction.
 *
 * @since 0.3
 */
public enum BranchState {
    /** It waits for the decision of its transaction manager. */
    PREPARED,
    /** Its transaction manager has committed it. */
    COMMITTED,
    /** Its transaction manager has rolled it back, or its preparation has failed. */
    ROLLED_BACK,
    /** An operator has committed it. The node says so until {@link BranchClient#forget}. */
    HEURISTIC_COMMIT,
    /** An operator has rolled it back. The node says so until {@link BranchClient#forget}. */
    HEURISTIC_ROLLBACK,
    /** No node of the cluster has it: it was never prepared, or has ended some time ago. */
    UNKNOWN
}
