package io.mpreg.engine.queue.cluster.send;

import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.spi.SendOrigin;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The treatment of a send whose queue is missing, full or without an owner.
 *
 * @param creates true if a missing queue is created
 * @param sender the maker of such a queue; null for the node
 * @param park true if the sender has asked for parking
 * @param admitted true for a copy of a fan-out that has passed its check for room. Other receivers
 *     have the message by now, so this copy exceeds a limit, and is parked if its only owner leaves
 */
public record SendOptions(
        boolean creates, @Nullable Permissions sender, boolean park, boolean admitted) {
    /** The options of a send that needs its queue and its owner. */
    public static final SendOptions PLAIN = new SendOptions(false, null, false);

    /** The options of a send that needs its queue, and is parked while that has no owner. */
    public static final SendOptions PARKED = new SendOptions(false, null, true);

    public SendOptions(boolean creates, @Nullable Permissions sender, boolean park) {
        this(creates, sender, park, false);
    }

    /** Returns the options of a fan-out's copy, which needs its queue. */
    public static SendOptions ofCopy(boolean park, boolean admitted) {
        return new SendOptions(false, null, park, admitted);
    }

    /** Starts the write to a queue of this node's own store. */
    public CompletableFuture<SendReceipt> write(QueueSend send, LiveQueue own, boolean drive) {
        return admitted
                ? send.writeBeyondLimits(own, SendOrigin.HERE, drive)
                : send.writeTo(own, SendOrigin.HERE, drive);
    }
}
