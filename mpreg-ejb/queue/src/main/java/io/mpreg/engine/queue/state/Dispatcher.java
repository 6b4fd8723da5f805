package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.state.Candidate.Verdict;
import io.mpreg.engine.queue.state.Choice.Source;
import io.mpreg.engine.queue.state.Copy.Event;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The rules by which a consumer takes copies: its credit, its share, its selector and its ordering
 * keys. Guarded by the queue's lock.
 */
public final class Dispatcher {

    /** The result of a {@link #take} after which the consumer has to load from its stream. */
    public static final int LOAD = -1;

    /** The result of a {@link #take} after which the consumer has to {@link #beginScan}. */
    public static final int SCAN = -2;

    /** The result of a {@link #take} that has ended a grant. The next grant wakes the consumer. */
    public static final int GRANT_ENDED = -3;

    private final Deliveries deliveries;
    private final ConsumerGroups groups;
    private final FanOutRules fanOut;
    private final QueueStep step;
    private final QueueCounters counters;

    Dispatcher(
            Deliveries deliveries,
            ConsumerGroups groups,
            FanOutRules fanOut,
            QueueStep step,
            QueueCounters counters) {
        this.deliveries = deliveries;
        this.groups = groups;
        this.fanOut = fanOut;
        this.step = step;
        this.counters = counters;
    }

    /** Gives a new consumer with a selector or key affinity its {@link Choice}. */
    void attached(ConsumerState consumer) {
        if (consumer.options.keyAffinity()) {
            consumer.keys = consumer.group.ready.newOwner(() -> counters.forgottenKeys++);
        }
        beginChoice(consumer);
    }

    private void beginChoice(ConsumerState consumer) {
        boolean selects = consumer.skips;
        if (!selects && consumer.keys == null) {
            return;
        }
        ReadyCopies shared = consumer.group.ready;
        Map<Source, Line> lines = new EnumMap<>(Source.class);
        lines.put(Source.OWN, consumer.ready.line);
        lines.put(Source.GROUP, shared.line);
        if (consumer.keys != null) {
            lines.put(Source.KEYS, consumer.keys.line);
        }
        Choice choice = new Choice(lines, selects, () -> counters.rescans++);
        consumer.choice = choice;
        if (consumer.keys != null) {
            watch(consumer.keys.line, consumer, choice, Source.KEYS);
        }
        if (selects) {
            watch(consumer.ready.line, consumer, choice, Source.OWN);
            watch(shared.line, consumer, choice, Source.GROUP);
        }
    }

    private void watch(CopyLine<Copy> line, ConsumerState consumer, Choice choice, Source source) {
        line.watch(
                choice,
                (position, newest) -> {
                    choice.entered(source, position, newest);
                    if (!groups.isPaused()
                            && (source != Source.GROUP || groups.isActive(consumer))) {
                        groups.wake(consumer);
                    }
                });
    }

    /** Ends the choice of a consumer, and frees its ordering keys. */
    void detached(ConsumerState consumer) {
        endChoice(consumer);
        if (consumer.keys != null) {
            consumer.group.ready.disown(consumer.keys);
            consumer.keys = null;
        }
    }

    private static void endChoice(ConsumerState consumer) {
        if (consumer.choice != null) {
            consumer.ready.line.unwatch(consumer.choice);
            consumer.group.ready.line.unwatch(consumer.choice);
            if (consumer.keys != null) {
                consumer.keys.line.unwatch(consumer.choice);
            }
            consumer.choice = null;
        }
    }

    /*
     * Switches a consumer between taking the head of the line and scanning it. It scans if it has a
     * selector, or while a message waits that it could not decode.
     */
    private void reviewChoice(ConsumerState consumer) {
        boolean skips = !consumer.unreadable.isEmpty() || consumer.options.selects();
        if (skips != consumer.skips && !consumer.gone) {
            endChoice(consumer);
            consumer.skips = skips;
            consumer.group.skipping += skips ? 1 : -1;
            beginChoice(consumer);
            // This consumer may have been the only one woken for a message that it now skips, so
            // wake the others.
            groups.wakeAll(consumer.group);
        }
    }

