package io.mpreg.engine.journal.log;

import io.mpreg.engine.journal.spi.JournalSettings;

/** The part of the reserve of spare segments that a record may use. */
public enum ReserveUse {
    /** A data record, which leaves the reserve untouched. */
    RECORD(JournalSettings.RESERVE),
    /** A moved record or a note about another record, which leaves one spare. */
    MOVE(1),
    /** A release, which may use all spares. */
    RELEASE(0);

    /** The number of spares that must remain after the record is placed. */
    final int sparesLeft;

    ReserveUse(int spared) {
        this.sparesLeft = spared;
    }
}
