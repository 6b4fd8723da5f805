package io.mpreg.engine.queue.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Consumers that share one copy of each message. A new queue has an unnamed group, which its first
 * consumer names. Guarded by the queue's lock.
 */
public final class ConsumerGroup {

    final int bit;
    final boolean byPriority;
    final ReadyCopies ready;
    final List<ConsumerState> consumers = new ArrayList<>(1);

    /** The consumers that skip nothing, have credit and wait for a message. */
    final ArrayDeque<ConsumerState> idle = new ArrayDeque<>(1);

    /** The ordering keys that {@link StreamLeases} hold, each with the offset of its message. */
    final Map<String, Long> leasedKeys = new HashMap<>(0);

    /** The deliveries that {@link Crashes} has watched since the queue was taken over. */
    int watched;

    /** The number of consumers that pull. */
    int pulling;

    /** The number of consumers that skip copies. */
    int skipping;

    /**
     * The standby that becomes the single active consumer once the present one has settled its
     * deliveries. Neither takes a copy of the group meanwhile.
     */
    @Nullable ConsumerState successor;

    @Nullable String name;

    /** The monotonic time at which the last consumer left. */
    long emptySince;

    /** True if an application declares the group, so that no default time removes it. */
    boolean declared;

    /** True if the group misses messages in a full queue whenever it has no consumer. */
    boolean orphan;

    // As in GroupAttendance.
    boolean visited;
    long missedAsOrphan;

    /**
     * The group's way through a stream; null in an ordinary queue, and before the first position.
     *
     * <p>The queue's lock guards it. It is volatile so that each branch reads it anew: the
     * optimising compiler of OpenJDK 17.0.15 can merge the reads of two branches, use the feed
     * ahead of their null checks, and crash the JVM.
     */
    volatile @Nullable GroupFeed feed;

    /**
     * True while the definition must not name a stream's group, because its cursor is not stored.
     */
    boolean unlisted;

    /** The messages that the group has missed since this node began to serve the stream. */
    long missedHere;

    private int turn;

    ConsumerGroup(
            int bit, boolean byPriority, boolean ordersByKey, @Nullable String name, long now) {
        this.bit = bit;
        this.byPriority = byPriority;
        this.ready = new ReadyCopies(byPriority, ordersByKey);
        this.name = name;
        this.emptySince = now;
    }

    /** Returns whether a consumer would find a copy to take, or messages to load. */
    boolean hasWork() {
        return ready.deliverable() > 0 || (feed != null && feed.canLoad());
    }

    /** Returns whether a consumer may be waiting for a message. */
    boolean mayHaveIdle() {
        return !idle.isEmpty() || skipping > 0;
    }

    /**
     * Chooses a standby that has yet to try one of these messages, if the single active consumer
     * can decode none of them or is paused. Returns whether it has chosen one.
     */
    boolean chooseSuccessor(Set<Long> unreadable) {
        if (successor != null || consumers.size() < 2) {
            return false;
        }
        ConsumerState active = consumers.get(0);
        if (!active.paused && !active.unreadable.containsAll(unreadable)) {
            return false;
        }
        String selector = active.options.selector().text();
        for (ConsumerState other : consumers) {
            if (!other.paused
                    && (active.paused || !other.unreadable.containsAll(unreadable))
                    && other.options.selector().text().equals(selector)) {
                successor = other;
                idle.remove(active);
                if (active.keys != null) {
                    ready.disown(active.keys);
                }
                return true;
            }
        }
        return false;
    }

    /** Ranks the successor first and returns it, once the active consumer has no delivery. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    @Nullable ConsumerState promoteSuccessor() {
        ConsumerState next = successor;
        if (next == null || consumers.get(0).unsettled > 0) {
            return null;
        }
        successor = null;
        while (consumers.get(0) != next) {
            ConsumerState passed = consumers.remove(0);
            passed.rank = consumers.get(consumers.size() - 1).rank;
            consumers.add(passed);
        }
        return next;
    }

    /** Marks the next idle consumer as busy and returns it. */
    @Nullable ConsumerState nextIdle() {
        ConsumerState consumer = idle.pollFirst();
        if (consumer != null) {
            consumer.activity = ConsumerState.Activity.BUSY;
        }
        return consumer;
    }

    /**
     * Returns the next consumer, round robin, that can take a FIRE_AND_FORGET message.
     *
     * @param active the number of active consumers
     * @param selected the consumers with a selector that the message matches
     */
    @Nullable ConsumerState nextForUrgent(int active, Set<ConsumerState> selected) {
        for (int i = 0; i < active; i++) {
            turn = (turn + 1) % active;
            ConsumerState consumer = consumers.get(turn);
            if (consumer.acceptsUrgent()
                    && (!consumer.options.selects() || selected.contains(consumer))) {
                return consumer;
            }
        }
        return null;
    }

    /** Returns the group's bit among the receivers of a message. */
    public long mask() {
        return 1L << bit;
    }
}
