package io.mpreg.engine.registry.state;

import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;

/**
 * A node that the cluster knows. Only the leader changes it.
 *
 * @param incarnation the start of the node that has last asked for a lease
 * @param stopping true if that run has announced its stop
 * @param release the release of that run; 0.4 if a leader before 0.5.0 has written the record
 */
public record NodeRecord(
        long incarnation, boolean stopping, boolean voter, Lease lease, ReleaseLevel release) {
    public static final String KIND = "node";

    /** The record of a node that the cluster does not know. */
    public static final NodeRecord NONE =
            new NodeRecord(0, false, false, Lease.NONE, ReleaseLevel.V0_4);

    /** The lease that a node may hold. The ordinals are stored. */
    public enum Lease {
        NONE,
        /** A lease that it renews. A change waits for the node until that has run out. */
        TIMED,
        /** The lease of one or two voters. No change is complete until the node has stored it. */
        UNLIMITED,
        /** An unlimited lease whose end the node may not know yet. */
        REVOKED;

        /** Returns whether a change must wait for the node, however long it takes. */
        public boolean isBinding() {
            return this == UNLIMITED || this == REVOKED;
        }
    }

    public static DefinitionKey key(String node) {
        return new DefinitionKey(KIND, node);
    }

    /** Returns whether this record says that a run of its node is about to stop. */
    public boolean stops(Member member) {
        return stopping && incarnation == member.incarnation();
    }

    /**
     * Returns the record in a registry that continues this one: no vote, and at most a timed lease.
     */
    public NodeRecord inherited() {
        return new NodeRecord(
                incarnation,
                stopping,
                false,
                lease == Lease.NONE ? Lease.NONE : Lease.TIMED,
                release);
    }

    public byte[] toBytes() {
        return BinaryWriter.record(
                out ->
                        release.write(
                                out.number(incarnation)
                                        .flag(stopping)
                                        .flag(voter)
                                        .octet(lease.ordinal())));
    }

    static NodeRecord of(byte[] bytes) {
        BinaryReader in = BinaryReader.record(bytes);
        return new NodeRecord(
                in.number(),
                in.flag(),
                in.flag(),
                Lease.values()[in.octet()],
                in.hasMoreFields() ? ReleaseLevel.read(in) : ReleaseLevel.V0_4);
    }
}
