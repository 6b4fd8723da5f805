package io.mpreg.engine.queue.live;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.spi.RefusedStage;
import io.mpreg.engine.queue.capacity.QueueCapacity;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.state.Deduplication.FirstSend;
import io.mpreg.engine.queue.state.PendingAddressees;
import io.mpreg.engine.queue.state.QueueState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Takes messages into a queue: knows those that come twice, finds room, has them stored, and lets
 * them be seen when they are as safe as the queue says.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class QueueWriter {

    private final LiveQueue queue;
    private final QueueContext shared;
    private final QueueSettings settings;
    private final QueueCapacity capacity;
    private final FullQueueRefusals refusals;

    QueueWriter(LiveQueue queue, QueueCapacity capacity, FullQueueRefusals refusals) {
        this.queue = queue;
        this.shared = queue.shared();
        this.settings = queue.settings();
        this.capacity = capacity;
        this.refusals = refusals;
    }

    /**
     * The refusal of what would be refused anyway, before anything else is done for it; null if
     * there may be room.
     */
    public @Nullable RefusedStage<SendReceipt> refusal(Guarantee guarantee) {
        // A duplicate needs no room; what nobody keeps neither.
        boolean full =
                capacity.messages().isFull()
                        && settings.dedupe() == Dedupe.OFF
                        && guarantee != Guarantee.EXACTLY_ONCE
                        && guarantee != Guarantee.FIRE_AND_FORGET;
        return full ? refusals.ofMessages() : null;
    }

    /** Sends a message. */
    public CompletableFuture<SendReceipt> send(StoredMessage message) {
        return send(message, keys(message), null, false);
    }

    /** Sends a message on behalf of a caller that will only wait for the outcome. */
    public CompletableFuture<SendReceipt> sendAndDrive(StoredMessage message) {
        return send(message, keys(message), null, true);
    }

    /**
     * Sends a message that was in a queue before, so that it is no duplicate.
     *
     * @param onStored done when the message is stored and nobody has seen it yet; must not wait
     */
    public CompletableFuture<SendReceipt> resend(StoredMessage message, Runnable onStored) {
        return send(message, lasting(message), onStored, false);
    }

    private CompletableFuture<SendReceipt> send(
            StoredMessage message,
            List<DedupeKey> keys,
            @Nullable Runnable onStored,
            boolean drive) {
        queue.admit();
        StoredHead head = message.head();
        if (head.terms().guarantee() == Guarantee.FIRE_AND_FORGET) {
            return sendUrgent(message, keys);
        }
        PendingSend pending =
                new PendingSend(queue, message, message.content().size(), keys, onStored);
        if (!keys.isEmpty()) {
            FirstSend first = claim(message, keys, pending.first(), onStored != null);
            if (first != null) {
                return first.outcome().thenApply(sent -> duplicate(message, first));
            }
        }
        try {
            reserveCapacity(pending.size);
        } catch (MpregException e) {
            unclaim(pending);
            throw e;
        }
        if (head.terms().isDirected()) {
            pending.address(queue.call(QueueState::address));
        }
        try {
            if (drive) {
                shared.store.putAndDrive(pending.message, settings.durability(), pending);
            } else {
                shared.store.put(pending.message, settings.durability(), pending);
            }
        } catch (MpregException e) {
            abandon(pending);
            throw e;
        }
        return pending.outcome;
    }

    /** Undoes a send that the store has refused or failed. */
    void abandon(PendingSend pending) {
        capacity.release(pending.size);
        unclaim(pending);
        PendingAddressees addressees = pending.addressees;
        if (addressees != null) {
            queue.run(s -> s.abandon(addressees));
        }
    }

    /** Makes a dead letter of a message that never was in a queue. */
    public CompletableFuture<Boolean> deadLetter(Ulid id, MessageContent content, String reason) {
        long now = shared.millis();
        StoredHead head = new StoredHead(queue.number(), id, now, DeliveryTerms.PLAIN, 1);
        DeadLetterCause cause = new DeadLetterCause(reason, 0, "", now);
        CompletableFuture<Boolean> outcome = new CompletableFuture<>();
        StoredMessage message = new StoredMessage(head, content);
        shared.store.put(
                message,
                settings.durability(),
                new QueueStore.Progress() {
                    @Override
                    public void reached(long ref, Durability level) {
                        queue.run(s -> s.acceptDead(ref, message, cause));
                        shared.events.deadLettered(
                                queue.topics(), id, content, cause, QueueEvents.NO_SEQUENCE);
                        outcome.complete(true);
                    }

                    @Override
                    public void failed(MpregException failure) {
                        outcome.completeExceptionally(failure);
                    }
                });
        return outcome;
    }

    private CompletableFuture<SendReceipt> sendUrgent(StoredMessage message, List<DedupeKey> keys) {
        CompletableFuture<SendReceipt> outcome =
                CompletableFuture.completedFuture(
                        new SendReceipt(
                                message.head().id(),
                                QueueEvents.correlation(message),
                                false,
                                Durability.MEMORY));
        if (!keys.isEmpty()) {
            FirstSend first =
                    claim(message, keys, new FirstSend(message.head().id(), outcome), false);
            if (first != null) {
                return first.outcome().thenApply(sent -> duplicate(message, first));
            }
        }
        if (!shared.contentMemory.admitsUrgent(LocalDelivery.heapBytes(message.content()))) {
            throw shared.memory.refusal("the message");
        }
        shared.events.enqueued(queue.topics(), message);
        queue.run(s -> s.acceptUrgent(message));
        return outcome;
    }

    /* Returns the earlier send with one of the keys, or registers this send and returns null. */
    private @Nullable FirstSend claim(
            StoredMessage message, List<DedupeKey> keys, FirstSend mine, boolean redriven) {
        List<DedupeKey> lasting = lasting(message);
        return queue.call(
                        s -> {
                            FirstSend known =
                                    redriven ? null : s.deduplication().find(keys, s.now());
                            if (known == null) {
                                s.deduplication().add(keys, lasting, mine, s.now());
                            }
                            return Optional.ofNullable(known);
                        })
                .orElse(null);
    }

    private void unclaim(PendingSend pending) {
        if (!pending.keys.isEmpty()) {
            queue.run(s -> s.deduplication().remove(pending.keys, pending.first()));
        }
    }

    private List<DedupeKey> keys(StoredMessage message) {
        StoredHead head = message.head();
        return queue.deduplication().keys(head.terms(), head.id(), message.content());
    }

    private List<DedupeKey> lasting(StoredMessage message) {
        return queue.deduplication().lasting(message.head().terms(), message.head().id());
    }

    private static SendReceipt duplicate(StoredMessage message, FirstSend first) {
        Durability reached = first.outcome().join().durability();
        return new SendReceipt(first.id(), QueueEvents.correlation(message), true, reached);
    }

    private void reserveCapacity(int size) {
        if (!capacity.messages().take(1)) {
            throw refusals.ofMessages().refusal();
        }
        if (!capacity.bytes().take(size)) {
            capacity.messages().release(1);
            throw refusals.ofBytes().refusal();
        }
        if (!capacity.hasMemory()) {
            capacity.release(size);
            throw shared.memory.refusal("the message");
        }
    }
}
