package io.mpreg.engine.queue.v050;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.ReleaseGate;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.queue.state.QueueContents;
import io.mpreg.wire.transaction.RowDelivery;

/** The nodes of 0.5.0, which cannot read stamps. */
public final class OlderOwners {
    private OlderOwners() {}

    /**
     * Refuses a stamped delivery while the cluster may have such a node.
     *
     * @param joined false until this node has joined, when one with an empty disk learns the level
     */
    public static void requireNone(ReleaseGate gate, boolean joined) {
        if (!gate.hasReached(ReleaseLevel.V0_6)) {
            throw joined
                    ? RowDelivery.unsupported()
                    : MpregException.of(
                            ErrorCode.UNAVAILABLE,
                            "this node has not joined its cluster yet; deliver the rows again later");
        }
    }

    /**
     * Returns the contents of a queue that any node of the cluster can take. They have stamps only
     * if their node was alone before.
     */
    public static QueueContents readable(QueueContents all, ReleaseGate gate) {
        return gate.hasReached(ReleaseLevel.V0_6)
                ? all
                : new QueueContents(
                        all.messages(),
                        all.marks().stream().filter(mark -> !mark.isStamped()).toList());
    }
}
