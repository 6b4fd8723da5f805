package io.mpreg.engine.journal.log;

import io.mpreg.engine.journal.spi.JournalSettings;

/** How deep into the reserve of prepared segments a record may go. */
public enum ReserveUse {
    /** A record of an appender: leaves the reserve alone. */
    RECORD(JournalSettings.RESERVE),
    /** A record that compaction moves, or that says what became of another: leaves one segment. */
    MOVE(1),
    /** A release: may use everything. */
    RELEASE(0);

    /** How many prepared segments must be there, and after one is begun must be left. */
    final int sparesLeft;

    ReserveUse(int spared) {
        this.sparesLeft = spared;
    }
}
