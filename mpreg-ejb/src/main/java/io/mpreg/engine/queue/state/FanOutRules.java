package io.mpreg.engine.queue.state;

import io.mpreg.api.Guarantee;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.spi.Addressee;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredCopies;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Messages of which every consumer gets a copy of its own: BROADCAST and QUORUM. Part of a {@link
 * QueueState}.
 *
 * <p>Those who are waited for while they are away are {@linkplain Addressing its addressees}. A
 * message whose copies are all done without having reached what it asks for goes to the consumers
 * that have come since; if there are none it waits, homeless, for the next.
 */
public final class FanOutRules {

    private final QueueState stock;

    FanOutRules(QueueState stock) {
        this.stock = stock;
    }

    void accept(Copy original, List<Addressee> to, StoredCopies states, QueueEffects after) {
        FanOutState share = new FanOutState();
        share.original = original;
        original.share = share;
        states.acknowledged().forEach(share::acknowledge);
        DeadLetterCause burial = states.dead().get(QueueStore.ALL);
        if (burial != null) {
            share.over = true;
            stock.ledger.ended(original, false);
            original.cached = null;
            stock.exits.remember(original, burial, after);
            return;
        }
        share.addressed = !to.isEmpty();
        for (Addressee addressee : to) {
            ConsumerName who = addressee.name();
            if (!states.acknowledged().contains(who) && !states.left().contains(who)) {
                share.expected.put(who, addressee);
            }
        }
        stock.ledger.enter(original);
        stock.ledger.cache(original);
        stock.start(original, after);
    }

    /** Directs a message to everyone who is there, and to those who are expected. */
    void place(Copy entry, QueueEffects after) {
        if (entry instanceof Copy.Directed copy) {
            putBack(copy, after);
            return;
        }
        FanOutState share = share(entry);
        List<LocalConsumer> there = new ArrayList<>();
        Set<ConsumerName> away = new LinkedHashSet<>(share.expected.keySet());
        for (ConsumerGroup group : stock.groups.all()) {
            for (LocalConsumer consumer : group.consumers) {
                away.remove(consumer.receiver());
                if (!share.isDone(consumer)) {
                    there.add(consumer);
                }
            }
        }
        away.forEach(who -> stock.addressing.await(entry, share.expected.get(who), 0));
        Set<ConsumerName> reached = new LinkedHashSet<>();
        for (LocalConsumer consumer : there) {
            ConsumerName who = consumer.receiver();
            boolean expected = share.expected.containsKey(who) && reached.add(who);
            direct(entry, consumer, expected ? share.expected.get(who) : null, after);
        }
        if (share.active > 1) {
            leave(entry);
        } else if (isReached(share)) {
            leave(entry);
            over(share, true, after);
        } else {
            entry.state = Copy.Place.HOMELESS;
            stock.homeless.add(entry);
        }
    }

    /* The message itself waits nowhere any more: its copies do. */
    private void leave(Copy original) {
        original.state = Copy.Place.GONE;
        stock.ledger.leave(original, false);
        stock.ledger.uncache(original);
        stock.ledger.stale(original);
    }

    /* Whether a message that nobody has to work on any more may go. */
    private static boolean isReached(FanOutState share) {
        Copy original = share.original;
        return share.addressed
                && original != null
                && original.terms.guarantee() == Guarantee.BROADCAST
                && share.acknowledgements > 0;
    }

    Copy.Directed direct(
            Copy original,
            LocalConsumer consumer,
            @Nullable Addressee addressee,
            QueueEffects after) {
        Copy.Directed copy = new Copy.Directed(original, consumer, addressee);
        share(original).add(copy);
        consumer.copies.add(copy);
        stock.ledger.enter(copy);
        stock.ledger.cache(copy);
        if (copy.terms.expiresAt() != DeliveryTerms.NEVER) {
            stock.expireLater(copy);
        }
        consumer.line.add(copy);
        stock.groups.wake(consumer, after);
        return copy;
    }

    void putBack(Copy.Directed copy, QueueEffects after) {
        copy.target.line.putBack(copy);
        if (copy.isOver()) {
            stock.addressing.leave(copy, after);
        } else {
            stock.groups.wake(copy.target, after);
        }
    }

