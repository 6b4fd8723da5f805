package io.mpreg.engine.rpc.v050;

import io.mpreg.engine.cluster.ReleaseGate;
import io.mpreg.engine.cluster.spi.ReleaseLevel;

/**
 * The nodes of 0.5.0, which would keep a cancellation until their upgrade while its workflow runs.
 */
public final class OlderKeepers {
    private OlderKeepers() {}

    /** Refuses for the time being to store a cancellation while such a node is known. */
    public static void requireNone(ReleaseGate gate) {
        if (!gate.hasReached(ReleaseLevel.V0_6) && !gate.nodesBelow(ReleaseLevel.V0_6).isEmpty()) {
            gate.require(ReleaseLevel.V0_6, "a cancellation that precedes its workflow");
        }
    }
}
