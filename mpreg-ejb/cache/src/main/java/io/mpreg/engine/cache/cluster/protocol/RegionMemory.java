package io.mpreg.engine.cache.cluster.protocol;

import io.mpreg.engine.time.VectorClock;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.List;

/**
 * A node's knowledge of the writes in a region, by which a write that it does not list can be
 * judged.
 *
 * @param held the writes that it has received without a gap
 * @param forgotten each node's latest write whose tombstone it has dropped
 * @param left the same, among the writes that were evicted or have expired
 */
public record RegionMemory(VectorClock held, VectorClock forgotten, VectorClock left) {

    /**
     * Returns whether a write has been removed, given that this node has no record of its key. A
     * write that may only have been evicted counts too if its holder has missed forgotten writes.
     *
     * @param holder the progress of the node that still has the write
     */
    public boolean outlived(WriteStamp stamp, VectorClock holder) {
        return held.of(stamp.owner()) >= stamp.sequence()
                && (left.of(stamp.owner()) < stamp.sequence() || !holder.covers(forgotten));
    }

    public void write(BinaryWriter out) {
        List.of(held, forgotten, left).forEach(clock -> WriteRecordCodec.write(out, clock));
    }

    public static RegionMemory read(BinaryReader in) {
        return new RegionMemory(
                WriteRecordCodec.clock(in), WriteRecordCodec.clock(in), WriteRecordCodec.clock(in));
    }
}
