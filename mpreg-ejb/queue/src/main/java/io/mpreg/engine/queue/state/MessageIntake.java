package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.capacity.QueueCapacity;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.Failures;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.state.Copy.Event;
import org.jspecify.annotations.Nullable;

/**
 * The entry of stored messages into a queue: their copies, and the order of these. Guarded by the
 * queue's lock.
 */
public final class MessageIntake {

    private final CopyLifecycle copies;
    private final ConsumerGroups groups;
    private final FanOutRules fanOut;
    private final QueueStep step;
    private final QueueCounters counters;
    final QueueCapacity capacity;
    private final Deliveries deliveries;
    private final HeldCopies holds;

    private boolean deleted;
    private long nextOrder;

    MessageIntake(
            CopyLifecycle copies,
            ConsumerGroups groups,
            FanOutRules fanOut,
            QueueStep step,
            QueueCounters counters,
            QueueCapacity capacity,
            Deliveries deliveries,
            HeldCopies holds) {
        this.copies = copies;
        this.groups = groups;
        this.fanOut = fanOut;
        this.step = step;
        this.counters = counters;
        this.capacity = capacity;
        this.deliveries = deliveries;
        this.holds = holds;
    }

    /** Chooses the addressees of a BROADCAST or QUORUM that is about to be stored. */
    public PendingAddressees address() {
        return fanOut.address();
    }

    /** Forgets the addressees of a message that could not be stored. */
    public void abandon(PendingAddressees addressees) {
        fanOut.abandon(addressees);
    }

    /**
     * Adds a stored message whose capacity the sender has taken.
     *
     * @param since the monotonic time of the send
     */
    public void accept(
            long ref,
            StoredMessage message,
            int size,
            long since,
            @Nullable PendingAddressees addressees) {
        if (deleted) {
            step.effects().finish(ref, QueueStore.ALL);
            return;
        }
        counters.sent(step.now());
        if (message.replaced().isEmpty()) {
            groups.countMissed(message.head().groups());
        }
        if (message.head().groups() == 0) {
            // All groups are orphans without room. The store has had the message nevertheless,
            // because it may be part of an atomic write.
            if (addressees != null) {
                abandon(addressees);
            }
            Copy missed = new Copy(ref, message.head(), size, since, QueueStore.ALL);
            copies.releaseMessage(missed, true);
            copies.fire(missed, Event.DISCARD);
            return;
        }
        StoredCopies stored =
                addressees == null ? StoredCopies.FRESH : fanOut.stored(addressees, ref);
        add(ref, message.head(), size, since, message.content(), stored, false);
        retryOverdueBlocker();
    }

    /**
     * Ends the pause of a message that keeps a persistent name from making room. Its outage may be
     * over, so only a new failure sets it aside.
     */
    void retryOverdueBlocker() {
        if (copies.subscription != null) {
            copies.subscription
                    .overdueBlocker()
                    .ifPresent(
                            copy -> {
                                copies.schedule.cancel(copy);
                                delayEnded(copy);
                            });
        }
    }

    /**
     * Adds a message that recovery has found, even beyond the capacity.
     *
     * @param offered true if another owner or life may have delivered it
     */
    public void recover(
            long ref, StoredHead head, int size, long since, StoredCopies stored, boolean offered) {
        capacity.force(size);
        add(ref, head, size, since, null, stored, offered);
    }

    /** Adds a stored message directly to the dead letters. */
    public void acceptDead(long ref, StoredMessage message, DeadLetterCause cause) {
        acceptDead(ref, message, 0, cause);
    }

    void acceptDead(long ref, StoredMessage message, int group, DeadLetterCause cause) {
        Copy copy = new Copy(ref, message.head(), message.content().size(), step.now(), group);
        copies.fire(copy, Event.GIVE_UP, cause);
    }

    /** Adds a message that a group has loaded from its stream. */
    void acceptStreamed(ConsumerGroup group, GroupFeed feed, LoadedMessage message) {
        Copy copy =
                streamed(group, feed, message.offset(), message.head(), message.content().size());
        copy.order = nextOrder++;
        capacity.force(0);
        start(copy, message.content(), feed.cursor().failures(message.offset()));
    }

    /** Creates the copy of a stream's message, which has no order and is not counted yet. */
    Copy streamed(ConsumerGroup group, GroupFeed feed, long offset, StoredHead head, int size) {
        // The age comes from the wall clock, which may have been set back since the send, so it
        // could be negative.
        long since = step.now() - Math.max(0, step.millis() - head.sentAt());
        Copy copy = new Copy.Streamed(offset, head, size, since, group.bit, feed);
        copy.flag(Copy.SEEN, feed.mayBeSeen(offset));
        return copy;
    }

