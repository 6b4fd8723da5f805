package io.mpreg.engine.pubsub.buffer;

import io.mpreg.api.Ulid;
import io.mpreg.engine.pubsub.backlog.Sequencer;
import io.mpreg.engine.pubsub.event.PendingDrops;
import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The messages that wait for one subscriber: replayed ones first, then live ones. {@link
 * SlowConsumerRule} decides which are dropped when there is no room.
 *
 * <p><b>Threads.</b> Guarded by the subscriber's lock, except for {@link #addToChunk}.
 */
public final class PendingMessages {

    /**
     * Approximate publication order: within a millisecond, client-chosen ids may sort differently.
     */
    private static final Comparator<UnifiedMessage> ORDER =
            Comparator.comparingLong(UnifiedMessage::timestamp).thenComparing(UnifiedMessage::id);

    private final PubSubSettings settings;
    private final BufferMemory bufferMemory;

    private @Nullable String coalesceBy;

    // Both are created lazily, and discarded by trim() when empty.
    private @Nullable MessageRing replay;
    private @Nullable SubscriberBuffer buffer;

    /**
     * The messages after those of the buffer. They move there before the buffer is changed or
     * weighed.
     */
    private volatile @Nullable IncomingChunk chunk;

    public PendingMessages(
            PubSubSettings settings, BufferMemory bufferMemory, SubscriptionTerms terms) {
        this.settings = settings;
        this.bufferMemory = bufferMemory;

        this.coalesceBy = terms.coalesceBy();
    }

    public int size() {
        return replayed() + live();
    }

    public boolean isEmpty() {
        return chunk == null && buffered() == 0 && replayed() == 0;
    }

    public boolean coalesces() {
        return coalesceBy != null;
    }

    /** Returns the number of messages that precede the live ones. */
    public int replayed() {
        return replay == null ? 0 : replay.size();
    }

    int live() {
        return buffered() + inChunk();
    }

    /** Returns the number of messages in the open chunk. Without a lock, it is an estimate. */
    public int inChunk() {
        IncomingChunk open = chunk;
        return open == null ? 0 : open.size();
    }

    private int buffered() {
        return buffer == null ? 0 : buffer.size();
    }

    MessageRing replay() {
        if (replay == null) {
            replay = new MessageRing(bufferMemory);
        }
        return replay;
    }

    /** Returns all live messages. */
    SubscriberBuffer buffer() {
        closeChunk();
        return bufferBeforeChunk();
    }

    private SubscriberBuffer bufferBeforeChunk() {
        if (buffer == null) {
            buffer = SubscriberBuffer.of(coalesceBy, bufferMemory);
        }
        return buffer;
    }

    /** Returns whether there is enough room to wake blocked publishers. */
    public boolean isHalfEmpty() {
        return live() <= settings.buffer() / 2;
    }

    /**
     * Returns whether a message fits.
     *
     * @param away whether the limits of a durable name without a listener apply
     */
    public boolean hasRoom(UnifiedMessage message, boolean away) {
        closeChunk();
        if (away) {
            int all = size();
            return all == 0
                    || (all < settings.durableMessages() && bytes() < settings.durableBytes());
        }
        if (buffer == null) {
            return true;
        }
        int size = buffer.size();
        return (size < settings.buffer() && (size == 0 || buffer.bytes() < settings.bufferBytes()))
                || buffer.replaces(message);
    }

    /** Returns the approximate heap size of the messages. */
    public long bytes() {
        closeChunk();
        return (replay == null ? 0 : replay.bytes()) + (buffer == null ? 0 : buffer.bytes());
    }

    /**
     * Adds a message as the first of a chunk; returns false if it must be coalesced, or does not
     * fit.
     */
    public boolean openChunk(UnifiedMessage message) {
        if (coalesces()) {
            return false;
        }
        SubscriberBuffer older = buffer();
        chunk =
                IncomingChunk.open(
                        message,
                        settings.buffer() - older.size(),
                        settings.bufferBytes() - older.bytes());
        return chunk != null;
    }

