package io.mpreg.engine.queue.spi.client;

import java.util.Optional;

/**
 * A request for one page of a queue's messages or dead letters.
 *
 * @param limit the maximum number of messages
 * @param after the previous page's cursor; empty for the first page
 */
public record QueuePage(String queue, int limit, Optional<String> after) {

    /** Returns the request for a first page. */
    public static QueuePage first(String queue, int limit) {
        return new QueuePage(queue, limit, Optional.empty());
    }
}
