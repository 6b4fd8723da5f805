package io.mpreg.engine.pubsub.spi;

import io.mpreg.engine.route.UnifiedMessage;

/**
 * Consecutive messages of one subscription, as a {@link BatchedListener} receives them.
 *
 * <p><b>Threads.</b> Confined to the delivering thread.
 */
public interface MessageBatch {

    /** The mark of a message that needs no acknowledgement. */
    long NO_MARK = 0;

    /** Returns the number of messages. */
    int count();

    /** Returns the message at an index from 0 to {@code count() - 1}. */
    UnifiedMessage get(int index);

    /** Returns whether a message was published before its subscription began. */
    boolean isReplayed(int index);

    /**
     * Returns the number under which a persistent name keeps a message until it is acknowledged.
     */
    long mark(int index);
}
