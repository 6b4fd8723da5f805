package io.mpreg.engine.queue.spi;

import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSettings;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The stored definition of a queue.
 *
 * @param number the number that its messages refer to; never reused for another queue
 * @param paused true if deliveries are stopped
 * @param owner the user or application that made it; empty for none
 */
public record StoredQueue(
        int number,
        String name,
        QueueSettings settings,
        boolean paused,
        List<StoredGroup> groups,
        List<QueueBinding> bindings,
        String owner) {

    /** Creates a queue without an owner. */
    public StoredQueue(
            int number,
            String name,
            QueueSettings settings,
            boolean paused,
            List<StoredGroup> groups,
            List<QueueBinding> bindings) {
        this(number, name, settings, paused, groups, bindings, "");
    }

    public StoredQueue {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(settings, "settings");
        groups = List.copyOf(groups);
        bindings = List.copyOf(bindings);
    }

    /**
     * A consumer group.
     *
     * @param bit the position in {@link StoredHead#groups}, 0 to 63
     * @param name empty until the first consumer attaches
     */
    public record StoredGroup(int bit, Optional<String> name) {}
}
