package io.mpreg.engine.pubsub.spi;

import io.mpreg.api.Message;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.topic.MessageListener;

/**
 * A listener inside the node that takes undecoded messages in batches, so that it can forward them
 * together.
 *
 * <p><b>Threads.</b> One call at a time, as for any listener.
 */
public interface BatchedListener extends MessageListener<Payload> {

    /** Handles messages in order. The batch is valid only until this returns. */
    void onMessages(MessageBatch batch);

    /**
     * Returns whether the calling thread may deliver messages itself, because it gathers its
     * output.
     */
    default boolean isPrompt() {
        return false;
    }

    /**
     * Returns whether the guaranteed messages of a persistent name are done only when their
     * {@linkplain MessageBatch#mark marks} are acknowledged.
     */
    default boolean acknowledges() {
        return false;
    }

    /**
     * Returns whether the client handles all that was sent to the listener which this one replaces,
     * so that none of it needs to come again.
     */
    default boolean continues() {
        return false;
    }

    /** Returns whether a message that the client rejects gets the long retries. */
    default boolean retries() {
        return false;
    }

    /** Returns whether those end before the name is full. */
    default boolean setsAside() {
        return false;
    }

    /** Returns whether the client can still be heard. */
    default boolean isConnected() {
        return true;
    }

    /** Returns the name of the listening client; empty if it has none. */
    default String client() {
        return "";
    }

    /** Handles the end of the subscription by the node. No message follows. */
    default void ended(MpregException why) {}

    /** Not called: messages come as {@link #onMessages batches}. */
    @Override
    default void onMessage(Message<Payload> message) {
        throw new UnsupportedOperationException("messages come in batches");
    }

    /** Returns whether its persistent name becomes an orphan after a day without a subscriber. */
    default boolean yields() {
        return false;
    }
}
