package io.mpreg.api.cdi.transaction;

/**
 * The receiver of the outcome of one JTA transaction. After a time-out, the server may end the
 * transaction on another thread.
 */
interface TransactionEnd {

    /** The end of a transaction. */
    enum Outcome {
        COMMITTED,
        ROLLED_BACK,
        UNKNOWN
    }

    /** Acts on the outcome. It may use neither JDBC nor JNDI. */
    void ended(Outcome outcome);
}
