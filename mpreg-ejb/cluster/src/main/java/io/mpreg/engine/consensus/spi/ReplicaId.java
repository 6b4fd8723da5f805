package io.mpreg.engine.consensus.spi;

import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;

/**
 * A member of a consensus group.
 *
 * @param token a positive random number that is given out once, so that a node with an empty disk
 *     cannot pass for the replica that it has lost
 */
public record ReplicaId(String node, long token) {
    private static final String PROXY = "(proxy)";

    /** Returns the seat of a pair. */
    public static ReplicaId seat(long token) {
        return new ReplicaId(Quorum.SEAT, token);
    }

    /**
     * Returns this replica's second vote, which it has while the other node of a pair without a
     * seat is stopped.
     */
    public ReplicaId proxy() {
        return new ReplicaId(PROXY, token);
    }

    public boolean isSeat() {
        return node.equals(Quorum.SEAT);
    }

    public boolean isProxy() {
        return node.equals(PROXY);
    }

    public void write(BinaryWriter out) {
        out.text(node).number(token);
    }

    public static ReplicaId read(BinaryReader in) {
        return new ReplicaId(in.text(), in.number());
    }
}
