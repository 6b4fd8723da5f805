package io.mpreg.ledger.app;

import java.util.Locale;

/** The kinds of durable methods. Each books into its own table. */
public enum Kind {
    CONSUMER,
    BATCH,
    GROUP,
    STREAM,
    SCHEDULE,
    FUNCTION,
    SUBSCRIBER,
    STEP,
    UNDO;

    /** Returns whether it gets the desk's entries, in order. The others make their own. */
    public boolean isPosted() {
        return this != SCHEDULE && !isOfSaga();
    }

    public boolean isOfSaga() {
        return this == STEP || this == UNDO;
    }

    public String table() {
        return "booked_by_" + name().toLowerCase(Locale.ROOT);
    }
}
