package io.mpreg.engine.consensus.spi;

import io.mpreg.engine.journal.spi.IntactRecords;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.engine.journal.spi.JournalStatus;
import io.mpreg.engine.journal.spi.RecordSink;
import io.mpreg.engine.journal.spi.ReplayListener;
import io.mpreg.engine.journal.stream.StreamLogs;
import java.util.List;
import java.util.Optional;

/**
 * The records of all replicas of a node. Appends and releases become durable in their order.
 *
 * <p><b>Threads.</b> Thread-safe. Every method may block, and fails with an {@link
 * io.mpreg.api.MpregException}.
 */
public interface ReplicaDisk extends AutoCloseable {
    /** Returns whether the disk has ever been opened. */
    boolean exists();

    /** Opens the disk, creating it if necessary, and replays its records in any order. */
    void open(ReplayListener replay);

    /**
     * Appends a record, even into the reserve of a full disk, and returns a position that is valid
     * until its release.
     */
    long append(int type, byte[] header, byte[] body);

    /** Releases records in the given order. It is safe to repeat. */
    void release(long[] positions);

    /** Returns when all earlier appends and releases are on stable storage. */
    void flush();

    /** Reads a record; empty if it is released. */
    Optional<JournalRecord> read(long position);

    /** Reads those of several records for which that is cheaper than single reads. */
    default void readTogether(long[] positions, RecordSink into) {}

    /** Returns whether only the reserve is left. */
    boolean isFull();

    int maxRecordBytes();

    /**
     * Checks a further part of the files, and returns the damage that this or any read has found.
     * It is called every second.
     */
    Optional<String> scrub();

    /**
     * Closes the disk, moves all that it has out of the way, and returns the new place. It is empty
     * when it is opened again.
     */
    String setAside();

    /** Returns whether something that was set aside is still there. */
    boolean hasSetAside();

    /** Returns the records of each store that was set aside and is still there. */
    List<IntactRecords> setAsideRecords();

    /** Returns a number that changes with each append. */
    long writes();

    /**
     * Returns the sequence of another journal for which this one's stamp stands too; 0 for none.
     */
    default long companionSequence() {
        return 0;
    }

    /**
     * Returns the bytes that were last stored with {@link #stamp(byte[])}, or what a crash has left
     * of them; none at first.
     */
    byte[] stamp();

    /** Overwrites a few bytes beside the records of an open disk, and forces them. */
    void stamp(byte[] bytes);

    /** Returns a numbered copy of the casting vote's turn, which is kept like the stamp. */
    byte[] turn(int copy);

    /** Overwrites a copy of the turn, and forces it. */
    void turn(int copy, byte[] bytes);

    /** Returns the status of the journal, if one is open. */
    default Optional<JournalStatus> status() {
        return Optional.empty();
    }

    /** Returns whether {@link #streams} has ever been called. */
    default boolean hasStreams() {
        return false;
    }

    /** Returns the stream logs of the replicas, which are closed with the open disk. */
    default StreamLogs streams() {
        throw new IllegalStateException("this disk keeps no streams");
    }

    @Override
    void close();
}
