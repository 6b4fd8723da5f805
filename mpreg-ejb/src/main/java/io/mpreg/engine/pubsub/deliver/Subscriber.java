package io.mpreg.engine.pubsub.deliver;

import io.mpreg.api.MpregException;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.engine.log.LogText;
import io.mpreg.engine.pubsub.backlog.BacklogEntry;
import io.mpreg.engine.pubsub.buffer.DeliveryBatch;
import io.mpreg.engine.pubsub.buffer.PendingMessages;
import io.mpreg.engine.pubsub.buffer.PersistentMessages;
import io.mpreg.engine.pubsub.buffer.SlowConsumerRule;
import io.mpreg.engine.pubsub.event.DropRun;
import io.mpreg.engine.pubsub.event.PendingDrops;
import io.mpreg.engine.pubsub.event.SubscriptionOwner;
import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.RouteReceiver;
import io.mpreg.engine.route.UnifiedMessage;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One subscription: takes messages from publishers, keeps them in order within bounds, and has them
 * brought to its listener, one at a time.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Its lock is held for a few instructions
 * at a time and never while foreign code runs.
 */
public final class Subscriber implements RouteReceiver, PendingDrops.Source {

    private static final Logger LOG = System.getLogger(Subscriber.class.getName());

    private final ExchangeContext hub;
    private final Consumer<Subscriber> onDisconnect;
    private final SubscriberLock lock;
    private final DeliveryLoop loop;

    private volatile String id;
    private volatile SubscriptionTerms terms;
    private volatile @Nullable MpregException tooSlow;
    private volatile @Nullable Consumer<List<UnifiedMessage>> successor;

    // Guarded by lock.
    private final PendingMessages pending;
    private @Nullable PendingDrops drops;

    /**
     * @param id its id while nobody listens
     * @param custody keeps the messages beyond the process; null for none
     * @param onDisconnect ends the subscription when it is too slow; called on a worker
     */
    public Subscriber(
            ExchangeContext hub,
            String id,
            SubscriptionTerms terms,
            @Nullable PersistentMessages custody,
            Consumer<Subscriber> onDisconnect) {
        this.hub = hub;
        this.id = id;
        this.terms = terms;
        this.onDisconnect = onDisconnect;
        this.lock = new SubscriberLock(hub.platform.clock());
        this.pending = new PendingMessages(hub.settings, hub.holdings, terms, custody);
        this.loop = new DeliveryLoop(hub, this, lock, pending, terms.credit());
    }

