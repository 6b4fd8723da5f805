package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.wire.bin.BlockCodec;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain Lease leases} of a stream. A lease saves the copy and the delivery of each
 * message that is simply acknowledged, and changes no rule:
 *
 * <ul>
 *   <li>It has only messages that the consumer would take now, and in that order. A message that is
 *       delayed, has expired or must wait for its ordering key is <i>left out</i> as a copy.
 *   <li>Before anything but an acknowledgement happens to a message, it is <i>expanded</i> to an
 *       ordinary delivery. That includes another copy's claim to its key, so no copy ever waits for
 *       a lease.
 * </ul>
 *
 * <p>Guarded by the queue's lock.
 */
public final class StreamLeases {

    /** Fewer messages are not worth a read of their own. */
    private static final int MIN_MESSAGES = 4;

    /** A lease ends when it has left out this many messages, and an eighth of all. */
    private static final int MAX_LEFT_OUT = 8;

    /** The leases with open messages, by their deadlines. */
    final SequencedSet<Lease> all = new LinkedHashSet<>();

    private final StreamFeeds feeds;
    private final ConsumerGroups groups;
    private final Deliveries deliveries;
    private final MessageIntake intake;
    private final QueueStep step;
    private final QueueCounters counters;
    private int openMessages;

    /**
     * The read for a lease.
     *
     * @param seenBelow the offset below which a listener may have had the messages before
     */
    public record Offer(StreamFeeds.Load load, long epoch, long seenBelow) {}

    StreamLeases(
            StreamFeeds feeds,
            ConsumerGroups groups,
            Deliveries deliveries,
            MessageIntake intake,
            QueueStep step,
            QueueCounters counters) {
        this.feeds = feeds;
        this.groups = groups;
        this.deliveries = deliveries;
        this.intake = intake;
        this.step = step;
        this.counters = counters;
    }

    /** Returns the number of messages that only leases have. */
    int openMessages() {
        return openMessages;
    }

    // Granting

    /**
     * Begins the load that {@link Dispatcher#take} has asked for, unless it has to be an ordinary
     * one. The caller ends it with {@link #grant}.
     */
    public Optional<Offer> offer(ConsumerState consumer) {
        ConsumerGroup group = consumer.group;
        GroupFeed feed = group.feed;
        if (feed == null
                || group.ready.deliverable() > 0
                || consumer.hasOwnWork()
                || !mayLease(consumer, feed)) {
            return Optional.empty();
        }
        long unloaded = feeds.end - feed.nextToLoad();
        int members = group.consumers.size();
        long share = members == 1 ? unloaded : unloaded / (2L * members);
        int room = Math.min(BlockCodec.MAX_MESSAGES, Math.min(consumer.credit(), feed.room()));
        int count = (int) Math.min(share, room);
        return count < MIN_MESSAGES
                ? Optional.empty()
                : feeds.beginLoad(consumer)
                        .map(load -> new StreamFeeds.Load(group, feed, load.from(), count))
                        .map(load -> new Offer(load, feed.cursor().epoch(), feed.seenBelow()));
    }

    /* Each of these conditions excludes something that needs a copy before its delivery. */
    private boolean mayLease(ConsumerState consumer, GroupFeed feed) {
        long from = feed.nextToLoad();
        return !consumer.gone
                && !intake.isClosed()
                && !groups.isPaused()
                && groups.isActive(consumer)
                && !groups.byPriority
                && deliveries.throttle == null
                && consumer.grant == null
                && consumer.choice == null
                && consumer.unreadable.isEmpty()
                && feed.untold() == 0
                && from >= feed.cursor().untouched()
                && !(feed.mayBeSeen(from) && deliveries.crashes.watchesSeen(consumer));
    }

    /**
     * Ends the load of an offer with a lease of the messages that were read, or of the first ones.
     *
     * @param nanos the monotonic time in nanoseconds
     * @return empty if nothing is leased; the load has had no effect then
     */
    @SuppressWarnings("ReferenceEquality") // the same instance
    public Optional<Lease> grant(
            Offer offer, ConsumerState consumer, BlockHeads block, long nanos) {
        StreamFeeds.Load load = offer.load();
        GroupFeed feed = load.feed();
        feed.endLoad(false);
        boolean stands =
                load.group().feed == feed
                        && feed.nextToLoad() == load.from()
                        && mayLease(consumer, feed);
        BitSet granted = stands ? choose(load, block, consumer.credit()) : new BitSet();
        Optional<Lease> lease =
                granted.isEmpty()
                        ? Optional.empty()
                        : Optional.of(open(load, consumer, block, granted, nanos));
        groups.wakeToLoad(load.group());
        return lease;
    }

    /** Returns the places of the messages that a consumer may have now, and reserves their keys. */
    private BitSet choose(StreamFeeds.Load load, BlockHeads block, int credit) {
        int count = Math.min(block.count(), credit);
        BitSet chosen = new BitSet(count);
        int leftOut = 0;
        for (int place = 0; place < count && leftOut < MAX_LEFT_OUT + place / 8; place++) {
            Optional<String> key = block.head(place).terms().orderingKey();
            if (isDue(load, block, place)
                    && (key.isEmpty() || reserve(load.group(), key.get(), load.from() + place))) {
                chosen.set(place);
            } else {
                leftOut++;
            }
        }
        return chosen;
    }

