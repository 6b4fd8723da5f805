package io.mpreg.engine.consensus.spi;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.List;

/**
 * The facts about a replica that never change.
 *
 * @param since the log index at which it became a member; 0 for a founder
 * @param founders the first members of the group, its first leader in front
 */
public record ReplicaIdentity(String group, ReplicaId self, long since, List<ReplicaId> founders) {
    /** Returns the number of replicas that the group should have. */
    public int size() {
        return founders.size();
    }

    public byte[] toBytes() {
        return BinaryWriter.record(
                out -> {
                    self.write(out.text(group));
                    out.number(since).list(founders, ReplicaId::write);
                });
    }

    public static ReplicaIdentity of(byte[] bytes) {
        BinaryReader in = BinaryReader.record(bytes);
        return new ReplicaIdentity(
                in.text(), ReplicaId.read(in), in.number(), in.list(ReplicaId::read));
    }

    /** Returns the number by which frames name the group. */
    public long groupHash() {
        return Integer.toUnsignedLong(group.hashCode());
    }
}
