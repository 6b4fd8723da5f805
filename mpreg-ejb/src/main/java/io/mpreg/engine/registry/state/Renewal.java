package io.mpreg.engine.registry.state;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;

/**
 * A node's request for the leader's changes and a lease. It also confirms the changes that the node
 * has.
 *
 * @param run the run of the registry that the node's copy is of; 0 for none
 * @param index the index that the node has applied
 * @param stored the index that it has on its disk
 * @param leaseMs the length of the lease, counted from the request. The node gives up any that
 *     would last longer.
 * @param patient true if the answer may wait for a change, for a quarter of the lease
 * @param stopping true if the node is about to stop
 */
public record Renewal(
        long run, long index, long stored, long leaseMs, boolean patient, boolean stopping) {
    /**
     * The longest lease. It is shorter than the default time after which a silent member is
     * excluded.
     */
    public static final long LEASE_MS = 4_000;

    public byte[] toBytes() {
        return BinaryWriter.record(
                out ->
                        out.number(run)
                                .number(index)
                                .number(stored)
                                .number(leaseMs)
                                .octet(patient ? 1 : 0)
                                .octet(stopping ? 1 : 0));
    }

    public static Renewal of(byte[] bytes) {
        BinaryReader in = BinaryReader.record(bytes);
        return new Renewal(
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.octet() != 0,
                in.octet() != 0);
    }
}
