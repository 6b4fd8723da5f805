package io.mpreg.ledger.app;

import java.util.Locale;

/** The kinds of durable methods. Each books into its own table. */
public enum Kind {
    CONSUMER,
    GROUP,
    STREAM,
    SCHEDULE,
    FUNCTION,
    SUBSCRIBER;

    public String table() {
        return "booked_by_" + name().toLowerCase(Locale.ROOT);
    }
}
