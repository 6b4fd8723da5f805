package io.mpreg.api;

import java.util.Locale;

/**
 * The systems that routing and monitoring distinguish.
 *
 * @since 0.1
 */
public enum MpregSystem {
    RPC("rpc-"),
    PUBSUB("ps-"),
    QUEUE("q-"),
    CACHE("cache-"),
    FEDERATION("fed-"),
    TRANSPORT("tx-");

    private final String trackingPrefix;

    MpregSystem(String trackingPrefix) {
        this.trackingPrefix = trackingPrefix;
    }

    /**
     * Returns the prefix of the tracking ids that a node makes up for this system, as for a
     * request. Messages are tracked by their own ids, and cache entries by their keys, which have
     * no prefix.
     */
    public String trackingPrefix() {
        return trackingPrefix;
    }

    /** Returns the lower-case name used in configuration keys and on the wire. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
