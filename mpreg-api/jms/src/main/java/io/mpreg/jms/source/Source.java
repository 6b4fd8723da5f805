package io.mpreg.jms.source;

import io.mpreg.api.Payload;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.pull.PullConsumer;

/**
 * The queue from which one consumer takes its messages.
 *
 * <p><b>Threads.</b> Thread-safe. One thread at a time opens it.
 */
public interface Source {

    /** Opens a consumer of the queue: the first one, or another after that has ended. */
    PullConsumer<Payload> open();

    /**
     * Returns whether a queue of this source has ended, so that its deliveries need no settling.
     */
    default boolean hasDropped(String queue) {
        return false;
    }

    /** Returns whether it is a queue by its name, whose consumer can serve an equal source. */
    default boolean isPlainQueue() {
        return false;
    }

    /** Removes whatever lives only as long as the consumer, which is closed by then. */
    default void close() {}

    /** Opens a consumer; an empty selector is none. */
    static PullConsumer<Payload> pull(QueueClient queues, ConsumerSpec spec, String selector) {
        return queues.openPull(selector.isEmpty() ? spec : spec.selector(selector), Payload.class);
    }
}
