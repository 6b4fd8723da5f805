package io.mpreg.engine.traffic;

/** The things that are counted for each client. */
public enum TrafficCount {
    MESSAGES_IN("messagesIn"),
    MESSAGES_OUT("messagesOut"),
    BYTES_IN("bytesIn"),
    BYTES_OUT("bytesOut"),
    PUBLICATIONS("publications"),
    SENDS("sends"),
    CALLS("calls"),
    CACHE_REQUESTS("cacheRequests"),
    REFUSALS("refusals"),
    CONNECTS("connects");

    static final int ALL = values().length;

    private final String field;

    TrafficCount(String word) {
        this.field = word + "PerSecond";
    }

    /** Returns the name of its rate in REST. */
    public String field() {
        return field;
    }

    @SuppressWarnings("EnumOrdinal") // indexes arrays in memory
    int index() {
        return ordinal();
    }
}
