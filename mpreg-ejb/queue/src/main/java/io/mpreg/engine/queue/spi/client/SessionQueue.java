package io.mpreg.engine.queue.spi.client;

import io.mpreg.api.queue.temporary.TemporaryQueue;

/**
 * The temporary queue of a session, which the client's next session can take over.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface SessionQueue extends TemporaryQueue {

    /** Returns the secret that a take-over needs. */
    String key();

    /** Closes the queue after a time, unless another session has taken it over by then. */
    void abandon();
}
