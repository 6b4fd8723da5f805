package io.mpreg.engine.cluster.spi;

/** The outcome of sending a frame. */
public enum SendResult {
    /** The frame will arrive, unless the member is reported as lost. */
    QUEUED,
    /** The lane is full; the frame was not taken. */
    FULL,
    /** The addressee is not in the view; the frame was not taken. */
    NO_MEMBER
}
