package io.mpreg.engine.queue.spi.client;

import java.util.Locale;

/** The states of a message as operators see them. */
public enum MessageState {
    /** Waits for a consumer, or for an earlier message with its ordering key. */
    READY,
    /** Waits for the end of its delay, or of the pause after a failure. */
    DELAYED,
    /** Is in flight, or a transaction holds its acknowledgement. */
    UNACKED,
    /** Is a dead letter. */
    DEAD;

    /** Returns the name in REST and on the command line. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
