package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.live.PendingSend;
import io.mpreg.engine.queue.spi.Addressee;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.time.Deadlines;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * To whom BROADCAST and QUORUM messages are addressed: the consumers that are there when one is
 * sent and can be known again by their group and id. Such a message waits for them while they are
 * away, over a restart too. Part of a {@link QueueState}.
 *
 * <p>It waits no longer for who closed the consumer; nor for who was away when the message had the
 * age at which a consumer group is given up; nor for who goes by an id that a client made and did
 * not return within a minute.
 */
public final class Addressing {

    /** How many addressees of a message are waited for. */
    static final int MOST = 1024;

    /** How long a client has time to come back, in milliseconds. */
    static final long RETURN_MS = 60_000;

    private final QueueState stock;

    /** Messages on their way to the store. */
    private final Set<PendingSend> underway = new HashSet<>(0);

    Addressing(QueueState stock) {
        this.stock = stock;
    }

    /** A message is about to be stored: it is for those who are there now. */
    public void send(PendingSend sending) {
        Map<ConsumerName, Optional<Addressee>> there = new LinkedHashMap<>();
        for (ConsumerGroup group : stock.groups.all()) {
            for (LocalConsumer consumer : group.consumers) {
                if (consumer.identity() != ConsumerIdKind.NONE) {
                    ConsumerName who = consumer.receiver();
                    boolean named = consumer.identity() == ConsumerIdKind.NAME;
                    // Of two with the same name nobody could tell who came back.
                    there.merge(
                            who,
                            Optional.of(new Addressee(who, named)),
                            (one, other) -> Optional.empty());
                }
            }
        }
        List<Addressee> to = there.values().stream().flatMap(Optional::stream).limit(MOST).toList();
        if (!to.isEmpty()) {
            sending.address(to);
            underway.add(sending);
        }
    }

    /** A message was not stored. */
    public void abandoned(PendingSend sending) {
        underway.remove(sending);
    }

    /** A message is stored; returns what became of it meanwhile. */
    public StoredCopies stored(PendingSend sending, long ref, QueueEffects after) {
        underway.remove(sending);
        StoredCopies states = StoredCopies.FRESH;
        for (ConsumerName who : sending.left()) {
            states = states.left(who);
            after.left(ref, who);
        }
        return states;
    }

    /** What waits for this consumer is for it now. */
    public void arrived(LocalConsumer consumer, QueueEffects after) {
        for (Copy.Awaited copy : stock.absent.of(consumer.receiver())) {
            handOver(copy, copy.failed, copy.addressee, consumer, after);
            drop(copy);
        }
    }

    /** A consumer has gone; what its listener has got stays with it until it is settled. */
    public void departed(LocalConsumer consumer, QueueEffects after) {
        for (Copy.Directed copy : new ArrayList<>(consumer.copies)) {
            if (copy.state != Copy.Place.IN_FLIGHT) {
                leave(copy, after);
            } else if (!consumer.mayReturn && copy.addressee != null) {
                after.left(copy.ref, copy.addressee.name());
                FanOutRules.share(copy).forget(copy.addressee);
                copy.addressee = null;
            }
        }
        if (!consumer.mayReturn) {
            left(consumer, after);
        }
    }

    /** A copy leaves its consumer, which has gone, or whose message is done. */
    void leave(Copy.Directed copy, QueueEffects after) {
        LocalConsumer consumer = copy.target;
        if (consumer.gone && !consumer.mayReturn) {
            cancel(copy, after);
            return;
        }
        Addressee addressee = copy.addressee;
        FanOutState share = FanOutRules.share(copy);
        Copy original = share.original;
        if (addressee != null && !share.over && original != null) {
            Optional<LocalConsumer> successor =
                    consumer.group.consumers.stream()
                            .filter(other -> other.receiver().equals(consumer.receiver()))
                            .findFirst();
            if (successor.isPresent()) {
                handOver(copy, copy.failed, addressee, successor.get(), after);
                copy.addressee = null;
            } else if (end(original, addressee) > stock.hub.now()) {
                await(original, addressee, copy.failed);
                copy.addressee = null;
            }
        }
        stock.directing.cancel(copy, after);
    }

    private void cancel(Copy.Directed copy, QueueEffects after) {
        Addressee addressee = copy.addressee;
        stock.directing.cancel(copy, after);
        if (addressee != null && !FanOutRules.share(copy).over) {
            after.left(copy.ref, addressee.name());
        }
    }

    /* Messages that have no copies yet are not for somebody who has closed the consumer. */
    private void left(LocalConsumer consumer, QueueEffects after) {
        ConsumerName who = consumer.receiver();
        if (consumer.identity() == ConsumerIdKind.NONE) {
            return;
        }
        underway.forEach(sending -> sending.leaves(who));
        stock.agenda.forEachDelayed(
                entry -> {
                    boolean original = !(entry instanceof Copy.Directed);
                    if (original
                            && entry.terms.isDirected()
                            && FanOutRules.share(entry).expected.remove(who) != null) {
                        after.left(entry.ref, who);
                    }
                });
    }

    /* A copy is for a consumer of the same name now. */
    private void handOver(
            Copy from, short failed, Addressee addressee, LocalConsumer to, QueueEffects after) {
        FanOutState share = FanOutRules.share(from);
        Copy.Directed known = share.copy(to);
        if (known != null) {
            known.addressee = addressee;
            return;
        }
        if (share.original != null) {
            stock.directing.direct(share.original, to, addressee, after).failed = failed;
        }
    }

    /** Keeps a message for somebody who is away. */
    void await(Copy original, Addressee addressee, int failed) {
        Copy.Awaited copy = new Copy.Awaited(original, addressee);
        copy.failed = (short) failed;
        stock.ledger.enter(copy);
        stock.absent.add(copy);
        FanOutRules.share(copy).awaited.add(copy);
        long end = end(original, addressee);
        stock.agenda.expire(copy, end);
        stock.alarm.fireBy(end);
    }

    /* Until when a message waits, by the queue's clock. */
    private long end(Copy original, Addressee addressee) {
        DeliveryTerms terms = original.terms;
        long end = stock.hub.now() + RETURN_MS;
        if (addressee.named()) {
            long from = stock.at(original, Math.max(original.sentAt, terms.notBefore()));
            end = Deadlines.after(from, stock.hub.settings.groupTime());
        }
        return terms.expiresAt() == DeliveryTerms.NEVER
                ? end
                : Math.min(end, stock.at(original, terms.expiresAt()));
    }

    /** The time is up in which somebody could have come back. */
    void giveUp(Copy.Awaited copy, QueueEffects after) {
        stock.counts.expired++;
        FanOutState share = FanOutRules.share(copy);
        share.forget(copy.addressee);
        drop(copy);
        stock.directing.settle(share, after);
    }

    /** A message is over: it waits for nobody any more. */
    void dropAll(FanOutState share) {
        List.copyOf(share.awaited).forEach(this::drop);
        share.expected.clear();
    }

    void drop(Copy.Awaited copy) {
        stock.absent.remove(copy);
        FanOutRules.share(copy).awaited.remove(copy);
        copy.state = Copy.Place.GONE;
        stock.ledger.leave(copy, false);
        stock.agenda.stale();
    }
}
