package io.mpreg.engine.queue.spi.client;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.spi.DistantConsumer;

/**
 * A consumer whose listener runs on this node, wherever its queue is.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface NodeConsumer extends Consumer, DistantConsumer {

    /** Gives a pull consumer credit for one take. Its previous grant must have ended. */
    PullGrant grant(int max);

    /** Makes {@link #truncated} true. */
    void noteGap();

    /** Ends the consumer and waits a bounded time for its listener. */
    void end(ConsumerEnd how);

    /**
     * Ends the consumer with a failure, and returns its deliveries. Its listener may be stuck, so
     * this does not wait for it.
     */
    void disconnect(MpregException why);

    @Override
    default void close() {
        end(ConsumerEnd.CLOSED);
    }
}
