package io.mpreg.engine.session.spi;

import java.util.List;
import java.util.Map;

/**
 * The messages for one poll. Its holder calls either {@link #unseen} or {@link #sent}, once.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface PollAnswer {
    /** Returns the fields of each message, with its receipt. */
    List<Map<String, Object>> messages();

    /** Returns whether the worker has yet to learn that its group may lack messages. */
    boolean truncated();

    /** Returns the messages to their queue at no cost, because the worker has left. */
    void unseen();

    /**
     * Ends the sending.
     *
     * @param whole false if it broke off, which fails the deliveries
     */
    void sent(boolean whole);
}
