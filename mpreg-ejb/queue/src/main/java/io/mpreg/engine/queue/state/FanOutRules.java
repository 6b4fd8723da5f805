package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.spi.Addressee;
import io.mpreg.engine.queue.spi.ConsumerIdKind;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.Failures;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.state.Copy.Event;
import io.mpreg.engine.queue.state.Copy.State;
import io.mpreg.engine.time.Deadlines;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the events for BROADCAST and QUORUM messages, of which each consumer gets its own copy.
 * Guarded by the queue's lock.
 *
 * <p>The <i>addressees</i> of a message are the consumers that are attached at the send and can be
 * recognised by group and id. The message waits for an addressee that is away, even across a
 * restart. It stops waiting when the consumer is closed, when the message reaches the age at which
 * consumer groups are abandoned, or after a minute if a client generated the id.
 *
 * <p>If all copies end without enough acknowledgements, the message goes to the consumers that have
 * attached since, or waits for the next one.
 */
final class FanOutRules {

    private static final long RECONNECT_TIMEOUT_MS = 60_000;

    private final CopyLifecycle copies;
    private final ConsumerGroups groups;
    private final QueueStep step;
    private final long groupTimeout;

    /** The addressees of the messages that are being stored. */
    private final Set<PendingAddressees> pending = new LinkedHashSet<>(0);

    FanOutRules(CopyLifecycle copies, ConsumerGroups groups, QueueStep step, long groupTimeout) {
        this.copies = copies;
        this.groups = groups;
        this.step = step;
        this.groupTimeout = groupTimeout;
    }

    PendingAddressees address() {
        PendingAddressees addressees = new PendingAddressees(addressees(groups.consumers()));
        if (!addressees.all().isEmpty()) {
            pending.add(addressees);
        }
        return addressees;
    }

    private static List<Addressee> addressees(List<ConsumerState> consumers) {
        Map<ConsumerName, Optional<Addressee>> attached = new LinkedHashMap<>();
        for (ConsumerState consumer : consumers) {
            if (consumer.idKind != ConsumerIdKind.NONE) {
                Addressee addressee =
                        new Addressee(consumer.name, consumer.idKind == ConsumerIdKind.NAME);
                // Two consumers with one name could not be told apart when one comes back, so
                // neither becomes an addressee.
                attached.merge(
                        consumer.name, Optional.of(addressee), (one, other) -> Optional.empty());
            }
        }
        return attached.values().stream()
                .flatMap(Optional::stream)
                .limit(FanOutState.MAX_NAMES)
                .toList();
    }

    void abandon(PendingAddressees addressees) {
        pending.remove(addressees);
    }

    StoredCopies stored(PendingAddressees addressees, long ref) {
        pending.remove(addressees);
        StoredCopies stored = StoredCopies.FRESH;
        for (ConsumerName name : addressees.closed()) {
            stored = stored.left(name);
            step.effects().left(ref, name);
        }
        return stored;
    }

    /**
     * Creates a copy for each attached consumer that is not done, and for each addressee that is
     * away.
     */
    void fanOut(Copy original) {
        if (groups.ranks.isCallingRoll()) {
            copies.fire(original, Event.NO_CONSUMER);
        } else {
            fanOut(original, groups.consumers());
        }
    }

    /**
     * Fans out the messages that have waited for a roll call. Each goes to the consumers that were
     * attached when it was due, at whichever owner, and they become its addressees.
     */
    void rollCalled() {
        for (Copy original : List.copyOf(copies.unclaimed)) {
            FanOutState message = original.fanOut();
            long due = dueTime(original);
            List<ConsumerState> receivers = groups.consumers();
            receivers.removeIf(
                    one ->
                            message.isDone(one)
                                    || (one.since > due
                                            && !message.expected.containsKey(one.name)));
            addressees(receivers).forEach(message::expect);
            fanOut(original, receivers);
            if (original.state == State.UNCLAIMED) {
                fanOut(original, groups.consumers());
            }
        }
    }

