package io.mpreg.engine.queue.spi;

import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.queue.spi.subscription.QueueSubscription;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The stored definition of a queue.
 *
 * @param number the number that its messages refer to; never reused for another queue
 * @param paused true if deliveries are stopped
 * @param owner the user or application that made it; empty for none
 * @param created in the data of a release without a registry, about the time of its creation in a
 *     cluster; else 0
 * @param movedTo in such data, the node that has the queue; empty if it is here
 * @param id its id in the registry, which a name that is made again does not share; 0 in such data
 * @param subscription the durable name that it collects for, if any
 */
public record StoredQueue(
        int number,
        String name,
        QueueSettings settings,
        boolean paused,
        List<StoredGroup> groups,
        List<QueueBinding> bindings,
        String owner,
        long created,
        String movedTo,
        long id,
        Optional<QueueSubscription> subscription) {

    /**
     * The least number of a temporary queue. No stored definition has such a number, so a start
     * never finds a queue for the messages of one.
     */
    public static final int TEMPORARY = 1 << 30;

    /** Creates a queue that collects for no durable name. */
    public StoredQueue(
            int number,
            String name,
            QueueSettings settings,
            boolean paused,
            List<StoredGroup> groups,
            List<QueueBinding> bindings,
            String owner,
            long created,
            String movedTo,
            long id) {
        this(
                number,
                name,
                settings,
                paused,
                groups,
                bindings,
                owner,
                created,
                movedTo,
                id,
                Optional.empty());
    }

    /** Creates a queue that is here and has no id. */
    public StoredQueue(
            int number,
            String name,
            QueueSettings settings,
            boolean paused,
            List<StoredGroup> groups,
            List<QueueBinding> bindings,
            String owner) {
        this(number, name, settings, paused, groups, bindings, owner, 0, "", 0);
    }

    public StoredQueue {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(settings, "settings");
        groups = List.copyOf(groups);
        bindings = List.copyOf(bindings);
    }

    /** Returns the definition of a new queue, with one unnamed consumer group and no number yet. */
    public static StoredQueue fresh(String name, QueueSettings settings, String owner) {
        return new StoredQueue(
                0,
                name,
                settings,
                false,
                List.of(new StoredGroup(0, Optional.empty())),
                List.of(),
                owner);
    }

    /** Returns the definition of a new subscription queue, with its one group. */
    public static StoredQueue fresh(String name, QueueSubscription subscription, int replicas) {
        return new StoredQueue(
                        0,
                        name,
                        subscription.settings(replicas),
                        false,
                        List.of(new StoredGroup(0, Optional.of(""))),
                        List.of(),
                        "")
                .withSubscription(Optional.of(subscription));
    }

    /** Returns this definition for a store in which it has a number. */
    public StoredQueue numbered(int newNumber) {
        return new StoredQueue(
                newNumber,
                name,
                settings,
                paused,
                groups,
                bindings,
                owner,
                created,
                "",
                id,
                subscription);
    }

    /** Returns this definition with an id. */
    public StoredQueue identified(long newId) {
        return new StoredQueue(
                number,
                name,
                settings,
                paused,
                groups,
                bindings,
                owner,
                created,
                movedTo,
                newId,
                subscription);
    }

    public StoredQueue withReplicas(int replicas) {
        return withSettings(settings.withReplicas(replicas));
    }

    public StoredQueue withSettings(QueueSettings changed) {
        return new StoredQueue(
                number,
                name,
                changed,
                paused,
                groups,
                bindings,
                owner,
                created,
                movedTo,
                id,
                subscription);
    }

    public StoredQueue withSubscription(Optional<QueueSubscription> changed) {
        return new StoredQueue(
                number, name, settings, paused, groups, bindings, owner, created, movedTo, id,
                changed);
    }

    /** Returns whether the definition must not be stored. */
    public boolean isTemporary() {
        return number >= TEMPORARY;
    }

    /** Returns the names of the consumer groups. */
    public List<String> groupNames() {
        return groups.stream().flatMap(group -> group.name().stream()).toList();
    }

    /**
     * A consumer group.
     *
     * @param bit the position in {@link StoredHead#groups}, 0 to 63
     * @param name empty until the first consumer attaches
     */
    public record StoredGroup(int bit, Optional<String> name) {}
}
