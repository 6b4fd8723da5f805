package io.mpreg.engine.queue.state;

import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueType;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.live.LocalDelivery;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.QueueTimer;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.time.Deadlines;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a queue holds, and how it passes from one state to the next. Guarded by the queue's lock;
 * what has to be done outside the lock is left in an {@link QueueEffects}.
 *
 * <p>Every copy of a message is in exactly one {@link Copy.Place}. A message counts against the
 * depth as long as one of its copies waits or is in flight.
 */
public final class QueueState {

    final QueueContext hub;
    public final QueueSettings settings;
    public final QueueCounters counts;
    public final AckTimeouts timeouts = new AckTimeouts();
    public final CopySchedule agenda = new CopySchedule();
    public final Set<Copy> homeless = new LinkedHashSet<>(0);
    public final AwayCopies absent = new AwayCopies();
    public final DeadLetters dead;
    public final Deduplication seen;
    public final ConsumerGroups groups;
    public final QueueAccounts ledger;
    public final QueueTimer alarm;
    final RedeliveryPolicy retries;
    public final FanOutRules directing;
    public final Addressing addressing;
    public final CopyLifecycle exits;

    public boolean paused;

    /** Whether the queue is deleted: what comes now goes at once. */
    public boolean discarded;

    private final long ackTimeout;
    private long orders;

    /** Of which none comes again after a restart: a client may still have one of before. */
    private long deliveries;

    public QueueState(
            QueueContext hub,
            int number,
            QueueSettings settings,
            ConsumerGroups groups,
            Runnable tick) {
        this.hub = hub;
        this.counts = new QueueCounters(hub.now());
        this.settings = settings;
        this.ackTimeout = Deadlines.millis(settings.ackTimeout());
        this.groups = groups;
        this.dead = new DeadLetters(hub.settings.maxDeadLetters());
        this.seen = new Deduplication(settings);
        this.ledger = new QueueAccounts(hub, settings, agenda, seen);
        this.alarm = new QueueTimer(hub, tick);
        this.retries = new RedeliveryPolicy(hub, settings);
        this.exits = new CopyLifecycle(this, number);
        this.directing = new FanOutRules(this);
        this.addressing = new Addressing(this);
        this.deliveries = hub.random.nextLong(1L << 40);
    }

    public static boolean byPriority(QueueSettings settings) {
        return settings.type() == QueueType.PRIORITY;
    }

    /**
     * Takes in a message, whose room has been taken.
     *
     * @param since when the queue took it, by its own time
     */
    public void accept(
            long ref,
            StoredHead head,
            int size,
            long since,
            @Nullable MessageContent content,
            StoredCopies states,
            QueueEffects after) {
        Copy first = new Copy(ref, head, size, since, QueueStore.ALL);
        first.order = orders++;
        first.cached = content;
        if (head.terms().isDirected()) {
            directing.accept(first, head.addressees(), states, after);
            return;
        }
        List<Integer> alive = new ArrayList<>(1);
        for (ConsumerGroup group : groups.receivers(head.groups(), states.finished())) {
            if (!states.dead().containsKey(group.bit)) {
                alive.add(group.bit);
            }
        }
        int copies = alive.size() + states.dead().size();
        FanOutState share = copies > 1 ? new FanOutState() : null;
        states.dead()
                .forEach((bit, burial) -> exits.remember(copy(first, bit, share), burial, after));
        List<Copy> entered = new ArrayList<>(alive.size());
        for (int bit : alive) {
            Copy copy = copy(first, bit, share);
            copy.failed = (short) (int) states.failed().getOrDefault(bit, 0);
            ledger.enter(copy);
            ledger.cache(copy);
            entered.add(copy);
        }
        entered.forEach(copy -> start(copy, after));
        if (alive.isEmpty()) {
            ledger.ended(first, states.finished() != 0);
        }
        if (copies == 0) {
            exits.over(first, after);
        }
    }

    private static Copy copy(Copy first, int group, @Nullable FanOutState share) {
        Copy copy = new Copy(first, group);
        copy.share = share;
        return copy;
    }

    /** Puts a copy where it waits. */
    void start(Copy copy, QueueEffects after) {
        if (copy.terms.expiresAt() == DeliveryTerms.NEVER && copy.terms.notBefore() == 0) {
            place(copy, after);
            return;
        }
        long now = hub.now();
        if (copy.terms.expiresAt() != DeliveryTerms.NEVER) {
            expireLater(copy);
        }
        long due = at(copy, copy.terms.notBefore());
        if (copy.terms.notBefore() != 0 && due > now && copy.failed == 0) {
            agenda.delay(copy, due);
            alarm.fireBy(due);
        } else {
            place(copy, after);
        }
    }

