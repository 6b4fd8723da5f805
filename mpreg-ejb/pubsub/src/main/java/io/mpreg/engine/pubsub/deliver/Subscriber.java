package io.mpreg.engine.pubsub.deliver;

import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.engine.pubsub.backlog.BacklogReplay;
import io.mpreg.engine.pubsub.buffer.MovedMessages;
import io.mpreg.engine.pubsub.buffer.PendingMessages;
import io.mpreg.engine.pubsub.buffer.SlowConsumerRule;
import io.mpreg.engine.pubsub.event.DropChunk;
import io.mpreg.engine.pubsub.event.PendingDrops;
import io.mpreg.engine.pubsub.event.SubscriptionOwner;
import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.pubsub.spi.SubscriptionView;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.MessageFilter;
import io.mpreg.engine.route.RouteReceiver;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One subscription: accepts messages from publishers and buffers them in order. Listeners come and
 * go in its {@link SubscriberLifecycle}, and its {@link DeliveryLoop} delivers.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Its lock is never held while foreign
 * code runs.
 */
public final class Subscriber implements RouteReceiver, PendingDrops.Source {

    private final ExchangeContext shared;
    private final Consumer<Subscriber> onDisconnect;
    private final SubscriberLock lock;
    private final SubscriberLifecycle lifecycle;
    private final DeliveryLoop loop;

    /** The index in the {@link SubscriberSet}, whose lock guards it. */
    int position = SubscriberSet.ABSENT;

    // Guarded by lock.
    private final PendingMessages pending;
    private @Nullable PendingDrops drops;

    /**
     * Creates a subscription without a listener.
     *
     * @param id the id until a listener attaches
     * @param onDisconnect ends the subscription when it is too slow; called on a worker
     */
    public Subscriber(
            ExchangeContext shared,
            String id,
            SubscriptionTerms terms,
            Consumer<Subscriber> onDisconnect) {
        this.shared = shared;
        this.onDisconnect = onDisconnect;
        this.lock = new SubscriberLock(shared.platform.clock());
        this.pending = new PendingMessages(shared.settings, shared.bufferMemory, terms);
        this.lifecycle = new SubscriberLifecycle(shared, lock, pending, id, terms);
        this.loop = new DeliveryLoop(shared, lifecycle, lock, pending, this);
    }

    /** Creates a subscription with a listener. */
    public Subscriber(
            ExchangeContext shared,
            SubscriptionTerms terms,
            ListenerAdapter to,
            Consumer<Subscriber> onDisconnect) {
        this(shared, to.id(), terms, onDisconnect);
        lifecycle.begin(to);
    }

    @Override
    public InterestKind kind() {
        return InterestKind.SUBSCRIPTION;
    }

    @Override
    public String id() {
        return lifecycle.id();
    }

    @Override
    public Optional<String> remark() {
        List<String> remarks = new ArrayList<>(2);
        terms().filter().remark().ifPresent(remarks::add);
        if (isDetached()) {
            remarks.add("kept until somebody subscribes under the durable name");
        }
        return remarks.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", remarks));
    }

    @Override
    public MessageFilter filter() {
        return terms().filter();
    }

    public SubscriptionTerms terms() {
        return lifecycle.terms();
    }

    public boolean isEnded() {
        return lifecycle.isEnded();
    }

    public boolean isDetached() {
        return lifecycle.listener() == null;
    }

    public @Nullable ListenerAdapter listener() {
        return lifecycle.listener();
    }

    @Override
    public SubscriptionOwner owner() {
        ListenerAdapter to = lifecycle.listener();
        return to == null ? SubscriptionOwner.NOBODY : to.owner();
    }

    public SubscriberLifecycle lifecycle() {
        return lifecycle;
    }

    public boolean wants(UnifiedMessage message) {
        return terms().wants(message);
    }

    /** Returns the number of pending messages, plus one while the listener runs. */
    int load() {
        synchronized (lock) {
            return pending.size() + (lock.isDelivering() ? 1 : 0);
        }
    }

    // ---- incoming messages

    @Override
    public void accept(UnifiedMessage message) {
        take(message);
    }

    /** Accepts a message, and returns whether it was wanted. */
    public boolean take(UnifiedMessage message) {
        boolean wanted = wants(message);
        if (wanted) {
            offer(message, true);
        }
        return wanted;
    }