    /** Adds a message to the open chunk, if it fits and the caller holds the sequencer lock. */
    public boolean addToChunk(UnifiedMessage message, Sequencer sequencer) {
        IncomingChunk open = chunk;
        return open != null && sequencer.isHeld() && open.add(message);
    }

    /**
     * Moves the open chunk to the buffer, so that the next publisher takes the subscriber's lock.
     */
    public void closeChunk() {
        IncomingChunk open = chunk;
        if (open != null) {
            chunk = null;
            open.moveTo(bufferBeforeChunk());
        }
    }

    /** Adds a message; returns the message that it replaced, or null. */
    public @Nullable UnifiedMessage add(UnifiedMessage message) {
        return buffer().add(message);
    }

    /**
     * Puts matching backlog messages ahead of the live ones. Messages already in the replay are
     * either older or the same.
     */
    public void join(List<UnifiedMessage> past, SubscriptionTerms terms) {
        if (past.isEmpty()) {
            return;
        }
        List<UnifiedMessage> waiting = takeReplayed();
        Set<Ulid> both = new HashSet<>();
        if (!waiting.isEmpty()) {
            past.forEach(kept -> both.add(kept.id()));
            waiting.stream().filter(m -> !both.contains(m.id())).forEach(replay()::addLast);
        }
        for (UnifiedMessage kept : past) {
            if (terms.wants(kept)) {

                replay().addLast(kept);
            }
        }
    }

    private List<UnifiedMessage> takeReplayed() {
        List<UnifiedMessage> waiting = replay == null ? List.of() : replay.drain();
        replay = null;
        return waiting;
    }

    /**
     * Takes over another subscription's pending messages, if they match and are not here yet.
     *
     * @param past whether all pending messages count as replayed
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

                replay().addLast(message);
            }
        }
        here.forEach(replay()::addLast);
    }

    /** Returns a copy of all messages in order. */
    public List<UnifiedMessage> messages() {
        List<UnifiedMessage> all = new ArrayList<>(replay().messages());
        all.addAll(buffer().messages());
        return all;
    }

    /**
     * Switches to other terms, and removes the messages that they do not cover.
     *
     * @param past whether all pending messages count as replayed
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
            return;
        }
        if (asReplayed) {
            replay().addLast(message);
        } else {
            buffer().add(message);
        }
    }

    /** Removes and returns all messages that wait for a delivery. */
    public List<UnifiedMessage> drain() {
        List<UnifiedMessage> waiting = replay().drain();
        waiting.addAll(buffer().drain());
        replay = null;
        buffer = null;
        return waiting;
    }

    public void fill(DeliveryBatch batch, long max) {
        IncomingChunk open = chunk;
        if (open == null || buffered() + replayed() > 0) {
            batch.fill(replay(), bufferBeforeChunk(), max);
        } else if (max < DeliveryBatch.MAX_MESSAGES) {
            batch.fill(replay(), buffer(), max);
        } else {
            chunk = null;
            open.moveTo(batch);
        }
    }

    /**
     * Drops the expired messages of a batch.
     *
     * @return whether a drop report is due
     */
    public boolean expire(DeliveryBatch batch, long now, PendingDrops drops) {
        boolean[] report = {false};
        batch.replaceAll(
                message -> {
                    if (message.deadline() > now) {
                        return message;
                    }

                    report[0] |= drops.add(message, DropReason.EXPIRED);
                    return null;
                });
        return report[0];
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
            if (terms.covers(message)
                    && !inReplay.contains(message)
                    && (batch.isReplayed(i) || replayed() > 0 || !buffer().putBack(message))) {
                replay().addFirst(message);
            }
        }
    }

    /** Books all messages, and discards empty buffers to save memory. */
    public void trim() {
        closeChunk();
        if (live() == 0) {
            buffer = null;
        }
        if (replayed() == 0) {
            replay = null;
        }
    }
}
