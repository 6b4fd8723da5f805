package io.mpreg.api.queue;

import io.mpreg.api.Guarantee;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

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
 * @param guarantee the guarantee of the copies that come by this binding, unless their sender has
 *     chosen one
 * @param all whether the queue also gets the publications without a guarantee. Their publishers do
 *     not wait, so the queue misses those that it cannot take
 * @param selector the condition on the headers of the messages that come by this binding, as for a
 *     consumer; empty, or blank, for all messages
 * @since 0.1
 */
public record QueueBinding(
        String queue,
        List<String> patterns,
        int priority,
        int weight,
        boolean enabled,
        Optional<Guarantee> guarantee,
        boolean all,
        Optional<String> selector) {

    public QueueBinding {
        selector = selector.map(String::strip).filter(text -> !text.isEmpty());
        Objects.requireNonNull(queue, "queue");
        Objects.requireNonNull(guarantee, "guarantee");
        patterns = List.copyOf(patterns);
    }

    /** Creates a binding without a selector. */
    public QueueBinding(
            String queue,
            List<String> patterns,
            int priority,
            int weight,
            boolean enabled,
            Optional<Guarantee> guarantee,
            boolean all) {
        this(queue, patterns, priority, weight, enabled, guarantee, all, Optional.empty());
    }

    /** Creates a binding that takes only publications with a guarantee. */
    public QueueBinding(
            String queue,
            List<String> patterns,
            int priority,
            int weight,
            boolean enabled,
            Optional<Guarantee> guarantee) {
        this(queue, patterns, priority, weight, enabled, guarantee, false);
    }

    /** Creates a binding without a guarantee. */
    public QueueBinding(
            String queue, List<String> patterns, int priority, int weight, boolean enabled) {
        this(queue, patterns, priority, weight, enabled, Optional.empty());
    }

    /** Creates a binding of priority 0 and weight 1. */
    public static QueueBinding of(String queue, String... patterns) {
        return new QueueBinding(queue, List.of(patterns), 0, 1, true);
    }

    /**
     * Returns a copy with a guarantee.
     *
     * @since 0.2
     */
    public QueueBinding guarantee(Guarantee value) {
        return new QueueBinding(
                queue, patterns, priority, weight, enabled, Optional.of(value), all, selector);
    }

    /**
     * Returns a copy that takes every publication, or only those with a guarantee.
     *
     * @since 0.3
     */
    public QueueBinding all(boolean value) {
        return new QueueBinding(
                queue, patterns, priority, weight, enabled, guarantee, value, selector);
    }

    /**
     * Returns a copy that takes only the messages that match a selector, such as {@code region =
     * 'eu' AND amount > 100}. The node checks it when it makes the binding.
     *
     * @since 0.3
     */
    public QueueBinding selector(String text) {
        return new QueueBinding(
                queue, patterns, priority, weight, enabled, guarantee, all, Optional.of(text));
    }
}
