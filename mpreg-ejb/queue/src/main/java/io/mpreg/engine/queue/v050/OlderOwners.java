package io.mpreg.engine.queue.v050;

import io.mpreg.engine.cluster.ReleaseGate;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.queue.state.QueueContents;

/** The nodes of 0.5.0, which cannot read the stamps that a node has stored while it was alone. */
public final class OlderOwners {
    private OlderOwners() {}

    /** Returns the contents of a queue that any node of the cluster can take. */
    public static QueueContents readable(QueueContents all, ReleaseGate gate) {
        return gate.hasReached(ReleaseLevel.V0_6)
                ? all
                : new QueueContents(
                        all.messages(),
                        all.marks().stream().filter(mark -> !mark.isStamped()).toList());
    }
}
