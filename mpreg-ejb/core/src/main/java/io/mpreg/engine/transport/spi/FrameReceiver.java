package io.mpreg.engine.transport.spi;

/**
 * The inbound half of a connection, to which a socket reports frames and its own end.
 *
 * <p><b>Threads.</b> Frames arrive one at a time; {@link #closed} may be called at any time.
 */
public interface FrameReceiver {

    /** Handles a complete frame and takes ownership of the array. Never blocks or throws. */
    void frame(byte[] frame);

    /** Runs an action that passes several frames, and flushes all their output at its end. */
    default void together(Runnable frames) {
        frames.run();
    }

    /**
     * Reserves memory for an incomplete frame. A receiver without a budget accepts every size.
     *
     * @param bytes the size so far; 0 releases the reservation
     * @return false if the node is short of memory; the frame must then be {@link #skipped}
     */
    default boolean reserve(long bytes) {
        return true;
    }

    /**
     * Reports a frame that was discarded for its length or for lack of memory. The sender gets an
     * error and the connection stays open.
     *
     * @param prefix the first bytes, which may identify the request
     * @param bytes the full length
     */
    void skipped(byte[] prefix, long bytes);

    /** Reports a pong or another sign that the peer is alive. */
    void pong();

    /** Reports that the connection has ended with a failure. */
    void failed(Throwable failure);

    /** Reports that the connection has ended. Everything registered through it is removed. */
    void closed(String reason);

    /** Reports that the connection has ended with a close code, which tells an orderly end. */
    default void closed(String reason, int code) {
        closed(reason);
    }
}
