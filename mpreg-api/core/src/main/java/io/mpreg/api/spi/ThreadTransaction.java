package io.mpreg.api.spi;

/**
 * The JTA transaction of the calling thread, for code that must work without JTA.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.5
 */
public interface ThreadTransaction {

    /** Returns whether there is a transaction that has not committed. */
    boolean inTransaction();

    /** Rolls the transaction back, and takes it from the thread. */
    void rollBack() throws Exception;

    /** Returns the view of the server's transactions. It has none outside a server. */
    static ThreadTransaction ofServer() {
        return ServerTransaction.FOUND;
    }
}
