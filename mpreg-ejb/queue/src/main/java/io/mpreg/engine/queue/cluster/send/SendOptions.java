package io.mpreg.engine.queue.cluster.send;

import io.mpreg.engine.gate.Permissions;
import org.jspecify.annotations.Nullable;

/**
 * The treatment of a send whose queue is missing or has no owner.
 *
 * @param creates true if a missing queue is created
 * @param sender the maker of such a queue; null for the node
 * @param park true if the sender has asked for parking
 */
public record SendOptions(boolean creates, @Nullable Permissions sender, boolean park) {
    /** The options of a send that needs its queue and its owner. */
    public static final SendOptions PLAIN = new SendOptions(false, null, false);

    /** The options of a send that needs its queue, and is parked while that has no owner. */
    public static final SendOptions PARKED = new SendOptions(false, null, true);
}
