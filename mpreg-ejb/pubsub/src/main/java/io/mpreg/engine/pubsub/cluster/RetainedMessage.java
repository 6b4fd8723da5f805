package io.mpreg.engine.pubsub.cluster;

import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.pubsub.backlog.BacklogEntry;
import io.mpreg.engine.route.UnifiedMessage;

/**
 * A message in the backlog of some node.
 *
 * @param origin the incarnation of the publisher's node
 * @param sequence the message's number on that node
 * @param millis the time at which it entered that backlog, on this node's clock
 * @param original whether that backlog is the one of the publisher's node
 */
record RetainedMessage(
        UnifiedMessage message, long origin, long sequence, long millis, boolean original) {
    /** Describes an entry of this node's backlog. */
    static RetainedMessage of(BacklogEntry entry, Member self) {
        return entry instanceof BacklogEntry.Received copy
                ? new RetainedMessage(
                        entry.message, copy.origin, copy.sequence, copy.arrived, false)
                : new RetainedMessage(
                        entry.message,
                        self.incarnation(),
                        entry.order,
                        entry.message.timestamp(),
                        true);
    }
}
