package io.mpreg.engine.queue.state;

import io.mpreg.api.Ulid;
import io.mpreg.engine.queue.spi.Failures;
import io.mpreg.engine.queue.state.Copy.Event;
import io.mpreg.engine.queue.state.Copy.State;
import io.mpreg.engine.time.Deadlines;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The commands of operators on single messages. Guarded by the queue's lock.
 *
 * <p>Each takes a copy that an earlier step has {@linkplain QueueReadings#waiting listed}, and acts
 * on the copies that its message has now. A move or an edit <i>withdraws</i> these for the time of
 * its writes: they keep their places and ordering keys, and no consumer gets them.
 */
public final class Repairs {
    /** The withdrawn copies of one message. */
    public record Withdrawal(List<Copy> copies) {
        /** Returns a copy that stands for the message. */
        public Copy first() {
            return copies.get(0);
        }
    }

    /** The withdrawn copies and the dead letters of a message that is being edited. */
    public record Editing(Withdrawal waiting, List<DeadLetters.Dead> dead) {}

    /** The state of a copy before its withdrawal, with the end and the number of its delay. */
    private record Former(State state, long due, long number) {}

    private final ConsumerGroups groups;
    private final Deliveries deliveries;
    private final MessageIntake intake;
    private final CopyLifecycle copies;
    private final QueueStep step;
    private final FanOutRules fanOut;
    private final Map<Copy, Former> withdrawn = new LinkedHashMap<>(0);

    Repairs(
            CopyLifecycle copies,
            ConsumerGroups groups,
            Deliveries deliveries,
            MessageIntake intake,
            QueueStep step,
            FanOutRules fanOut) {
        this.groups = groups;
        this.deliveries = deliveries;
        this.intake = intake;
        this.copies = copies;
        this.step = step;
        this.fanOut = fanOut;
    }

    /** Returns whether a listed copy is still in the queue; false if a packed one was delivered. */
    public boolean has(Copy seen) {
        return seen.isPackable()
                ? (groups.mask() & 1L << seen.group) != 0
                        && groups.at(seen.group).ready.hasPackable(seen)
                : seen.state != State.DONE;
    }

    /*
     * Returns the copies that a message has now, given one that an earlier step has shown to the
     * operator. Of a BROADCAST or QUORUM that has fanned out, those in flight are left out,
     * because an operator cannot change them.
     */
    private List<Copy> copiesOf(Copy seen) {
        if (seen.siblings instanceof FanOutState message) {
            return message.original.state == State.FANNED_OUT
                    ? List.copyOf(message.waitingCopies())
                    : List.of(message.original);
        }
        if (seen.siblings != null) {
            return List.copyOf(seen.siblings.copies);
        }
        return has(seen) ? List.of(seen) : List.of();
    }

    /**
     * Discards the waiting copies of a message, and returns whether it had any. A BROADCAST or
     * QUORUM stays while one of its copies is in flight, because it would fan out again.
     */
    public boolean remove(Copy seen) {
        List<Copy> waiting = copiesOf(seen).stream().filter(Copy::isWaiting).toList();
        if (!seen.terms.isDirected()) {
            waiting.forEach(copy -> end(withdrawOne(copy), Event.DISCARD));
        } else if (seen.fanOut().inFlight == 0) {
            waiting.forEach(copy -> fanOut.discard(copy, Event.DISCARD));
        } else {
            return false;
        }
        return !waiting.isEmpty();
    }

    /** Ends the delays and pauses of a message now, and returns whether it had any. */
    public boolean release(Copy seen) {
        boolean released = false;
        for (Copy copy : copiesOf(seen)) {
            if (copy.state == State.SCHEDULED || copy.state == State.BACKOFF) {
                endPause(copy);
                released = true;
            }
        }
        return released;
    }

    /**
     * Makes those copies of a message dead letters that wait for another try, and returns whether
     * there were any. The copies of a BROADCAST or QUORUM end together, and are left alone.
     */
    public boolean reject(Copy seen) {
        List<Copy> failing =
                copiesOf(seen).stream()
                        .filter(copy -> copies.awaitsTry(copy) && !copy.terms.isDirected())
                        .toList();
        failing.forEach(copy -> deliveries.endRetries(copy, "rejected by an operator"));
        return !failing.isEmpty();
    }

    /** Returns the copies that wait for another try, in the order of delivery. */
    public List<Copy> awaitingTry() {
        return copies.notes.failing().stream()
                .filter(copies::awaitsTry)
                .sorted(Comparator.comparingLong(copy -> copy.order))
                .toList();
    }

    /** Ends the pause of one of these, and returns whether it still had one. */
    public boolean tryNow(Copy copy) {
        boolean waits = copies.awaitsTry(copy);
        if (waits) {
            endPause(copy);
        }
        return waits;
    }

    private void endPause(Copy copy) {
        copies.schedule.cancel(copy);
        copies.notes.moving(copy, Optional.empty());
        copies.storeFailures(copy, copy.failed > 0 ? 0 : Failures.RELEASED);
        intake.delayEnded(copy);
    }

    /**
     * Withdraws a message for a move. It is empty unless all copies of the message wait, and for a
     * BROADCAST or QUORUM.
     */
    public Optional<Withdrawal> withdraw(Copy seen) {
        List<Copy> all = copiesOf(seen);
        return all.isEmpty() || seen.terms.isDirected() || !all.stream().allMatch(Copy::isWaiting)
                ? Optional.empty()
                : Optional.of(withdrawAll(all));
    }

    private Withdrawal withdrawAll(List<Copy> waiting) {
        return new Withdrawal(waiting.stream().map(this::withdrawOne).toList());
    }

    private Copy withdrawOne(Copy seen) {
        boolean ready = seen.state == State.READY;
        Copy copy = ready ? groups.at(seen.group).ready.withdraw(seen) : seen;
        withdrawn.put(
                copy,
                ready
                        ? new Former(copy.state, 0, 0)
                        : new Former(
                                copy.state,
                                copies.schedule.dueOf(copy),
                                copies.schedule.numberOf(copy)));
        copies.fire(copy, Event.WITHDRAW);
        return copy;
    }

    private void end(Copy copy, Event event) {
        withdrawn.remove(copy);
        copies.fire(copy, event);
    }

    /**
     * Ends a message that another queue has. Its deduplication keys stay, as if it were consumed.
     */
    public void moved(Withdrawal message) {
        message.copies.forEach(copy -> end(copy, Event.ACK));
    }

    /** Returns a message to its former state and place. */
    public void restore(Withdrawal message) {
        for (Copy copy : message.copies) {
            Former former = Objects.requireNonNull(withdrawn.remove(copy));
            if (intake.isClosed()) {
                copies.fire(copy, Event.DISCARD);
            } else if (step.hasExpired(copy)) {
                deliveries.expire(copy, Event.DISCARD);
            } else if (former.state == State.READY && copies.notes.move(copy).isEmpty()) {
                copies.fire(copy, Event.RETURN);
            } else {
                copies.fire(
                        copy,
                        former.state == State.SCHEDULED ? Event.DELAY : Event.POSTPONE,
                        copies.notes.move(copy).isEmpty() ? former.due : Deadlines.NEVER);
                if (former.state != State.READY) {
                    copies.schedule.renumber(copy, former.number);
                }
            }
        }
    }

    /**
     * Stores that a withdrawn message is on its way to another queue, or no longer is. With such a
     * note it is not delivered, also after {@link #restore} or a restart.
     */
    public void note(Withdrawal message, Optional<Failures.Move> move) {
        for (Copy copy : message.copies) {
            copies.notes.moving(copy, move);
            step.effects().failed(copy.ref, copy.group, failures(copy));
        }
    }

    /** Returns the note of a move that begins now. */
    public Failures.Move newMove(Withdrawal message, String target, Ulid id) {
        Copy copy = message.first();
        return new Failures.Move(
                target,
                id,
                step.ageAt(copy, step.now()),
                Objects.requireNonNull(withdrawn.get(copy)).state == State.SCHEDULED);
    }

    /** Returns the move that a message has a note of. */
    public Optional<Failures.Move> moveOf(Copy seen) {
        return copiesOf(seen).stream()
                .flatMap(copy -> copies.notes.move(copy).stream())
                .findFirst();
    }

    /** Returns the milliseconds since the move of a message began, at least 1. */
    public long since(Copy copy, Failures.Move move) {
        return Math.max(1, step.ageAt(copy, step.now()) - move.age());
    }

    /** Returns the copies that wait for the outcome of a move that nobody works on. */
    public Map<Copy, Failures.Move> interrupted() {
        Map<Copy, Failures.Move> all = new LinkedHashMap<>();
        for (Copy copy : copies.notes.moving()) {
            if (copy.isWaiting()) {
                all.put(copy, copies.notes.move(copy).orElseThrow());
            }
        }
        return all;
    }

    /**
     * Withdraws a message for an edit. It is empty unless each copy waits or is a dead letter, and
     * for a message with the note of a move or a BROADCAST or QUORUM that is not dead.
     */
    public Optional<Editing> beginEdit(Copy seen) {
        List<Copy> all = copiesOf(seen);
        List<Copy> waiting = all.stream().filter(Copy::isWaiting).toList();
        List<DeadLetters.Dead> dead =
                all.stream().flatMap(copy -> copies.dead.of(copy).stream()).toList();
        if (all.isEmpty()
                || moveOf(seen).isPresent()
                || waiting.size() + dead.size() < all.size()
                || (seen.terms.isDirected() && !waiting.isEmpty())) {
            return Optional.empty();
        }
        copies.dead.editing.addAll(dead);
        return Optional.of(new Editing(withdrawAll(waiting), dead));
    }

    /** Returns a message to its place, without the cached content and the verdicts of selectors. */
    public void endEdit(Editing message) {
        for (Copy copy : message.waiting.copies) {
            copies.uncache(copy);
            copies.endUnreadable(copy);
            ConsumerGroup group = groups.at(copy.group);
            CopyPosition position = groups.linePosition(copy);
            for (ConsumerState consumer : group.consumers) {
                if (consumer.choice != null) {
                    consumer.choice.forget(position);
                }
            }
        }
        restore(message.waiting);
        message.dead.forEach(copies.dead.editing::remove);
    }

    /** Returns the failures of an active copy as a store has to have them now. */
    Failures failures(Copy copy) {
        Former former = withdrawn.get(copy);
        return former == null
                ? copies.failures(copy)
                : copies.failures(copy, former.state, () -> former.due);
    }

    /** Returns a new list of the withdrawn copies. */
    List<Copy> withdrawn() {
        return List.copyOf(withdrawn.keySet());
    }

    boolean hasAny(ConsumerGroup group) {
        return withdrawn.keySet().stream().anyMatch(copy -> copy.group == group.bit);
    }
}
