package io.mpreg.api.jta;

/**
 * The relation of sends, publications, cache invalidations and durable calls to the caller's JTA
 * transaction. The mode of a message overrides {@link MpregTransactions}, which overrides the key
 * {@code mpreg.client.transactions}.
 *
 * <p>Only an injected client sees JTA transactions. Any other client acts at once.
 *
 * @since 0.2
 */
public enum TransactionMode {
    /**
     * An operation takes effect with the commit, and never after a rollback. Without a transaction
     * it takes effect at once.
     */
    JOIN,
    /** An operation takes effect at once. */
    IGNORE
}
