package io.mpreg.wire.topic;

import io.mpreg.api.Message;
import io.mpreg.api.topic.MessageListener;

/**
 * A listener of a persistent name that treats guaranteed messages apart, which the name keeps until
 * they are done.
 */
public interface KeptListener<T> extends MessageListener<T> {

    /** Handles a guaranteed message, in place of {@link #onMessage}. */
    void onKept(Message<T> message) throws Exception;

    /** Returns whether another attempt would repeat a failure. */
    boolean isFinal(Throwable failure);

    /** Calls any listener. */
    static <T> void call(MessageListener<T> listener, Message<T> message, boolean guaranteed)
            throws Exception {
        if (guaranteed && listener instanceof KeptListener<T> kept) {
            kept.onKept(message);
        } else {
            listener.onMessage(message);
        }
    }
}
