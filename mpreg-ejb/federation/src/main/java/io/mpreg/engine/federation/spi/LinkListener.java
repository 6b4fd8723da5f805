package io.mpreg.engine.federation.spi;

/**
 * The inbound half of a link's socket.
 *
 * <p><b>Threads.</b> Frames arrive one at a time; {@link #closed} may be called at any time, and
 * repeatedly.
 */
public interface LinkListener {

    /** The size that no frame exceeds; longer messages are split. */
    int MAX_FRAME = 64 * 1024;

    /** Handles a binary frame and takes ownership of the array. Never blocks or throws. */
    void frame(byte[] frame);

    /** Reports that the socket has ended. */
    void closed(String reason);
}
