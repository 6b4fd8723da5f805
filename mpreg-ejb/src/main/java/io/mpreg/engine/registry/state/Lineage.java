package io.mpreg.engine.registry.state;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Comparator;

/**
 * The identity of one run of a registry, from its founding or recovery until the next recovery.
 *
 * @param id the random id that the founding gave it; recoveries keep it
 * @param founded the founder's wall clock, which only ranks registries that meet
 * @param epoch the number of its recoveries
 * @param run a random number that names its group of voters
 * @param parent the run that it continues; 0 for none
 * @param fork the last index of that run that it has
 */
public record Lineage(long id, long founded, long epoch, long run, long parent, long fork) {
    /** The order in which every node prefers one registry to another, the winner first. */
    public static final Comparator<Lineage> PRECEDENCE =
            Comparator.comparingLong(Lineage::founded)
                    .thenComparingLong(Lineage::id)
                    .thenComparing(Comparator.comparingLong(Lineage::epoch).reversed())
                    .thenComparingLong(Lineage::run);

    /** Returns the id as operators see it. */
    public String label() {
        return Long.toString(id, Character.MAX_RADIX);
    }

    /** Returns the id of the group of voters. */
    public String group() {
        return "registry-" + Long.toString(run, Character.MAX_RADIX);
    }

    /** Returns whether this run, at an index, has every change of a copy. */
    public boolean contains(long index, Lineage ofCopy, long indexOfCopy) {
        return ofCopy.run == run
                ? indexOfCopy <= index
                : ofCopy.run == parent && indexOfCopy <= fork;
    }

    public void write(BinaryWriter out) {
        out.number(id).number(founded).number(epoch).number(run).number(parent).number(fork);
    }

    public static Lineage read(BinaryReader in) {
        return new Lineage(
                in.number(), in.number(), in.number(), in.number(), in.number(), in.number());
    }
}
