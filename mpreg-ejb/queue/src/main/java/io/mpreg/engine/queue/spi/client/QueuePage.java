package io.mpreg.engine.queue.spi.client;

import java.util.Optional;

/**
 * A request for one page of a queue's messages or dead letters.
 *
 * @param limit the maximum number of messages
 * @param after the previous page's cursor; empty for the first page
 * @param selector the condition for waiting messages; empty for all
 * @param delayed whether waiting messages that are not due yet are listed
 */
public record QueuePage(
        String queue,
        int limit,
        Optional<String> after,
        Optional<String> selector,
        boolean delayed) {

    /** Creates a request that leaves no message out. */
    public QueuePage(String queue, int limit, Optional<String> after) {
        this(queue, limit, after, Optional.empty(), true);
    }

    /** Returns the same request for other messages of the queue. */
    public QueuePage part(int messages, Optional<String> cursor) {
        return new QueuePage(queue, messages, cursor, selector, delayed);
    }

    /** Returns the request for a first page. */
    public static QueuePage first(String queue, int limit) {
        return new QueuePage(queue, limit, Optional.empty());
    }
}
