package io.mpreg.api.rpc;

import java.util.Objects;
import java.util.Optional;

/**
 * A reference to the future result of another command or payload of an event, or to a part of it.
 *
 * <pre>{@code
 * Ref.to("customer").field("addresses").index(0).field("city")
 * Ref.event("orders.42.paid").field("amount")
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
 * @since 0.1
 */
public record Ref(String path, Optional<String> event) {

    public Ref {
        Objects.requireNonNull(path, "path");
        Objects.requireNonNull(event, "event");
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
        return new Ref(path + more, event);
    }
}
