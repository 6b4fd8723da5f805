package io.mpreg.engine.queue.backup;

import io.mpreg.engine.queue.spi.OwnerSettings;
import io.mpreg.engine.queue.spi.message.TransitNames;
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
        if (queue.startsWith(OwnerSettings.PARKED)) {
            String target = queue.substring(OwnerSettings.PARKED.length());
            return Optional.of(PARKED).filter(any -> isTarget(target));
        }
        if (queue.startsWith(TransitNames.HELD) || queue.startsWith(TransitNames.HELD_REPLICATED)) {
            return Optional.of(HELD);
        }
        return Optional.of(LINK).filter(any -> isLink(queue));
    }

    static boolean isTarget(String queue) {
        return QueueBackups.isSaved(queue) || isLink(queue);
    }

    public static boolean isLink(String queue) {
        return queue.startsWith(TransitNames.LINK);
    }
}
