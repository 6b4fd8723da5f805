package io.mpreg.bench.beans.app;

import java.util.Locale;

/** The kinds of traffic. */
public enum Part {
    TOPIC,
    QUEUE,
    CALL,
    CACHED;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether an order counts at the other node, and not when its send returns. */
    public boolean isOneWay() {
        return this == TOPIC || this == QUEUE;
    }
}
