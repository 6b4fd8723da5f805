package io.mpreg.engine.consensus.spi;

import org.jspecify.annotations.Nullable;

/**
 * The deterministic state machine of one replica. Between {@link #lead} and {@link #follow} it is
 * the only source of commands, and they are applied in the order of {@link #nextEntry}.
 *
 * <p><b>Threads.</b> Called on the replica's thread, which it must not block.
 */
public interface ReplicatedMachine {
    /**
     * Reports commands that are in the log and may never be committed. They replace any at this
     * index or a later one.
     */
    void appended(long index, byte[] commands);

    /** Applies committed commands; they are null for an entry of the group itself. */
    void apply(long index, byte @Nullable [] commands);

    MachineImage snapshot();

    /** Replaces the state; null stands for the initial one. */
    void restore(@Nullable MachineImage image);

    /** Returns the number of attachments that the state needs. */
    int attachments();

    /** Returns the files that belong to the state, the same ones for each call. */
    default MachineFiles files() {
        return MachineFiles.NONE;
    }

    /** Begins a leadership. All earlier entries are applied, and the files are complete. */
    void lead(Leadership leadership);

    /**
     * Takes the next entry to replicate, if there is one; with {@code onlyFull}, none that could
     * still grow.
     */
    @Nullable EntryContent nextEntry(boolean onlyFull);

    /** Returns whether an entry may be cut early, before those in front of it are applied. */
    default boolean isPipelined() {
        return false;
    }

    /** Returns whether the next entry has attachments. Asked only of a pipelined machine. */
    default boolean hasAttachmentsWaiting() {
        return false;
    }

    /**
     * Winds down before a transfer of the leadership, and returns true once all writes are applied
     * and no more are accepted.
     *
     * @param patient true while work in progress may still finish
     */
    boolean quiesce(boolean patient);

    /** Ends the leadership. Entries that are not applied yet may or may not be committed. */
    void follow();

    /**
     * Frees the machine's memory, and its files if the replica is {@code removed} from its group.
     */
    void close(boolean removed);
}
