package io.mpreg.engine.topic;

import static io.mpreg.engine.topic.QueueKind.Trait.CONSUMED;
import static io.mpreg.engine.topic.QueueKind.Trait.IN_TRANSIT;
import static io.mpreg.engine.topic.QueueKind.Trait.OPERATED;
import static io.mpreg.engine.topic.QueueKind.Trait.SAVED;
import static io.mpreg.engine.topic.QueueKind.Trait.SHARED;

import io.mpreg.api.queue.TopicQueues;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.api.schedule.MpregSchedule;
import java.util.List;

/**
 * The kinds of queues, as their names tell them, and what each shares of a stored thing's life. A
 * name has the first kind whose prefix it begins with. A queue of an application may also be a
 * stream, by its settings.
 */
public enum QueueKind {
    /** The events that workflows wait for. */
    AWAITED_EVENTS(List.of("mpreg.durable.node."), SHARED),
    /** The guaranteed publications that call a function. */
    FUNCTION(List.of("mpreg.durable.function."), SHARED, SAVED, CONSUMED, OPERATED),
    PERSISTENT_NAME(List.of("mpreg.durable."), SHARED, SAVED, CONSUMED, OPERATED),
    TEMPORARY(List.of(TemporaryQueue.PREFIX), CONSUMED, OPERATED),
    /** Sends and commits for a queue in another store. */
    PARKED(List.of("mpreg.parked."), IN_TRANSIT),
    /** Arrivals from another cluster that their queue has not taken yet. */
    HELD(List.of("mpreg.federation.held.", "mpreg.federation.replicated.held."), IN_TRANSIT),
    /** Messages for another cluster. */
    LINK(List.of("mpreg.federation.link."), IN_TRANSIT, OPERATED),
    /** The ids of the messages that have arrived from other clusters. */
    ARRIVED_IDS(List.of("mpreg.federation.")),
    /** The records of workflows, which move and are saved one workflow at a time. */
    WORKFLOWS(List.of("mpreg.rpc.")),
    /** Any other queue of the node itself. */
    NODE(List.of(TopicName.CONTROL_PREFIX)),
    /** The runs of a scheduled method. */
    SCHEDULE(List.of(MpregSchedule.QUEUES), SHARED, SAVED, CONSUMED),
    JMS_SUBSCRIPTION(List.of("jms.durable.", "jms.shared."), SHARED, SAVED, CONSUMED),
    /** The queue of {@code subscribeToTopicPattern}. */
    TOPIC_PATTERN(List.of(TopicQueues.name("")), SHARED, SAVED, CONSUMED),
    APPLICATION(List.of(""), SHARED, SAVED, CONSUMED);

    private static final QueueKind[] ALL = values();

    enum Trait {
        SHARED,
        SAVED,
        CONSUMED,
        OPERATED,
        IN_TRANSIT
    }

    @SuppressWarnings("ImmutableEnumChecker") // Made by List.of.
    private final List<String> prefixes;

    private final boolean shared;
    private final boolean saved;
    private final boolean consumed;
    private final boolean operated;
    private final boolean inTransit;

    QueueKind(List<String> prefixes, Trait... traits) {
        List<Trait> all = List.of(traits);
        this.prefixes = prefixes;
        this.shared = all.contains(SHARED);
        this.saved = all.contains(SAVED);
        this.consumed = all.contains(CONSUMED);
        this.operated = all.contains(OPERATED);
        this.inTransit = all.contains(IN_TRANSIT);
    }

    @SuppressWarnings("EnumOrdinal") // Skips the kinds below mpreg.
    public static QueueKind of(String queue) {
        for (int i = queue.startsWith(TopicName.CONTROL_PREFIX) ? 0 : NODE.ordinal() + 1; ; i++) {
            List<String> prefixes = ALL[i].prefixes;
            for (int p = 0; p < prefixes.size(); p++) {
                if (queue.startsWith(prefixes.get(p))) {
                    return ALL[i];
                }
            }
        }
    }

    /** Returns the starts of its names; a second one is for another variant. */
    public List<String> prefixes() {
        return prefixes;
    }

    /** Returns whether the registry defines it, so that it moves with a stop or a drain. */
    public boolean isShared() {
        return shared;
    }

    /** Returns whether a backup has it as a queue. */
    public boolean isSaved() {
        return saved;
    }

    /** Returns whether applications get its messages. */
    public boolean isConsumed() {
        return consumed;
    }

    /**
     * Returns whether operators may pause, purge, redrive and delete it although it is reserved.
     */
    public boolean isOperated() {
        return operated;
    }

    /**
     * Returns whether its messages are on their way to another queue, with which a backup saves
     * them.
     */
    public boolean isInTransit() {
        return inTransit;
    }

    /** Returns whether only the node creates it. */
    public boolean isReserved() {
        return compareTo(NODE) <= 0;
    }

    /** Returns whether it collects publications for a name. */
    public boolean isSubscription() {
        return this == PERSISTENT_NAME || this == FUNCTION || this == AWAITED_EVENTS;
    }
}
