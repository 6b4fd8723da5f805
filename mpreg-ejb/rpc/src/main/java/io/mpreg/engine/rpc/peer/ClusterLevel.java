package io.mpreg.engine.rpc.peer;

import io.mpreg.engine.cluster.ReleaseGate;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import java.util.Optional;

/**
 * The permission to store facts that a node of 0.4.0 cannot read.
 *
 * @param gate empty for a node that is alone
 */
public record ClusterLevel(Optional<ReleaseGate> gate) {

    public boolean isReached() {
        return gate.isEmpty() || gate.get().hasReached(ReleaseLevel.V0_5);
    }

    /** Refuses a feature below the level. */
    public void require(String feature) {
        gate.ifPresent(one -> one.require(ReleaseLevel.V0_5, feature));
    }

    /**
     * Refuses a feature while an older node is known. A new cluster raises its level a moment after
     * its start, and its first workflows must not fail for that.
     */
    public void requireNoOlderNode(String feature) {
        if (hasOlderNode()) {
            require(feature);
        }
    }

    public boolean hasOlderNode() {
        return !isReached() && !gate.orElseThrow().nodesBelow(ReleaseLevel.V0_5).isEmpty();
    }
}
