package io.mpreg.api.rpc;

import io.mpreg.api.MpregRequestException;
import io.mpreg.wire.Millis;
import io.mpreg.wire.name.SegmentEscape;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * A reference to the future result of another command or payload of an event, or to a part of it.
 *
 * <pre>{@code
 * Ref.to("customer").field("addresses").index(0).field("city")
 * Ref.event("orders.42.paid").within(Duration.ofDays(3)).field("amount")
 * Ref.cache("prices", "book.17")
 * }</pre>
 *
 * <p>A reference may appear anywhere in a command's arguments, including inside lists and maps. The
 * command then waits for the referenced command or event.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param path {@code name}, followed by {@code .field} and {@code [index]} steps; a field whose
 *     name holds a dot or a bracket is written {@code ["field"]}. Without the name for an event
 * @param event a topic pattern whose first event is meant; empty for a command
 * @param type the system that the event comes from, which gives the pattern its {@linkplain
 *     EventDependency#pattern meaning}; empty if the pattern is the event's whole topic
 * @param timeout the time to wait for the event; empty for the node's default
 * @since 0.1
 */
public record Ref(
        String path,
        Optional<String> event,
        Optional<EventDependency.Type> type,
        Optional<Duration> timeout) {

    public Ref {
        Objects.requireNonNull(path, "path");
        Objects.requireNonNull(event, "event");
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(timeout, "timeout");
        if (event.isEmpty() && (type.isPresent() || timeout.isPresent())) {
            throw MpregRequestException.field(
                    type.isPresent() ? "type" : "timeout",
                    "only a reference to an event has one; '"
                            + path
                            + "' refers to a command, which has its own timeout");
        }
        if (timeout.isPresent() && Millis.of(timeout.get()) < 1) {
            throw MpregRequestException.field(
                    "timeout", "it must be at least 1 ms, was " + timeout.get());
        }
    }

    /** Creates a reference without a type and a timeout. */
    public Ref(String path, Optional<String> event) {
        this(path, event, Optional.empty(), Optional.empty());
    }

    /** Creates a reference to a path in a command's result. */
    public Ref(String path) {
        this(path, Optional.empty());
    }

    /** Refers to the whole result of a command. */
    public static Ref to(String command) {
        return new Ref(command);
    }

    /**
     * Refers to the payload of the first event that matches a topic pattern. The command waits for
     * it as with {@link Command#after}. For the topics of queues ({@code
     * mpreg.queue.orders.completed}), the cache and commands, the reference gives the event's
     * value. References to the same pattern in one command share one event.
     */
    public static Ref event(String pattern) {
        return new Ref("", Optional.of(pattern));
    }

    /**
     * Refers to the value of the first event of a system that matches a {@linkplain
     * EventDependency#pattern pattern}, in which names must be escaped.
     */
    public static Ref event(EventDependency.Type type, String pattern) {
        return new Ref("", Optional.of(pattern), Optional.of(type), Optional.empty());
    }

    /**
     * Refers to the payload of the first message of a queue that has an event.
     *
     * @param queue the queue's name as it is
     * @param event {@code enqueued}, {@code processing}, {@code completed}, {@code failed}, {@code
     *     dlq}, or {@code *} for any
     */
    public static Ref queue(String queue, String event) {
        return event(
                EventDependency.Type.QUEUE_MESSAGE, SegmentEscape.bounded(queue) + "." + event);
    }

    /**
     * Refers to the value of a cache entry after its next change, which is null if the entry went.
     * Region and key are taken as they are, without wildcards.
     */
    public static Ref cache(String region, String key) {
        StringBuilder pattern = new StringBuilder(SegmentEscape.segment(region));
        for (String part : key.split("\\.", -1)) {
            pattern.append('.').append(SegmentEscape.segment(part));
        }
        return event(EventDependency.Type.CACHE_UPDATE, pattern.toString());
    }

    /**
     * Refers to the payload of the first event about another cluster.
     *
     * @param cluster the cluster's id, or {@code *} for any
     * @param event {@code join}, {@code leave}, {@code sync}, or {@code *} for any of these
     */
    public static Ref federation(String cluster, String event) {
        return event(EventDependency.Type.FEDERATION_SYNC, cluster + "." + event);
    }

    /**
     * Refers to the payload of a {@linkplain RpcClient#signal signal} to this workflow. {@link
     * #within} counts from the end of the step's predecessors; without it the wait has no end.
     *
     * @since 0.4
     */
    public static Ref signal(String name) {
        return event(EventDependency.Type.SIGNAL, name);
    }

    /**
     * Returns a copy that waits for its event for this time instead of the node's default. All
     * references of a command to one event must have the same timeout.
     *
     * @throws MpregRequestException if this refers to a command, or the time is below 1 ms
     */
    public Ref within(Duration time) {
        return new Ref(path, event, type, Optional.of(time));
    }

    /** Refers to a field of this value. The name may contain any characters. */
    public Ref field(String name) {
        boolean plain = !name.isEmpty();
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            plain &= c != '.' && c != '[';
        }
        return step(
                plain
                        ? (path.isEmpty() ? "" : ".") + name
                        : "[\"" + name.replace("\\", "\\\\").replace("\"", "\\\"") + "\"]");
    }

    /** Refers to an element of this list, counted from 0. */
    public Ref index(int index) {
        return step("[" + index + "]");
    }

    private Ref step(String more) {
        return new Ref(path + more, event, type, timeout);
    }
}
