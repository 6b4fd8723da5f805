package io.mpreg.engine.pubsub.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps durable names and the messages that wait for them beyond the process.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Only {@link #replay}, {@link #define},
 * {@link #close} and what says so may wait.
 */
public interface DurableStore extends AutoCloseable {

    /** Keeps nothing: a node with it refuses durable names that are to survive a restart. */
    DurableStore NONE = new NoStore();

    /** Presents what was kept when the node stopped; called once, before anything else. */
    void replay(Visitor found);

    /**
     * Keeps a durable name, or other terms of it.
     *
     * @throws MpregException if that is impossible
     */
    void define(String name, SubscriptionSpec spec);

    /**
     * Keeps a message for a durable name that was defined.
     *
     * @throws MpregException if that is impossible at present
     */
    Ticket append(String name, UnifiedMessage message);

    /**
     * Keeps a message for a durable name that was defined, on stable storage. May wait for room.
     *
     * @param saved completes when it is there, on any thread
     * @throws MpregException if that is impossible at present
     */
    Ticket append(String name, UnifiedMessage message, CompletableFuture<Void> saved);

    /** Lets a durable name go, and all that waits for it. */
    void forget(String name);

    /** Brings what is still in memory to where it is kept. */
    @Override
    void close();

    /**
     * Stands in the place of a payload that only the store has: {@link Ticket#read} gets it.
     * Compared by identity.
     */
    Payload SPILLED = new Payload("application/octet-stream", new byte[0]);

    /** The payloads that need not be in memory: those that are worth a read. */
    int MIN_SPILL_BYTES = 512;

    /** Returns whether the payload of a message is only in the store. */
    @SuppressWarnings("ReferenceEquality") // a real empty payload equals the marker
    static boolean isSpilled(UnifiedMessage message) {
        return message.payload() == SPILLED;
    }

    /** A message that is kept. */
    @FunctionalInterface
    interface Ticket {

        /** Lets it go, soon: after a crash it may be there once more. */
        void release();

        /** How many bytes its payload has in the store; 0 if it cannot be read from there. */
        default int bytes() {
            return 0;
        }

        /**
         * Reads its payload.
         *
         * @throws MpregException if that is impossible
         */
        default Payload read() {
            throw MpregException.of(ErrorCode.STORAGE, "this store reads no single messages");
        }
    }

    /** Takes in what was kept: each name before its messages, and these in their order. */
    interface Visitor {

        /** A durable name. */
        void name(String name, SubscriptionSpec spec);

        /** A message that waits for it. */
        void message(String name, UnifiedMessage message, Ticket ticket);
    }
}
