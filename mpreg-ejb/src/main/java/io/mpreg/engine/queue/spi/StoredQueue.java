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
 */
public record StoredQueue(
        int number,
        String name,
        QueueSettings settings,
        boolean paused,
        List<StoredGroup> groups,
        List<QueueBinding> bindings) {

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
