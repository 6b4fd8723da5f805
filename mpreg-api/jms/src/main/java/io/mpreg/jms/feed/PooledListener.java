package io.mpreg.jms.feed;

import jakarta.jms.MessageListener;
import java.time.Duration;
import java.util.Optional;

/**
 * A listener of a {@link ListenerPool}, with the rule by which its deliveries are settled.
 *
 * <p><b>Threads.</b> One thread at a time.
 */
public interface PooledListener extends MessageListener, Acknowledger {

    /**
     * Returns false if it cannot be called beside those that exist, because its server has a limit.
     */
    default boolean open() {
        return true;
    }

    /** Returns the time for which no listener shall get a message after its last call, once. */
    default Optional<Duration> takePause() {
        return Optional.empty();
    }

    /** Ends it; it gets no further message. */
    void close();
}
