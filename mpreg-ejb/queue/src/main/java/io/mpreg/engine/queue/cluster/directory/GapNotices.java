package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.spi.GapNotice;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.SendOrigin;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Sends a {@link GapNotice} to this node's temporary queues after the other members have gone on
 * without it. They forget these queues with the node, and confirm publications without them.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class GapNotices {
    private final OwnerContext context;
    private final Cluster cluster;

    /** The member whose loss has last left this node without a majority. */
    private final AtomicReference<@Nullable Member> missed = new AtomicReference<>();

    GapNotices(OwnerContext context) {
        this.context = context;
        this.cluster = context.cluster();
    }

    void start() {
        cluster.onLost(this::lost);
        cluster.onJoined(this::joined);
    }

    private void lost(Member member) {
        boolean minority =
                !Quorum.isMajority(cluster.members().size(), cluster.standing().nodes().size());
        if (minority) {
            missed.set(member);
        } else if (cluster.members().contains(member) && !cluster.standing().isCurrent()) {
            // A member that is reported as lost while it is still in the view had excluded this
            // node. If this node is also out of date with the cluster's definitions, assume that
            // the others went on without it, as after a long pause. They may have confirmed
            // publications that its temporary queues never got, so send these queues a gap notice.
            announce();
        }
    }

    /*
     * This node was cut off from the majority, and a member joins again. The others may have
     * confirmed publications that this node's temporary queues never got, so send these queues a
     * gap notice. None is needed in a cluster of two whose other node has restarted, because that
     * node confirmed nothing while it was down. With a seat, it may have taken over first, unless this node has.
     */
    private void joined(Member member) {
        Member before = missed.getAndSet(null);
        int places = cluster.standing().quorum().places(cluster.standing().nodes().size());
        if (before != null && !cluster.witness().casts() && (before.equals(member) || places > 2)) {
            announce();
        }
    }

    private void announce() {
        context.workers()
                .execute(
                        () ->
                                context.host().own().all().stream()
                                        .filter(
                                                queue ->
                                                        queue.definition().isTemporary()
                                                                && queue.definition()
                                                                        .groupNames()
                                                                        .contains(GapNotice.GROUP))
                                        .forEach(this::tell));
    }

    private void tell(LiveQueue queue) {
        MessageContent content =
                new MessageContent(Optional.of(GapNotice.TOPIC), Headers.NONE, Payload.NULL);
        try {
            var unused =
                    new QueueSend(context.shared().ulids.next(), content, DeliveryTerms.PLAIN, true)
                            .writeBeyondLimits(queue, SendOrigin.HERE);
        } catch (MpregException ended) {
            // The queue has ended. Its consumer is told so, and needs no gap notice.
        }
    }
}
