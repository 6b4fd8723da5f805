package io.mpreg.jms.feed;

import jakarta.jms.MessageListener;

/**
 * A listener of a {@link ListenerPool}, with the rule by which its deliveries are settled.
 *
 * <p><b>Threads.</b> One thread at a time.
 */
public interface PooledListener extends MessageListener, Acknowledger {

    /** Ends it; it gets no further message. */
    void close();
}
