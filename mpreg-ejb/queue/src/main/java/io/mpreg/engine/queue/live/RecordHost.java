package io.mpreg.engine.queue.live;

import io.mpreg.api.queue.QueueSettings;

/**
 * The running queue of a {@link RecordTable}, as far as the table needs it.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface RecordHost {

    String name();

    int number();

    QueueSettings settings();

    /** Returns the groups that get a message sent now, one bit each. */
    long receivers();

    /** Keeps the queue here until {@link #unpin}; returns false if it has begun to leave. */
    boolean pin();

    void unpin();

    boolean isLeaving();

    boolean isClosed();
}
