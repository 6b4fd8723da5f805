package io.mpreg.bench.queue;

/** A durable queue with one producer and one consumer that acknowledges each message. */
public interface Broker extends AutoCloseable {

    /**
     * The messages that a peer's consumer acknowledges together, if its protocol allows that.
     * MPREG's client gathers acknowledgements by itself.
     */
    int ACKNOWLEDGED_TOGETHER = 64;

    /** Sends one message and reports the broker's confirmation to the callback. */
    void send(Confirmation confirmation) throws Exception;

    @Override
    void close() throws Exception;

    /** The callback for one send. Exactly one method is called, on any thread. */
    interface Confirmation {

        /** The broker has stored the message. */
        void confirmed();

        /** The broker may or may not have stored the message. */
        void failed(Throwable reason);
    }
}
