package io.mpreg.engine.queue.state;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.live.QueueTimer;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.time.Deadlines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The consumer groups of a queue, at least one. Guarded by the queue's lock, but for {@link
 * #mask()}.
 */
public final class ConsumerGroups {

    private static final int MAX_GROUPS = Long.SIZE;

    private final boolean byPriority;
    private final boolean singleActive;
    private final @Nullable ConsumerGroup[] byBit = new @Nullable ConsumerGroup[MAX_GROUPS];
    private final List<ConsumerGroup> all = new ArrayList<>(1);
    private volatile long mask;

    public ConsumerGroups(boolean byPriority, boolean singleActive) {
        this.byPriority = byPriority;
        this.singleActive = singleActive;
    }

    /** Everyone who gets a message that is sent now, one bit each. */
    public long mask() {
        return mask;
    }

    public List<ConsumerGroup> all() {
        return all;
    }

    ConsumerGroup at(int bit) {
        ConsumerGroup group = byBit[bit];
        if (group == null) {
            throw new IllegalStateException("there is no group " + bit);
        }
        return group;
    }

    public void add(int bit, @Nullable String name, long now) {
        ConsumerGroup group = new ConsumerGroup(bit, byPriority, name, now);
        byBit[bit] = group;
        all.add(group);
        mask |= 1L << bit;
    }

    void remove(ConsumerGroup group) {
        byBit[group.bit] = null;
        all.remove(group);
        mask &= ~(1L << group.bit);
    }

    /** The groups as they are stored. */
    public List<StoredQueue.StoredGroup> stored() {
        return all.stream()
                .map(g -> new StoredQueue.StoredGroup(g.bit, Optional.ofNullable(g.name)))
                .toList();
    }

    /** The groups that get a message, without those that are done with it. */
    List<ConsumerGroup> receivers(long bits, long finished) {
        if ((bits & mask) == 0) {
            return finished == 0 ? List.of(all.get(0)) : List.of();
        }
        if ((bits & mask) == 1L << all.get(0).bit && finished == 0) {
            return List.of(all.get(0));
        }
        return all.stream().filter(g -> (1L << g.bit & bits & ~finished) != 0).toList();
    }

    /** The group of that name, if there is one. */
    Optional<ConsumerGroup> find(String name) {
        return all.stream().filter(g -> name.equals(g.name)).findFirst();
    }

    /**
     * The group of that name, which is made if need be.
     *
     * @param queue for the message of the exception
     */
    public ConsumerGroup join(String name, String queue, long now, QueueEffects after) {
        Optional<ConsumerGroup> known = find(name);
        if (known.isPresent()) {
            return known.get();
        }
        after.changed = true;
        for (ConsumerGroup group : all) {
            if (group.name == null) {
                group.name = name;
                return group;
            }
        }
        for (int bit = 0; bit < MAX_GROUPS; bit++) {
            if (byBit[bit] == null) {
                add(bit, name, now);
                return at(bit);
            }
        }
        throw MpregLimitException.of(
                "queue '" + queue + "' has " + MAX_GROUPS + " consumer groups, which is the most",
                MAX_GROUPS);
    }

    /**
     * Lets a consumer into a group, if it and those that are there can live with each other.
     *
     * @param queue for the message of the exception
     */
    public void admit(ConsumerGroup group, boolean exclusive, String queue) {
        List<LocalConsumer> there = group.consumers;
        if (!there.isEmpty() && (exclusive || there.get(0).isExclusive())) {
            String who =
                    group.name == null || group.name.isEmpty() ? "" : " of group " + group.name;
            String why =
                    exclusive
                            ? "it has "
                                    + there.size()
                                    + " already, so there can be no exclusive one"
                            : "consumer '" + there.get(0).id() + "' is exclusive";
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "no consumer" + who + " is taken at queue '" + queue + "': " + why,
                    Map.of("queue", queue));
        }
    }

    /** The groups that nobody has consumed for so long that they are given up, if others stay. */
    List<ConsumerGroup> abandoned(long now, long time) {
        List<ConsumerGroup> over = new ArrayList<>(0);
        for (ConsumerGroup group : all) {
            if (group.consumers.isEmpty()
                    && now - group.emptySince >= time
                    && over.size() + 1 < all.size()) {
                over.add(group);
            }
        }
        return over;
    }

    /** When the next group may have to be given up. */
    public long nextEnd(long time) {
        long next = QueueTimer.NEVER;
        for (ConsumerGroup group : all) {
            if (group.consumers.isEmpty() && all.size() > 1) {
                next = Math.min(next, Deadlines.after(group.emptySince, time));
            }
        }
        return next;
    }

    /** Whether a consumer takes part in its group at present. */
    boolean isActive(LocalConsumer consumer) {
        return !singleActive
                || !consumer.group.consumers.isEmpty()
                        && consumer.group.consumers.get(0) == consumer;
    }

    /** The next consumer in turn that has room for a message that cannot wait. */
    public @Nullable LocalConsumer nextWithRoom(ConsumerGroup group) {
        int there = group.consumers.size();
        return group.nextWithRoom(singleActive ? Math.min(1, there) : there);
    }

    /** A consumer has nothing to do. */
    void suspend(LocalConsumer consumer) {
        if (consumer.gone) {
            return;
        }
        if (consumer.credit() <= 0) {
            consumer.activity = LocalConsumer.Activity.STALLED;
            return;
        }
        consumer.activity = LocalConsumer.Activity.IDLE;
        if (isActive(consumer)) {
            consumer.group.idle.addLast(consumer);
        }
    }

    /** A consumer may have settled something. */
    public void credited(LocalConsumer consumer, boolean paused, QueueEffects after) {
        if (consumer.activity != LocalConsumer.Activity.STALLED || consumer.credit() <= 0) {
            return;
        }
        consumer.ready();
        boolean work = consumer.group.line.deliverable() > 0 && isActive(consumer);
        if (!paused && (work || consumer.line.deliverable() > 0)) {
            consumer.activity = LocalConsumer.Activity.BUSY;
            after.wake(consumer);
        } else {
            suspend(consumer);
        }
    }

    /** Wakes that consumer, if it only waits for something to do. */
    public void wake(LocalConsumer consumer, QueueEffects after) {
        if (consumer.activity == LocalConsumer.Activity.IDLE) {
            consumer.group.idle.remove(consumer);
            consumer.activity = LocalConsumer.Activity.BUSY;
            after.wake(consumer);
        }
    }

    /** Wakes a consumer that has something to do although it may have no more to settle. */
    public void wakeStalled(LocalConsumer consumer, QueueEffects after) {
        if (consumer.activity == LocalConsumer.Activity.STALLED) {
            consumer.activity = LocalConsumer.Activity.BUSY;
            after.wake(consumer);
        }
    }
}
