package io.mpreg.engine.consensus.spi;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;

/**
 * A member of a consensus group.
 *
 * @param token a positive random number that is given out once, so that a node with an empty disk
 *     cannot pass for the replica that it has lost
 */
public record ReplicaId(String node, long token) {
    public void write(BinaryWriter out) {
        out.text(node).number(token);
    }

    public static ReplicaId read(BinaryReader in) {
        return new ReplicaId(in.text(), in.number());
    }
}
