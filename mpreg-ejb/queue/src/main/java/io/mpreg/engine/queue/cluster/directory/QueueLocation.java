package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.spi.OwnerSettings;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The place of a queue, as this node knows it.
 *
 * @param owner the member that serves it; null unless it is {@code SERVED}
 * @param node the id of its owner; empty if it has none
 * @param obstacle what this node waits for, if it is {@code UNKNOWN}; the reason why a running
 *     owner counts as {@code AWAY}
 */
public record QueueLocation(
        State state, @Nullable Member owner, String node, boolean replicated, String obstacle) {
    static final QueueLocation ABSENT = new QueueLocation(State.ABSENT, null, "", false, "");

    private static final long RETRY_AFTER_MS = 1_000;

    /** The states of a name. */
    public enum State {
        /** A member owns or leads the queue. */
        SERVED,
        /** Its replicas have no leader. */
        ELECTING,
        /** Its only owner has left the cluster. */
        AWAY,
        /**
         * The only owner of a subscription queue has left, and another is about to begin it anew.
         */
        REHOMING,
        /** The registry has no such queue. */
        ABSENT,
        /** This node is not current, and cannot tell. */
        UNKNOWN
    }

    static QueueLocation unknown(String node, String obstacle) {
        return new QueueLocation(State.UNKNOWN, null, node, false, obstacle);
    }

    /**
     * Returns whether another member than the given one leads the queue, so that the given one's
     * answer is of no use.
     */
    public boolean supersedes(@Nullable Member former) {
        return replicated && owner != null && !owner.equals(former);
    }

    /**
     * Returns whether a request has waited long enough. A queue whose owner is present may be on
     * the move.
     */
    public boolean isOverdue(long waitedMillis, OwnerSettings settings) {
        return state == State.AWAY
                || waitedMillis
                        >= settings.ownerWait().toMillis()
                                + (owner != null && !replicated
                                        ? settings.handOverTime().toMillis()
                                        : 0);
    }

    /**
     * Returns the refusal of a request that has reached no owner.
     *
     * @param uncertain true if an attempt may have taken effect
     */
    public MpregException refusal(String queue, boolean uncertain) {

        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "queue '"
                        + queue
                        + "' is unavailable: "
                        + cause()
                        + (uncertain ? ". The request may or may not have taken effect" : ""),
                Map.of(
                        "queue",
                        queue,
                        "node",
                        node,
                        "uncertain",
                        uncertain,
                        "retryAfterMs",
                        RETRY_AFTER_MS));
    }

    /** Returns the reason why a request reaches no owner, with the remedy. */
    public String cause() {
        if (state == State.AWAY && !obstacle.isEmpty()) {
            return "it is " + obstacle;
        }
        return switch (state) {
            case SERVED -> "its node '" + node + "' does not answer or is moving it; try again";
            case ELECTING ->
                    "this node reaches no majority of its replicas; start the missing nodes, or use a node that reaches them. A replica that is behind counts once it has caught up, for which its disk needs room. If the nodes are gone for good, run 'mpreg cluster recover'";
            case AWAY ->
                    "its owner, node '"
                            + node
                            + "', is away; try again when that node is back, send with park, or use a queue with replicas. If the node is gone for good, run 'mpreg node forget "
                            + node
                            + "'";
            case REHOMING ->
                    "its owner, node '"
                            + node
                            + "', is away, and no other node has taken its place yet; try again";
            case ABSENT -> "it is being created or deleted; try again";
            case UNKNOWN -> "this node is not current: " + obstacle;
        };
    }
}
