package io.mpreg.bench.pubsub;

/** A publisher and its subscribers on one broker. */
public interface Carrier extends AutoCloseable {

    /** Publishes one message; may wait, and may keep it until {@link #flush}. */
    void publish() throws Exception;

    /** Sends the buffered messages. */
    void flush() throws Exception;

    @Override
    void close() throws Exception;
}