    /** Sees to it that a copy expires when its time is up. */
    void expireLater(Copy copy) {
        long end = at(copy, copy.terms.expiresAt());
        agenda.expire(copy, end);
        alarm.fireBy(end);
    }

    /**
     * A time that was said when a message was sent, as a time in queues: what is left of it does
     * not change when the clock of the machine is set.
     *
     * @param millis since 1970
     */
    long at(Copy entry, long millis) {
        long now = hub.now();
        return Deadlines.after(now, millis - entry.sentAt - entry.age(now, hub.millis()));
    }

    private void place(Copy copy, QueueEffects after) {
        if (copy.terms.isDirected()) {
            directing.place(copy, after);
            return;
        }
        ConsumerGroup group = groups.at(copy.group);
        group.line.add(copy);
        wakeOne(group, after);
    }

    /**
     * Hands a consumer what it may have.
     *
     * @return how many deliveries; 0 if it has to wait, and will be woken
     */
    public int take(LocalConsumer consumer, LocalDelivery[] into, QueueEffects after) {
        int count = 0;
        long now = hub.now();
        LocalDelivery urgent;
        while (count < into.length && (urgent = consumer.pollUrgent()) != null) {
            counts.delivered(now);
            into[count++] = urgent;
        }
        ConsumerGroup group = consumer.group;
        boolean shares = !paused && !consumer.gone && groups.isActive(consumer);
        int most = Math.min(into.length, count + consumer.credit());
        int fair = count + group.line.deliverable() / (2 * Math.max(1, group.consumers.size())) + 1;
        while (!paused && !consumer.gone && count < most) {
            Copy entry = consumer.line.take();
            boolean lone = group.consumers.size() == 1;
            if (entry == null && shares && (lone || count < fair)) {
                entry = group.line.take();
            }
            if (entry == null) {
                break;
            }
            if (isOver(entry)) {
                exits.expire(entry, false, after);
                continue;
            }
            into[count++] = deliver(entry, consumer, now);
        }
        if (count == 0) {
            groups.suspend(consumer);
        } else if (group.line.deliverable() > 0) {
            wakeOne(group, after);
        }
        return count;
    }

    private LocalDelivery deliver(Copy entry, LocalConsumer consumer, long now) {
        entry.state = Copy.Place.IN_FLIGHT;
        ledger.take(entry);
        consumer.unsettled++;
        counts.delivered(now);
        long deadline = Deadlines.after(now, ackTimeout);
        LocalDelivery delivery = new LocalDelivery(consumer, entry, deliveries++, deadline);
        timeouts.add(delivery);
        alarm.fireBy(deadline);
        return delivery;
    }

    /** A number for a delivery that leaves no state. */
    public long nextDelivery() {
        return deliveries++;
    }

    /** Settles a delivery; false if that was done before. */
    public boolean close(LocalDelivery delivery, QueueEffects after) {
        if (delivery.settled) {
            return false;
        }
        delivery.settled = true;
        timeouts.remove(delivery);
        LocalConsumer consumer = delivery.consumer;
        consumer.unsettled--;
        groups.credited(consumer, paused, after);
        return true;
    }

    /**
     * A delivery was acknowledged and closed.
     *
     * @param now the time of the clock, in nanoseconds
     */
    public void acknowledged(LocalDelivery delivery, long now, QueueEffects after) {
        Copy entry = delivery.copy();
        counts.acknowledged(now, delivery.handedAt);
        if (entry instanceof Copy.Directed copy) {
            directing.acknowledged(copy, after);
            return;
        }
        exits.acknowledged(entry, after);
    }

    /**
     * A delivery failed and was closed.
     *
     * @param wait how long until the next one, in milliseconds; negative for the queue's backoff
     * @param last whether it shall be the last
     * @param reason why the message becomes a dead letter if it was the last
     */
    public void failed(
            LocalDelivery delivery,
            String error,
            long wait,
            boolean last,
            String reason,
            QueueEffects after) {
        Copy entry = delivery.copy();
        counts.failed++;
        if (entry.share != null && entry.share.over) {
            directing.cancel((Copy.Directed) entry, after);
            return;
        }
        if (entry.failed < Short.MAX_VALUE) {
            entry.failed++;
        }
        if (last || retries.isExhausted(entry.failed)) {
            DeadLetterCause burial = new DeadLetterCause(reason, entry.failed, error, hub.millis());
            after.setback(delivery, Optional.of(error), Optional.of(burial));
            exits.bury(entry, true, burial, after);
            return;
        }
        counts.requeued++;
        after.failed(entry);
        after.setback(delivery, Optional.of(error), Optional.empty());
        long pause = wait >= 0 ? wait : retries.pause(entry.failed);
        ledger.back(entry);
        if (isOver(entry)) {
            exits.expire(entry, false, after);
        } else if (pause > 0) {
            long due = Deadlines.after(hub.now(), pause);
            agenda.delay(entry, due);
            alarm.fireBy(due);
        } else {
            putBack(entry, after);
        }
    }

