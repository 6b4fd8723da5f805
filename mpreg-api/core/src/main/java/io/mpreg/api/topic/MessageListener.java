package io.mpreg.api.topic;

import io.mpreg.api.Message;

/**
 * Receives the messages of a subscription.
 *
 * @param <T> the type that payloads are converted to
 * @since 0.1
 */
@FunctionalInterface
public interface MessageListener<T> {

    /** Handles one message. An exception is counted and logged, and the subscription continues. */
    void onMessage(Message<T> message) throws Exception;
}
