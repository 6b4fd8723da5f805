package io.mpreg.bench.beans.app;

import java.util.Locale;

/** The kinds of traffic. */
public enum Part {
    TOPIC,
    QUEUE,
    CALL,
    CACHED,
    /** An order is written and read back, without a node. */
    CODEC;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether an order counts at the other node, and not when its send returns. */
    public boolean isOneWay() {
        return this == TOPIC || this == QUEUE;
    }

    /** Returns whether an order stays on the thread of its sender. */
    public boolean isLocal() {
        return this == CACHED || this == CODEC;
    }
}
