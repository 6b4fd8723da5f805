package io.mpreg.engine.pubsub.buffer;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.Ulid;
import io.mpreg.engine.pubsub.backlog.BacklogEntry;
import io.mpreg.engine.pubsub.event.PendingDrops;
import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.pubsub.spi.DurableStore;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What waits for one subscriber: first what is replayed, then what came live.
 *
 * <p><b>Threads.</b> Guarded by the lock of its subscriber.
 */
public final class PendingMessages {

    /** About the order of publishing: messages of one millisecond may have ids of their own. */
    private static final Comparator<UnifiedMessage> ORDER =
            Comparator.comparingLong(UnifiedMessage::timestamp).thenComparing(UnifiedMessage::id);

    /** When a publication may come again that had no room under a durable name. */
    private static final long RETRY_AFTER_MS = 1_000;

    private final PubSubSettings settings;
    private final BufferMemory holdings;
    private @Nullable PersistentMessages persistence;
    private @Nullable String coalesceBy;

    // There while there is something in it, and a while longer.
    private @Nullable MessageRing replay;
    private @Nullable SubscriberBuffer buffer;

    public PendingMessages(
            PubSubSettings settings,
            BufferMemory holdings,
            SubscriptionTerms terms,
            @Nullable PersistentMessages custody) {
        this.settings = settings;
        this.holdings = holdings;
        this.persistence = custody;
        this.coalesceBy = terms.coalesceBy();
    }

    public int size() {
        return replayed() + live();
    }

    public boolean isEmpty() {
        return live() == 0 && replayed() == 0;
    }

    public boolean coalesces() {
        return coalesceBy != null;
    }

    /** How many messages come before the live ones. */
    public int replayed() {
        return replay == null ? 0 : replay.size();
    }

    int live() {
        return buffer == null ? 0 : buffer.size();
    }

    MessageRing replay() {
        if (replay == null) {
            replay = new MessageRing(holdings);
        }
        return replay;
    }

    SubscriberBuffer buffer() {
        if (buffer == null) {
            buffer = SubscriberBuffer.of(coalesceBy, holdings);
        }
        return buffer;
    }

    /** Whether so much was taken out that publishers that wait for room should go on. */
    public boolean isHalfEmpty() {
        return live() <= settings.buffer() / 2;
    }

    /**
     * Whether a message may come in.
     *
     * @param away whether nobody listens
     */
    public boolean hasRoom(UnifiedMessage message, boolean away) {
        if (away) {
            int all = size();
            return all == 0
                    || all < settings.durableMessages() && wholeBytes() < settings.durableBytes();
        }
        if (buffer == null) {
            return true;
        }
        int size = buffer.size();
        return size < settings.buffer() && (size == 0 || buffer.bytes() < settings.bufferBytes())
                || buffer.replaces(message);
    }

    /** About how much memory the messages take. */
    public long bytes() {
        return (replay == null ? 0 : replay.bytes()) + (buffer == null ? 0 : buffer.bytes());
    }

    /** About how much they take with what only their store has. */
    private long wholeBytes() {
        return bytes() + (persistence == null ? 0 : persistence.spilledBytes());
    }

    /** Adds a message; returns the one whose place it took, if it took one. */
    public @Nullable UnifiedMessage add(UnifiedMessage message) {
        keep(message);
        return enqueue(message);
    }

    private @Nullable UnifiedMessage enqueue(UnifiedMessage message) {
        UnifiedMessage before = buffer().add(message);
        if (before != null) {
            release(before);
        }
        return before;
    }

    /**
     * Puts what was published before, as far as it is wanted, before what came live. What waits
     * there already is older, or the same.
     */
    public void join(List<BacklogEntry> past, SubscriptionTerms terms) {
        if (past.isEmpty()) {
            return;
        }
        List<UnifiedMessage> waiting = takeReplayed();
        Set<Ulid> both = new HashSet<>();
        if (!waiting.isEmpty()) {
            past.forEach(kept -> both.add(kept.message.id()));
            waiting.stream().filter(m -> !both.contains(m.id())).forEach(replay()::addLast);
            both.retainAll(waiting.stream().map(UnifiedMessage::id).toList());
        }
        for (BacklogEntry kept : past) {
            if (terms.wants(kept.message)) {
                if (!both.contains(kept.message.id())) {
                    keep(kept.message);
                }
                replay().addLast(kept.message);
            }
        }
    }

    /** Removes and returns the oldest message that passes a test; null if there is none. */
    @Nullable UnifiedMessage removeFirst(Predicate<UnifiedMessage> test) {
        UnifiedMessage removed = replay().removeFirst(test);
        if (removed == null) {
            removed = buffer().removeFirst(test);
        }
        if (removed != null) {
            release(removed);
        }
        return removed;
    }

    private List<UnifiedMessage> takeReplayed() {
        List<UnifiedMessage> waiting = replay == null ? List.of() : replay.drain();
        replay = null;
        return waiting;
    }

    /**
     * Takes over what waited for another subscription, as far as it is wanted and not here.
     *
     * @param past whether all that waits counts as replayed
     */
    public void inherit(List<UnifiedMessage> left, SubscriptionTerms terms, boolean past) {
        if (left.isEmpty()) {
            return;
        }
        Deque<UnifiedMessage> here = new ArrayDeque<>(past ? drain() : takeReplayed());
        Set<Ulid> known = new HashSet<>();
        here.forEach(message -> known.add(message.id()));
        buffer().messages().forEach(message -> known.add(message.id()));
        for (UnifiedMessage message : left) {
            if (terms.covers(message) && known.add(message.id())) {
                while (!here.isEmpty() && ORDER.compare(here.getFirst(), message) < 0) {
                    replay().addLast(here.removeFirst());
                }
                keep(message);
                replay().addLast(message);
            }
        }
        here.forEach(replay()::addLast);
    }

