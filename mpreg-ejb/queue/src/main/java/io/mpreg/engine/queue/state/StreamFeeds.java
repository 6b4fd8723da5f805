package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.state.Copy.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The passage of a stream's messages through the windows of its groups. A loaded message is a
 * {@link Copy.Streamed}, which lives as any copy, unless it is in a {@link Lease}. Guarded by the
 * queue's lock.
 *
 * <p>The bounds of the retained messages are an input of a step, like the time. They are all that
 * the state machine asks of the store, which has them in memory.
 */
public final class StreamFeeds {

    /** The time for which a group without consumers keeps its window, in milliseconds. */
    private static final long IDLE_MS = 1_000;

    final StreamStore store;

    private final BooleanSupplier mayWiden;

    /** The offset behind the last message that the groups may load. */
    long end;

    private final CopyLifecycle copies;
    private final ConsumerGroups groups;
    private final Deliveries deliveries;
    private final MessageIntake intake;
    private final QueueStep step;
    private final QueueCounters counters;
    private final StreamLeases leases;
    private long first;
    private int imports;

    /** The number of dead letters that were here before the first copy died; -1 until then. */
    private long inheritedLetters = -1;

    // The offset and send time of the oldest message that any group has yet to load. The
    // retention's tick refreshes them, for the age of the backlog. The offset is -1 if unknown.
    private long oldestOffset = -1;
    private long oldestSentAt;

    /** A read that a consumer's thread makes for its group. */
    public record Load(ConsumerGroup group, GroupFeed feed, long from, int count) {}

    StreamFeeds(
            CopyLifecycle copies,
            ConsumerGroups groups,
            Deliveries deliveries,
            MessageIntake intake,
            QueueStep step,
            QueueCounters counters,
            StreamStore store) {
        this.mayWiden = deliveries.memory::isAmple;
        this.store = store;
        this.copies = copies;
        this.groups = groups;
        this.deliveries = deliveries;
        this.intake = intake;
        this.step = step;
        this.counters = counters;
        this.leases = new StreamLeases(this, groups, deliveries, intake, step, counters);
        copies.leases = leases;
    }

    public StreamLeases leases() {
        return leases;
    }

    // Following the first and next offset of the stream's log

    /**
     * Counts an appended message, and makes it available to every group. An idle consumer is woken
     * for it only in a group that had nothing to load before.
     */
    public void appended(long offset) {
        counters.sent(step.now());
        extendTo(offset + 1);
    }

    private void extendTo(long offset) {
        if (offset <= end) {
            return;
        }
        end = offset;
        List<ConsumerGroup> all = groups.all();
        for (int i = 0; i < all.size(); i++) {
            ConsumerGroup group = all.get(i);
            if (group.feed != null) {
                boolean couldLoad = !group.mayHaveIdle() || group.feed.canLoad();
                group.feed.extendTo(end);
                // One consumer loads messages for its whole group. Wake one only if the group had
                // nothing to load before, so that a batch of appends causes a single wake-up.
                if (!couldLoad) {
                    groups.wakeToLoad(group);
                }
            }
        }
    }

    /** Takes the store's bounds. The groups that the retention has overtaken go on at the first. */
    public void refresh() {
        first = store.first();
        extendTo(store.next());
        for (ConsumerGroup group : groups.all()) {
            GroupFeed feed = group.feed;
            if (feed == null || feed.cursor().lowest() >= first) {
                continue;
            }
            for (Copy.Streamed copy : waiting(group)) {
                if (copy.offset() < first) {
                    miss(copy);
                }
            }
            countMissed(group, feed, feed.missUpTo(first));
        }
    }

