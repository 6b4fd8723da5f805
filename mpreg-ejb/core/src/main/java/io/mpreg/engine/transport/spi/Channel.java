package io.mpreg.engine.transport.spi;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * The outbound half of a connection; {@link FrameReceiver} is the inbound half.
 *
 * <p><b>Threads.</b> One send at a time, by any thread; {@link #close} at any time.
 */
public interface Channel {

    /**
     * Starts sending a frame without blocking.
     *
     * @param frame the bytes, which the channel now owns
     * @param sent notified exactly once, on any thread, possibly before this method returns
     */
    void send(byte[] frame, Sent sent);

    /** Sends a ping if the connection supports it. Never called while a frame is in flight. */
    default void ping() {}

    /**
     * Asks for proof that the peer has read all frames sent so far, such as the pong of a ping
     * behind them. Never called while a frame is in flight or another probe is unanswered.
     *
     * @param read runs once at the proof, on any thread; never if the connection cannot give one
     */
    default void probe(Runnable read) {}

    /** Returns whether {@link #probe} may wait for the socket, and so needs a worker. */
    default boolean probeBlocks() {
        return false;
    }

    /**
     * Gives the channel threads on which a write may block. It then sends without waiting for the
     * container's threads, which may all be in requests that wait for this connection. Only for a
     * trusted peer: one that does not read holds a thread.
     *
     * @param nanos a monotonic clock, by which the channel may space its pings
     */
    default void blockOn(Executor threads, LongSupplier nanos) {}

    /** Returns whether a stopping server waits for this connection before it cuts the others. */
    default boolean delaysShutdown() {
        return false;
    }

    /** Ends the connection, with a code and a reason of RFC 6455. */
    void close(int code, String reason);

    /** The callback of a send. */
    interface Sent {

        /** Reports that the frame was handed over, so the next one may be sent. */
        void sent();

        /** Reports that the frame and the connection are lost. */
        void failed(String reason);
    }
}
