package io.mpreg.api.stream;

import java.util.List;

/**
 * Some messages of a stream, read without a consumer group.
 *
 * <p>A page is bounded in bytes as well as in messages, and a search for a pattern in the messages
 * that it looks at. So a short page, even an empty one, is not the end of the stream. The end is
 * reached when {@link #next} no longer moves:
 *
 * <pre>{@code
 * long from;
 * long next = 0;
 * do {
 *     from = next;
 *     StreamPage page = mpreg.queues().read("orders", StreamPosition.offset(from), 500);
 *     page.messages().forEach(message -> print(message.payload()));
 *     next = page.next();
 * } while (next > from);
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param messages the messages, in the order of their offsets
 * @param next the offset at which the following page begins
 * @param adjusted whether the requested {@link StreamPosition} lay outside the retained messages,
 *     so that the nearest one was taken
 * @since 0.3
 */
public record StreamPage(List<StreamMessage> messages, long next, boolean adjusted) {

    public StreamPage {
        messages = List.copyOf(messages);
    }
}
