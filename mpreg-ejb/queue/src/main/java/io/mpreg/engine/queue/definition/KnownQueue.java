package io.mpreg.engine.queue.definition;

import java.util.List;

/**
 * A queue in this node's copy of the registry.
 *
 * @param ids the id of the queue, and those of the queues that were merged into it
 */
public record KnownQueue(List<Long> ids, QueueDefinition definition, boolean provisional) {
    public long id() {
        return ids.get(0);
    }

    public QueueHome home() {
        return definition.home();
    }

    public String name() {
        return definition.name();
    }
}