    private void fanOut(Copy original, List<ConsumerState> attached) {
        FanOutState message = original.fanOut();
        Map<ConsumerName, Addressee> away = new LinkedHashMap<>(message.expected);
        attached.forEach(consumer -> away.remove(consumer.name));
        away.values().forEach(addressee -> await(original, addressee, (short) 0));
        attached.removeIf(message::isDone);
        Set<ConsumerName> served = new HashSet<>();
        for (ConsumerState consumer : attached) {
            Addressee addressee = message.expected.get(consumer.name);
            direct(
                    original,
                    consumer,
                    addressee != null && served.add(consumer.name) ? addressee : null,
                    (short) 0);
        }
        if (!attached.isEmpty() || !away.isEmpty()) {
            copies.fire(original, Event.FAN_OUT);
        } else if (message.addressed && message.isAcknowledgedBroadcast()) {
            // This BROADCAST has an acknowledgement, and no addressee is left to wait for. It was
            // complete before a restart, but its end was not stored. Finish it now.
            copies.fire(original, Event.FAN_OUT);
            copies.fire(original, Event.ACK);
        } else if (original.state != State.UNCLAIMED) {
            copies.fire(original, Event.NO_CONSUMER);
        }
    }

    /** Gives a new consumer the copies that wait for its name, and the unclaimed messages. */
    void attached(ConsumerState consumer) {
        for (Copy.Awaited copy : copies.away.of(consumer.name)) {
            handOver(copy, consumer);
            copies.fire(copy, Event.DISCARD);
        }
        if (groups.ranks.isCallingRoll()) {
            return;
        }
        for (Copy original : List.copyOf(copies.unclaimed)) {
            if (!original.fanOut().isDone(consumer)) {
                direct(original, consumer, null, (short) 0);
                copies.fire(original, Event.FAN_OUT);
            }
        }
    }

    /**
     * Reassigns the waiting copies of a consumer that has ended. Copies in flight stay until they
     * are settled.
     */
    void detached(ConsumerState consumer) {
        for (Copy.Directed copy : List.copyOf(consumer.copies)) {
            if (copy.state != State.DELIVERED) {
                reassign(copy);
            } else if (!consumer.mayReturn && copy.addressee != null) {
                step.effects().left(copy.ref, consumer.name);
                copy.fanOut().forget(copy.addressee);
                copy.addressee = null;
            }
        }
        if (consumer.mayReturn || consumer.idKind == ConsumerIdKind.NONE) {
            return;
        }
        // The consumer has closed for good, so messages must not wait for it to come back. Remove
        // it also from the addressees of the messages that have not fanned out yet.
        pending.forEach(addressees -> addressees.close(consumer.name));
        copies.unclaimed.forEach(original -> leave(original, consumer.name));
        copies.schedule.forEachDelayed(
                copy -> {
                    if (copy.state == State.SCHEDULED && copy.terms.isDirected()) {
                        leave(copy, consumer.name);
                    }
                });
    }

    private void leave(Copy original, ConsumerName name) {
        if (original.fanOut().expected.remove(name) != null) {
            step.effects().left(original.ref, name);
        }
    }

    /** Ends an orphaned copy. Its addressee gets a new one if it is back or may come back. */
    void reassign(Copy.Directed copy) {
        ConsumerState consumer = copy.target;
        FanOutState message = copy.fanOut();
        Addressee addressee = copy.addressee;
        boolean closed = consumer.gone && !consumer.mayReturn;
        if (addressee != null && !closed && !message.hasEnded()) {
            Optional<ConsumerState> successor =
                    consumer.group.consumers.stream()
                            .filter(other -> other.name.equals(consumer.name))
                            .findFirst();
            if (successor.isPresent()) {
                handOver(copy, successor.get());
                copy.addressee = null;
            } else if (waitsUntil(copy, addressee) > step.now()) {
                await(message.original, addressee, copy.failed);
                copy.addressee = null;
            }
        }
        cancel(copy);
        if (addressee != null && closed && !message.hasEnded()) {
            step.effects().left(copy.ref, addressee.name());
        }
    }

    void acknowledge(Copy.Directed copy) {
        FanOutState message = copy.fanOut();
        if (message.hasEnded()) {
            end(copy, Event.ACK);
            // The message has already ended, but that may not be stored yet. Write the end again,
            // so that this acknowledgement is confirmed only when it is.
            step.effects().finish(copy.ref, QueueStore.ALL);
            return;
        }
        ConsumerName name = message.acknowledge(copy);
        end(copy, Event.ACK);
        if (message.hasQuorum()) {
            message.waitingCopies().forEach(other -> end(other, Event.DISCARD));
            copies.fire(message.original, Event.ACK);
            return;
        }
        conclude(message);
        if (!message.hasEnded()) {
            step.effects().acknowledged(copy.ref, name);
        }
    }

