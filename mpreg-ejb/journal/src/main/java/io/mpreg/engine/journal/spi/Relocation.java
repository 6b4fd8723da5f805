package io.mpreg.engine.journal.spi;

/**
 * Receives the new positions of records that compaction moved.
 *
 * <p><b>Threads.</b> Called by the keeper with no lock held. Use the new position once the call
 * returns. The old one still works for reads and releases during the next 262 144 moves, so a
 * concurrent user of it is safe. An exception fails the journal.
 */
@FunctionalInterface
public interface Relocation {

    /** A listener for users that keep no positions. */
    Relocation NONE = (from, to) -> {};

    /**
     * Reports that a record is on stable storage at a new position, with its sequence unchanged.
     */
    void moved(long from, long to);
}
