package io.mpreg.engine.transport;

import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.json.JsonWriter;
import org.jspecify.annotations.Nullable;

/**
 * A message in an outbox. It is encoded only when its frame is sent.
 *
 * <p><b>Threads.</b> Called by one thread at a time.
 */
public interface Outgoing {

    /**
     * Returns the estimated size in bytes. Only the {@link FramePlanner} may change it while the
     * message waits.
     */
    int size();

    /** Returns the number of messages that it stands for in the statistics. */
    default int messages() {
        return 1;
    }

    /** Returns whether the message should still be sent. */
    default boolean isWanted() {
        return true;
    }

    /** Returns whether no push may leave before this urgent message. */
    default boolean precedesPushes() {
        return false;
    }

    /** Writes one JSON object. */
    void write(JsonWriter out);

    /** Writes one binary message. The default wraps the JSON object. */
    default void write(BinaryWriter out) {
        out.json(this::write);
    }

    /**
     * Takes the place of {@link #write(BinaryWriter)} for a message that is alone in its frame.
     *
     * @return the whole frame; null if the message has none ready
     */
    default byte @Nullable [] frame() {
        return null;
    }

    /** Reports that the message was sent, or discarded as unwanted. */
    default void completed() {}

    /** Returns whether this message completes the same callbacks as an earlier one. */
    default boolean completesWith(Outgoing before) {
        return false;
    }

    /**
     * Completes this message and the following ones that {@linkplain #completesWith complete with}
     * it.
     *
     * @param count the number of messages, including this one
     */
    default void completed(int count) {
        completed();
    }
}