    /**
     * Does the periodic work, and returns whether a group needs it again soon. A group without
     * consumers gives up its window, so that it costs no heap.
     */
    public boolean tick() {
        refresh();
        boolean busy = false;
        for (ConsumerGroup group : groups.all()) {
            GroupFeed feed = group.feed;
            if (feed == null) {
                continue;
            }
            if (feed.canUnload()
                    && group.consumers.isEmpty()
                    && step.now() - group.emptySince >= IDLE_MS
                    && deliveries.of(group).isEmpty()) {
                dropWaiting(group);
                feed.unload();
            }
            feed.resize(mayWiden);
            feed.resume();
            groups.wakeToLoad(group);
            busy |= feed.isBusy();
        }
        if (busy) {
            step.effects().storeCursors();
        }
        return busy;
    }

    // Loading

    /**
     * Stops loading until {@link #endImport}, while a merge appends the messages of another part of
     * this stream. A group may have settled some of them there, and must not get those again.
     */
    public void beginImport() {
        imports++;
    }

    public void endImport() {
        imports--;
        tick();
    }

    /** Begins the load that {@link Dispatcher#take} has asked for, unless it is no longer due. */
    public Optional<Load> beginLoad(ConsumerState consumer) {
        GroupFeed feed = consumer.group.feed;
        if (feed == null) {
            return Optional.empty();
        }
        feed.resize(mayWiden);
        // Loading pauses while a merge appends the messages of another part of this stream (see
        // beginImport). It also pauses once the group's dead letters reach twice their limit. An
        // ordinary queue bounds its dead letters by refusing sends. That is not enough for a
        // stream, whose retained messages could still fail and add more.
        if (imports > 0 || copies.dead.isTwiceTheLimit(consumer.group)) {
            feed.rest();
        }
        return !feed.canLoad()
                ? Optional.empty()
                : Optional.of(new Load(consumer.group, feed, feed.nextToLoad(), feed.beginLoad()));
    }

    /**
     * Adds the messages of a load to the window, unless a seek has come between.
     *
     * @param next the offset at which the read ended; the messages that it lacks are lost
     */
    public void loaded(Load load, List<LoadedMessage> messages, long next) {
        ConsumerGroup group = load.group;
        GroupFeed feed = load.feed;
        feed.endLoad(false);
        if (group.feed != feed || intake.isClosed()) {
            return;
        }
        int before = feed.window();
        for (int i = 0; i < messages.size(); i++) {
            LoadedMessage message = messages.get(i);
            if (message.offset() > feed.nextToLoad()) {
                if (feed.window() > before) {
                    // The stream has lost the offsets before this message. Consumers learn of a gap
                    // with a delivery, which should be the first one after the gap. This load has
                    // already added earlier messages, so leave the gap to the next load.
                    break;
                }
                countMissed(group, feed, feed.missUpTo(message.offset()));
            }
            if (message.offset() == feed.nextToLoad()) {
                feed.admit(message.offset());
                intake.acceptStreamed(group, feed, message);
            }
        }
        if (feed.window() == before) {
            countMissed(group, feed, feed.missUpTo(next));
        }
        groups.wakeToLoad(group);
    }

    /** Ends a load that has failed. The group tries again at the next tick. */
    public void loadFailed(Load load) {
        load.feed.endLoad(true);
    }

    // Lost messages

    /** Ends a delivery whose message is no longer in the stream, and counts it as missed. */
    public void lost(DeliveryState delivery) {
        if (delivery.copy() instanceof Copy.Streamed copy && deliveries.settle(delivery)) {
            miss(copy);
        }
    }

    private void miss(Copy.Streamed copy) {
        deliveries.reportExpiry(copy, "retention");
        copies.fire(copy, Event.DROP);
        copy.feed.miss(copy.offset(), copy.missed());
        countMissed(groups.at(copy.group), copy.feed, 1);
    }

    private void countMissed(ConsumerGroup group, GroupFeed feed, long count) {
        if (count == 0 || group.feed != feed) {
            return;
        }
        step.effects().storeCursors();
        groups.wakeToLoad(group);
        if (group.name != null) {
            // A group without consumers misses messages each time the retention trims the stream.
            // To avoid a flood of warnings, warn the first time on this node, and again only after
            // consumers have settled the deliveries that told them of all earlier losses.
            if (feed.untold() == count || group.missedHere == 0) {
                step.effects().stream().report(group.name);
            }
            group.missedHere += count;
        }
    }