    // Taking

    /**
     * Fills a consumer's batch, within its credit and its fair share of the group's copies.
     *
     * @return the number of deliveries, {@link #LOAD}, {@link #SCAN} or {@link #GRANT_ENDED}; after
     *     0 the consumer waits until it is woken
     */
    public int take(ConsumerState consumer, DeliveryState[] into) {
        reviewChoice(consumer);
        OneShotCredit grant = consumer.grant;
        if (grant != null && !grant.isOpen()) {
            groups.suspend(consumer);
            return 0;
        }
        Throttle throttle = deliveries.throttle;
        int count =
                throttle == null
                        ? take(consumer, into, into.length)
                        : throttle.take(consumer, into);
        if (grant != null && count <= 0 && isOver(consumer, grant, count)) {
            endGrant(consumer, grant);
            count = GRANT_ENDED;
        }
        if (consumer.choice != null && count != SCAN) {
            consumer.choice.outdateScans();
        }
        return count;
    }

    /** Takes up to a number of deliveries, whatever the throttle says. */
    int take(ConsumerState consumer, DeliveryState[] into, int limit) {
        int count = 0;
        DeliveryState urgent;
        while (count < limit && (urgent = deliveries.pollUrgent(consumer)) != null) {
            counters.delivered(step.now());
            into[count++] = urgent;
        }
        ConsumerGroup group = consumer.group;
        if (!groups.isPaused()
                && !consumer.gone
                && !groups.hasTooManyUnreadable(consumer)
                && !deliveries.isBlocked()) {
            boolean active = groups.isActive(consumer);
            int members = group.consumers.size();
            int fair = members == 1 ? limit : count + group.ready.deliverable() / (2 * members) + 1;
            while (count < limit && consumer.credit() > 0) {
                Copy copy = takeNext(consumer, active, count < fair);
                if (copy == null) {
                    break;
                }
                if (step.hasExpired(copy)) {
                    deliveries.expire(copy, Event.SKIP);
                } else {
                    if (consumer.grant != null) {
                        consumer.grant.spend(copy.size);
                        if (Crashes.isSuspect(copy)) {
                            consumer.grant.exhaust();
                        }
                    }
                    into[count++] = deliveries.deliver(copy, consumer);
                }
            }
            if (count == 0 && consumer.credit() > 0 && consumer.next(active) != null) {
                return SCAN;
            }
            if (count == 0 && active && group.feed != null && mustLoad(consumer, group.feed)) {
                return LOAD;
            }
        }
        if (count == 0) {
            groups.suspend(consumer);
        } else if (group.hasWork()) {
            groups.wakeOne(group);
        }
        return count;
    }

    private static @Nullable Copy takeNext(ConsumerState consumer, boolean active, boolean fair) {
        ReadyCopies shared = consumer.group.ready;
        if (consumer.choice == null) {
            Copy own = consumer.ready.take();
            return own == null && active && fair ? shared.take() : own;
        }
        Choice.Next next = consumer.next(active);
        if (next == null || !next.seen() || (next.source() == Source.GROUP && !fair)) {
            return null;
        }
        Copy copy = line(consumer, next.source()).take(next.position());
        if (copy.terms.orderingKey().isPresent()) {
            // Taking this copy may make the next one with its ordering key deliverable. The
            // consumer's selector has not examined that one yet. So mark the earlier scans as
            // outdated, or a match that they found further back in the queue would overtake it.
            consumer.choice.outdateScans();
            if (consumer.keys != null && next.source() != Source.OWN) {
                shared.lend(copy, consumer.keys);
            }
        }
        return copy;
    }

    private static CopyLine<Copy> line(ConsumerState consumer, Source source) {
        return switch (source) {
            case OWN -> consumer.ready.line;
            case KEYS -> Objects.requireNonNull(consumer.keys).line;
            case GROUP -> consumer.group.ready.line;
        };
    }

