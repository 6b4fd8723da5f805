package io.mpreg.api.rpc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An event that a command waits for. The command's arguments can refer to the event's value by the
 * dependency's name.
 *
 * <pre>{@code
 * Command.of("ship", "orders.ship", Ref.to("paid"))
 *         .after(EventDependency.on("paid", Type.PUBSUB_MESSAGE, "orders.42.paid"))
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable if the operands and the default value are.
 *
 * @param name the name by which a {@link Ref} reaches the event's value
 * @param type the system that the event comes from
 * @param pattern a topic pattern for the events of that system: the topic of a publication, {@code
 *     queue.event} for a queue, {@code region.key} for the cache, {@code requestId:command.event}
 *     for a command. The full topic of the event is accepted too
 * @param filter headers that the event must have with these values
 * @param field the path of the value in the payload; empty for the whole payload
 * @param strategy the rule that satisfies the dependency. Conditions, batch and delay apply with
 *     every strategy, in this order
 * @param conditions the conditions that an event must all meet; required for {@link
 *     Strategy#CONDITIONAL}
 * @param delay the wait after the event, or after the last one of a batch
 * @param batchCount the number of events in a batch; 0 for no limit
 * @param batchTime the time for collecting a batch, from its first event; zero for no limit
 * @param timeout the timeout; empty for the node's default
 * @param required whether the command fails if the event does not arrive
 * @param defaultValue the value to use if an optional event does not arrive
 * @since 0.1
 */
public record EventDependency(
        String name,
        Type type,
        String pattern,
        Map<String, String> filter,
        String field,
        Strategy strategy,
        List<Condition> conditions,
        Duration delay,
        int batchCount,
        Duration batchTime,
        Optional<Duration> timeout,
        boolean required,
        @Nullable Object defaultValue) {

    /** The source of an event. {@link #FEDERATION_SYNC} has patterns such as {@code eu.join}. */
    public enum Type {
        RPC_COMMAND,
        QUEUE_MESSAGE,
        PUBSUB_MESSAGE,
        CACHE_UPDATE,
        FEDERATION_SYNC,
        EXTERNAL_EVENT,
        /**
         * A signal to this workflow, whose name is the pattern.
         *
         * @since 0.4
         */
        SIGNAL
    }

    /** The rule that decides when a dependency is satisfied. */
    public enum Strategy {
        /** At the first matching event. */
        IMMEDIATE,
        /** After a number of events or a time after the first; the value is the list of them. */
        BATCH,
        /** A fixed time after the first event. */
        DELAYED,
        /** At the first event that meets the conditions. */
        CONDITIONAL
    }

    /**
     * A condition on the payload of an event.
     *
     * @param field the path in the payload to look at; empty for the whole payload
     * @param operator the comparison
     * @param operand the value to compare with; for {@link Operator#EXISTS}, whether the field must
     *     exist
     */
    public record Condition(String field, Operator operator, @Nullable Object operand) {
        public Condition {
            Objects.requireNonNull(field, "field");
            Objects.requireNonNull(operator, "operator");
        }
    }

    /** The comparison of a condition. */
    public enum Operator {
        EQUALS,
        EXISTS,
        GREATER,
        LESS
    }

    /** Creates a dependency with one condition at most. */
    public EventDependency(
            String name,
            Type type,
            String pattern,
            Map<String, String> filter,
            String field,
            Strategy strategy,
            Optional<Condition> condition,
            Duration delay,
            int batchCount,
            Duration batchTime,
            Optional<Duration> timeout,
            boolean required,
            @Nullable Object defaultValue) {
        this(
                name,
                type,
                pattern,
                filter,
                field,
                strategy,
                condition.stream().toList(),
                delay,
                batchCount,
                batchTime,
                timeout,
                required,
                defaultValue);
    }

    public EventDependency {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(pattern, "pattern");
        filter = Map.copyOf(filter);
        Objects.requireNonNull(field, "field");
        Objects.requireNonNull(strategy, "strategy");
        conditions = List.copyOf(conditions);
        Objects.requireNonNull(delay, "delay");
        Objects.requireNonNull(batchTime, "batchTime");
        Objects.requireNonNull(timeout, "timeout");
    }

    /**
     * Creates a required dependency on the first matching event, with the node's default timeout.
     */
    public static EventDependency on(String name, Type type, String pattern) {
        return new EventDependency(
                name,
                type,
                pattern,
                Map.of(),
                "",
                Strategy.IMMEDIATE,
                List.of(),
                Duration.ZERO,
                0,
                Duration.ZERO,
                Optional.empty(),
                true,
                null);
    }

    /** Returns the first condition, if there is one. */
    public Optional<Condition> condition() {
        return conditions.stream().findFirst();
    }

    /** Returns a copy that takes its value from this path in the payload. */
    public EventDependency field(String path) {
        return with(next -> next.field = path);
    }

    /** Returns a copy with a timeout instead of the node's default. */
    public EventDependency timeout(Duration time) {
        return with(next -> next.timeout = Optional.of(time));
    }

    /** Returns a copy that accepts only events with these header values. */
    public EventDependency filter(Map<String, String> headers) {
        return with(next -> next.filter = headers);
    }

    /**
     * Returns a copy that waits a fixed time after the first event, or after the last event of a
     * batch.
     */
    public EventDependency delayed(Duration time) {
        return with(
                next -> {
                    next.strategy = strategy == Strategy.BATCH ? strategy : Strategy.DELAYED;
                    next.delay = time;
                });
    }

    /**
     * Returns a copy that collects a list of events until the count or the time is reached.
     *
     * @param count the number of events; 0 for no limit
     * @param time the time from the first event; zero for no limit
     */
    public EventDependency batch(int count, Duration time) {
        return with(
                next -> {
                    next.strategy = Strategy.BATCH;
                    next.batchCount = count;
                    next.batchTime = time;
                });
    }

    /**
     * Returns a copy with one more condition on the payload.
     *
     * @param path the path in the payload; empty for the whole payload
     * @param operand the value to compare with; for {@link Operator#EXISTS}, whether the field must
     *     exist
     */
    public EventDependency when(String path, Operator operator, @Nullable Object operand) {
        List<Condition> all = new ArrayList<>(conditions);
        all.add(new Condition(path, operator, operand));
        return with(
                next -> {
                    next.strategy =
                            strategy == Strategy.IMMEDIATE ? Strategy.CONDITIONAL : strategy;
                    next.conditions = all;
                });
    }

    /** Returns a copy that uses this value if the event does not arrive in time. */
    public EventDependency orElse(@Nullable Object value) {
        return with(
                next -> {
                    next.required = false;
                    next.defaultValue = value;
                });
    }

    private EventDependency with(Consumer<Draft> change) {
        Draft next = new Draft();
        change.accept(next);
        return new EventDependency(
                name,
                type,
                pattern,
                next.filter,
                next.field,
                next.strategy,
                next.conditions,
                next.delay,
                next.batchCount,
                next.batchTime,
                next.timeout,
                next.required,
                next.defaultValue);
    }

    /** A mutable copy of the components that the copy methods change. */
    private final class Draft {
        Map<String, String> filter = filter();
        String field = field();
        Strategy strategy = strategy();
        List<Condition> conditions = conditions();
        Duration delay = delay();
        int batchCount = batchCount();
        Duration batchTime = batchTime();
        Optional<Duration> timeout = timeout();
        boolean required = required();
        @Nullable Object defaultValue = defaultValue();
    }
}
