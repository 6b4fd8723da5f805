package io.mpreg.api.spi;

import java.util.concurrent.CompletionStage;

/**
 * A consumer whose queue may be a round trip away, so that it can ask for deliveries in advance.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.4
 */
public interface DistantConsumer {

    /**
     * The {@link #readAhead} with which it gets nothing that its queue can keep, and gives way to a
     * standby. A node of 0.5.0 only ends the read-ahead.
     *
     * @since 0.6
     */
    int PAUSE = -1;

    /** Returns whether its deliveries cross a connection now. */
    boolean isDistant();

    /**
     * Sets the number of unsettled deliveries that it may have beyond its prefetch. A move of the
     * queue or a new connection resets it to 0.
     *
     * @return completes after one round trip, with false or a failure if the node cannot do it
     */
    CompletionStage<Boolean> readAhead(int deliveries);

    /** A delivery of such a consumer. */
    interface Delivered {
        /** Returns whether its queue keeps the message, so that a release does not lose it. */
        boolean isKept();

        /** Returns whether its queue has taken it back, because the way to it was lost. */
        boolean isTakenBack();
    }
}
