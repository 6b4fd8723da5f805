package io.mpreg.engine.queue.spi;

import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSettings;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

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
 * @param transit its part in a relocation
 * @param ownRetries true if a user has set {@code maxRetries} to its default, so that long retries
 *     do not replace it. Any other number shows that by itself.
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
        Optional<QueueSubscription> subscription,
        Transit transit,
        boolean ownRetries) {

    /**
     * The least number of a temporary queue. No stored definition has such a number, so a start
     * never finds a queue for the messages of one.
     */
    public static final int TEMPORARY = 1 << 30;

    /** Creates a queue that is here and has no id. */
    public StoredQueue(
            int number,
            String name,
            QueueSettings settings,
            boolean paused,
            List<StoredGroup> groups,
            List<QueueBinding> bindings,
            String owner) {
        this(
                number,
                name,
                settings,
                paused,
                groups,
                bindings,
                owner,
                0,
                "",
                0,
                Optional.empty(),
                Transit.NONE,
                false);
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
        return changed(
                draft -> {
                    draft.number = newNumber;
                    draft.movedTo = "";
                });
    }

    /** Returns this definition with an id. */
    public StoredQueue identified(long newId) {
        return changed(draft -> draft.id = newId);
    }

    public StoredQueue withReplicas(int replicas) {
        return withSettings(settings.withReplicas(replicas));
    }

    public StoredQueue withSettings(QueueSettings changed) {
        return changed(draft -> draft.settings = changed);
    }

    public StoredQueue withSubscription(Optional<QueueSubscription> changed) {
        return changed(draft -> draft.subscription = changed);
    }

    public StoredQueue withOwnRetries(boolean own) {
        return changed(draft -> draft.ownRetries = own);
    }

    public StoredQueue withTransit(Transit changed) {
        return changed(draft -> draft.transit = changed);
    }

    /** Returns whether this is one of two copies, between which the registry has to decide. */
    public boolean isInTransit() {
        return transit.stage == Transit.Stage.SEALED || transit.stage == Transit.Stage.STAGED;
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

    /**
     * The part of a stored queue in one attempt to relocate it.
     *
     * @param attempt the random number of that attempt
     */
    public record Transit(Stage stage, long attempt) {
        public static final Transit NONE = new Transit(Stage.NONE, 0);

        /** The stages, which are stored by name. */
        public enum Stage {
            NONE,
            /** The original, which serves no more unless the attempt fails. */
            SEALED,
            /** The copy, which serves only if the attempt succeeds. */
            STAGED,
            /** The copy after the success. */
            ARRIVED
        }
    }

    /** Returns a changed copy. */
    private StoredQueue changed(Consumer<Draft> edit) {
        Draft next = new Draft(this);
        edit.accept(next);
        return new StoredQueue(
                next.number,
                name,
                next.settings,
                paused,
                groups,
                bindings,
                owner,
                created,
                next.movedTo,
                next.id,
                next.subscription,
                next.transit,
                next.ownRetries);
    }

    /** The components that change. */
    private static final class Draft {
        int number;
        QueueSettings settings;
        String movedTo;
        long id;
        Optional<QueueSubscription> subscription;
        Transit transit;
        boolean ownRetries;

        Draft(StoredQueue from) {
            number = from.number;
            settings = from.settings;
            movedTo = from.movedTo;
            id = from.id;
            subscription = from.subscription;
            transit = from.transit;
            ownRetries = from.ownRetries;
        }
    }
}
