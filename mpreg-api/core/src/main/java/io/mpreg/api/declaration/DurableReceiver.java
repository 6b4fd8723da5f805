package io.mpreg.api.declaration;

import java.util.Objects;

/**
 * A receiver for which messages are stored while it is away.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param name the name of the queue, the persistent name, or the name of the function
 * @param group the consumer group; empty for the default group, and for the other kinds
 * @since 0.6
 */
public record DurableReceiver(Kind kind, String name, String group) {

    /** The kinds of durable receivers. */
    public enum Kind {
        /** A consumer group of a queue. */
        GROUP,
        /** One of the caller's persistent names. */
        NAME,
        /** A function that topics call. */
        FUNCTION
    }

    public DurableReceiver {
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(name, "name");
        if (!group.isEmpty() && kind != Kind.GROUP) {
            throw new IllegalArgumentException("only a queue has groups, was " + kind);
        }
    }

    /**
     * Returns a consumer group. With the queue of a persistent name or a function, as an alert
     * names it, and an empty group, an operator declares that receiver.
     *
     * @param group empty for the default group
     */
    public static DurableReceiver group(String queue, String group) {
        return new DurableReceiver(Kind.GROUP, queue, group);
    }

    /** Returns the persistent name that the caller gives as {@code durable} when it subscribes. */
    public static DurableReceiver name(String durable) {
        return new DurableReceiver(Kind.NAME, durable, "");
    }

    /** Returns a function that topics call. */
    public static DurableReceiver function(String function) {
        return new DurableReceiver(Kind.FUNCTION, function, "");
    }
}
