package io.mpreg.api.queue;

import java.util.List;
import java.util.Objects;

/**
 * The topic patterns that route messages to a queue.
 *
 * <pre>{@code
 * mpreg.queues().bind(QueueBinding.of("invoices", "orders.*.placed"));
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param queue the queue's name
 * @param patterns at least one pattern
 * @param priority the rank when a strategy or limit chooses among queues; higher wins
 * @param weight the share among queues of equal priority, at least 1
 * @param enabled whether the binding is active
 * @since 0.1
 */
public record QueueBinding(
        String queue, List<String> patterns, int priority, int weight, boolean enabled) {

    public QueueBinding {
        Objects.requireNonNull(queue, "queue");
        patterns = List.copyOf(patterns);
    }

    /** Creates a binding of priority 0 and weight 1. */
    public static QueueBinding of(String queue, String... patterns) {
        return new QueueBinding(queue, List.of(patterns), 0, 1, true);
    }
}
