package io.mpreg.engine.pubsub.deliver;

import io.mpreg.api.MpregException;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.engine.pubsub.backlog.BacklogReplay;
import io.mpreg.engine.pubsub.buffer.DeliveryBatch;
import io.mpreg.engine.pubsub.buffer.MovedMessages;
import io.mpreg.engine.pubsub.buffer.PendingMessages;
import io.mpreg.engine.pubsub.buffer.PersistentMessages;
import io.mpreg.engine.pubsub.buffer.SlowConsumerRule;
import io.mpreg.engine.pubsub.event.DropRun;
import io.mpreg.engine.pubsub.event.PendingDrops;
import io.mpreg.engine.pubsub.event.SubscriptionOwner;
import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.pubsub.spi.SubscriptionView;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.RouteReceiver;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One subscription: accepts messages from publishers, buffers them in order, and starts their
 * delivery to its listener.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Its lock is never held while foreign
 * code runs.
 */
public final class Subscriber implements RouteReceiver, PendingDrops.Source {

    private static final Logger LOG = System.getLogger(Subscriber.class.getName());

    private final ExchangeContext shared;
    private final Consumer<Subscriber> onDisconnect;
    private final SubscriberLock lock;
    private final DeliveryLoop loop;

    private volatile String id;
    private volatile SubscriptionTerms terms;
    private volatile @Nullable MpregException tooSlow;
    private volatile @Nullable Consumer<List<UnifiedMessage>> successor;

    /** The index in the {@link SubscriberSet}, whose lock guards it. */
    int position = SubscriberSet.ABSENT;

    // Guarded by lock.
    private final PendingMessages pending;
    private @Nullable PendingDrops drops;

    /**
     * Creates a subscription without a listener.
     *
     * @param id the id until a listener attaches
     * @param persistence the storage of a persistent name; null for none
     * @param onDisconnect ends the subscription when it is too slow; called on a worker
     */
    public Subscriber(
            ExchangeContext shared,
            String id,
            SubscriptionTerms terms,
            @Nullable PersistentMessages persistence,
            Consumer<Subscriber> onDisconnect) {
        this.shared = shared;
        this.id = id;
        this.terms = terms;
        this.onDisconnect = onDisconnect;
        this.lock = new SubscriberLock(shared.platform.clock());
        this.pending =
                new PendingMessages(shared.settings, shared.bufferMemory, terms, persistence);
        this.loop = new DeliveryLoop(shared, this, lock, pending, terms.credit());
    }

    /** Creates a subscription with a listener. */
    public Subscriber(
            ExchangeContext shared,
            SubscriptionTerms terms,
            ListenerAdapter to,
            @Nullable PersistentMessages persistence,
            Consumer<Subscriber> onDisconnect) {
        this(shared, to.id(), terms, persistence, onDisconnect);
        loop.listener = to;
    }