    /** Returns the first of some consecutive places in the order of the copies. */
    long reserveOrders(int count) {
        nextOrder += count;
        return nextOrder - count;
    }

    /** Adds a counted copy that a lease has left out. Its content is read at its delivery. */
    void acceptLeftOut(Copy copy) {
        start(copy, null, Failures.NONE);
        if (step.hasExpired(copy)) {
            deliveries.expire(copy, Event.DISCARD);
        }
    }

    private void add(
            long ref,
            StoredHead head,
            int size,
            long since,
            @Nullable MessageContent content,
            StoredCopies stored,
            boolean offered) {
        long order = nextOrder++;
        if (head.terms().isDirected()) {
            Copy original = new Copy(ref, head, size, since, QueueStore.ALL);
            original.order = order;
            original.flag(Copy.SEEN, offered);
            original.siblings = new FanOutState(original, head.addressees(), stored);
            DeadLetterCause cause = stored.dead().get(QueueStore.ALL);
            if (cause == null) {
                start(
                        original,
                        content,
                        stored.failed().getOrDefault(QueueStore.ALL, Failures.NONE));
            } else {
                copies.releaseMessage(original, false);
                copies.fire(original, Event.FOUND_DEAD, cause);
            }
            return;
        }
        long dead = stored.deadGroups();
        // An open transaction may have consumed the message in a group that it was not sent to,
        // because the first group inherits messages whose own groups were deleted. Restore that
        // group's copy in any case, so that the transaction can still commit or roll it back.
        long held = stored.heldGroups() & groups.mask();
        long alive = (groups.receivers(head.groups(), stored.finished()) | held) & ~dead;
        int count = Long.bitCount(alive | dead);
        Copy.Siblings siblings = count > 1 ? new Copy.Siblings(count) : null;
        for (long rest = alive | dead; rest != 0; rest &= rest - 1) {
            int group = Long.numberOfTrailingZeros(rest);
            Copy copy = new Copy(ref, head, size, since, group);
            copy.order = order;
            copy.siblings = siblings;
            if (siblings != null) {
                siblings.copies.add(copy);
            }
            DeadLetterCause cause = stored.dead().get(group);
            Failures failures = stored.failed().getOrDefault(group, Failures.NONE);
            if (cause == null && (held & 1L << group) != 0) {
                copies.load(copy, content);
                copy.failed = (short) failures.count();
                holds.found(copy, stored.hold(group).orElseThrow());
            } else if (cause == null) {
                // A copy that may have been delivered before is flagged as redelivered. A queue's
                // first group has no name until a consumer joins it, and the name is stored before
                // the first delivery. So a group without a name has had no deliveries.
                copy.flag(Copy.SEEN, offered && groups.at(group).name != null);
                start(copy, content, failures);
                if (copies.subscription != null) {
                    copies.subscription.added(copy, content);
                }
            } else {
                copies.fire(copy, Event.FOUND_DEAD, cause);
            }
        }
        if (alive == 0) {
            Copy message = new Copy(ref, head, size, since, QueueStore.ALL);
            copies.releaseMessage(message, stored.finished() != 0);
            if (dead == 0) {
                copies.fire(message, Event.DISCARD);
            }
        }
    }

    private void start(Copy copy, @Nullable MessageContent content, Failures failures) {
        copy.crashes(failures.crashes());
        copies.load(copy, content);
        if (failures.endsDelay() && !copy.terms.isDirected()) {
            copy.failed = (short) failures.count();
            copies.offer(copy, failures);
            return;
        }
        boolean delayed = copy.terms.notBefore() != 0 && !failures.endsDelay();
        long due = delayed ? step.toMonotonic(copy, copy.terms.notBefore()) : step.now();
        if (due > step.now()) {
            copy.flag(Copy.SEEN, false);
            copies.fire(copy, Event.DELAY, due);
        } else {
            enqueue(copy);
        }
    }

    private void enqueue(Copy copy) {
        if (copy.terms.isDirected()) {
            fanOut.fanOut(copy);
        } else {
            copies.fire(copy, Event.OFFER);
        }
    }

    /**
     * Offers a copy whose delay has ended. After a backoff it returns to its place; a delayed
     * message goes behind all earlier ones.
     */
    void delayEnded(Copy copy) {
        if (copy.state == Copy.State.BACKOFF) {
            deliveries.requeue(copy, Event.OFFER);
        } else {
            copy.order = nextOrder++;
            enqueue(copy);
        }
    }

    boolean isClosed() {
        return deleted;
    }

    /** Finishes all later messages at once, because the queue is deleted. */
    void close() {
        deleted = true;
        capacity.close();
    }
}
