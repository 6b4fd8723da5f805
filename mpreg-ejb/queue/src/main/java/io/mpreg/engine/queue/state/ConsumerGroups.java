package io.mpreg.engine.queue.state;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.spi.DistantConsumer;
import io.mpreg.engine.queue.spi.BrowsePosition;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.state.ConsumerState.Seat;
import io.mpreg.engine.time.Deadlines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The consumer groups of a queue, at least one, and the rules for waking their consumers. Guarded
 * by the queue's lock, except for {@link #mask()}, {@link #orphans()}, {@link #selecting()} and
 * {@link #isPulled()}.
 */
public final class ConsumerGroups {

    private static final int MAX_GROUPS = Long.SIZE;

    private final String queue;
    private final QueueStep step;
    final boolean byPriority;
    final ConsumerRanks ranks;
    private final boolean singleActive;
    private final boolean ordersByKey;
    private final long maxUnreadable;
    private final @Nullable ConsumerGroup[] byBit = new @Nullable ConsumerGroup[MAX_GROUPS];
    private final List<ConsumerGroup> all = new ArrayList<>(1);
    private volatile long mask;
    private volatile long orphans;
    private volatile List<ConsumerState> selecting = List.of();
    private volatile boolean pulled;
    private boolean paused;
    private boolean stream;

    ConsumerGroups(StoredQueue queue, QueueStep step, long maxUnreadable, long now) {
        this.queue = queue.name();
        this.maxUnreadable = maxUnreadable;
        this.step = step;
        this.ranks = new ConsumerRanks(queue.name());
        this.byPriority = queue.settings().type() == QueueType.PRIORITY;
        this.singleActive = queue.settings().singleActive();
        this.ordersByKey = queue.subscription().map(QueueSubscription::ofFunction).orElse(true);
        this.paused = queue.paused();
        for (StoredQueue.StoredGroup group : queue.groups()) {
            add(group.bit(), group.name().orElse(null), now);
        }
    }

    /** Returns the current groups, one bit each. */
    public long mask() {
        return mask;
    }

    /** Returns the groups that miss messages while the queue is full, one bit each. */
    public long orphans() {
        return orphans;
    }

    /** Marks the declared groups and the orphans. */
    void mark(Predicate<String> isDeclared, Predicate<String> isOrphan) {
        long found = 0;
        for (ConsumerGroup group : all) {
            String name = group.name;
            if (name != null) {
                group.declared = isDeclared.test(name);
                group.orphan = !stream && isOrphan.test(name);
                found |= group.consumers.isEmpty() && group.orphan ? group.mask() : 0;
            }
        }
        orphans = found;
    }

    /** Counts a new message for the groups that it has left out as orphans. */
    void countMissed(long receivers) {
        long missing = receivers == 0 ? mask : orphans & ~receivers;
        for (long rest = missing; rest != 0; rest &= rest - 1) {
            at(Long.numberOfTrailingZeros(rest)).missedAsOrphan++;
        }
    }

    /**
     * Reads the use of the groups. A stream has none to report, because its groups take no room.
     */
    public List<GroupAttendance> takeAttendance() {
        List<GroupAttendance> read = new ArrayList<>();
        for (ConsumerGroup group : all) {
            read.add(
                    new GroupAttendance(
                            Objects.requireNonNullElse(group.name, ""),
                            group.consumers.isEmpty()
                                    ? OptionalLong.of(step.now() - group.emptySince)
                                    : OptionalLong.empty(),
                            group.visited,
                            group.missedAsOrphan));
            group.visited = false;
            group.missedAsOrphan = 0;
        }
        return stream ? List.of() : read;
    }

    /** Returns the attached consumers that have a selector. */
    public List<ConsumerState> selecting() {
        return selecting;
    }

    /** Returns whether a pull consumer is attached. */
    public boolean isPulled() {
        return pulled;
    }

    /**
     * Returns the groups for which a FIRE_AND_FORGET message is stored, one bit each: all with a
     * consumer for it if one of these pulls, and otherwise none.
     *
     * @param selected the consumers with a selector that the message matches
     */
    public long keepers(Set<ConsumerState> selected) {
        long wanting = 0;
        boolean pulls = false;
        for (ConsumerGroup group : all) {
            for (ConsumerState consumer : group.consumers) {
                if (!consumer.options.selects() || selected.contains(consumer)) {
                    wanting |= group.mask();
                    pulls |= consumer.grant != null;
                }
            }
        }
        return pulls ? wanting : 0;
    }

    List<ConsumerGroup> all() {
        return all;
    }

    ConsumerGroup at(int bit) {
        ConsumerGroup group = byBit[bit];
        if (group == null) {
            throw new IllegalStateException("there is no group " + bit);
        }
        return group;
    }

    void add(int bit, @Nullable String name, long now) {
        ConsumerGroup group = new ConsumerGroup(bit, byPriority, ordersByKey, name, now);
        byBit[bit] = group;
        all.add(group);
        mask |= 1L << bit;
    }

    void remove(ConsumerGroup group) {
        byBit[group.bit] = null;
        all.remove(group);
        mask &= ~(1L << group.bit);
        orphans = orphans & mask;
    }

    public List<StoredQueue.StoredGroup> stored() {
        return all.stream()
                .map(
                        g ->
                                new StoredQueue.StoredGroup(
                                        g.bit, Optional.ofNullable(g.unlisted ? null : g.name)))
                .toList();
    }

    /**
     * Returns the bits of the groups that still need a message. The first group inherits an
     * untouched message whose groups are all gone.
     */
    long receivers(long bits, long finished) {
        // If all consumer groups of a message were deleted and none had finished it, the first
        // remaining group gets it. The exception is a stream's record that never had a group (bits
        // == 0): it is a dead letter whose write was interrupted, and nobody gets it.
        if ((bits & mask) == 0 && !(stream && bits == 0)) {
            return finished == 0 ? 1L << all.get(0).bit : 0;
        }
        return bits & mask & ~finished;
    }

    Optional<ConsumerGroup> find(String name) {
        return all.stream().filter(g -> name.equals(g.name)).findFirst();
    }

    /** Returns the named group, creating it if necessary. */
    public ConsumerGroup join(String name) {
        Optional<ConsumerGroup> known = find(name);
        if (known.isPresent()) {
            return known.get();
        }
        ConsumerGroup group = create(name);
        feedFromZero(group);
        step.effects().saveQueue();
        return group;
    }

    /** Returns the named group of a stream. A new one stays out of the definition for now. */
    ConsumerGroup reserve(String name) {
        Optional<ConsumerGroup> known = find(name);
        ConsumerGroup group = known.orElseGet(() -> create(name));
        group.unlisted |= known.isEmpty();
        return group;
    }

    Optional<ConsumerGroup> unnamed() {
        return all.stream().filter(g -> g.name == null).findFirst();
    }

    boolean isStream() {
        return stream;
    }

    /** Makes these the groups of a stream, which never expire. */
    void beginStream() {
        stream = true;
        all.forEach(this::feedFromZero);
    }

    private void feedFromZero(ConsumerGroup group) {
        if (stream && group.name != null && group.feed == null) {
            group.feed = GroupFeed.withoutCursor(group.name);
        }
    }

    private ConsumerGroup create(String name) {
        Optional<ConsumerGroup> first = unnamed();
        if (first.isPresent()) {
            first.get().name = name;
            return first.get();
        }
        for (int bit = 0; bit < MAX_GROUPS; bit++) {
            if (byBit[bit] == null) {
                add(bit, name, step.now());
                return at(bit);
            }
        }
        throw MpregLimitException.of(
                "queue '" + queue + "' has " + MAX_GROUPS + " consumer groups, which is the limit",
                MAX_GROUPS);
    }

    /** Refuses a new consumer if it or an attached one is exclusive. */
    private void admit(ConsumerGroup group, List<ConsumerState> there, boolean exclusive) {
        if (!there.isEmpty() && (exclusive || there.get(0).exclusive)) {
            String who =
                    group.name == null || group.name.isEmpty() ? "" : " of group " + group.name;
            String why =
                    exclusive
                            ? "it has "
                                    + there.size()
                                    + " already, so there can be no exclusive one"
                            : "consumer '" + there.get(0).name.plainId() + "' is exclusive";
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "no consumer" + who + " can attach to queue '" + queue + "': " + why,
                    Map.of("queue", queue));
        }
    }

    /** Returns the groups that have had no consumer for the given time. */
    List<ConsumerGroup> abandoned(long now, long time) {
        List<ConsumerGroup> over = new ArrayList<>(0);
        for (ConsumerGroup group : all) {
            if (!stream && group.consumers.isEmpty() && now - group.emptySince >= time) {
                over.add(group);
            }
        }
        return over;
    }

    /** Returns the earliest time at which a group may count as abandoned. */
    long nextEnd(long time) {
        long next = Deadlines.NEVER;
        for (ConsumerGroup group : all) {
            if (!stream && group.consumers.isEmpty() && all.size() > 1) {
                next = Math.min(next, Deadlines.after(group.emptySince, time));
            }
        }
        return next;
    }

    /** Returns whether the single-active rule lets a consumer take the group's copies. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    boolean isActive(ConsumerState consumer) {
        return !singleActive
                || (!consumer.provisional
                        && consumer.group.successor == null
                        && !consumer.group.consumers.isEmpty()
                        && consumer.group.consumers.get(0) == consumer);
    }

    /** Returns whether a consumer that finds no copy cannot know yet that none waits for it. */
    boolean isUndecided(ConsumerState consumer) {
        GroupFeed feed = consumer.group.feed;
        return !paused
                && ((singleActive && consumer.provisional)
                        || (feed != null && feed.isPending() && isActive(consumer)));
    }

    /** Returns the next active consumer that can take a FIRE_AND_FORGET message. */
    @Nullable ConsumerState nextForUrgent(ConsumerGroup group, Set<ConsumerState> selected) {
        int there = group.consumers.size();
        if (paused || there == 0 || (singleActive && group.consumers.get(0).provisional)) {
            return null;
        }
        return group.nextForUrgent(singleActive ? 1 : there, selected);
    }

    /** Makes a consumer wait for a message or for credit. */
    void suspend(ConsumerState consumer) {
        if (consumer.gone) {
            return;
        }
        if (consumer.credit() <= 0) {
            consumer.activity = ConsumerState.Activity.STALLED;
            return;
        }
        consumer.activity = ConsumerState.Activity.IDLE;
        // Each new copy wakes one idle consumer. A consumer with a selector, or with messages that
        // it could not decode, might skip that copy and leave it undelivered. So such a consumer
        // stays off the idle list, and is woken for every copy instead.
        if (isActive(consumer) && !consumer.skips) {
            consumer.group.idle.addLast(consumer);
        }
    }

    /** Resumes a stalled consumer if it has credit again. */
    void credited(ConsumerState consumer) {
        if (consumer.activity != ConsumerState.Activity.STALLED || consumer.credit() <= 0) {
            return;
        }
        consumer.markAvailable(step.now());
        boolean work = consumer.group.hasWork() && isActive(consumer);
        if (!paused && (work || consumer.hasOwnWork())) {
            consumer.activity = ConsumerState.Activity.BUSY;
            step.effects().wake(consumer);
        } else {
            suspend(consumer);
        }
    }

    /** Wakes a consumer if it is idle. */
    void wake(ConsumerState consumer) {
        if (consumer.activity == ConsumerState.Activity.IDLE) {
            if (!consumer.skips) {
                consumer.group.idle.remove(consumer);
            }
            consumer.activity = ConsumerState.Activity.BUSY;
            step.effects().wake(consumer);
        }
    }

    /** Wakes a stalled consumer for a message that needs no credit. */
    void wakeStalled(ConsumerState consumer) {
        if (consumer.activity == ConsumerState.Activity.STALLED) {
            consumer.activity = ConsumerState.Activity.BUSY;
            step.effects().wake(consumer);
        }
    }

    void wakeOne(ConsumerGroup group) {
        ConsumerState idle = paused ? null : group.nextIdle();
        if (idle != null) {
            step.effects().wake(idle);
        }
    }

    /**
     * Wakes an idle consumer if its group can load messages from the stream, and the pull consumers
     * that may have waited for the end of a load.
     */
    void wakeToLoad(ConsumerGroup group) {
        if (group.feed != null && group.mayHaveIdle() && group.feed.canLoad()) {
            wakeOne(group);
            for (int i = 0; group.skipping > 0 && !paused && i < group.consumers.size(); i++) {
                ConsumerState consumer = group.consumers.get(i);
                if (consumer.skips && isActive(consumer)) {
                    wake(consumer);
                }
            }
        }
        if (group.feed != null && group.pulling > 0) {
            group.consumers.stream().filter(ConsumerState::isDraining).forEach(this::wake);
        }
    }

    /** Wakes one idle consumer for each deliverable copy of a group, and one to load more. */
    void wakeAll(ConsumerGroup group) {
        for (int i = Math.min(group.ready.deliverable(), group.idle.size()); i > 0; i--) {
            wakeOne(group);
        }
        wakeToLoad(group);
    }

    private void wakeAll() {
        for (ConsumerGroup group : all) {
            wakeAll(group);
            for (ConsumerState consumer : group.consumers) {
                if (consumer.hasOwnWork() || (consumer.skips && group.hasWork())) {
                    wake(consumer);
                }
            }
        }
    }

    /** Joins a group, and throws if a new consumer could not take the place of {@code replaced}. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    public void admitReplacement(String name, boolean exclusive, ConsumerState replaced) {
        // join() creates a missing consumer group. On a stream, a new group needs a start position,
        // which is not known here, so only an existing group is checked.
        Optional<ConsumerGroup> joined = stream ? find(name) : Optional.of(join(name));
        joined.ifPresent(
                group ->
                        admit(
                                group,
                                group.consumers.stream()
                                        .filter(other -> other != replaced)
                                        .toList(),
                                exclusive));
    }

    /** Ranks a consumer, or throws if it is new and has to wait for the roll call. */
    void seat(ConsumerState consumer, Seat seat) {
        ConsumerRanks.Place place = ranks.next(seat.rank(), seat.heldMillis(), step.now());
        consumer.rank = place.rank();
        consumer.since = place.since();
        consumer.provisional = place.provisional();
    }

    /** Adds a consumer that has its rank. */
    void attach(ConsumerState consumer) {
        List<ConsumerState> there = consumer.group.consumers;
        admit(consumer.group, there, consumer.exclusive);
        int at = there.size();
        while (at > 0 && there.get(at - 1).rank > consumer.rank) {
            at--;
        }
        there.add(at, consumer);
        consumer.group.visited = true;
        orphans = orphans & ~consumer.group.mask();
        count(consumer, 1);
        consumer.markAvailable(step.now());
        reviewSuccessor(consumer.group);
    }

    /**
     * Lets a standby take over that has yet to try one of these messages, which the single active
     * consumer cannot decode, or any standby if that one is paused.
     */
    void findSuccessor(ConsumerGroup group, Set<Long> unreadable) {
        if (singleActive && group.chooseSuccessor(unreadable)) {
            handOverIfSettled(group);
        }
    }

    private void reviewSuccessor(ConsumerGroup group) {
        boolean handedOver = group.successor != null;
        group.successor = null;
        if (!group.consumers.isEmpty()) {
            findSuccessor(group, group.consumers.get(0).unreadable);
            if (handedOver) {
                wake(group.consumers.get(0));
            }
        }
    }

    /** Makes a group's successor its active consumer, if the present one has no delivery. */
    void handOverIfSettled(ConsumerGroup group) {
        ConsumerState successor = group.promoteSuccessor();
        if (successor != null) {
            successor.markAvailable(step.now());
            wake(successor);
        }
    }

    private void count(ConsumerState consumer, int change) {
        consumer.group.skipping += consumer.skips ? change : 0;
        if (consumer.grant != null) {
            consumer.group.pulling += change;
            pulled = all.stream().anyMatch(group -> group.pulling > 0);
        }
        if (consumer.options.selects()) {
            selecting = consumers().stream().filter(one -> one.options.selects()).toList();
        }
    }

    /** Ends a roll call. After the last one the ranks are final, and the result is true. */
    boolean endRollCall() {
        if (!ranks.endRollCall()) {
            return false;
        }
        for (ConsumerState consumer : consumers()) {
            if (consumer.provisional) {
                consumer.provisional = false;
                if (singleActive && (isActive(consumer) || consumer.isDraining())) {
                    wake(consumer);
                }
            }
        }
        return true;
    }

    void detach(ConsumerState consumer) {
        ConsumerGroup group = consumer.group;
        boolean first = group.consumers.indexOf(consumer) == 0;
        consumer.activity = ConsumerState.Activity.BUSY;
        group.consumers.remove(consumer);
        count(consumer, -1);
        group.idle.remove(consumer);
        if (group.consumers.isEmpty()) {
            group.emptySince = step.now();
            orphans = orphans | (group.orphan ? group.mask() : 0);
        } else if (first && singleActive) {
            group.consumers.get(0).markAvailable(step.now());
            wake(group.consumers.get(0));
        }
        reviewSuccessor(group);
    }

    /** Raises a consumer's limit of unsettled deliveries. */
    public void addCredit(ConsumerState consumer, int more) {
        consumer.addCredit(more);
        credited(consumer);
    }

    /**
     * Sets the deliveries that a consumer may have beyond its prefetch and its credit, or pauses
     * it.
     */
    public void setReadAhead(ConsumerState consumer, int deliveries) {
        boolean wasPaused = consumer.paused;
        consumer.paused = deliveries == DistantConsumer.PAUSE;
        int growth = consumer.setReadAhead(Math.max(0, deliveries));
        if (consumer.paused != wasPaused) {
            reviewSuccessor(consumer.group);
        }
        if (growth > 0 || (wasPaused && !consumer.paused)) {
            credited(consumer);
        } else {
            // The consumer's credit may have shrunk. It may have been woken for messages that it
            // can no longer take, so wake the others.
            wakeAll();
        }
    }

    /** Passes a consumer's work to the others, because its executor has refused a task. */
    public void refused(ConsumerState consumer) {
        consumer.activity = ConsumerState.Activity.REFUSED;
        wakeAll();
    }

    /** Wakes a consumer again after its executor has refused a task. */
    public void retry(ConsumerState consumer) {
        if (!consumer.gone && consumer.activity == ConsumerState.Activity.REFUSED) {
            consumer.activity = ConsumerState.Activity.BUSY;
            step.effects().wake(consumer);
        }
    }

    public boolean isPaused() {
        return paused;
    }

    /** Pauses or resumes deliveries. */
    public void pause(boolean pause) {
        paused = pause;
        if (!pause) {
            consumers().forEach(consumer -> consumer.markAvailable(step.now()));
            wakeAll();
        }
    }

    /** Returns a new list of all attached consumers. */
    public List<ConsumerState> consumers() {
        List<ConsumerState> consumers = new ArrayList<>();
        all.forEach(group -> consumers.addAll(group.consumers));
        return consumers;
    }

    /** Returns the place in the order of browsing of a copy that is not delayed. */
    BrowsePosition positionOf(Copy copy) {
        return new BrowsePosition(false, byPriority ? copy.terms.priority() : 0, copy.order);
    }

    /** Returns the position of a copy in its line. */
    CopyPosition linePosition(Copy copy) {
        return new CopyPosition(byPriority ? copy.terms.priority() : 0, copy.order);
    }

    /** Returns whether a consumer pauses, because it has left too many copies undecoded. */
    boolean hasTooManyUnreadable(ConsumerState consumer) {
        return consumer.unreadable.size() >= maxUnreadable;
    }

    /** Lets the consumers that could not decode a copy take it again. */
    void offerAgain(Copy copy) {
        for (ConsumerState consumer :
                copy instanceof Copy.Directed directed
                        ? List.of(directed.target)
                        : at(copy.group).consumers) {
            boolean pausing = hasTooManyUnreadable(consumer);
            if (!consumer.unreadable.remove(copy.ref)) {
                continue;
            }
            if (consumer.choice != null && copy.state == Copy.State.READY) {
                consumer.choice.reconsider(linePosition(copy));
                wake(consumer);
            } else if (pausing) {
                wake(consumer);
            }
        }
    }

    void forEachReady(Consumer<ReadyCopies> sink) {
        for (ConsumerGroup group : all) {
            sink.accept(group.ready);
            group.consumers.forEach(consumer -> sink.accept(consumer.ready));
        }
    }
}
