package io.mpreg.engine.pubsub.persistent;

import io.mpreg.engine.route.UnifiedMessage;
import java.util.List;

/**
 * The port to the messages that a new subscriber under a persistent name has to get first: a
 * backlog, those of its name while that was not persistent, and those of the subscription that it
 * replaces.
 */
@FunctionalInterface
public interface MessagesInMemory {

    /**
     * Collects the messages. It blocks.
     *
     * @param withBacklog true for a new name; one that exists has its own past
     */
    Collected collect(boolean withBacklog);

    /**
     * The messages, in order.
     *
     * @param truncated whether a backlog may lack messages
     * @param discard removes their source, once they are stored
     */
    record Collected(List<UnifiedMessage> messages, boolean truncated, Runnable discard) {
        public static final Collected NONE = new Collected(List.of(), false, () -> {});
    }
}