    /** A subscription with a listener. */
    public Subscriber(
            ExchangeContext hub,
            SubscriptionTerms terms,
            ListenerAdapter to,
            @Nullable PersistentMessages custody,
            Consumer<Subscriber> onDisconnect) {
        this(hub, to.id(), terms, custody, onDisconnect);
        loop.outlet = to;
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
        PersistentMessages custody = persistence();
        if (custody != null) {
            remarks.add("kept on disk for durable name '" + custody.name() + "'");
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
        return loop.outlet == null;
    }

    public @Nullable ListenerAdapter listener() {
        return loop.outlet;
    }

    /** Whose it is. */
    @Override
    public SubscriptionOwner owner() {
        ListenerAdapter to = loop.outlet;
        return to == null ? SubscriptionOwner.NOBODY : to.owner();
    }

    /** Whether that is still where messages go. */
    boolean isFor(ListenerAdapter to) {
        return loop.isFor(to);
    }

    public boolean wants(UnifiedMessage message) {
        return terms.wants(message);
    }

    /** How many messages wait or are with the listener. */
    int load() {
        return loop.load();
    }

    /** Who keeps the messages beyond the process; null if nobody does. */
    @Nullable PersistentMessages persistence() {
        synchronized (lock) {
            return pending.persistence();
        }
    }

    /** Whether its messages are kept beyond the process. */
    public boolean isPersistent() {
        return persistence() != null;
    }

    /** Has the messages kept by somebody else from now on; by nobody if there is none. */
    public void persistIn(@Nullable PersistentMessages custody) {
        synchronized (lock) {
            pending.persistIn(custody);
        }
    }

    // ---- messages come

    @Override
    public void accept(UnifiedMessage message) {
        if (wants(message)) {
            offer(message, true);
        }
    }

    /**
     * Takes a message.
     *
     * @param insist whether to drop one as the policy has it where there is no room
     */
    OfferResult offer(UnifiedMessage message, boolean insist) {
        if (loop.addToBypass(message)) {
            return OfferResult.TAKEN;
        }
        boolean start = false;
        boolean tell = false;
        synchronized (lock) {
            if (loop.ended) {
                return OfferResult.ENDED;
            }
            boolean away = loop.isAway();
            StorageOutcomes keeping = pending.isGuaranteed(message) ? hub.keeping() : null;
            PersistentMessages.Write saving = keeping == null ? null : keeping.take(this);
            if (keeping != null && saving != null) {
                tell = addGuaranteed(message, saving, keeping);
            } else if (keeping != null && keeping.skips(this)) {
                return OfferResult.TAKEN;
            } else if (loop.openBypass(message)) {
                start = true;
            } else if (pending.hasRoom(message, away)) {
                tell = coalesced(pending.add(message));
            } else if (!insist) {
                return OfferResult.FULL;
            } else if (SlowConsumerRule.blocks(terms.onSlow(), away)
                    && hub.owed.add(this, message)) {
                return OfferResult.TAKEN;
            } else {
                tell = SlowConsumerRule.onFull(pending, message, terms.onSlow(), away, drops());
            }
            start = start || loop.starts();
        }
        settle(start, tell);
        return OfferResult.TAKEN;
    }

    /* Adds or refuses a guaranteed message; returns whether a drop report is due. */
    private boolean addGuaranteed(
            UnifiedMessage message, PersistentMessages.Write saving, StorageOutcomes keeping) {
        String name = Objects.requireNonNull(pending.persistence()).name();
        boolean tell = SlowConsumerRule.beforeGuaranteed(pending, message, drops());
        if (pending.hasRoom(message, true)) {
            keeping.taken(name, saving);
            tell |= coalesced(pending.addWritten(message, saving.ticket()));
        } else {
            saving.ticket().release();
            keeping.refused(this, name, pending.full(name));
        }
        return tell;
    }

    private boolean coalesced(@Nullable UnifiedMessage replaced) {
        return replaced != null && drops().add(replaced, DropReason.COALESCED);
    }

    /** Brings a message to the store that this one is about to take, if it has a store. */
    public void save(UnifiedMessage message, StorageOutcomes keeping) {
        PersistentMessages custody = persistence();
        if (custody == null) {
            return;
        }
        if (custody.repeatsRecovered(message)) {
            keeping.storedEarlier(this, custody.name());
            return;
        }
        try {
            keeping.saving(this, custody.save(message));
        } catch (MpregException e) {
            keeping.refused(this, custody.name(), e);
        }
    }

    /** Takes a message, waiting a bounded time for room. */
    void offerBlocking(UnifiedMessage message) {
        boolean start;
        boolean tell = false;
        synchronized (lock) {
            if (!loop.isMine()) {
                lock.await(hub.settings.blockTime(), () -> loop.ended || hasRoom(message));
            }
            if (loop.ended) {
                return;
            }
            if (hasRoom(message)) {
                pending.add(message);
            } else {
                tell =
                        SlowConsumerRule.onFull(
                                pending, message, SlowConsumerPolicy.BLOCK, false, drops());
            }
            start = loop.starts();
        }
        settle(start, tell);
    }

    private boolean hasRoom(UnifiedMessage message) {
        return pending.hasRoom(message, loop.isAway());
    }

    /** Begins with messages that were kept before the node stopped. */
    void restore(List<UnifiedMessage> kept) {
        synchronized (lock) {
            pending.restore(kept);
            loop.open();
        }
    }

    /** Takes over what waited for another subscription, as far as these terms want it. */
    void inherit(List<UnifiedMessage> left, SubscriptionTerms wanted) {
        boolean start;
        synchronized (lock) {
            pending.inherit(left, wanted, !loop.isOpening());
            start = loop.starts();
        }
        settle(start, false);
    }

    // ---- messages go

    /** About how much memory the messages take that wait. */
    public long bytes() {
        synchronized (lock) {
            return pending.bytes();
        }
    }

    /** Gives up what waits beyond so many bytes, because the node is short of memory. */
    public void shed(long most) {
        boolean tell;
        synchronized (lock) {
            tell =
                    pending.bytes() > most
                            && SlowConsumerRule.onMemoryShortage(
                                    pending, most, terms.onSlow(), drops());
        }
        settle(false, tell);
    }

    /** Takes out of a batch what waited so long that it is worthless. */
    void expire(DeliveryBatch batch, ListenerAdapter to) {
        int before = batch.count();
        boolean tell;
        synchronized (lock) {
            tell = pending.expire(batch, hub.platform.clock().millis(), drops());
        }
        settle(false, tell);
        request(to, before - batch.count());
    }

    /** Allows a listener more messages, if they still go to it. */
    void request(ListenerAdapter by, int messages) {
        boolean start;
        synchronized (lock) {
            loop.allow(loop.outlet == by ? messages : 0);
            start = loop.starts();
        }
        settle(start, false);
    }

    /** Begins to deliver if there is something to deliver. */
    void wake() {
        boolean start;
        synchronized (lock) {
            start = loop.starts();
        }
        settle(start, false);
    }

    /* What must happen outside the lock. */
    private void settle(boolean start, boolean tell) {
        if (start) {
            hub.sequencer.defer(loop.starter);
        }
        if (tell) {
            hub.sequencer.defer(drops());
        }
    }

    private PendingDrops drops() {
        if (drops == null) {
            drops = new PendingDrops(hub.events, this, lock);
        }
        return drops;
    }

    // ---- listeners come and go

    /**
     * Begins to deliver: first these messages, then what came live in the meantime.
     *
     * @return how many messages come before the live ones
     */
    int open(List<BacklogEntry> kept) {
        int replayed;
        boolean start;
        synchronized (lock) {
            pending.join(kept, terms);
            replayed = pending.replayed();
            loop.open();
            start = loop.starts();
        }
        settle(start, false);
        return replayed;
    }

    /** Gives a subscription that lost its listener a new one; what waits counts as replayed. */
    public int attach(SubscriptionTerms other, ListenerAdapter to) {
        int replayed;
        boolean start;
        synchronized (lock) {
            switchTo(other, to, true, false);
            replayed = pending.replayed();
            start = loop.starts();
        }
        settle(start, false);
        return replayed;
    }

    /**
     * Gives a subscription that lost its listener a new one, which gets nothing before {@link
     * #open}.
     *
     * @param past whether all that waits counts as replayed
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
        loop.turnTo(to, other.credit(), waits);
    }

    /**
     * Takes the listener away at the wish of its owner, and waits until it is quiet, unless it
     * takes whole batches; messages are kept from now on.
     *
     * @return false if that listener was not there
     */
    public boolean detach(ListenerAdapter from) {
        return detach(from, !from.isBatched(), false);
    }

    /** The same, for another listener of the same owner that is about to come. */
    public boolean detachForReplacement(ListenerAdapter from) {
        return detach(from, !from.isBatched(), true);
    }

    /** The same for the sake of another owner. */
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
     * Ends the subscription, if its messages still go to that listener.
     *
     * @return whether they did
     */
    boolean stop(ListenerAdapter from) {
        synchronized (lock) {
            if (loop.outlet != from) {
                return false;
            }
            loop.ended = true;
            lock.wake();
            return true;
        }
    }

    /**
     * Ends the subscription and waits until its listener is quiet.
     *
     * @return what was still waiting
     */
    List<UnifiedMessage> end() {
        synchronized (lock) {
            loop.ended = true;
            lock.wake();
            awaitQuiet();
            return loop.drain();
        }
    }

    private void awaitQuiet() {
        if (!loop.awaitQuiet(hub.settings.quietTime())) {
            LOG.log(
                    Logger.Level.WARNING,
                    "the listener of subscription ''{0}'' is still at work {1} after its end",
                    LogText.of(id),
                    hub.settings.quietTime());
        }
    }

    /** Says who gets what still waits when the subscription ends. */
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
            terms.group().ifPresent(group -> hub.groups.handOver(group, left));
        }
    }

    /** Ends the subscription because it is too slow. */
    @Override
    public void onDropped(DropRun lost) {
        if (!SlowConsumerRule.disconnects(terms.onSlow(), lost.reason())) {
            return;
        }
        synchronized (lock) {
            if (loop.ended || tooSlow != null) {
                return;
            }
            // What is kept for good outlives a slow listener.
            loop.ended = !pending.isPersistent();
            tooSlow = Disconnection.failure(hub, lost);
            lock.wake();
        }
        new Disconnection(hub, () -> onDisconnect.accept(this)).run();
    }

    /** Why it was ended for being too slow; null if it was not. */
    public @Nullable MpregException tooSlow() {
        return tooSlow;
    }
}
