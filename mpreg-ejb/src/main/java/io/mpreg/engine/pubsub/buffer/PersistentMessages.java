package io.mpreg.engine.pubsub.buffer;

import io.mpreg.engine.pubsub.spi.DurableStore;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Stores the messages of one persistent durable name until they are delivered or dropped.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public interface PersistentMessages {

    /** Returns the durable name without its owner prefix. */
    String name();

    /** Returns whether an EXACTLY_ONCE message repeats one that was recovered at the start. */
    boolean repeatsRecovered(UnifiedMessage message);

    /** Stores a message without waiting. */
    void keep(UnifiedMessage message);

    /**
     * Starts to write a guaranteed message; may wait for room in the store. The name owns the
     * message only after {@link #adopt}.
     *
     * @throws io.mpreg.api.MpregException if the store refuses it
     */
    Write save(UnifiedMessage message);

    /** Takes ownership of a message that is stored or being written. */
    void adopt(UnifiedMessage message, DurableStore.Ticket ticket);

    /** Returns whether the store has a message. */
    boolean has(UnifiedMessage message);

    /** Returns the message without its payload, if that is worth reading back from the store. */
    UnifiedMessage spill(UnifiedMessage message);

    /**
     * Reads the payload of a spilled message from the store.
     *
     * @throws io.mpreg.api.MpregException if it cannot be read
     */
    UnifiedMessage fetch(UnifiedMessage message);

    /** Returns the approximate size of the spilled payloads. */
    long spilledBytes();

    /** Removes a message from the store, if it is there. */
    void release(UnifiedMessage message);

    /**
     * A message being written for a durable name that has not adopted it yet.
     *
     * @param saved completes when the message is on stable storage
     */
    record Write(DurableStore.Ticket ticket, CompletableFuture<Void> saved) {}

    /** Returns a message with its payload, and leaves it spilled; empty if it was released. */
    Optional<UnifiedMessage> peek(UnifiedMessage message);
}
