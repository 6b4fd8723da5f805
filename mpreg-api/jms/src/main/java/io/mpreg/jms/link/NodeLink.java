package io.mpreg.jms.link;

import io.mpreg.api.MpregClient;

/**
 * The way from a connection to its node.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface NodeLink extends AutoCloseable {

    /**
     * Returns the client for the next operation.
     *
     * @throws io.mpreg.api.MpregUnavailableException if there is no node
     */
    MpregClient client();

    /** Adds an action for each loss of a connection that this link has opened. */
    default void onLoss(Runnable action) {}

    @Override
    default void close() {}
}
