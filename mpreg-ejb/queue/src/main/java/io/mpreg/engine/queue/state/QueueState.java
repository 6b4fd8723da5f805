package io.mpreg.engine.queue.state;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.queue.capacity.QueueCapacity;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.state.ConsumerState.Seat;
import io.mpreg.engine.queue.state.Copy.Event;
import io.mpreg.engine.time.Deadlines;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one queue. It takes the commands about consumers, time and the queue as a
 * whole; {@link MessageIntake}, {@link Dispatcher} and {@link Deliveries} take those about single
 * messages. Each command chooses events for the copies that it concerns, and the table in {@link
 * CopyLifecycle} applies them.
 *
 * <p>The machine is deterministic: the same seed, times and commands give the same deliveries and
 * effects. It reads no clock, draws no random number and iterates no collection in hash order. The
 * node's free memory decides only whether content is cached.
 *
 * <p><b>Threads.</b> The caller takes the queue's lock, calls {@link #begin}, the commands and
 * {@link #end}, releases the lock and carries out the effects.
 */
public final class QueueState {

    final QueueStep step = new QueueStep();
    final CopyLifecycle copies;
    final ConsumerGroups groups;
    final QueueCounters counters;

    // Null unless the queue is a stream.
    @Nullable StreamFeeds feeds;
    private @Nullable StreamGroups streamGroups;

    private boolean ending;

    private final String name;
    private final Duration groupTime;
    private final long groupTimeout;
    private final boolean dropsGroups;
    private final QueueCapacity capacity;
    private final FanOutRules fanOut;
    private final MessageIntake intake;
    private final Deliveries deliveries;
    private final HeldCopies holds;
    private final Dispatcher dispatcher;
    private final Repairs repairs;

    /**
     * Creates a queue without messages.
     *
     * @param now the monotonic time in milliseconds
     * @param seed the first delivery number, from which the jitter is derived too. It must differ
     *     after a restart, because a client may still hold an old delivery id.
     */
    public QueueState(
            StoredQueue queue,
            QueueEngineSettings limits,
            QueueCapacity capacity,
            long now,
            long seed) {
        QueueSettings settings = queue.settings();
        this.name = queue.name();
        this.groupTime = limits.groupTime();
        this.dropsGroups = limits.dropsGroups();
        this.groupTimeout = Deadlines.millis(groupTime);
        this.capacity = capacity;
        this.counters = new QueueCounters(now);
        this.groups = new ConsumerGroups(queue, step, capacity.memory().maxUnreadable(), now);
        this.copies =
                new CopyLifecycle(
                        queue.number(), settings, limits, step, groups, counters, capacity);
        this.fanOut =
                new FanOutRules(copies, groups, step, dropsGroups ? groupTimeout : Deadlines.NEVER);
        this.deliveries =
                new Deliveries(
                        name,
                        copies,
                        groups,
                        fanOut,
                        step,
                        counters,
                        capacity.memory(),
                        settings,
                        queue.ownRetries(),
                        limits,
                        seed);
        this.dispatcher = new Dispatcher(deliveries, groups, fanOut, step, counters);
        this.holds = new HeldCopies(name, copies, groups, deliveries, step, counters);
        this.intake =
                new MessageIntake(
                        copies, groups, fanOut, step, counters, capacity, deliveries, holds);
        this.repairs = new Repairs(copies, groups, deliveries, intake, step, fanOut);
        copies.subscription =
                queue.subscription()
                        .map(
                                terms ->
                                        new SubscriptionRules(
                                                name,
                                                terms,
                                                copies,
                                                groups,
                                                step,
                                                displaced -> detach(displaced, ConsumerEnd.LOST),
                                                capacity))
                        .orElse(null);
        limit(settings);
        step.begin(now, 0);
    }

    /**
     * Begins a step.
     *
     * @param now the monotonic time in milliseconds
     * @param millis the wall-clock time in milliseconds since 1970
     */
    public void begin(long now, long millis) {
        step.begin(now, millis);
    }

    /** Ends the step and returns its effects. */
    public QueueEffects end() {
        if (deliveries.throttle != null) {
            deliveries.throttle.advance();
        }
        return step.end();
    }

    /** Returns the monotonic time of the step. */
    public long now() {
        return step.now();
    }

    public MessageIntake intake() {
        return intake;
    }

    public Deliveries deliveries() {
        return deliveries;
    }

    public HeldCopies holds() {
        return holds;
    }

    public Dispatcher dispatcher() {
        return dispatcher;
    }

    public Crashes crashes() {
        return deliveries.crashes;
    }

    public Repairs repairs() {
        return repairs;
    }

    public ConsumerGroups groups() {
        return groups;
    }

    public Deduplication deduplication() {
        return copies.deduplication;
    }

    public DeadLetters deadLetters() {
        return copies.dead;
    }

    /** Makes the queue a stream, to which no limit of depth or bytes applies. */
    public void beginStream(StreamStore store) {
        feeds = new StreamFeeds(copies, groups, deliveries, intake, step, counters, store);
        streamGroups = new StreamGroups(name, copies, groups, deliveries, holds, step, feeds);
        groups.beginStream();
        capacity.liftLimits();
    }

    public SubscriptionRules subscription() {
        return Objects.requireNonNull(copies.subscription, "the queue has no durable name");
    }

    public StreamFeeds streamFeeds() {
        return Objects.requireNonNull(feeds, "the queue is no stream");
    }

    public StreamGroups streamGroups() {
        return Objects.requireNonNull(streamGroups, "the queue is no stream");
    }

    // Consumers

    /**
     * Adds a consumer to its group and wakes it.
     *
     * @return the consumer's own earlier stay, if that was still attached and has ended now
     */
    public Optional<ConsumerState> attach(ConsumerState consumer, Seat seat) {
        if (ending) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "queue '" + name + "' is being deleted, because it was unused; create it again",
                    Map.of("queue", name));
        }
        Optional<ConsumerState> earlier =
                seat.key().isEmpty()
                        ? Optional.empty()
                        : consumer.group.consumers.stream()
                                .filter(other -> other.key.equals(seat.key()))
                                .findAny();
        consumer.take(seat);
        if (earlier.isPresent()) {
            consumer.succeed(earlier.get());
            detach(earlier.get(), ConsumerEnd.LOST);
        } else {
            groups.seat(consumer, seat);
            if (copies.subscription != null) {
                copies.subscription.seat(consumer, seat.rank() > 0);
            }
        }
        groups.attach(consumer);
        shareRoom();
        dispatcher.attached(consumer);
        fanOut.attached(consumer);
        intake.retryOverdueBlocker();
        step.effects().wake(consumer);
        return earlier;
    }

    /**
     * Records that another owner, or an earlier life of this node, may have delivered until now.
     */
    public void tookOver() {
        deliveries.takenOver = true;
        if (deliveries.throttle != null) {
            deliveries.throttle.tookOver();
        }
    }

    /**
     * Returns the number of consumers that the queue has ever had; empty while it has one, or if it
     * has had another owner or life.
     */
    public OptionalLong pastConsumers() {
        return deliveries.takenOver || !groups.consumers().isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(groups.ranks.highest());
    }

    /**
     * Returns a number that each new consumer raises; empty while the queue has or expects one, or
     * a delivery is unsettled or held.
     */
    public OptionalLong idleVersion() {
        boolean used =
                groups.ranks.isCallingRoll()
                        || !groups.consumers().isEmpty()
                        || deliveries.unsettled() > 0
                        || holds.size() > 0;
        return used ? OptionalLong.empty() : OptionalLong.of(groups.ranks.highest());
    }

    /** Refuses consumers from now on if the {@link #idleVersion} is the same, and says so. */
    public boolean beginEnding(long version) {
        ending = idleVersion().equals(OptionalLong.of(version));
        return ending;
    }

    /** Takes back {@link #beginEnding}. */
    public void cancelEnding() {
        ending = false;
    }

    /** Begins to wait for the consumers of a former owner. */
    public void beginRollCall() {
        groups.ranks.beginRollCall(step.now());
    }

    /** Ends the wait that {@link #beginRollCall} has begun. */
    public void endRollCall() {
        if (groups.endRollCall()) {
            fanOut.rollCalled();
        }
    }

    /** Ends a consumer. For a consumer that has already ended, only takes back its deliveries. */
    public void detach(ConsumerState consumer, ConsumerEnd end) {
        if (consumer.gone) {
            if (!end.settles) {
                deliveries.takeBack(consumer, any -> true);
            }
            return;
        }
        if (end == ConsumerEnd.CRASHED) {
            deliveries.crashes.lost(consumer);
        }
        consumer.gone = true;
        consumer.mayReturn = end.mayReturn;
        groups.detach(consumer);
        dispatcher.detached(consumer);
        if (deliveries.throttle != null) {
            deliveries.throttle.leave(consumer);
        }
        deliveries.takeBack(consumer, delivery -> !end.settles || delivery.handedAt() < 0);
        deliveries.dropUrgent(consumer);
        fanOut.detached(consumer);
        if (consumer.group.consumers.isEmpty()) {
            step.tickBy(groups.nextEnd(groupTimeout));
            shareRoom();
        }
        groups.wakeAll(consumer.group);
    }

    // Time

    /** Handles everything that is due, and requests the next tick. */
    public void tick() {
        step.ticked();
        CopySchedule.Due<Copy> due;
        // One at a time, because the end of one copy may end another one that is due.
        while ((due = copies.schedule.poll(step.now())) != null) {
            if (due.end()) {
                waitEnded(due.copy());
            } else {
                intake.delayEnded(due.copy());
            }
        }
        Copy unread;
        while ((unread = copies.unreadable.poll(step.now())) != null) {
            groups.offerAgain(unread);
        }
        step.tickBy(copies.unreadable.next());
        deliveries.timeOutDue();
        groups.abandoned(step.now(), groupTimeout).forEach(this::expireGroup);
        step.tickBy(Math.min(copies.schedule.next(), deliveries.nextDeadline()));
        step.tickBy(groups.nextEnd(groupTimeout));
    }

    private void waitEnded(Copy copy) {
        if (copy instanceof Copy.Awaited awaited && !step.hasExpired(copy)) {
            counters.expired++;
            fanOut.cancel(awaited);
        } else if (copy.isWaiting()) {
            deliveries.expire(copy, Event.DISCARD);
        }
    }

    /*
     * Returns whether a closed consumer, a transaction or an operator is still working on one of
     * the group's copies. The group must not be removed meanwhile.
     */
    private boolean isInUse(ConsumerGroup group) {
        return !deliveries.of(group).isEmpty() || holds.hasAny(group) || repairs.hasAny(group);
    }

    /**
     * Returns the names of the groups without consumers that have ready messages, unless there is
     * only one group.
     */
    public List<String> unattendedGroups() {
        return feeds != null || groups.all().size() < 2
                ? List.of()
                : groups.all().stream()
                        .filter(group -> group.consumers.isEmpty() && group.hasWork())
                        .flatMap(group -> Stream.ofNullable(group.name))
                        .sorted()
                        .toList();
    }

    /** Marks the groups that applications declare, and the orphans, which get room of their own. */
    public void markGroups(Predicate<String> isDeclared, Predicate<String> isOrphan) {
        groups.mark(isDeclared, isOrphan);
        shareRoom();
    }

    private void shareRoom() {
        if (feeds == null) {
            capacity.shareWithOrphans(groups.orphans() != 0, groups.orphans() == groups.mask());
        }
    }

    /** Returns the number of a group's copies that are neither done nor dead. */
    public int unfinished(int group) {
        return copies.unfinished[group];
    }

    /** Returns the group that uses the most room, apart from orphans, if there are several. */
    public Optional<GroupBacklog> largestBacklog() {
        if (feeds != null || groups.all().size() < 2) {
            return Optional.empty();
        }
        return groups.all().stream()
                .filter(group -> (groups.orphans() & group.mask()) == 0)
                .map(this::backlog)
                .filter(backlog -> backlog.messages() > 0)
                .max(Comparator.comparingLong(GroupBacklog::messages));
    }

    private GroupBacklog backlog(ConsumerGroup group) {
        long dead = Math.min(copies.dead.size(group), capacity.dead());
        return new GroupBacklog(
                Objects.requireNonNullElse(group.name, ""),
                unfinished(group.bit) + dead,
                capacity.fill());
    }

    private boolean isDeletable(ConsumerGroup group) {
        return feeds == null
                && groups.all().size() > 1
                && group.consumers.isEmpty()
                && (group.hasWork() || group.declared || (groups.orphans() & group.mask()) != 0);
    }

    /**
     * Deletes an unattended group with its messages, or a declared or orphaned one without
     * consumers; returns false for any other name.
     */
    public boolean deleteUnattended(String name) {
        Optional<ConsumerGroup> found =
                groups.all().stream()
                        .filter(
                                group ->
                                        name.equals(group.name)
                                                && isDeletable(group)
                                                && !isInUse(group))
                        .findAny();
        found.ifPresent(
                group -> {
                    copies.waiting(group).forEach(copy -> fanOut.discard(copy, Event.DISCARD));
                    removeGroup(group);
                });
        return found.isPresent();
    }

    /** Returns whether one of several groups would be deleted if its time were over now. */
    public boolean mayExpire(String group) {
        return groups.find(group).filter(this::mayExpire).isPresent();
    }

    private boolean mayExpire(ConsumerGroup group) {
        return !isInUse(group)
                && (dropsGroups
                        || (!group.declared
                                && !group.hasWork()
                                && copies.waiting(group).isEmpty()));
    }

    private void expireGroup(ConsumerGroup group) {
        if (groups.all().size() < 2) {
            return;
        }
        if (!mayExpire(group)) {
            group.emptySince = step.now();
            return;
        }
        String reason = "nobody consumed for group '" + group.name + "' for " + groupTime;
        for (Copy copy : copies.waiting(group)) {
            copies.giveUp(copy, new DeadLetterCause(reason, copy.failed, "", step.millis()));
        }
        step.effects().expired(Objects.requireNonNullElse(group.name, ""));
        removeGroup(group);
    }

    private void removeGroup(ConsumerGroup group) {
        groups.remove(group);
        step.effects().saveQueue();
    }

    // Administration

    public void configure(QueueSettings changed, boolean ownRetries) {
        deliveries.configure(changed, ownRetries);
        limit(changed);
        if (feeds == null) {
            capacity.maxDepth(changed.maxDepth());
        }
        copies.configure(changed);
    }

    /** Sets, changes or removes the throttle. */
    private void limit(QueueSettings settings) {
        Throttle throttle = deliveries.throttle;
        if (settings.isThrottled()) {
            throttle =
                    throttle == null
                            ? new Throttle(groups, deliveries, dispatcher, step)
                            : throttle;
            throttle.configure(settings);
            deliveries.throttle = throttle;
        } else if (throttle != null) {
            throttle.lift();
            deliveries.throttle = null;
        }
    }

    /** Discards all waiting copies and a stream's retained messages, and counts the messages. */
    public long purge() {
        long before = copies.depth() + (streamGroups == null ? 0 : streamGroups.purge());
        copies.waiting().forEach(copy -> fanOut.discard(copy, Event.DISCARD));
        return before - copies.depth();
    }

    /** Discards all dead letters and returns their number. */
    public long purgeDead() {
        List<DeadLetters.Dead> all = copies.dead.all();
        for (DeadLetters.Dead dead : all) {
            copies.dead.remove(dead);
            discardDead(dead.copy());
        }
        return all.size();
    }

    /** Ends a dead letter that the caller has removed from {@link #deadLetters}. */
    public void discardDead(Copy copy) {
        copies.fire(copy, Event.DISCARD);
    }

    /** Marks the queue as deleted and returns the store references of its messages. */
    public long[] delete() {
        intake.close();
        List<Copy> all = copies.waiting();
        copies.dead.all().forEach(dead -> all.add(dead.copy()));
        holds.all().forEach(held -> all.add(held.copy()));
        all.addAll(repairs.withdrawn());
        return all.stream()
                .filter(copy -> !copy.isStreamed())
                .mapToLong(Copy::ref)
                .distinct()
                .toArray();
    }

    /** Returns the name under which messages wait for a consumer. Each owner has its own ids. */
    public ConsumerName nameFor(ConsumerName given, String owner) {
        return fanOut.nameFor(given, owner);
    }
}
