package io.mpreg.engine.journal.spi;

import java.util.Optional;

/**
 * The records of a damaged journal that can still be read. A released one may be among them.
 *
 * <p><b>Threads.</b> Thread-safe. Every method blocks.
 */
public interface IntactRecords {

    /** Passes the records on in any order. */
    void replay(ReplayListener replay);

    /** Reads a record that has been replayed; empty if that is no longer possible. */
    Optional<JournalRecord> read(long position);
}
