package io.mpreg.engine.transport;

import java.util.List;

/**
 * Makes one frame of several messages.
 *
 * <p><b>Threads.</b> Called by one thread at a time; keeps its buffer from frame to frame.
 */
public interface Framing {

    /**
     * Writes a frame.
     *
     * @param messages at least one
     */
    byte[] frame(List<Outgoing> messages);

    /** Frees the buffer. The next frame allocates a new one. */
    default void trim() {}

    /** Applies the peer's capabilities to later frames. May be called from any thread. */
    default void configure(PeerCapabilities capabilities) {}

    /** Creates the framing of {@code mpreg.v1.json}. */
    static Framing json() {
        return new JsonFraming();
    }

    /** Creates the framing of {@code mpreg.v1.bin}. */
    static Framing binary() {
        return new BinaryFraming();
    }
}
