package io.mpreg.api.cdi.outbox;

import io.mpreg.api.cdi.outbox.RelayClaim.State;
import java.util.function.LongSupplier;

/**
 * The rules by which one relay takes, keeps and gives up a {@link RelayClaim}.
 *
 * <pre>
 * the relay is       takes the claim if it is            has nothing due
 * the only owner     not a TAKER's                       keeps it
 * one of the owners  IDLE or FREE                        leaves it IDLE
 * a taker            FREE                                leaves it FREE
 * a troubled owner   IDLE, or FREE by its own hand       leaves it FREE
 * a troubled taker   FREE                                leaves it IDLE
 * </pre>
 *
 * Each also takes a claim that has not changed for its patience. A relay is <em>troubled</em> for a
 * while after its node could not reach a target. So the rows go to a relay that can deliver them,
 * and stay with their owner if none can.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class ClaimTurns {
    /** The time without a renewal after which a holder counts as silent. */
    static final long PATIENCE_MS = 4 * RelayClaim.RENEWAL_MS;

    /** The pause between the looks of a relay that waits for a claim. */
    static final long LOOK_MS = 200;

    private static final long TROUBLE_MS = 5000;

    /** The longest time for which a busy relay keeps a claim that others may want. */
    private static final long TURN_MS = 2000;

    /** The pause after such a turn, in which each waiting relay looks. */
    private static final long REST_MS = LOOK_MS * 3 / 2;

    /** The statements between two looks of a relay that has rows of its own, and to its take. */
    private static final int STATEMENTS_TO_TAKE = 16;

    /** The relation of a relay to the writer. */
    enum Role {
        ONLY_OWNER,
        /** Servers with the same addresses of a node are one writer. */
        SHARED_OWNER,
        TAKER
    }

    private final RelayClaim claim;
    private final LongSupplier millis;
    private final Role role;
    private final long patienceMs;
    private long troubledUntil = Long.MIN_VALUE;
    private long restsUntil = Long.MIN_VALUE;
    private long heldSince;
    private long statementMs;
    private boolean movedInTurn;

    ClaimTurns(RelayClaim claim, LongSupplier millis, Role role, long patienceMs) {
        this.claim = claim;
        this.millis = millis;
        this.role = role;
        this.patienceMs = patienceMs;
    }

    /** Notes that the node could not reach a target. */
    void troubled(long now) {
        troubledUntil = now + TROUBLE_MS;
    }

    /** Notes that a row has left the table. */
    void moved() {
        movedInTurn = true;
    }

    /** Returns whether the relay holds the claim, or may try to take it. */
    boolean isAvailable(long now) {
        if (claim.isHeld()) {
            return true;
        }
        if (now < restsUntil) {
            return false;
        }
        if (claim.look(now) >= patienceMs || claim.isOwnValue()) {
            return true;
        }
        if (role == Role.TAKER) {
            return claim.is(State.FREE);
        }
        return claim.isAbsent()
                || claim.is(State.IDLE)
                || (claim.is(State.FREE) && now >= troubledUntil)
                || (claim.is(State.OWNER) && role == Role.ONLY_OWNER);
    }

    /** Takes a claim that {@link #isAvailable}, and returns whether the relay holds it. */
    boolean take(long now) {
        long began = millis.getAsLong();
        if (!claim.isHeld() && claim.take(holder(), now)) {
            heldSince = now;
            statementMs = millis.getAsLong() - began;
            movedInTurn = false;
        }
        return claim.isHeld();
    }

    private State holder() {
        return role == Role.TAKER ? State.TAKER : State.OWNER;
    }

    /**
     * Renews or gives up the claim after a step.
     *
     * @param busy true if rows are due now or in a moment
     * @param hasRows true if the writer may have rows that others could take for abandoned
     */
    void afterStep(boolean busy, boolean hasRows, long now) {
        if (!claim.isHeld()) {
            return;
        }
        boolean troubled = now < troubledUntil;
        boolean keeps = role == Role.ONLY_OWNER && !troubled;
        boolean turnIsOver = (troubled || role == Role.TAKER) && now - heldSince >= TURN_MS;
        if (!keeps && (!busy || turnIsOver)) {
            // On a slow database, a relay that cannot deliver would be back before any other.
            long forOthers = troubled && !movedInTurn ? STATEMENTS_TO_TAKE * statementMs : 0;
            restsUntil = now + (busy ? REST_MS : 0) + Math.min(forOthers, PATIENCE_MS);
            claim.change(troubled == (role == Role.TAKER) ? State.IDLE : State.FREE, now);
        } else if (hasRows && claim.isRenewalDue(now)) {
            claim.change(holder(), now);
        }
    }
}