    /** Takes deliveries of a consumer back that it will not settle. */
    public void giveBack(
            LocalConsumer consumer, Predicate<LocalDelivery> which, QueueEffects after) {
        if (consumer.unsettled == 0) {
            return;
        }
        for (LocalDelivery delivery :
                timeouts.select(d -> d.consumer == consumer && which.test(d))) {
            close(delivery, after);
            returned(delivery, after);
        }
    }

    /** A delivery was closed that nobody has worked on, or whose consumer is gone. */
    public void returned(LocalDelivery delivery, QueueEffects after) {
        Copy entry = delivery.copy();
        if (entry instanceof Copy.Directed copy && copy.isOver()) {
            addressing.leave(copy, after);
            return;
        }
        counts.requeued++;
        after.setback(delivery, Optional.empty(), Optional.empty());
        ledger.back(entry);
        putBack(entry, after);
    }

    private void putBack(Copy entry, QueueEffects after) {
        if (entry instanceof Copy.Directed copy) {
            directing.putBack(copy, after);
            return;
        }
        ConsumerGroup group = groups.at(entry.group);
        group.line.putBack(entry);
        wakeOne(group, after);
    }

    /** Does what is due. */
    public void tick(QueueEffects after) {
        alarm.fired();
        long now = hub.now();
        CopySchedule.Due due;
        while ((due = agenda.poll(now)) != null) {
            Copy entry = due.entry;
            if (due.end) {
                if (entry instanceof Copy.Awaited copy && copy.isWaiting() && !isOver(copy)) {
                    addressing.giveUp(copy, after);
                } else if (entry.isWaiting()) {
                    exits.expire(entry, true, after);
                }
            } else if (entry.failed > 0) {
                putBack(entry, after);
            } else {
                entry.order = orders++;
                place(entry, after);
            }
        }
        for (LocalDelivery delivery : timeouts.due(now)) {
            long handed = delivery.handedAt;
            long end =
                    Deadlines.after(
                            handed < 0 ? now : handed / QueueContext.NANOS_PER_MILLI, ackTimeout);
            if (!delivery.extended && end > now) {
                timeouts.extend(delivery, end);
            } else if (close(delivery, after)) {
                String error = "not acknowledged within " + settings.ackTimeout();
                failed(delivery, error, -1, false, retries.exhausted(error), after);
            }
        }
        for (ConsumerGroup group :
                groups.abandoned(now, Deadlines.millis(hub.settings.groupTime()))) {
            if (timeouts.select(d -> d.copy().group == group.bit).isEmpty()) {
                exits.giveUp(group, after);
            } else {
                // A consumer that was closed still works on something of it.
                group.emptySince = now;
            }
        }
        alarm.fireBy(Math.min(agenda.next(), timeouts.next()));
        alarm.fireBy(groups.nextEnd(Deadlines.millis(hub.settings.groupTime())));
    }

    void wakeOne(ConsumerGroup group, QueueEffects after) {
        if (!paused) {
            LocalConsumer idle = group.nextIdle();
            if (idle != null) {
                after.wake(idle);
            }
        }
    }

    /** Wakes as many consumers of a group as have something to do for it. */
    public void wakeAll(ConsumerGroup group, QueueEffects after) {
        for (int i = group.line.deliverable(); i > 0 && !group.idle.isEmpty(); i--) {
            wakeOne(group, after);
        }
    }

    /** Wakes as many consumers as have something to do. */
    public void wakeAll(QueueEffects after) {
        for (ConsumerGroup group : groups.all()) {
            wakeAll(group, after);
            for (LocalConsumer consumer : group.consumers) {
                if (consumer.line.deliverable() > 0) {
                    groups.wake(consumer, after);
                }
            }
        }
    }

    boolean isOver(Copy entry) {
        return entry.terms.expiresAt() != DeliveryTerms.NEVER
                && at(entry, entry.terms.expiresAt()) <= hub.now();
    }
}
