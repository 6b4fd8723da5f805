package io.mpreg.api.queue;

import io.mpreg.api.stream.StreamPosition;
import java.util.Objects;
import java.util.Optional;

/**
 * The options of a consumer.
 *
 * <pre>{@code
 * ConsumerSpec spec = ConsumerSpec.of("invoices").group("billing").prefetch(20);
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param queue the queue to consume from
 * @param id the consumer's id, generated if empty. Id and group identify a returning consumer for
 *     messages addressed to all consumers
 * @param group the consumer group; empty for the default group. Each group gets every message, and
 *     its members share them
 * @param prefetch the maximum number of unsettled deliveries, capped at {@link #MAX_PREFETCH}; 0
 *     for the node's default
 * @param autoAck whether a delivery counts as acknowledged once it is handed over
 * @param exclusive whether it must be the only consumer of its group. It is refused with {@link
 *     io.mpreg.api.ErrorCode#CONFLICT} if the group has another, and later ones are refused while
 *     it is registered
 * @param from the place in a stream at which the group begins if it is new; empty for {@link
 *     StreamPosition#NEXT}. An existing group goes on where it is, and only {@link
 *     QueueClient#seek} moves it. A queue that is no stream refuses every other position
 * @param selector a condition on the headers, such as {@code region = 'eu' AND amount > 100}. The
 *     consumer gets only the messages that fulfil it; the others keep their place for other
 *     consumers. Empty or blank for all messages. A stream refuses it
 * @param keyAffinity whether an ordering key stays with this consumer once it has got a message of
 *     it. The consumer may then have several messages of a key unsettled, and gets them in order
 * @since 0.1
 */
public record ConsumerSpec(
        String queue,
        Optional<String> id,
        Optional<String> group,
        int prefetch,
        boolean autoAck,
        boolean exclusive,
        Optional<StreamPosition> from,
        Optional<String> selector,
        boolean keyAffinity) {

    /** The highest prefetch. */
    public static final int MAX_PREFETCH = 65_535;

    public ConsumerSpec {
        Objects.requireNonNull(queue, "queue");
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(group, "group");
        Objects.requireNonNull(from, "from");
        Objects.requireNonNull(selector, "selector");
    }

    /** Creates a consumer without a selector and without key affinity. */
    public ConsumerSpec(
            String queue,
            Optional<String> id,
            Optional<String> group,
            int prefetch,
            boolean autoAck,
            boolean exclusive,
            Optional<StreamPosition> from) {
        this(queue, id, group, prefetch, autoAck, exclusive, from, Optional.empty(), false);
    }

    /** Creates a consumer that names no position. */
    public ConsumerSpec(
            String queue,
            Optional<String> id,
            Optional<String> group,
            int prefetch,
            boolean autoAck,
            boolean exclusive) {
        this(queue, id, group, prefetch, autoAck, exclusive, Optional.empty());
    }

    /** Creates a consumer that is not exclusive. */
    public ConsumerSpec(
            String queue,
            Optional<String> id,
            Optional<String> group,
            int prefetch,
            boolean autoAck) {
        this(queue, id, group, prefetch, autoAck, false);
    }

    /** Creates the options for a consumer in the default group that acknowledges explicitly. */
    public static ConsumerSpec of(String queue) {
        return new ConsumerSpec(queue, Optional.empty(), Optional.empty(), 0, false);
    }

    public ConsumerSpec id(String value) {
        return new ConsumerSpec(
                queue,
                Optional.of(value),
                group,
                prefetch,
                autoAck,
                exclusive,
                from,
                selector,
                keyAffinity);
    }

    public ConsumerSpec group(String name) {
        return new ConsumerSpec(
                queue,
                id,
                Optional.of(name),
                prefetch,
                autoAck,
                exclusive,
                from,
                selector,
                keyAffinity);
    }

    public ConsumerSpec prefetch(int deliveries) {
        return new ConsumerSpec(
                queue, id, group, deliveries, autoAck, exclusive, from, selector, keyAffinity);
    }

    public ConsumerSpec autoAck(boolean value) {
        return new ConsumerSpec(
                queue, id, group, prefetch, value, exclusive, from, selector, keyAffinity);
    }

    /** Returns a copy with exclusive consumption turned on or off. */
    public ConsumerSpec exclusive(boolean value) {
        return new ConsumerSpec(
                queue, id, group, prefetch, autoAck, value, from, selector, keyAffinity);
    }

    /** Returns a copy whose group, if it is new, begins at this place in a stream. */
    public ConsumerSpec from(StreamPosition position) {
        return new ConsumerSpec(
                queue,
                id,
                group,
                prefetch,
                autoAck,
                exclusive,
                Optional.of(position),
                selector,
                keyAffinity);
    }

    /** Returns a copy that gets only the messages whose headers fulfil a condition. */
    public ConsumerSpec selector(String condition) {
        return new ConsumerSpec(
                queue,
                id,
                group,
                prefetch,
                autoAck,
                exclusive,
                from,
                Optional.of(condition),
                keyAffinity);
    }

    /** Returns a copy that keeps the ordering keys that it gets, or does not. */
    public ConsumerSpec keyAffinity(boolean value) {
        return new ConsumerSpec(
                queue, id, group, prefetch, autoAck, exclusive, from, selector, value);
    }
}