    @Override
    public InterestKind kind() {
        return InterestKind.SUBSCRIPTION;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public Optional<String> remark() {
        List<String> remarks = new ArrayList<>(2);
        if (!terms.filter().isEmpty()) {
            remarks.add("if its headers have " + terms.filter());
        }
        PersistentMessages persistence = persistence();
        if (persistence != null) {
            remarks.add("kept on disk for durable name '" + persistence.name() + "'");
        } else if (isDetached()) {
            remarks.add("kept until somebody subscribes under the durable name");
        }
        return remarks.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", remarks));
    }

    public SubscriptionTerms terms() {
        return terms;
    }

    public boolean isEnded() {
        return loop.ended;
    }

    public boolean isDetached() {
        return loop.listener == null;
    }

    public @Nullable ListenerAdapter listener() {
        return loop.listener;
    }

    @Override
    public SubscriptionOwner owner() {
        ListenerAdapter to = loop.listener;
        return to == null ? SubscriptionOwner.NOBODY : to.owner();
    }

    /** Returns whether messages still go to this listener. */
    boolean isFor(ListenerAdapter to) {
        return loop.isFor(to);
    }

    public boolean wants(UnifiedMessage message) {
        return terms.wants(message);
    }

    /** Returns the number of pending messages, plus one while the listener runs. */
    int load() {
        return loop.load();
    }

    /** Returns the storage of a persistent name, or else null. */
    public @Nullable PersistentMessages persistence() {
        synchronized (lock) {
            return pending.persistence();
        }
    }

    /** Returns whether the messages survive a restart. */
    public boolean isPersistent() {
        return persistence() != null;
    }

    /** Switches to other storage, or to memory only if that is null. */
    public void persistIn(@Nullable PersistentMessages persistence) {
        synchronized (lock) {
            pending.persistIn(persistence);
        }
    }

    // ---- incoming messages

    @Override
    public void accept(UnifiedMessage message) {
        if (wants(message)) {
            offer(message, true);
        }
    }

    /**
     * Offers a message without waiting.
     *
     * @param insist whether the slow-consumer policy applies if the buffer is full
     */
    OfferResult offer(UnifiedMessage message, boolean insist) {
        if (pending.addToRun(message, shared.sequencer) || loop.addToBypass(message)) {
            return OfferResult.TAKEN;
        }
        boolean start = false;
        boolean report = false;
        synchronized (lock) {
            if (loop.ended) {
                return OfferResult.ENDED;
            }
            boolean away = loop.isAway();
            StorageOutcomes outcomes = pending.isGuaranteed(message) ? shared.outcomes() : null;
            PersistentMessages.Write write = outcomes == null ? null : outcomes.take(this);
            if (outcomes != null && write != null) {
                report = addGuaranteed(message, write, outcomes);
            } else if (outcomes != null && outcomes.skips(this)) {
                return OfferResult.TAKEN;
            } else if (loop.openBypass(message)) {
                start = true;
            } else if (loop.openRun(message)) {
                start = loop.schedule();
            } else if (pending.hasRoom(message, away)) {
                report = coalesced(pending.add(message));
            } else if (!insist) {
                return OfferResult.FULL;
            } else if (SlowConsumerRule.blocks(terms.onSlow(), away)
                    && shared.blockedOffers.add(this, message)) {
                return OfferResult.TAKEN;
            } else {
                report = SlowConsumerRule.onFull(pending, message, terms.onSlow(), away, drops());
            }
            start = start || loop.schedule();
        }
        afterUnlock(start, report);
        return OfferResult.TAKEN;
    }

    /* Adds or refuses a guaranteed message; returns whether a drop report is due. */
    private boolean addGuaranteed(
            UnifiedMessage message, PersistentMessages.Write write, StorageOutcomes outcomes) {
        String name = Objects.requireNonNull(pending.persistence()).name();
        boolean report = SlowConsumerRule.beforeGuaranteed(pending, message, drops());
        if (pending.hasRoom(message, true)) {
            outcomes.taken(name, write);
            report |= coalesced(pending.addWritten(message, write.ticket()));
        } else {
            write.ticket().release();
            outcomes.refused(this, name, pending.full(name));
        }
        return report;
    }

    private boolean coalesced(@Nullable UnifiedMessage replaced) {
        return replaced != null && drops().add(replaced, DropReason.COALESCED);
    }

    /** Starts to write a guaranteed message ahead of its dispatch, if this name is persistent. */
    public void save(UnifiedMessage message, StorageOutcomes outcomes) {
        PersistentMessages persistence = persistence();
        if (persistence == null) {
            return;
        }
        if (persistence.repeatsRecovered(message)) {
            outcomes.storedEarlier(this, persistence.name());
            return;
        }
        try {
            outcomes.writing(this, persistence.save(message));
        } catch (MpregException e) {
            outcomes.refused(this, persistence.name(), e);
        }
    }

    /** Offers a message, waiting up to the block time for room. */
    void offerBlocking(UnifiedMessage message) {
        boolean start;
        boolean report = false;
        synchronized (lock) {
            if (!loop.isMine()) {
                lock.await(shared.settings.blockTime(), () -> loop.ended || hasRoom(message));
            }
            if (loop.ended) {
                return;
            }
            if (hasRoom(message)) {
                pending.add(message);
            } else {
                report =
                        SlowConsumerRule.onFull(
                                pending, message, SlowConsumerPolicy.BLOCK, false, drops());
            }
            start = loop.schedule();
        }
        afterUnlock(start, report);
    }

    private boolean hasRoom(UnifiedMessage message) {
        return pending.hasRoom(message, loop.isAway());
    }

    /** Opens the subscription with messages recovered from the store. */
    void restore(List<UnifiedMessage> kept) {
        synchronized (lock) {
            pending.restore(kept);
            loop.open();
        }
    }

    /** Takes over another subscription's pending messages, as far as the terms cover them. */
    void inherit(List<UnifiedMessage> left, SubscriptionTerms wanted) {
        boolean start;
        synchronized (lock) {
            pending.inherit(left, wanted, !loop.isOpening());
            start = loop.schedule();
        }
        afterUnlock(start, false);
    }

    /** Suspends or resumes delivery while older messages may come from another node. */
    public void pause(boolean paused) {
        synchronized (lock) {
            loop.pause(paused);
        }
        if (!paused) {
            wake();
        }
    }

    /** Returns a copy of the pending messages. */
    public List<UnifiedMessage> pending() {
        synchronized (lock) {
            return MovedMessages.list(pending);
        }
    }

    /** Adds the stored messages of another node; returns the number of replayed messages. */
    public int merge(List<UnifiedMessage> moved) {
        synchronized (lock) {
            MovedMessages.merge(pending, moved, terms);
            return pending.replayed();
        }
    }

    // ---- outgoing messages

    /** Returns the approximate heap size of the pending messages. */
    public long bytes() {
        synchronized (lock) {
            return pending.bytes();
        }
    }

    /** Reduces the pending messages to a size in bytes, because the node is short of memory. */
    public void shed(long max) {
        boolean report;
        synchronized (lock) {
            report =
                    pending.bytes() > max
                            && SlowConsumerRule.onMemoryShortage(
                                    pending, max, terms.onSlow(), drops());
        }
        afterUnlock(false, report);
    }

    /** Drops the expired messages of a batch and refunds their credit. */
    void expire(DeliveryBatch batch, ListenerAdapter to) {
        int before = batch.count();
        boolean report;
        synchronized (lock) {
            report = pending.expire(batch, shared.platform.clock().millis(), drops());
        }
        afterUnlock(false, report);
        request(to, before - batch.count());
    }

    /** Removes the events that a listener must not get from a batch, and refunds their credit. */
    void withhold(DeliveryBatch batch, ListenerAdapter to) {
        int before = batch.count();
        synchronized (lock) {
            pending.remove(batch, to::hides);
        }
        request(to, before - batch.count());
    }

    /** Grants credit, if the listener is still the current one. */
    void request(ListenerAdapter by, int messages) {
        boolean start;
        synchronized (lock) {
            loop.allow(loop.listener == by ? messages : 0);
            start = loop.schedule();
        }
        afterUnlock(start, false);
    }

    /** Starts delivery if any message is deliverable. */
    void wake() {
        boolean start;
        synchronized (lock) {
            start = loop.schedule();
        }
        afterUnlock(start, false);
    }

    /* Runs the effects that must happen outside the locks. */
    private void afterUnlock(boolean start, boolean report) {
        if (start) {
            shared.sequencer.defer(loop.starter());
        }
        if (report) {
            shared.sequencer.defer(drops());
        }
    }

    private PendingDrops drops() {
        if (drops == null) {
            drops = new PendingDrops(shared.events, this, lock);
        }
        return drops;
    }

    // ---- listener lifecycle

    /**
     * Starts delivery with these backlog messages, followed by the live ones.
     *
     * @return the number of replayed messages
     */
    int open(List<UnifiedMessage> kept) {
        int replayed;
        boolean start;
        synchronized (lock) {
            pending.join(loop.ended ? List.of() : kept, terms);
            replayed = pending.replayed();
            loop.open();
            start = loop.schedule();
        }
        afterUnlock(start, false);
        return replayed;
    }

    /** Suspends delivery until the next {@link #open}; returns false if that listener has left. */
    boolean hold(ListenerAdapter current) {
        synchronized (lock) {
            if (!isFor(current)) {
                return false;
            }
            loop.hold();
            return true;
        }
    }

    /** Starts delivery with a replay, unless that waits for other nodes. */
    int open(BacklogReplay replay) {
        return replay.isDeferred() ? 0 : open(replay.messages());
    }

    /** Attaches a new listener; returns the number of pending messages, which count as replayed. */
    public int attach(SubscriptionTerms other, ListenerAdapter to) {
        int replayed;
        boolean start;
        synchronized (lock) {
            switchTo(other, to, true, false);
            replayed = pending.replayed();
            start = loop.schedule();
        }
        afterUnlock(start, false);
        return replayed;
    }

    /**
     * Attaches a new listener, which gets nothing before {@link #open}.
     *
     * @param past whether all pending messages count as replayed
     */
    void prepare(SubscriptionTerms other, ListenerAdapter to, boolean past) {
        synchronized (lock) {
            switchTo(other, to, past, true);
        }
    }

    private void switchTo(
            SubscriptionTerms other, ListenerAdapter to, boolean past, boolean waits) {
        pending.applyTerms(other, past);
        id = to.id();
        terms = other;
        tooSlow = null;
        loop.switchTo(to, other.credit(), waits);
    }

    /**
     * Detaches a listener at its owner's request; messages accumulate from now on. Waits for a
     * running call unless the listener takes batches.
     *
     * @return false if it was not the current listener
     */
    public boolean detach(ListenerAdapter from) {
        return detach(from, !from.isBatched(), false);
    }

    /** Detaches a listener like {@link #detach}, for a replacement that is about to attach. */
    public boolean detachForReplacement(ListenerAdapter from) {
        return detach(from, !from.isBatched(), true);
    }

    /** Detaches a listener on the node's decision, and always waits for a running call. */
    public boolean detachAndWait(ListenerAdapter from) {
        return detach(from, true, false);
    }

    private boolean detach(ListenerAdapter from, boolean waits, boolean forAnother) {
        synchronized (lock) {
            if (!isFor(from)) {
                return false;
            }
            loop.leave(forAnother);
            if (waits) {
                awaitQuiet();
            }
            return true;
        }
    }

    /**
     * Ends the subscription if that listener is the current one.
     *
     * @return whether it was
     */
    boolean stop(ListenerAdapter from) {
        synchronized (lock) {
            if (loop.listener != from) {
                return false;
            }
            loop.end();
            return true;
        }
    }

    /**
     * Ends the subscription and waits for a running listener.
     *
     * @return the pending messages
     */
    List<UnifiedMessage> end() {
        synchronized (lock) {
            loop.end();
            awaitQuiet();
            return loop.drain();
        }
    }

    private void awaitQuiet() {
        if (!loop.awaitQuiet(shared.settings.quietTime())) {
            LOG.log(
                    Logger.Level.WARNING,
                    "the listener of subscription ''{0}'' is still running {1} after its end",
                    LogText.of(id),
                    shared.settings.quietTime());
        }
    }

    /** Sets the successor that gets the pending messages when the subscription ends. */
    void handOverTo(Consumer<List<UnifiedMessage>> next) {
        successor = next;
    }

    /** Passes undelivered messages of an ended subscription to its successor, or else its group. */
    void handOver(List<UnifiedMessage> left) {
        if (left.isEmpty()) {
            return;
        }
        Consumer<List<UnifiedMessage>> next = successor;
        if (next != null) {
            next.accept(left);
        } else {
            terms.group().ifPresent(group -> shared.groups.handOver(group, left));
        }
    }

    /** Disconnects the subscriber if its slow-consumer policy says so. */
    @Override
    public void onDropped(DropRun lost) {
        if (!SlowConsumerRule.disconnects(terms.onSlow(), lost.reason())) {
            return;
        }
        synchronized (lock) {
            if (loop.ended || tooSlow != null) {
                return;
            }
            // A persistent name outlives its slow listener.
            loop.ended = !pending.isPersistent();
            tooSlow = Disconnection.failure(shared, lost);
            lock.wake();
        }
        new Disconnection(shared, () -> onDisconnect.accept(this)).run();
    }

    /** Returns the error if the subscriber was disconnected as too slow, or else null. */
    public @Nullable MpregException tooSlow() {
        return tooSlow;
    }

    public SubscriptionView view() {
        SubscriptionOwner owner = owner();
        return new SubscriptionView(
                id,
                terms,
                !isDetached(),
                isPersistent(),
                owner.client(),
                owner.address(),
                owner.user(),
                load(),
                bytes());
    }
}
