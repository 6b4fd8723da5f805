package io.mpreg.engine.cache.member;

import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The ballots that the nodes have promised in advance, with the confirmation of a key's previous
 * change. Their holder changes the key again in one round trip.
 *
 * <p>A reserved ballot is an ordinary promise, which any higher ballot replaces. Another node first
 * recalls it, so that it overtakes no change under way, and learns whether the ballot is unused.
 *
 * <p><b>Threads.</b> Thread-safe. Futures complete outside the lock.
 */
final class ReservedBallots {

    /**
     * The length of a key that counts as one more reservation, so that the limit also bounds the
     * heap.
     */
    private static final int KEY_CHARACTERS = 128;

    /**
     * The time after a confirmation by all nodes in which none of them has excluded this one for
     * its silence.
     */
    private static final long IN_TOUCH_NANOS = Duration.ofSeconds(1).toNanos();

    /** A ballot that is promised to a node. */
    record Reserved(String holder, long ballot) {}

    /**
     * A holder's reply to a recall.
     *
     * @param unused the ballot under which it has written nothing and never will; 0 for none
     * @param paid whether it has saved round trips on the key, so that the next holder may too
     */
    record Recalled(long unused, boolean paid) {
        static final Recalled NOTHING = new Recalled(0, false);

        static final BodyCodec<Recalled> CODEC =
                BodyCodec.binary(
                        (one, out) -> out.fixed(one.unused).flag(one.paid),
                        in -> new Recalled(in.fixed(), in.flag()));
    }

    /**
     * The end of a change that has reserved the next ballot.
     *
     * @param fingerprint the entry that all nodes have; 0 if the ballot must not be used
     * @param losses the number of {@link #losses} before the change
     */
    record Outcome(long ballot, long fingerprint, long losses, boolean paid) {}

    private static final class Slot {
        final Reserved reserved;
        final long number;

        /**
         * The state on the holder's node; null on the others, and while the ballot may be in use.
         */
        @Nullable Outcome outcome;

        boolean recalled;

        Slot(Reserved reserved, long number) {
            this.reserved = reserved;
            this.number = number;
        }
    }

    /** A change of this node, for which recalls wait. */
    private static final class Running {
        final CompletableFuture<Void> ended = new CompletableFuture<>();
        boolean recalled;
    }

    private final Clock clock;
    private final Map<KeyRef, Slot> slots = new LinkedHashMap<>();
    private final ReservationLimit limit;

    /** Each belongs to a blocked caller, which bounds their number. */
    private final Map<KeyRef, Running> running = new HashMap<>();

    private long count;
    private long losses;
    private long inTouchAt;

    ReservedBallots(Clock clock, ReservationLimit limit) {
        this.limit = limit;

        this.clock = clock;
    }

    /** Promises a key's next ballot. */
    synchronized void reserve(KeyRef id, Reserved next) {
        slots.remove(id);
        count += 1 + id.key().length() / KEY_CHARACTERS;
        // Each request brings its own copy of the region's long name.
        slots.put(new KeyRef(id.region().intern(), id.key()), new Slot(next, count));
        Iterator<Slot> oldest = slots.values().iterator();
        while (slots.size() > ReservationLimit.MIN && count - oldest.next().number >= limit.own) {
            oldest.remove();
        }
    }

    synchronized Optional<Reserved> of(KeyRef id) {
        return Optional.ofNullable(slots.get(id)).map(slot -> slot.reserved);
    }

    synchronized void remove(KeyRef id) {
        slots.remove(id);
    }

    /**
     * Ends the use of all ballots so far, because a peer has come or gone, or has missed messages.
     */
    synchronized void peersChanged() {
        losses++;
    }

    synchronized long losses() {
        return losses;
    }

    /**
     * Begins a change under this node's reserved ballot, if the key's entry is still the confirmed
     * one. The caller must {@link #end} it.
     *
     * @return the ballot; 0 if there is none to use
     */
    synchronized long take(KeyRef id, long fingerprint) {
        Slot slot = slots.get(id);
        Outcome last = slot == null ? null : slot.outcome;
        if (slot == null
                || last == null
                || slot.recalled
                || fingerprint == 0
                || last.fingerprint() != fingerprint
                || last.losses() != losses
                || !limit.keeps(count - slot.number)
                || clock.nanos() - inTouchAt >= IN_TOUCH_NANOS
                || !begin(id)) {
            return 0;
        }
        slot.outcome = null;
        return last.ballot();
    }

    /**
     * Begins a change that reserves the next ballot, unless one is running. The caller must {@link
     * #end} it.
     */
    synchronized boolean begin(KeyRef id) {
        return running.putIfAbsent(id, new Running()) == null;
    }

    /** Ends a change; the outcome is null if the next change must supersede it. */
    void end(KeyRef id, @Nullable Outcome outcome) {
        Running change;
        synchronized (this) {
            change = Objects.requireNonNull(running.remove(id));
            Slot slot = slots.get(id);
            if (outcome != null && slot != null && slot.reserved.ballot() == outcome.ballot()) {
                slot.outcome = outcome;
                slot.recalled = change.recalled;
                if (outcome.fingerprint() != 0) {
                    inTouchAt = clock.nanos();
                }
            }
        }
        change.ended.complete(null);
    }

    /** Gives up this node's ballot for a key, after the change that is running. */
    CompletableFuture<Recalled> recall(KeyRef id) {
        Running change;
        synchronized (this) {
            change = running.get(id);
            if (change == null) {
                return CompletableFuture.completedFuture(giveUp(id));
            }
            change.recalled = true;
        }
        return change.ended.thenApply(ended -> giveUp(id));
    }

    private synchronized Recalled giveUp(KeyRef id) {
        Slot slot = slots.get(id);
        if (slot == null || slot.outcome == null) {
            return Recalled.NOTHING;
        }
        slot.recalled = true;
        return new Recalled(slot.outcome.ballot(), slot.outcome.paid());
    }
}
