package io.mpreg.bench.queue;

/** Sends messages one at a time. */
public interface BlockingSender extends AutoCloseable {

    /** Sends a message and waits for its confirmation. */
    void send() throws Exception;

    /** Removes the sent messages. */
    void clear() throws Exception;

    @Override
    void close() throws Exception;
}
