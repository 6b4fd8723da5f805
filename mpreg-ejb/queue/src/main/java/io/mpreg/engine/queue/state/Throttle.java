package io.mpreg.engine.queue.state;

import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.queue.spi.QueueGauges;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The limits of a queue's deliveries, and the consumers that they hold back. Guarded by the queue's
 * lock.
 *
 * <p>A consumer with work asks for a turn. Without one it waits in the line of its group, and the
 * groups take turns. A permit is spent by the take, not by the call, so a consumer that is slow to
 * come saves up nothing. For the same reason, a consumer gets no turn while earlier deliveries wait
 * in a buffer on the way to its listener.
 */
final class Throttle {

    /** The part of a second's deliveries that may go at once, to make up for a late timer. */
    private static final int BURST_PART = 25;

    /** The time after which a called consumer loses its turn, because it has found no thread. */
    private static final long PATIENCE_MS = 50;

    private static final long SECOND_MS = 1000;

    /** The waiting consumers of a group, and the time of its last delivery. */
    private static final class Line {
        final Set<ConsumerState> consumers = new LinkedHashSet<>();
        long servedAt = Long.MIN_VALUE;
    }

    private final ConsumerGroups groups;
    private final Deliveries deliveries;
    private final Dispatcher dispatcher;
    private final QueueStep step;

    /** The group that was served last is at the end. */
    private final Map<ConsumerGroup, Line> lines = new LinkedHashMap<>();

    /** The milliseconds between two deliveries; 0 without a rate. */
    private double interval;

    private int burst;
    private int maxInFlight;

    /** The monotonic time up to which the rate is used. */
    private double usedUntil = Double.NEGATIVE_INFINITY;

    private @Nullable ConsumerState called;
    private long calledAt;

    private boolean throttling;
    private long throttledUntil = Long.MIN_VALUE;
    private long throttledMs;

    Throttle(ConsumerGroups groups, Deliveries deliveries, Dispatcher dispatcher, QueueStep step) {
        this.dispatcher = dispatcher;
        this.groups = groups;
        this.deliveries = deliveries;
        this.step = step;
    }

    void configure(QueueSettings settings) {
        double rate = settings.ratePerSecond().orElse(0);
        interval = rate == 0 ? 0 : SECOND_MS / rate;
        burst = (int) (rate / BURST_PART);
        maxInFlight = settings.maxInFlight().orElse(Integer.MAX_VALUE);
    }

    /** Assumes that a former owner of the queue has made a delivery just now. */
    void tookOver() {
        usedUntil = (double) step.now();
    }

    /** Works like {@link Dispatcher#take}, but only in the consumer's turn. */
    int take(ConsumerState consumer, DeliveryState[] into) {
        if (!hasDeliverable(consumer)) {
            leave(consumer);
            return dispatcher.take(consumer, into, 0);
        }
        int allowed = admit(consumer);
        if (allowed == 0) {
            consumer.activity = ConsumerState.Activity.THROTTLED;
            // This consumer may be refused only because its own buffer is full, so let another one
            // of the group try.
            if (consumer.group.hasWork()) {
                groups.wakeOne(consumer.group);
            }
            return 0;
        }
        int count = dispatcher.take(consumer, into, Math.min(allowed, into.length));
        if (count > 0) {
            took(consumer.group, count);
        }
        return count;
    }

    private boolean hasDeliverable(ConsumerState consumer) {
        boolean active = groups.isActive(consumer);
        Choice.Next next = consumer.next(active);
        // For a consumer with a selector, only a copy that is known to match counts as deliverable.
        // The search for a match delivers nothing, so the throttle does not limit it.
        boolean copy =
                consumer.choice != null
                        ? next != null && next.seen()
                        : consumer.ready.deliverable() > 0
                                || (active && consumer.group.ready.deliverable() > 0);
        return !consumer.urgent.isEmpty()
                || (copy && !groups.isPaused() && !consumer.gone && consumer.credit() > 0);
    }

    /**
     * Returns the number of deliveries that a consumer with work may take; after 0 it is in line.
     */
    @SuppressWarnings("ReferenceEquality") // the same instance
    private int admit(ConsumerState consumer) {
        line(consumer.group).consumers.add(consumer);
        int permits = permits();
        if (permits <= 0 || first() != consumer) {
            called = called == consumer ? null : called;
            return 0;
        }
        leave(consumer);
        // Count the consumer as available only from now. Messages sent earlier then give no latency
        // sample, so the wait for the throttle does not count as the queue's latency.
        consumer.markAvailable(step.now());
        return isAnybodyWaiting()
                ? 1
                : Math.min(Math.min(permits, room(consumer.group)), window() - consumer.buffered);
    }

    /** Spends the permits of a take, and ends the group's turn. */
    private void took(ConsumerGroup group, int count) {
        usedUntil = Math.max(usedUntil, step.now() - (burst + 1) * interval) + count * interval;
        Line line = line(group);
        line.servedAt = step.now();
        lines.remove(group);
        lines.put(group, line);
    }

    /** Takes a consumer out of its line. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    void leave(ConsumerState consumer) {
        Line line = lines.get(consumer.group);
        if (line != null) {
            line.consumers.remove(consumer);
        }
        called = called == consumer ? null : called;
    }

    /** Wakes all consumers in line, because the limits have gone. */
    void lift() {
        lines.values().forEach(line -> line.consumers.forEach(this::wake));
    }

