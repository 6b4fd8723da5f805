package io.mpreg.engine.pubsub.buffer;

import io.mpreg.engine.pubsub.spi.DurableStore;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps the messages of one durable name beyond the process, until they are delivered or dropped.
 *
 * <p><b>Threads.</b> Guarded by the lock of the subscriber; {@link #release} also outside of it.
 */
public interface PersistentMessages {

    /** The durable name, as its user calls it. */
    String name();

    /** Returns whether an EXACTLY_ONCE message repeats one that was recovered at the start. */
    boolean repeatsRecovered(UnifiedMessage message);

    /** Takes a message in; does not wait. */
    void keep(UnifiedMessage message);

    /**
     * Brings a message to the store that is promised to be kept; may wait for room there. The name
     * has it only when it has {@linkplain #adopt taken} it.
     *
     * @throws io.mpreg.api.MpregException if the store does not take it
     */
    Write save(UnifiedMessage message);

    /** Takes over a message that the store has, or gets. */
    void adopt(UnifiedMessage message, DurableStore.Ticket ticket);

    /** Whether the store has a message. */
    boolean has(UnifiedMessage message);

    /** The message as it waits while only the store has its payload. */
    UnifiedMessage spill(UnifiedMessage message);

    /**
     * The message with its payload; reads the store.
     *
     * @throws io.mpreg.api.MpregException if it cannot be read
     */
    UnifiedMessage fetch(UnifiedMessage message);

    /** About how many bytes only the store has. */
    long spilledBytes();

    /** Lets a message go; nothing happens if it is not here. */
    void release(UnifiedMessage message);

    /**
     * A message that is on its way to a store, for a durable name that has not taken it yet.
     *
     * @param saved completes when it is on stable storage
     */
    record Write(DurableStore.Ticket ticket, CompletableFuture<Void> saved) {}
}
