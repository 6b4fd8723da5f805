package io.mpreg.jms.feed;

import jakarta.jms.JMSException;

/**
 * The rule by which a session settles the deliveries that the application has seen.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface Acknowledger {

    /** Blocks until the application may get a further message. */
    default void awaitTurn() {}

    /** Fails if the session can take no message now. */
    default void checkReady() throws JMSException {}

    /**
     * Takes over a delivery just before the application gets it.
     *
     * @throws JMSException as {@link #checkReady}; the delivery stays the caller's
     */
    void handing(Received received) throws JMSException;

    /** Learns that the application has the message: it is returned, or its listener has ended. */
    default void handed(Received received, boolean failed) {}

    /** Carries out {@link jakarta.jms.Message#acknowledge}. */
    default void acknowledge() throws JMSException {}
}
