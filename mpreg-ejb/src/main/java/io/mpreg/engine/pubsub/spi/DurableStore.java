package io.mpreg.engine.pubsub.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.concurrent.CompletableFuture;

/**
 * Stores durable names and their pending messages across restarts.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Only {@link #replay}, {@link #define},
 * {@link #close} and methods that say so may block.
 */
public interface DurableStore extends AutoCloseable {

    /** A store that refuses persistent names. */
    DurableStore NONE = new NoStore();

    /** Passes the stored names and messages to a visitor. Called once, before any other method. */
    void replay(Visitor found);

    /**
     * Stores a durable name, or replaces its spec.
     *
     * @throws MpregException if the store refuses it
     */
    void define(String name, SubscriptionSpec spec);

    /**
     * Stores a message for a defined name.
     *
     * @throws MpregException if the store cannot take it now
     */
    Ticket append(String name, UnifiedMessage message);

    /**
     * Forces a message for a defined name to stable storage. May wait for room.
     *
     * @param saved completes after the force, on any thread
     * @throws MpregException if the store cannot take it now
     */
    Ticket append(String name, UnifiedMessage message, CompletableFuture<Void> saved);

    /** Removes a durable name and its messages. */
    void forget(String name);

    /** Writes all buffered changes and closes the store. */
    @Override
    void close();

    /**
     * The marker for a payload that must be fetched with {@link Ticket#read}. Compared by identity.
     */
    Payload SPILLED = new Payload("application/octet-stream", new byte[0]);

    /** Size from which a payload is worth spilling and reading back. */
    int MIN_SPILL_BYTES = 512;

    /** Returns whether the payload of a message is only in the store. */
    @SuppressWarnings("ReferenceEquality") // a real empty payload equals the marker
    static boolean isSpilled(UnifiedMessage message) {
        return message.payload() == SPILLED;
    }

    /** The handle of a stored message. */
    @FunctionalInterface
    interface Ticket {

        /** Removes the message asynchronously; it may reappear after a crash. */
        void release();

        /** Returns the size of the stored payload; 0 if it cannot be read back. */
        default int bytes() {
            return 0;
        }

        /**
         * Reads the payload.
         *
         * @throws MpregException if it cannot be read
         */
        default Payload read() {
            throw MpregException.of(ErrorCode.STORAGE, "this store reads no single messages");
        }
    }

    /** Receives the store's contents: each name before its messages, and messages in order. */
    interface Visitor {

        /** Receives a durable name. */
        void name(String name, SubscriptionSpec spec);

        /** Receives a pending message of a name. */
        void message(String name, UnifiedMessage message, Ticket ticket);
    }
}
