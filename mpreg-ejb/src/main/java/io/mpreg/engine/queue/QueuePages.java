package io.mpreg.engine.queue;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.WaitingMessage;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lists the messages of a queue in pages, for callers whose replies have a size limit.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class QueuePages {

    private QueuePages() {}

    /**
     * A request for one page.
     *
     * @param limit the maximum number of messages
     * @param after the previous page's cursor; empty for the first page
     */
    public record Page(String queue, int limit, Optional<String> after) {}

    /**
     * Lists waiting messages.
     *
     * @param sink returns false if the message does not fit; it must accept the first one
     * @return the next cursor; empty after the last page
     */
    public static Optional<String> waiting(
            QueueClient client, Page page, Predicate<WaitingMessage> sink) {
        if (client instanceof LocalQueues local) {
            return local.browse(page, sink);
        }
        fill(client.browse(page.queue(), page.limit()).stream(), sink);
        return Optional.empty();
    }

    /**
     * Lists dead letters.
     *
     * @param ids the message ids to list; empty for all
     * @param sink as for {@link #waiting}
     * @return the next cursor; empty after the last page
     */
    public static Optional<String> dead(
            QueueClient client, Page page, Collection<Ulid> ids, Predicate<DeadLetter> sink) {
        if (client instanceof LocalQueues local) {
            return local.deadLetters(page, ids, sink);
        }
        if (ids.isEmpty()) {
            fill(client.deadLetters(page.queue(), page.limit()).stream(), sink);
        } else {
            fill(
                    ids.stream()
                            .flatMap(id -> client.deadLetter(page.queue(), id).stream())
                            .limit(page.limit()),
                    sink);
        }
        return Optional.empty();
    }

    private static <T> void fill(Stream<T> items, Predicate<T> sink) {
        for (var next = items.iterator(); next.hasNext(); ) {
            if (!sink.test(next.next())) {
                return;
            }
        }
    }
}