    void acknowledged(Copy.Directed copy, QueueEffects after) {
        FanOutState share = share(copy);
        if (share.over) {
            release(copy, true, after);
            // It is confirmed when the end of the message is stored, which may be under way.
            after.finish(copy.ref, QueueStore.ALL);
            return;
        }
        ConsumerName receiver = known(copy, share);
        share.acknowledge(receiver);
        share.done.add(copy.target);
        share.forget(copy.addressee);
        release(copy, true, after);
        boolean enough =
                copy.terms.guarantee() == Guarantee.QUORUM
                        && share.acknowledgements >= copy.terms.requiredAcks();
        if (enough) {
            for (Copy.Directed other : share.copies()) {
                if (other.isWaiting()) {
                    stock.exits.unplace(other, after);
                    drop(other, false);
                }
            }
            stock.addressing.dropAll(share);
            over(share, true, after);
            return;
        }
        settle(share, after);
        if (!share.over) {
            after.acknowledged(copy.ref, receiver);
        }
    }

    /* Who acknowledged, if nobody else who got the message has the same name. */
    private static ConsumerName known(Copy.Directed copy, FanOutState share) {
        ConsumerName receiver = copy.target.receiver();
        if (copy.addressee != null) {
            return receiver;
        }
        return share.isTaken(receiver) ? new ConsumerName(receiver.group(), "") : receiver;
    }

    /** A copy is not to be delivered again; the message is a dead letter when all are done. */
    void failed(Copy.Directed copy, DeadLetterCause burial, QueueEffects after) {
        share(copy).failure = burial;
        share(copy).forget(copy.addressee);
        release(copy, true, after);
        settle(share(copy), after);
    }

    /** A copy goes because its consumer has, or because the message is over. */
    void cancel(Copy.Directed copy, QueueEffects after) {
        share(copy).forget(copy.addressee);
        if (copy.isWaiting()) {
            stock.exits.unplace(copy, after);
            drop(copy, false);
        } else {
            release(copy, true, after);
        }
        settle(share(copy), after);
    }

    /** A copy, or a message without one, is given up while it waits. */
    void dismissed(Copy entry, QueueEffects after) {
        FanOutState share = share(entry);
        if (entry instanceof Copy.Directed copy) {
            share.forget(copy.addressee);
            drop(copy, false);
        } else if (entry instanceof Copy.Awaited copy) {
            share.forget(copy.addressee);
            stock.addressing.drop(copy);
        } else {
            stock.ledger.leave(entry, false);
            stock.ledger.uncache(entry);
            stock.ledger.stale(entry);
        }
        if (share.active == 0 && !share.over) {
            over(share, false, after);
        }
    }

    /** What waits for the first consumer is for this one. */
    public void arrived(LocalConsumer consumer, QueueEffects after) {
        for (Copy entry : new ArrayList<>(stock.homeless)) {
            if (!share(entry).isDone(consumer)) {
                stock.homeless.remove(entry);
                direct(entry, consumer, null, after);
                leave(entry);
            }
        }
    }

    private void release(Copy.Directed copy, boolean inFlight, QueueEffects after) {
        copy.state = Copy.Place.GONE;
        copy.target.line.leave(copy, false);
        drop(copy, inFlight);
        if (copy.target.line.deliverable() > 0) {
            stock.groups.wake(copy.target, after);
        }
    }

    private void drop(Copy.Directed copy, boolean inFlight) {
        copy.state = Copy.Place.GONE;
        share(copy).remove(copy);
        copy.target.copies.remove(copy);
        stock.ledger.leave(copy, inFlight);
        stock.ledger.uncache(copy);
        stock.ledger.stale(copy);
    }

    /** Looks what follows for a message from the end of one of its copies. */
    void settle(FanOutState share, QueueEffects after) {
        if (share.over || share.active > 0 || share.original == null) {
            return;
        }
        Copy original = share.original;
        boolean broadcast = original.terms.guarantee() == Guarantee.BROADCAST;
        if (share.failure != null) {
            die(share, original, share.failure, after);
        } else if (broadcast && share.acknowledgements > 0) {
            over(share, true, after);
        } else {
            stock.ledger.enter(original);
            if (original.terms.expiresAt() != DeliveryTerms.NEVER) {
                stock.expireLater(original);
            }
            place(original, after);
        }
    }

    private void die(FanOutState share, Copy original, DeadLetterCause burial, QueueEffects after) {
        share.over = true;
        stock.ledger.ended(original, false);
        if (!stock.settings.deadLetter()) {
            stock.counts.dropped++;
            stock.exits.over(original, after);
            return;
        }
        stock.counts.deadLettered++;
        after.deadLetter(original, burial);
        stock.exits.remember(original, burial, after);
    }

    private void over(FanOutState share, boolean acknowledged, QueueEffects after) {
        share.over = true;
        Copy original = share.original;
        if (original != null) {
            stock.ledger.ended(original, acknowledged);
            stock.exits.over(original, after);
        }
    }

    static FanOutState share(Copy entry) {
        if (entry.share == null) {
            throw new IllegalStateException("a directed copy has no share");
        }
        return entry.share;
    }
}