    /** Puts what was kept before the node stopped before what came live. */
    public void restore(List<UnifiedMessage> kept) {
        kept.forEach(replay()::addLast);
    }

    public boolean isPersistent() {
        return persistence != null;
    }

    /** Who keeps the messages beyond the process; null if nobody does. */
    public @Nullable PersistentMessages persistence() {
        return persistence;
    }

    /** Whether a message must not be dropped, because its publisher was told that it is kept. */
    public boolean isGuaranteed(UnifiedMessage message) {
        return persistence != null && message.guarantee() != Guarantee.FIRE_AND_FORGET;
    }

    /** Adds a message that is already being written; returns the message it replaced, or null. */
    public @Nullable UnifiedMessage addWritten(UnifiedMessage message, DurableStore.Ticket ticket) {
        Objects.requireNonNull(persistence).adopt(message, ticket);
        return enqueue(message);
    }

    /** Returns the refusal of a guaranteed publication by a full durable name. */
    public MpregException full(String name) {
        return MpregLimitException.refusal(
                "durable name '"
                        + name
                        + "' is at its capacity of "
                        + settings.durableMessages()
                        + " messages or "
                        + settings.durableBytes()
                        + " bytes",
                settings.durableMessages(),
                RETRY_AFTER_MS);
    }

    /** Has what waits kept by somebody else. */
    public void persistIn(@Nullable PersistentMessages other) {
        if (persistence != null && persistence.spilledBytes() > 0) {
            replay().replaceAll(this::withPayload);
            buffer().replaceAll(this::withPayload);
        }
        persistence = other;
        if (other != null) {
            replay().messages().forEach(other::keep);
            buffer().messages().forEach(other::keep);
        }
    }

    /**
     * Goes on under other terms, with what these want.
     *
     * @param past whether all that waits counts as replayed
     */
    public void applyTerms(SubscriptionTerms terms, boolean past) {
        List<UnifiedMessage> replayed = takeReplayed();
        List<UnifiedMessage> live = drain();
        coalesceBy = terms.coalesceBy();
        boolean asReplayed = past || coalesceBy != null;
        replayed.forEach(message -> applyTerms(message, terms, true));
        live.forEach(message -> applyTerms(message, terms, asReplayed));
    }

    private void applyTerms(UnifiedMessage message, SubscriptionTerms terms, boolean asReplayed) {
        if (!terms.covers(message)) {
            release(message);
        } else if (asReplayed) {
            replay().addLast(message);
        } else {
            buffer().add(message);
        }
    }

    /** Takes everything out. */
    public List<UnifiedMessage> drain() {
        List<UnifiedMessage> waiting = replay().drain();
        waiting.addAll(buffer().drain());
        replay = null;
        buffer = null;
        return waiting;
    }

    public void fill(DeliveryBatch batch, long most) {
        batch.fill(replay(), buffer(), most);
    }

    /**
     * Drops what waited so long that it is worthless.
     *
     * @return what {@link PendingDrops#add} says of it
     */
    public boolean expire(DeliveryBatch batch, long now, PendingDrops losses) {
        boolean[] ask = {false};
        batch.replaceAll(
                message -> {
                    if (message.deadline() > now) {
                        return message;
                    }
                    release(message);
                    ask[0] |= losses.add(message, DropReason.EXPIRED);
                    return null;
                });
        return ask[0];
    }

    /** Notes that what a batch delivered is done with. */
    public void delivered(DeliveryBatch batch) {
        for (int i = 0; persistence != null && i < batch.delivered(); i++) {
            persistence.release(batch.get(i));
        }
    }

    /**
     * Puts the undelivered messages of a batch back at the front, if the terms still cover them. A
     * change of listener may meanwhile have filled the replay with later messages, or with the same
     * messages from the backlog.
     */
    public void putBack(DeliveryBatch batch, SubscriptionTerms terms) {
        Set<UnifiedMessage> inReplay = Collections.newSetFromMap(new IdentityHashMap<>());
        inReplay.addAll(replay().messages());
        for (int i = batch.count() - 1; i >= batch.delivered(); i--) {
            UnifiedMessage message = batch.get(i);
            if (!terms.covers(message)) {
                release(message);
            } else if (!inReplay.contains(message)
                    && (batch.isReplayed(i) || replayed() > 0 || !buffer().putBack(message))) {
                replay().addFirst(message);
            }
        }
    }

    /** Gives back memory that is not needed at present. */
    public void trim() {
        if (live() == 0) {
            buffer = null;
        }
        if (replayed() == 0) {
            replay = null;
        }
    }

    void release(UnifiedMessage message) {
        if (persistence != null) {
            persistence.release(message);
        }
    }

    private void keep(UnifiedMessage message) {
        if (persistence != null) {
            persistence.keep(message);
        }
    }

    private UnifiedMessage withPayload(UnifiedMessage message) {
        try {
            return persistence != null && DurableStore.isSpilled(message)
                    ? persistence.fetch(message)
                    : message;
        } catch (MpregException e) {
            // It stays without a payload, and is reported as unreadable at its delivery.
            return message;
        }
    }
}
