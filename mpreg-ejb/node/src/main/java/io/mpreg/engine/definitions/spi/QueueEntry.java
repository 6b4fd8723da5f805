package io.mpreg.engine.definitions.spi;

import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * A queue of a file.
 *
 * @param groups its consumer groups; the empty name is that of the default group
 * @param bindings its bindings, by pattern
 */
public record QueueEntry(
        QueueSpec spec, SortedSet<String> groups, SortedMap<String, Entry<QueueBinding>> bindings) {

    /** The key of the groups. */
    public static final String GROUPS = "groups";

    /** The key of the bindings. */
    public static final String BINDINGS = "bindings";

    /** Returns whether a queue is a subscription of Jakarta Messaging, which no file defines. */
    public static boolean isSubscription(String queue) {
        return queue.startsWith("jms.durable.") || queue.startsWith("jms.shared.");
    }
}
