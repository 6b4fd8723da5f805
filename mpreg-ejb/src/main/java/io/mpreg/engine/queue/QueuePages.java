package io.mpreg.engine.queue;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.WaitingMessage;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Shows what a queue holds page by page, to those who cannot take all of it at once.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class QueuePages {

    private QueuePages() {}

    /**
     * A part of a queue's messages.
     *
     * @param limit how many at most
     * @param after the cursor of the page before; empty for the first one
     */
    public record Page(String queue, int limit, Optional<String> after) {}

    /**
     * Shows messages that wait.
     *
     * @param sink takes the next message; false if it has no room for it, which it has for the
     *     first
     * @return the cursor for the next page; empty if there is no more
     */
    public static Optional<String> waiting(
            QueueClient client, Page page, Predicate<WaitingMessage> sink) {
        if (client instanceof LocalQueues local) {
            return local.browse(page, sink);
        }
        client.browse(page.queue(), page.limit()).stream().allMatch(sink);
        return Optional.empty();
    }

    /**
     * Shows dead letters.
     *
     * @param ids of which messages; of all if there are none
     * @param sink as for messages that wait
     * @return the cursor for the next page; empty if there is no more
     */
    public static Optional<String> dead(
            QueueClient client, Page page, Collection<Ulid> ids, Predicate<DeadLetter> sink) {
        if (client instanceof LocalQueues local) {
            return local.deadLetters(page, ids, sink);
        }
        if (ids.isEmpty()) {
            client.deadLetters(page.queue(), page.limit()).stream().allMatch(sink);
        } else {
            ids.stream()
                    .flatMap(id -> client.deadLetter(page.queue(), id).stream())
                    .limit(page.limit())
                    .allMatch(sink);
        }
        return Optional.empty();
    }
}
