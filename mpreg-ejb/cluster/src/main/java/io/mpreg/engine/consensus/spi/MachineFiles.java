package io.mpreg.engine.consensus.spi;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.List;
import java.util.function.Supplier;

/**
 * The part of a machine's state that is too large for a snapshot: numbered files of records with
 * consecutive offsets. They hold committed records only, so a replica can fetch them from any
 * other. The defaults are those of a machine without files.
 *
 * <p><b>Threads.</b> Called on the replica's thread, apart from {@link #isFull}.
 */
public interface MachineFiles {
    /** The files of a machine that has none. */
    MachineFiles NONE = new MachineFiles() {};

    /** The offsets of a file from one up to, but not including, another. */
    record Range(int file, long from, long to) {}

    /**
     * A replica's answer to a request for the records from an offset on.
     *
     * @param first the offset below which the group has removed the records
     * @param heldFrom the lowest offset, from the requested one on, that the replica holds in its
     *     files or its log; {@link Long#MAX_VALUE} for none
     * @param records empty if its files lack the first of them
     * @param lost the number of offsets among the records that damage has left without one
     */
    @SuppressWarnings("ArrayRecordComponent") // The records are neither copied nor compared.
    record Block(long first, long heldFrom, byte[] records, long lost) {
        /** The answer of a node that knows nothing of a file. */
        public static final Block UNKNOWN = empty(0, Long.MAX_VALUE);

        /** Returns an answer without records. */
        public static Block empty(long first, long heldFrom) {
            return new Block(first, heldFrom, new byte[0], 0);
        }

        public void write(BinaryWriter out) {
            out.number(first).number(heldFrom).sized(records).number(lost);
        }

        public static Block read(BinaryReader in) {
            return new Block(in.number(), in.number(), in.sized(), in.number());
        }
    }

    /** Returns whether records wait for space on the disk. */
    default boolean isFull() {
        return false;
    }

    /** Returns whether the machine could serve all that its state refers to. */
    default boolean isComplete() {
        return true;
    }

    /** Does the work that is due, several times a second. */
    default void tick() {}

    /** Returns the ranges that the state refers to, and that neither files nor log hold. */
    default List<Range> gaps() {
        return List.of();
    }

    /** Gives up the start of a gap, which no replica can fill. */
    default void skip(Range lost) {}

    /** Returns another replica's image without the parts that concern only that replica. */
    default MachineImage portable(MachineImage image) {
        return image;
    }

    /**
     * Removes the records that a {@linkplain #portable portable} image no longer needs, and returns
     * the ranges that must be fetched before it is installed.
     */
    default List<Range> prepare(MachineImage image) {
        return List.of();
    }

    /** Puts all records on stable storage; false if the disk has no space for that. */
    default boolean force() {
        return true;
    }

    /** Returns the reading of a block, which another thread may do. */
    default Supplier<Block> export(int file, long from) {
        return () -> Block.UNKNOWN;
    }

    /** Stores the answer for a range, and returns the offset from which the file lacks records. */
    default long accept(Range asked, Block block) {
        return asked.to();
    }

    /** Returns whether there are files that the state no longer refers to. */
    default boolean hasObsolete() {
        return false;
    }

    /** Deletes those files. The present state is a snapshot on stable storage. */
    default void deleteObsolete() {}

    /**
     * Removes the records that are ahead of the state, because the replica leaves its group for one
     * that gives their offsets to others. The machine is closed next.
     */
    default void rewind() {}
}
