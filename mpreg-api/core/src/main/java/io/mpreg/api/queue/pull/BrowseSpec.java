package io.mpreg.api.queue.pull;

import java.util.Objects;
import java.util.Optional;

/**
 * The request for one page of a queue's waiting messages.
 *
 * <pre>{@code
 * BrowseSpec large = BrowseSpec.of("invoices").selector("amount > 1000");
 * BrowsePage page = mpreg.queues().browse(large);
 * while (page.next().isPresent()) {
 *     page = mpreg.queues().browse(large.after(page.next().get()));
 * }
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param queue the queue to browse
 * @param limit the most messages of the page, at least 1
 * @param selector the condition that the messages meet; empty for all
 * @param after the {@link BrowsePage#next} of the previous page; empty for the first page
 * @param delayed whether to list the messages that wait for their delay or a pause before their
 *     redelivery. They follow the others
 * @since 0.3
 */
public record BrowseSpec(
        String queue,
        int limit,
        Optional<String> selector,
        Optional<String> after,
        boolean delayed) {

    /** The limit of a page that names none. */
    public static final int DEFAULT_LIMIT = 100;

    public BrowseSpec {
        Objects.requireNonNull(queue, "queue");
        selector = Objects.requireNonNull(selector, "selector").filter(text -> !text.isBlank());
        Objects.requireNonNull(after, "after");
    }

    /** Creates the request for the first page of all waiting messages. */
    public static BrowseSpec of(String queue) {
        return new BrowseSpec(queue, DEFAULT_LIMIT, Optional.empty(), Optional.empty(), true);
    }

    public BrowseSpec limit(int messages) {
        return new BrowseSpec(queue, messages, selector, after, delayed);
    }

    /** Returns a copy that lists only matching messages. A blank text matches all. */
    public BrowseSpec selector(String text) {
        return new BrowseSpec(queue, limit, Optional.of(text), after, delayed);
    }

    /** Returns a copy for the page that follows a cursor. */
    public BrowseSpec after(String cursor) {
        return new BrowseSpec(queue, limit, selector, Optional.of(cursor), delayed);
    }

    public BrowseSpec delayed(boolean listed) {
        return new BrowseSpec(queue, limit, selector, after, listed);
    }
}