    /** Wakes the consumer whose turn has come, or requests a tick for it. Ends each step. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    void advance() {
        long now = step.now();
        if (called != null && now - calledAt >= PATIENCE_MS) {
            leave(called);
        }
        throttledMs = throttledMs();
        boolean before = throttling;
        throttling = !groups.isPaused() && isAnybodyWaiting();
        throttledUntil = before || throttling ? now : throttledUntil;
        if (!throttling || deliveries.unsettled() >= maxInFlight) {
            return;
        }
        if (permits() <= 0) {
            step.tickBy(Math.max(now + 1, (long) Math.ceil(usedUntil + interval)));
            return;
        }
        ConsumerState first = first();
        if (first != null && first != called) {
            called = first;
            calledAt = now;
            wake(first);
        }
        if (first != null) {
            step.tickBy(calledAt + PATIENCE_MS);
        }
    }

    /** Wakes a consumer if it waits for its turn. */
    void wake(ConsumerState consumer) {
        if (consumer.activity == ConsumerState.Activity.THROTTLED) {
            consumer.activity = ConsumerState.Activity.BUSY;
            step.effects().wake(consumer);
        }
    }

    private Line line(ConsumerGroup group) {
        if (!lines.containsKey(group)) {
            lines.keySet().retainAll(groups.all());
            groups.all().forEach(one -> lines.putIfAbsent(one, new Line()));
        }
        return Objects.requireNonNull(lines.get(group));
    }

    private boolean isAnybodyWaiting() {
        for (Line line : lines.values()) {
            if (!line.consumers.isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the number of deliveries that the rate allows now. */
    private int permits() {
        return interval == 0
                ? Integer.MAX_VALUE
                : (int) Math.min(burst + 1, (step.now() - usedUntil) / interval);
    }

    /** Returns the number of deliveries that may be on the way to one listener. */
    private int window() {
        if (interval == 0) {
            return Integer.MAX_VALUE;
        }
        int consumers = 0;
        for (ConsumerGroup group : groups.all()) {
            consumers += group.consumers.size();
        }
        return Math.max(1, burst / Math.max(1, consumers));
    }

    /** Returns the consumer that gets the next permit of the rate. */
    private @Nullable ConsumerState first() {
        for (ConsumerGroup group : lines.keySet()) {
            ConsumerState first = first(group);
            if (first != null) {
                return first;
            }
        }
        return null;
    }

    private @Nullable ConsumerState first(ConsumerGroup group) {
        Line line = lines.get(group);
        if (line != null && !line.consumers.isEmpty() && room(group) > 0) {
            int window = window();
            for (ConsumerState consumer : line.consumers) {
                if (consumer.buffered < window) {
                    return consumer;
                }
            }
        }
        return null;
    }

    /**
     * Returns the number of places in flight that a group may fill. Beyond its share it gets only
     * those that no other group could use; else the slowest group would come to hold them all.
     */
    private int room(ConsumerGroup group) {
        int free = maxInFlight - deliveries.unsettled();
        if (maxInFlight == Integer.MAX_VALUE || free <= 0 || groups.all().size() == 1) {
            return free;
        }
        long sharing = groups.all().stream().filter(one -> !one.consumers.isEmpty()).count();
        int share = (int) (maxInFlight / Math.max(1, sharing));
        int spare = free;
        for (ConsumerGroup other : groups.all()) {
            spare -= other == group ? 0 : claim(other, share);
        }
        return Math.max(spare, Math.min(free, share - unsettled(group)));
    }

    /** Returns the number of further deliveries that a group could take within its share. */
    private int claim(ConsumerGroup group, int share) {
        long credit = 0;
        int copies = group.ready.deliverable();
        for (ConsumerState consumer : group.consumers) {
            boolean skipsAll = consumer.skips && consumer.activity == ConsumerState.Activity.IDLE;
            credit += groups.isActive(consumer) && !skipsAll ? Math.max(0, consumer.credit()) : 0;
            copies += consumer.keyed();
        }
        int unused = Math.max(0, share - unsettled(group));
        return (int) Math.min(Math.min(unused, copies), credit);
    }

    private static int unsettled(ConsumerGroup group) {
        return group.consumers.stream().mapToInt(consumer -> consumer.unsettled).sum();
    }

    private long throttledMs() {
        return throttledMs + (throttling ? step.now() - throttledUntil : 0);
    }

    /**
     * Returns the figures of the throttle.
     *
     * @param oldestMs the age of the queue's oldest ready message
     */
    QueueGauges.Throttling gauges(long oldestMs) {
        long longest = groups.all().stream().mapToLong(this::standstill).max().orElse(0);
        return new QueueGauges.Throttling(
                throttling || throttledUntil > step.now() - SECOND_MS,
                throttledMs(),
                Math.min(oldestMs, longest));
    }

    /*
     * Returns the milliseconds since the last delivery to a group with waiting messages, or
     * Long.MAX_VALUE if that group has no consumer or has never had a delivery. It is also
     * Long.MAX_VALUE for every group if the queue is paused or has no consumer at all. Otherwise a
     * group gets 0 if it has no waiting messages, or waits only for the rate limit, however low.
     */
    private long standstill(ConsumerGroup group) {
        if (groups.isPaused() || group.consumers.isEmpty()) {
            return groups.isPaused() || group.hasWork() || groups.consumers().isEmpty()
                    ? Long.MAX_VALUE
                    : 0;
        }
        boolean waits =
                group.hasWork()
                        || group.ready.size() > 0
                        || group.consumers.stream().anyMatch(consumer -> consumer.ready.size() > 0);
        if (!waits || first(group) != null) {
            return 0;
        }
        Line line = lines.get(group);
        return line == null || line.servedAt == Long.MIN_VALUE
                ? Long.MAX_VALUE
                : step.now() - line.servedAt;
    }
}