    // Dead letters

    /** Returns the dead letters that an earlier start or owner may have stored for a dying copy. */
    public List<Long> earlierLetters(DyingCopy dying) {
        if (inheritedLetters < 0) {
            inheritedLetters = copies.dead.nextNumber();
        }
        return copies.dead.before(inheritedLetters, dying.group().bit, dying.copy().id());
    }

    /** Lists the stored message of a dying copy as a dead letter, unless its group is deleted. */
    public void bury(DyingCopy dying, long ref, StoredMessage letter) {
        if (groups.all().contains(dying.group()) && !intake.isClosed()) {
            intake.acceptDead(ref, letter, dying.group().bit, dying.cause());
        } else {
            step.effects().finish(ref, List.of());
        }
    }

    /**
     * Closes the offset of a dying copy.
     *
     * @param lettered false if the message was no longer in the stream, so that it is missed
     */
    public void died(DyingCopy dying, boolean lettered) {
        Copy.Streamed copy = dying.copy();
        copy.feed.addDying(-1);
        if (lettered) {
            copy.feed.close(copy.offset(), copy.missed());
            step.effects().storeCursors();
            groups.wakeToLoad(dying.group());
        } else {
            copy.feed.miss(copy.offset(), copy.missed());
            countMissed(dying.group(), copy.feed, 1);
        }
    }

    // Whole windows

    /** Gives a group another feed, or none. The deliveries of the old one count as settled. */
    void replace(ConsumerGroup group, @Nullable GroupFeed feed) {
        for (DeliveryState delivery : deliveries.of(group)) {
            if (delivery.copy() instanceof Copy.Streamed && deliveries.settle(delivery)) {
                copies.fire(delivery.copy(), Event.DROP);
            }
        }
        dropWaiting(group);
        group.feed = feed;
    }

    private void dropWaiting(ConsumerGroup group) {
        List<Copy.Streamed> waiting = waiting(group);
        waiting.forEach(copy -> copies.fire(copy, Event.DROP));
        if (!waiting.isEmpty()) {
            group.ready.removeEnded();
        }
    }

    private List<Copy.Streamed> waiting(ConsumerGroup group) {
        List<Copy.Streamed> streamed = new ArrayList<>();
        if (group.feed != null && group.feed.window() > 0) {
            for (Copy copy : copies.waiting(group)) {
                if (copy instanceof Copy.Streamed one) {
                    streamed.add(one);
                }
            }
        }
        return streamed;
    }

    // The age of the backlog

    /** Returns the offset of the oldest message that a group has yet to load; else -1. */
    private long oldestUnloaded() {
        long oldest = Long.MAX_VALUE;
        for (ConsumerGroup group : groups.all()) {
            if (group.feed != null && group.name != null) {
                oldest = Math.min(oldest, Math.max(first, group.feed.nextToLoad()));
            }
        }
        return oldest < end ? oldest : -1;
    }

    /** Forgets an outdated send time, and returns the offset to read one from; else -1. */
    public long undated() {
        long oldest = oldestUnloaded();
        if (oldest == oldestOffset) {
            return -1;
        }
        oldestOffset = -1;
        return oldest;
    }

    /** Sets the send time of the oldest message that a group has yet to load. */
    public void dated(long offset, long sentAt) {
        oldestOffset = offset;
        oldestSentAt = sentAt;
    }

    /** Returns the age of the oldest message that a group has yet to load, as of the last tick. */
    long oldestAge() {
        boolean known = oldestOffset >= 0 && oldestUnloaded() == oldestOffset;
        return known ? Math.max(0, step.millis() - oldestSentAt) : 0;
    }
}
