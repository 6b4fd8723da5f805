package io.mpreg.client.link;

import io.mpreg.client.request.Request;
import java.util.function.BooleanSupplier;

/**
 * A two-way channel for frames between a client and a node. A broken link is never reopened.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public interface Link {

    /** Returns whether the link takes messages in binary form, without the frame's version byte. */
    default boolean isBinary() {
        return false;
    }

    /**
     * Queues an encoded message, JSON or binary, without blocking.
     *
     * @throws io.mpreg.api.MpregException if the link is closed or its buffer is full
     */
    void send(byte[] frame);

    /**
     * Queues a request without blocking.
     *
     * @param alone true if few requests are in flight, so that batching would not pay
     * @throws io.mpreg.api.MpregException if the link is closed or its buffer is full
     */
    default void send(Request request, long id, boolean alone) {
        if (isBinary()) {
            request.packAndSplit(request.toBinary(id), id).forEach(this::send);
        } else {
            send(request.toFrame(id));
        }
    }

    /** Closes the link and calls {@link Inbound#closed}, unless it has been called already. */
    void close();

    /** Like {@link #close()}, with a close code for the node if the link can carry one. */
    default void close(int code) {
        close();
    }

    /** The receiver of a link's events. Calls never overlap. */
    interface Inbound {

        /**
         * Signals that the calling thread is now the only reader.
         *
         * @param other starts another reader while this one is in {@link #hasRead}; returns false
         *     if no thread is available
         */
        default void reads(BooleanSupplier other) {}

        /**
         * Signals that the reader has passed on all available frames.
         *
         * @return false if another thread has become the reader
         */
        default boolean hasRead() {
            return true;
        }

        /** Receives a JSON frame: one object or an array of objects. */
        void frame(byte[] utf8);

        /**
         * Receives a binary frame.
         *
         * @param array the buffer, which is reused after the call
         * @param from the start of the frame
         * @param to the end of the frame, exclusive
         */
        void binary(byte[] array, int from, int to);

        /** Receives a binary frame that fills its array. */
        default void binary(byte[] frame) {
            binary(frame, 0, frame.length);
        }

        /** Signals that the link has closed for good. */
        void closed(String reason);
    }
}
