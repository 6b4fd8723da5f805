package io.mpreg.engine.pubsub.backlog;

import io.mpreg.engine.pubsub.spi.MessageWeight;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.Comparator;

/**
 * A message in the backlog.
 *
 * <p><b>Threads.</b> Immutable.
 */
public sealed class BacklogEntry {

    /** The order in which the backlog got the messages. */
    public static final Comparator<BacklogEntry> BY_ORDER =
            Comparator.comparingLong(entry -> entry.order);

    public final UnifiedMessage message;

    /** The message's sequence number on this node. */
    public final long order;

    public final int bytes;

    BacklogEntry(UnifiedMessage message, long order) {
        this.message = message;
        this.order = order;
        this.bytes = MessageWeight.of(message);
    }

    /** A message that was published on another node. */
    public static final class Received extends BacklogEntry {
        /** The incarnation of the publisher's node. */
        public final long origin;

        /** The message's sequence number on that node. */
        public final long sequence;

        /** The time of its arrival, in milliseconds since 1970. */
        public final long arrived;

        Received(UnifiedMessage message, long order, long origin, long sequence, long arrived) {
            super(message, order);
            this.origin = origin;
            this.sequence = sequence;
            this.arrived = arrived;
        }
    }
}
