package io.mpreg.bench.beans.app;

import java.util.Locale;

/** The kinds of traffic. */
public enum Part {
    TOPIC,
    QUEUE,
    CALL,
    CACHED,
    /** A replicated queue between two transactions that each write a row. */
    PRODUCTION;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether an order counts at the other node, and not when its send returns. */
    public boolean isOneWay() {
        return this == TOPIC || this == QUEUE || this == PRODUCTION;
    }
}