    private boolean mustLoad(ConsumerState consumer, GroupFeed feed) {
        if (consumer.credit() > 0 && feed.beginsToWait()) {
            counters.fullWindows++;
        }
        return consumer.credit() > 0 && feed.canLoad();
    }

    // Scans

    /**
     * Begins the scan that {@link #take} has asked for. The consumer examines the candidates
     * outside the lock, and calls {@link #endScan} before it takes again.
     */
    public List<Candidate> beginScan(ConsumerState consumer) {
        Choice.Next next = consumer.next(groups.isActive(consumer));
        if (next == null || next.seen()) {
            return List.of();
        }
        List<Candidate> batch = Objects.requireNonNull(consumer.choice).beginScan(next.source());
        counters.examined += batch.size();
        return batch;
    }

    /** Ends a scan; returns false if the consumer may get a message that it could not examine. */
    public boolean endScan(ConsumerState consumer, List<Candidate> batch, List<Verdict> verdicts) {
        return batch.isEmpty()
                || consumer.choice == null
                || consumer.choice.endScan(
                        batch,
                        withoutUnreadable(consumer, batch, verdicts),
                        (source, position) -> skip(consumer, source, position));
    }

    private static List<Verdict> withoutUnreadable(
            ConsumerState consumer, List<Candidate> batch, List<Verdict> verdicts) {
        if (consumer.unreadable.isEmpty()) {
            return verdicts;
        }
        List<Verdict> all = new ArrayList<>(verdicts);
        for (int i = 0; i < batch.size(); i++) {
            if (consumer.unreadable.contains(batch.get(i).ref())) {
                all.set(i, Verdict.SKIPPED);
            }
        }
        return all;
    }

    /*
     * The consumer skips a copy that was reserved for it, by a broadcast or by key affinity,
     * because its selector does not match or it cannot decode the copy. Give up the reservation,
     * with the one exception below, or the copy would wait until the consumer ends.
     */
    private void skip(ConsumerState consumer, Source source, CopyPosition position) {
        Copy copy = line(consumer, source).at(position);
        if (copy instanceof Copy.Directed directed) {
            // This is the consumer's own copy of a BROADCAST or QUORUM message. decline() discards
            // it, so that the message no longer waits for this consumer. But if it is skipped
            // because the consumer could not decode it, keep it: it waits for an application
            // version that can, or else becomes a dead letter.
            if (!consumer.unreadable.contains(copy.ref)) {
                fanOut.decline(directed);
            }
        } else {
            consumer.group.ready.disown(copy);
            groups.wakeOne(consumer.group);
        }
    }

    // Grants

    /** Gives a pull consumer credit once. Its former grant must have ended. */
    public void grant(ConsumerState consumer, int max, long bytes) {
        Objects.requireNonNull(consumer.grant, "no pull consumer").open(max, bytes);
        groups.credited(consumer);
    }

    /** Makes the open grant end as soon as none of the messages that wait now is left for it. */
    public void drain(ConsumerState consumer) {
        OneShotCredit grant = Objects.requireNonNull(consumer.grant, "no pull consumer");
        if (!grant.isOpen() || grant.isDraining()) {
            return;
        }
        grant.drain();
        if (consumer.choice != null) {
            consumer.choice.outdateScans();
        }
        groups.wake(consumer);
        if (deliveries.throttle != null) {
            deliveries.throttle.wake(consumer);
        }
    }

    private boolean isOver(ConsumerState consumer, OneShotCredit grant, int result) {
        return !consumer.gone
                && (grant.hasServed()
                        || (result == 0 && grant.isDraining() && !groups.isUndecided(consumer)));
    }

    private void endGrant(ConsumerState consumer, OneShotCredit grant) {
        grant.close();
        consumer.group.idle.remove(consumer);
        if (deliveries.throttle != null) {
            deliveries.throttle.leave(consumer);
        }
        groups.suspend(consumer);
        // This consumer may have been the only one woken for the group's work, and now takes no
        // more. Wake another one.
        if (consumer.group.hasWork()) {
            groups.wakeOne(consumer.group);
        }
    }
}
