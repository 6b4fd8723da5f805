package io.mpreg.engine.queue.live;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.spi.RefusedStage;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.state.ConsumerGroup;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.queue.state.QueueAccounts;
import io.mpreg.engine.queue.state.QueueEffects;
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
    private final QueueContext hub;
    private final QueueSettings settings;
    private final QueueAccounts ledger;
    private final FullQueueRefusals fullness;

    QueueWriter(LiveQueue queue, QueueAccounts ledger) {
        this.queue = queue;
        this.hub = queue.hub();
        this.settings = queue.settings();
        this.ledger = ledger;
        this.fullness = new FullQueueRefusals(queue, ledger);
    }

    /**
     * The refusal of what would be refused anyway, before anything else is done for it; null if
     * there may be room.
     */
    public @Nullable RefusedStage<SendReceipt> refusal(Guarantee guarantee) {
        // A duplicate needs no room; what nobody keeps neither.
        boolean full =
                ledger.messages.isFull()
                        && settings.dedupe() == Dedupe.OFF
                        && guarantee != Guarantee.EXACTLY_ONCE
                        && guarantee != Guarantee.FIRE_AND_FORGET;
        return full ? fullness.ofMessages() : null;
    }

    /** Sends a message. */
    public CompletableFuture<SendReceipt> send(StoredMessage message) {
        return send(message, keys(message), null, hub.store::put);
    }

    /** Sends a message on behalf of a caller that will only wait for the outcome. */
    public CompletableFuture<SendReceipt> sendAndDrive(StoredMessage message) {
        return send(message, keys(message), null, hub.store::putAndDrive);
    }

    /**
     * Sends a message that was in a queue before, so that it is no duplicate.
     *
     * @param between done when the message is stored and nobody has seen it yet; must not wait
     */
    public CompletableFuture<SendReceipt> resend(StoredMessage message, Runnable between) {
        return send(message, lasting(message), between, hub.store::put);
    }

    private CompletableFuture<SendReceipt> send(
            StoredMessage message,
            List<DedupeKey> keys,
            @Nullable Runnable between,
            Putting putting) {
        queue.admit();
        StoredHead head = message.head();
        if (head.terms().guarantee() == Guarantee.FIRE_AND_FORGET) {
            return fire(message, keys);
        }
        PendingSend sending =
                new PendingSend(queue, message, message.content().size(), keys, between);
        if (!keys.isEmpty()) {
            PendingSend.First first = claim(message, keys, sending.first(), between != null);
            if (first != null) {
                return first.outcome().thenApply(sent -> duplicate(message, first));
            }
        }
        try {
            reserveCapacity(sending.size);
        } catch (MpregException e) {
            unclaim(sending);
            throw e;
        }
        if (head.terms().isDirected()) {
            queue.with(
                    (stock, after) -> {
                        stock.addressing.send(sending);
                        return true;
                    });
        }
        try {
            putting.put(sending.message, settings.durability(), sending);
        } catch (MpregException e) {
            abandon(sending);
            throw e;
        }
        return sending.outcome;
    }

    /** Messages are as safe as the queue says: they can be delivered now. */
    void show(List<PendingSend.Stored> messages) {
        for (int i = 0; i < messages.size(); i++) {
            hub.events.enqueued(queue.topics(), messages.get(i).sending().message);
        }
        long now = hub.now();
        fullness.changed();
        queue.with(
                (stock, after) -> {
                    for (int i = 0; i < messages.size(); i++) {
                        show(messages.get(i), now, stock, after);
                    }
                    return true;
                });
        for (int i = 0; i < messages.size(); i++) {
            messages.get(i).confirm();
        }
    }

    private void show(PendingSend.Stored message, long now, QueueState stock, QueueEffects after) {
        if (stock.discarded) {
            after.finish(message.ref(), QueueStore.ALL);
            return;
        }
        stock.counts.sent(now);
        PendingSend sending = message.sending();
        StoredHead head = sending.message.head();
        StoredCopies states =
                head.terms().isDirected()
                        ? stock.addressing.stored(sending, message.ref(), after)
                        : StoredCopies.FRESH;
        MessageContent content = sending.message.content();
        stock.accept(message.ref(), head, sending.size, sending.since, content, states, after);
    }

    /** A message was not taken after all. */
    void abandon(PendingSend sending) {
        ledger.give(sending.size);
        unclaim(sending);
        if (sending.message.head().terms().isDirected()) {
            queue.with(
                    (stock, after) -> {
                        stock.addressing.abandoned(sending);
                        return true;
                    });
        }
    }

    /** Makes a dead letter of a message that never was in a queue. */
    public CompletableFuture<Boolean> deadLetter(Ulid id, MessageContent content, String reason) {
        long now = hub.millis();
        StoredHead head = new StoredHead(queue.number(), id, now, DeliveryTerms.PLAIN, 1);
        DeadLetterCause burial = new DeadLetterCause(reason, 0, "", now);
        CompletableFuture<Boolean> outcome = new CompletableFuture<>();
        hub.store.put(
                new StoredMessage(head, content),
                settings.durability(),
                new QueueStore.Progress() {
                    @Override
                    public void reached(long ref, Durability level) {
                        queue.with(
                                (s, after) -> {
                                    Copy entry = new Copy(ref, head, content.size(), hub.now(), 0);
                                    s.counts.deadLettered++;
                                    after.deadLetter(entry, burial);
                                    s.exits.remember(entry, burial, after);
                                    return true;
                                });
                        hub.events.deadLettered(
                                queue.topics(), id, content, burial, QueueEvents.NO_SEQUENCE);
                        outcome.complete(true);
                    }

                    @Override
                    public void failed(MpregException failure) {
                        outcome.completeExceptionally(failure);
                    }
                });
        return outcome;
    }

    private CompletableFuture<SendReceipt> fire(StoredMessage message, List<DedupeKey> keys) {
        CompletableFuture<SendReceipt> outcome =
                CompletableFuture.completedFuture(
                        new SendReceipt(
                                message.head().id(),
                                QueueEvents.correlation(message),
                                false,
                                Durability.MEMORY));
        if (!keys.isEmpty()) {
            PendingSend.First first =
                    claim(
                            message,
                            keys,
                            new PendingSend.First(message.head().id(), outcome),
                            false);
            if (first != null) {
                return first.outcome().thenApply(sent -> duplicate(message, first));
            }
        }
        if (!hub.urgentBooked.tryCover(
                hub.urgent.taken() + LocalDelivery.held(message.content()))) {
            throw hub.memory.refusal("the message");
        }
        hub.events.enqueued(queue.topics(), message);
        queue.with(
                (s, after) -> {
                    long now = hub.now();
                    s.counts.sent(now);
                    boolean reached = false;
                    for (ConsumerGroup group : s.groups.all()) {
                        LocalConsumer consumer = s.paused ? null : s.groups.nextWithRoom(group);
                        if (consumer != null) {
                            consumer.hold(
                                    new LocalDelivery(consumer, s.nextDelivery(), message, now));
                            s.groups.wake(consumer, after);
                            s.groups.wakeStalled(consumer, after);
                            reached = true;
                        }
                    }
                    s.counts.dropped += reached ? 0 : 1;
                    return reached;
                });
        return outcome;
    }

    /* The send that brought one of these before; else this one is remembered. */
    private PendingSend.@Nullable First claim(
            StoredMessage message, List<DedupeKey> keys, PendingSend.First mine, boolean again) {
        List<DedupeKey> lasting = lasting(message);
        return queue.with(
                        (s, after) -> {
                            PendingSend.First known = again ? null : s.seen.find(keys, hub.now());
                            if (known != null) {
                                return Optional.of(known);
                            }
                            s.seen.add(keys, lasting, mine, hub.now());
                            return Optional.<PendingSend.First>empty();
                        })
                .orElse(null);
    }

    private void unclaim(PendingSend sending) {
        if (!sending.keys.isEmpty()) {
            queue.with(
                    (s, after) -> {
                        s.seen.remove(sending.keys, sending.first());
                        return true;
                    });
        }
    }

    private List<DedupeKey> keys(StoredMessage message) {
        StoredHead head = message.head();
        return queue.seen().keys(head.terms(), head.id(), message.content());
    }

    private List<DedupeKey> lasting(StoredMessage message) {
        return queue.seen().lasting(message.head().terms(), message.head().id());
    }

    private static SendReceipt duplicate(StoredMessage message, PendingSend.First first) {
        Durability reached = first.outcome().join().durability();
        return new SendReceipt(first.id(), QueueEvents.correlation(message), true, reached);
    }

    private void reserveCapacity(int size) {
        if (!ledger.messages.take(1)) {
            throw fullness.ofMessages().refusal();
        }
        if (!ledger.bytes.take(size)) {
            ledger.messages.release(1);
            throw fullness.ofBytes().refusal();
        }
        if (!ledger.hasMemory()) {
            ledger.give(size);
            throw hub.memory.refusal("the message");
        }
    }

    /** A way to have a message stored. */
    @FunctionalInterface
    private interface Putting {
        void put(StoredMessage message, Durability level, QueueStore.Progress progress);
    }
}