    /**
     * Ends a copy that has failed for good. The message becomes a dead letter after its last copy.
     */
    void giveUp(Copy.Directed copy, DeadLetterCause cause) {
        copy.fanOut().failure = cause;
        cancel(copy);
    }

    /** Ends a copy that its consumer's selector skips. The message goes on without the consumer. */
    void decline(Copy.Directed copy) {
        Addressee addressee = copy.addressee;
        copy.fanOut().declined(copy.target);
        cancel(copy);
        if (addressee != null && !copy.fanOut().hasEnded()) {
            step.effects().left(copy.ref, addressee.name());
        }
    }

    /** Ends a copy whose consumer no longer takes part. */
    void cancel(Copy.Personal copy) {
        end(copy, Event.DISCARD);
        conclude(copy.fanOut());
    }

    /** Ends any expired or purged copy. A BROADCAST or QUORUM is discarded with its last copy. */
    void discard(Copy copy, Event event) {
        if (!(copy instanceof Copy.Personal personal)) {
            copies.fire(copy, event);
            return;
        }
        end(personal, event);
        FanOutState message = copy.fanOut();
        if (message.active() == 0 && !message.hasEnded()) {
            copies.fire(message.original, Event.DISCARD);
        }
    }

    /*
     * Returns the name under which messages wait for a consumer. It normally includes the owner,
     * the client's identity, so that users cannot take each other's messages. The name as given is
     * used if there is no owner, or if messages wait only under that name, as after security was
     * switched on. But a name that already looks as if it included an owner is never used as given.
     */
    ConsumerName nameFor(ConsumerName given, String owner) {
        boolean plain = given.plainId().equals(given.id());
        ConsumerName owned = given.ownedBy(owner);
        return plain
                        && (owner.isEmpty()
                                || (copies.away.of(owned).isEmpty()
                                        && !copies.away.of(given).isEmpty()))
                ? given
                : owned;
    }

    private void end(Copy.Personal copy, Event event) {
        copy.fanOut().forget(copy.addressee);
        copies.fire(copy, event);
    }

    /*
     * Decides what happens to an unfinished message when none of its copies is left. If a copy has
     * failed for good, the message becomes a dead letter, or is discarded if the queue keeps none.
     * Otherwise a BROADCAST with at least one acknowledgement is complete. Any other message goes
     * to the consumers that have neither acknowledged it nor skipped it by their selector, or waits
     * for a new consumer.
     */
    private void conclude(FanOutState message) {
        if (message.hasEnded() || message.active() > 0) {
            return;
        }
        if (message.failure != null) {
            copies.giveUp(message.original, message.failure);
        } else if (message.isAcknowledgedBroadcast()) {
            copies.fire(message.original, Event.ACK);
        } else {
            fanOut(message.original);
        }
    }

    private void handOver(Copy.Personal from, ConsumerState to) {
        Copy.Directed existing = from.fanOut().copy(to);
        if (existing == null) {
            direct(from.fanOut().original, to, from.addressee, from.failed);
        } else {
            existing.addressee = from.addressee;
        }
    }

    private void direct(
            Copy original, ConsumerState consumer, @Nullable Addressee addressee, short failed) {
        Copy.Directed copy = new Copy.Directed(original, consumer, addressee);
        Failures before = original.fanOut().failuresOf(consumer.name);
        copy.failed = (short) Math.max(failed, before.count());

        original.fanOut().add(copy);
        consumer.copies.add(copy);
        copies.load(copy, original.cached);
        copies.offer(copy, before);
    }

    private void await(Copy original, Addressee addressee, short failed) {
        Copy.Awaited copy = new Copy.Awaited(original, addressee);
        copy.failed =
                (short) Math.max(failed, original.fanOut().failuresOf(addressee.name()).count());
        copies.fire(copy, Event.AWAIT);
        copies.expireAt(copy, waitsUntil(copy, addressee));
    }

    private long dueTime(Copy copy) {
        return step.toMonotonic(copy, Math.max(copy.sentAt, copy.terms.notBefore()));
    }

    /* Returns the monotonic time until which a message waits for an addressee. */
    private long waitsUntil(Copy copy, Addressee addressee) {
        long end = step.now() + RECONNECT_TIMEOUT_MS;
        if (addressee.named()) {
            end = Deadlines.after(dueTime(copy), groupTimeout);
        }
        return copy.expires() ? Math.min(end, step.toMonotonic(copy, copy.terms.expiresAt())) : end;
    }
}
