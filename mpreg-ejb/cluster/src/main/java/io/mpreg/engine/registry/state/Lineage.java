package io.mpreg.engine.registry.state;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Comparator;

/**
 * The identity of one incarnation of a registry, from its founding or recovery until the next
 * recovery.
 *
 * @param id the random id that the founding gave it; recoveries keep it
 * @param founded the founder's wall clock, which only ranks registries that meet
 * @param epoch the number of its recoveries
 * @param incarnation a random number that names its group of voters
 * @param parent the incarnation that it continues; 0 for none
 * @param fork the last index of that run that it has
 */
public record Lineage(long id, long founded, long epoch, long incarnation, long parent, long fork) {
    /** The order in which every node prefers one registry to another, the winner first. */
    public static final Comparator<Lineage> PRECEDENCE =
            Comparator.comparingLong(Lineage::founded)
                    .thenComparingLong(Lineage::id)
                    .thenComparing(Comparator.comparingLong(Lineage::epoch).reversed())
                    .thenComparingLong(Lineage::incarnation);

    /** Returns the id as operators see it. */
    public String label() {
        return Long.toString(id, Character.MAX_RADIX);
    }

    /** Returns the id of the group of voters. */
    public String group() {
        return "registry-" + Long.toString(incarnation, Character.MAX_RADIX);
    }

    /** Returns whether this incarnation, at an index, has every change of a copy. */
    public boolean contains(long index, Lineage ofCopy, long indexOfCopy) {
        return ofCopy.incarnation == incarnation
                ? indexOfCopy <= index
                : ofCopy.incarnation == parent && indexOfCopy <= fork;
    }

    /** Returns whether this incarnation replaces one whose voters had started from old copies. */
    public boolean supersedes(Lineage other) {
        return other.id == id && other.incarnation != incarnation && parent == 0 && epoch > 0;
    }

    public void write(BinaryWriter out) {
        out.number(id)
                .number(founded)
                .number(epoch)
                .number(incarnation)
                .number(parent)
                .number(fork);
    }

    public static Lineage read(BinaryReader in) {
        return new Lineage(
                in.number(), in.number(), in.number(), in.number(), in.number(), in.number());
    }
}
