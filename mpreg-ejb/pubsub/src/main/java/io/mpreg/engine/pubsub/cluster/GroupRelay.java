package io.mpreg.engine.pubsub.cluster;

import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.pubsub.cluster.protocol.Assignment;
import io.mpreg.engine.pubsub.cluster.protocol.TopicBatchWriter;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.OfferResult;
import io.mpreg.engine.pubsub.deliver.SubscriberGroup;
import io.mpreg.engine.route.Target;
import io.mpreg.engine.route.UnifiedMessage;
import org.jspecify.annotations.Nullable;

/**
 * Delivers a message to a group for which this node was chosen. If the members here have left or
 * are full, the message goes to another node's members. This is the only case in which a node sends
 * on a message that it did not publish.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class GroupRelay {
    /** The handovers after which a message that finds no member is dropped. */
    private static final int MAX_HANDOVERS = 16;

    /** The handovers after which a full group applies its slow-consumer policy. */
    private static final int MAX_WHEN_FULL = 3;

    private final TopicPeers peers;
    private final ExchangeContext shared;

    GroupRelay(TopicPeers peers) {
        this.peers = peers;
        this.shared = peers.shared;
    }

    /**
     * Gives a message to one member.
     *
     * @param here the group on this node; null if it is gone
     * @param waits whether the publisher waits for room on this node
     */
    void serve(
            String group,
            @Nullable SubscriberGroup here,
            UnifiedMessage message,
            int handovers,
            boolean waits) {
        OfferResult offered = here == null ? OfferResult.NOBODY : here.offerIfRoom(message);
        if (here != null && offered == OfferResult.FULL) {
            offered =
                    !waits && relieve(group, message, handovers)
                            ? OfferResult.TAKEN
                            : here.offer(message, true);
        }
        if (offered != OfferResult.TAKEN && !handOver(group, message, handovers)) {
            shared.sequencer.defer(() -> SubscriberGroup.dropUnclaimed(shared, group, message));
        }
    }

    /** Passes on a message that has no member here; returns false if no node takes it. */
    boolean handOver(String group, UnifiedMessage message, int handovers) {
        GroupCandidates others = handovers < MAX_HANDOVERS ? others(group, message) : null;
        return others != null && send(others.choose(), group, message, handovers);
    }

    private boolean relieve(String group, UnifiedMessage message, int handovers) {
        GroupCandidates others = handovers < MAX_WHEN_FULL ? others(group, message) : null;
        return others != null
                && handovers < others.size()
                && others.stickyKey() == null
                && send(others.successor(), group, message, handovers);
    }

    private @Nullable GroupCandidates others(String group, UnifiedMessage message) {
        GroupCandidates found = null;
        for (Target target : shared.router.route(message).targets()) {
            if (target.interest() instanceof RemoteInterest.Members remote
                    && remote.id().equals(group)
                    && remote.wants(message)) {
                found =
                        found == null
                                ? new GroupCandidates(message, peers.self, remote.turns)
                                : found;
                found.add(remote);
            }
        }
        return found;
    }

    private boolean send(Member to, String group, UnifiedMessage message, int handovers) {
        TopicLink link = peers.of(to).link;
        if (link.isFull()) {
            return false;
        }
        link.send(
                message, TopicBatchWriter.NOT_RETAINED, Assignment.handover(group, handovers + 1));
        peers.handedOver.increment();
        return true;
    }
}
