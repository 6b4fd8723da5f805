package io.mpreg.engine.queue.spi;

/** The action for a topic-routed send that matches no binding. */
public enum NoMatch {
    /** The send fails. */
    FAIL,
    /** The message goes to the queue with the topic's name; without one, the send fails. */
    FALLBACK_DIRECT,
    /** The send is retried a few times in case a binding appears, then fails. */
    RETRY_WITH_BACKOFF,
    /** The message is dropped, and the receipt names no queue. */
    DROP,
    /** The message becomes a dead letter of {@link QueueEngineSettings#UNROUTABLE}. */
    DEAD_LETTER
}