    /**
     * Offers a message without waiting.
     *
     * @param insist whether the slow-consumer policy applies if the buffer is full
     */
    OfferResult offer(UnifiedMessage message, boolean insist) {
        if (pending.addToChunk(message, shared.sequencer) || loop.addToBypass(message)) {
            return OfferResult.TAKEN;
        }
        boolean start = false;
        boolean report = false;
        synchronized (lock) {
            if (lifecycle.isEnded()) {
                return OfferResult.ENDED;
            }
            boolean away = lifecycle.isAway();
            if (loop.openBypass(message)) {
                start = true;
            } else if (loop.openChunk(message)) {
                start = loop.schedule();
            } else if (pending.hasRoom(message, away)) {
                report = coalesced(pending.add(message));
            } else if (!insist) {
                return OfferResult.FULL;
            } else if (SlowConsumerRule.blocks(terms().onSlow(), away)
                    && shared.blockedOffers.add(() -> offerBlocking(message))) {
                return OfferResult.TAKEN;
            } else {
                report = SlowConsumerRule.onFull(pending, message, terms().onSlow(), away, drops());
            }
            start = start || loop.schedule();
        }
        afterUnlock(start, report);
        return OfferResult.TAKEN;
    }

    private boolean coalesced(@Nullable UnifiedMessage replaced) {
        return replaced != null && drops().add(replaced, DropReason.COALESCED);
    }

    /** Offers a message, waiting up to the block time for room. */
    void offerBlocking(UnifiedMessage message) {
        boolean start;
        boolean report = false;
        synchronized (lock) {
            if (!lock.isCalledByListener()) {
                lock.await(
                        shared.settings.blockTime(), () -> lifecycle.isEnded() || hasRoom(message));
            }
            if (lifecycle.isEnded()) {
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
        return pending.hasRoom(message, lifecycle.isAway());
    }

    /** Takes over another subscription's pending messages, as far as the terms cover them. */
    void inherit(List<UnifiedMessage> left, SubscriptionTerms wanted) {
        synchronized (lock) {
            pending.inherit(left, wanted, !lifecycle.isOpening());
        }
        loop.wake();
    }

    /** Suspends or resumes delivery while older messages may come from another node. */
    public void pause(boolean paused) {
        lifecycle.pause(paused);
        if (!paused) {
            loop.wake();
        }
    }

    /** Returns a copy of the pending messages. */
    public List<UnifiedMessage> pending() {
        synchronized (lock) {
            return pending.messages();
        }
    }

    /** Adds the messages of another node or of a queue; returns the number of replayed messages. */
    public int merge(List<UnifiedMessage> moved) {
        synchronized (lock) {
            MovedMessages.merge(pending, moved, terms());
            return pending.replayed();
        }
    }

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
                                    pending, max, terms().onSlow(), drops());
        }
        afterUnlock(false, report);
    }

    /* Runs the effects that must happen outside the locks. */
    private void afterUnlock(boolean start, boolean report) {
        if (start) {
            loop.startAfterUnlock();
        }
        if (report) {
            shared.sequencer.defer(drops());
        }
    }

    @Override
    public PendingDrops drops() {
        if (drops == null) {
            drops = new PendingDrops(shared.events, this, lock);
        }
        return drops;
    }

    // ---- listeners

    /** Grants credit, if the listener is still the current one. */
    void request(ListenerAdapter by, int messages) {
        loop.request(by, messages);
    }

    /**
     * Starts delivery with these backlog messages, followed by the live ones.
     *
     * @return the number of replayed messages
     */
    int open(List<UnifiedMessage> kept) {
        int replayed = lifecycle.open(kept);
        loop.wake();
        return replayed;
    }

    /** Starts delivery with a replay, unless that waits for other nodes. */
    int open(BacklogReplay replay) {
        return replay.isDeferred() ? 0 : open(replay.messages());
    }

    /** Attaches a new listener; returns the number of pending messages, which count as replayed. */
    public int attach(SubscriptionTerms other, ListenerAdapter to) {
        int replayed = lifecycle.attach(other, to);
        loop.wake();
        return replayed;
    }

    /** Disconnects the subscriber if its slow-consumer policy says so. */
    @Override
    public void onDropped(DropChunk lost) {
        if (SlowConsumerRule.disconnects(terms().onSlow(), lost.reason())
                && lifecycle.disconnect(
                        () ->
                                Disconnection.failure(
                                        shared,
                                        lost.subscription(),
                                        String.valueOf(lost.first().topic()),
                                        lost.first().trackingId().toString()))) {
            new Disconnection(shared, () -> onDisconnect.accept(this)).run();
        }
    }

    public SubscriptionView view() {
        SubscriptionOwner owner = owner();
        return new SubscriptionView(
                id(),
                terms(),
                !isDetached(),
                false,
                owner.client(),
                owner.address(),
                owner.user(),
                load(),
                bytes());
    }
}
