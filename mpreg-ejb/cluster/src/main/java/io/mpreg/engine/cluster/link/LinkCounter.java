package io.mpreg.engine.cluster.link;

/** The counters of the links, each with the name of its metric. */
public enum LinkCounter {
    BATCHES_OUT("batchesOut"),
    BYTES_OUT("bytesOut"),
    FRAMES_IN("framesIn"),
    BYTES_IN("bytesIn"),
    /** Frames that a full lane refused. */
    LANE_FULL("laneFull"),
    /** Frames and entries that an outbox dropped. */
    OUTBOX_DROPPED("outboxDropped"),
    /** Bytes that still waited for a member when it left. */
    BYTES_DISCARDED("bytesDiscarded"),
    /** Batches from a sender outside the view. */
    FROM_NON_MEMBERS("fromNonMembers"),
    /** Frames of a type that this version does not know. */
    UNKNOWN_FRAMES("unknownFrames"),
    /** Batches and frames that could not be read or handled. */
    FAILED_FRAMES("failedFrames");

    private final String metric;

    LinkCounter(String name) {
        metric = "cluster." + name;
    }

    public String metric() {
        return metric;
    }
}
