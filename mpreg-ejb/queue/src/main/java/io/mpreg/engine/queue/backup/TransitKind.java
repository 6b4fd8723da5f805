package io.mpreg.engine.queue.backup;

import io.mpreg.engine.queue.spi.OwnerSettings;
import io.mpreg.engine.topic.QueueKind;
import java.util.Optional;

/**
 * The kinds of queues in which confirmed messages wait on their way, in the order in which a
 * message may pass them.
 */
public enum TransitKind {
    /** Parked sends and those of commits, for a queue in another store. */
    PARKED,
    /** Arrivals from another cluster that their queue has not taken yet. */
    HELD,
    /** Messages for another cluster. */
    LINK;

    /**
     * Returns the kind of a queue; empty if its messages are not in transit to a place that a
     * backup saves.
     */
    public static Optional<TransitKind> of(String queue) {
        return switch (QueueKind.of(queue)) {
            case PARKED ->
                    Optional.of(PARKED)
                            .filter(
                                    any ->
                                            isTarget(
                                                    queue.substring(
                                                            OwnerSettings.PARKED.length())));
            case HELD -> Optional.of(HELD);
            case LINK -> Optional.of(LINK);
            default -> Optional.empty();
        };
    }

    static boolean isTarget(String queue) {
        return QueueKind.of(queue).isSaved() || QueueKind.of(queue) == QueueKind.LINK;
    }
}