    private boolean isDue(StreamFeeds.Load load, BlockHeads block, int place) {
        DeliveryTerms terms = block.head(place).terms();
        if (terms.notBefore() == 0 && terms.expiresAt() == DeliveryTerms.NEVER) {
            return true;
        }
        Copy trial =
                intake.streamed(
                        load.group(), load.feed(), load.from() + place, block.head(place), 0);
        return !step.isBeforeItsTime(trial) && !step.hasExpired(trial);
    }

    private static boolean reserve(ConsumerGroup group, String key, long offset) {
        return group.ready.isFree(key) && group.leasedKeys.putIfAbsent(key, offset) == null;
    }

    private Lease open(
            StreamFeeds.Load load,
            ConsumerState consumer,
            BlockHeads block,
            BitSet granted,
            long nanos) {
        int length = granted.length();
        int count = granted.cardinality();
        Lease.Terms terms =
                new Lease.Terms(
                        deliveries.reserveNumbers(length),
                        intake.reserveOrders(length),
                        nanos,
                        Deadlines.after(step.now(), deliveries.ackTimeoutMs()));
        Lease lease = new Lease(consumer, load, block, granted, terms);
        all.add(lease);
        openMessages += count;
        consumer.unsettled += count;
        load.feed().admit(load.from(), length);
        intake.capacity.countStreamed(length);
        counters.delivered(step.now(), count);
        counters.leased += count;
        step.tickBy(lease.deadline);
        for (int at = granted.nextClearBit(0); at < length; at = granted.nextClearBit(at + 1)) {
            intake.acceptLeftOut(copy(lease, at));
        }
        return lease;
    }

    private Copy copy(Lease lease, int place) {
        Copy copy =
                intake.streamed(
                        lease.consumer.group,
                        lease.feed,
                        lease.offset + place,
                        lease.block().head(place),
                        lease.block().size(place));
        copy.order = lease.firstOrder + place;
        return copy;
    }

    // Settling

    /**
     * Acknowledges the messages at some places, as far as only the lease has them. The caller has
     * the cursor stored.
     *
     * @param nanos the monotonic time in nanoseconds
     * @return the places of those messages
     */
    public BitSet acknowledge(Lease lease, BitSet places, long nanos) {
        BitSet settled = (BitSet) places.clone();
        settled.and(lease.open);
        int count = settled.cardinality();
        if (count == 0) {
            return settled;
        }
        for (int from = settled.nextSetBit(0); from >= 0; ) {
            int to = settled.nextClearBit(from);
            leave(lease, from, to);
            lease.feed.closeRange(lease.offset + from, lease.offset + to);
            from = settled.nextSetBit(to);
        }
        ConsumerState consumer = lease.consumer;
        consumer.unsettled -= count;
        consumer.countAcknowledgements(step.now(), count);
        counters.acknowledged(step.now(), nanos, lease.handedAt(), count);
        intake.capacity.countStreamed(-count);
        groups.credited(consumer);
        groups.handOverIfSettled(consumer.group);
        groups.wakeToLoad(consumer.group);
        return settled;
    }

    /** Returns whether messages wait to be loaded for the group of a lease. */
    public boolean hasBacklog(Lease lease) {
        return lease.feed.nextToLoad() < feeds.end;
    }

    /** Takes open messages out of a lease, and frees their keys. */
    private void leave(Lease lease, int from, int to) {
        Map<String, Long> keys = lease.consumer.group.leasedKeys;
        for (int place = from; place < to && !keys.isEmpty(); place++) {
            lease.block().head(place).terms().orderingKey().ifPresent(keys::remove);
        }
        lease.open.clear(from, to);
        openMessages -= to - from;
        if (lease.open.isEmpty()) {
            all.remove(lease);
        }
    }

    // Expanding

    /**
     * Returns a message as an ordinary delivery, which may be settled; null if the lease has left
     * it out or has settled it itself.
     */
    public @Nullable DeliveryState expand(Lease lease, int place) {
        @Nullable DeliveryState[] singles = lease.singles;
        if (lease.open.get(place)) {
            if (singles == null) {
                singles = new DeliveryState[lease.block().count()];
                lease.singles = singles;
            }
            leave(lease, place, place + 1);
            counters.expanded++;
            singles[place] = deliveries.adopt(lease, place, copy(lease, place));
        }
        return singles == null ? null : singles[place];
    }

    /** Expands all open messages of some leases. */
    void expand(Predicate<Lease> wanted) {
        for (Lease lease : all.stream().filter(wanted).toList()) {
            for (int at = lease.open.nextSetBit(0); at >= 0; at = lease.open.nextSetBit(at + 1)) {
                expand(lease, at);
            }
        }
    }

    /** Expands the message of a group that has an ordering key, if a lease has one. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    void expandHolder(ConsumerGroup group, String key) {
        Long offset = group.leasedKeys.get(key);
        if (offset == null) {
            return;
        }
        // The leases of a group have rising offsets.
        for (Lease lease : all.reversed()) {
            if (lease.consumer.group == group && lease.offset <= offset) {
                expand(lease, (int) (offset - lease.offset));
                return;
            }
        }
    }

    /** Returns the earliest deadline of a lease. */
    long nextDeadline() {
        return all.isEmpty() ? Deadlines.NEVER : all.getFirst().deadline;
    }
}
