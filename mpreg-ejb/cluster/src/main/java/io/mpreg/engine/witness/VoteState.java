package io.mpreg.engine.witness;

/**
 * The protocol of the casting vote on one node, for one seat. An even turn is shared, and the seat
 * is silent. An odd turn has one holder: the node that has written it into the row first.
 *
 * <pre>
 * phase      event                                              next phase
 * (start)    the stored turn is even                            UNARMED
 *            the stored turn is odd                             RESUMING
 * UNARMED,   it has reached the marks of an offer,              ARMED, at the higher turn
 *  ARMED     and the row has reached its turn
 * ARMED      the row gives it the next turn, and nobody         CASTING, at that turn
 *            else is known to have had that
 * RESUMING   the row confirms its turn                          CASTING
 *            the row gives its turn to another node             OVERRULED
 *            the row has a later, even turn of its own          UNARMED, at turn 0
 *            the row or a peer has any other later turn         OUTDATED
 * RESUMING,  its folder is older than the row's holder left it  OUTDATED
 *  UNARMED
 * RESUMING,  a peer has all that it has confirmed alone         UNARMED, at turn 0
 *  OUTDATED
 * CASTING    all groups do without the seat                     ARMED, at the next turn
 *            the row or a peer contradicts it                   OVERRULED
 * any        a recovery has revoked the seat; for OVERRULED     UNARMED, for good
 *            only one on this node
 * </pre>
 *
 * <p>The row has twice the turn, and one less for a mere claim. So a holder's poll replaces a lost
 * claim that has run late, after a restore.
 *
 * <p>A node casts and offers only a turn that is on its disk. Run {@code VoteModelTest} after any
 * change here.
 *
 * @param seen the highest turn of the row since the start; -1 before the first answer
 * @param taken the highest turn that another node is known to have had
 */
record VoteState(Phase phase, long turn, long seen, long taken) {
    /** The turn that ends a seat. */
    static final long REVOKED = 1 << 30;

    enum Phase {
        UNARMED,
        ARMED,
        RESUMING,
        CASTING,
        OUTDATED,
        OVERRULED;

        boolean holds() {
            return this == RESUMING || this == CASTING;
        }

        boolean shares() {
            return this == UNARMED || this == ARMED;
        }

        boolean isContained() {
            return this == OUTDATED || this == OVERRULED;
        }
    }

    /** A node never starts armed, because its folder could be an old copy. */
    static VoteState start(long turn, boolean overruled) {
        Phase phase = turn % 2 == 0 ? Phase.UNARMED : Phase.RESUMING;
        return new VoteState(overruled ? Phase.OVERRULED : phase, turn, -1, 0);
    }

    /** Returns the row's value for a turn that is on a disk. */
    static long rowOf(long turn) {
        return 2 * turn;
    }

    static long turnOf(long row) {
        return (row + 1) / 2;
    }

    /** Returns the row's value that claims the next turn. */
    long claim() {
        return rowOf(turn + 1) - 1;
    }

    /** Returns the turn to which a poll raises the row. That repairs a restored database. */
    long polledTurn() {
        return phase.isContained() ? 0 : turn;
    }

    boolean mayClaim() {
        return phase == Phase.ARMED && seen == turn && taken <= turn;
    }

    boolean mayOffer() {
        return phase.shares() && turn < REVOKED;
    }

    /** Returns whether an offer of a turn would change this state. */
    boolean wants(long offered) {
        return turn < REVOKED
                && (phase == Phase.UNARMED || (phase == Phase.ARMED && offered > turn));
    }

    /** Takes the answer to a poll or a claim, however late it is. */
    VoteState read(long value, boolean mine) {
        long row = turnOf(value);
        VoteState noted = new VoteState(phase, turn, Math.max(seen, row), taken);
        if (!mine || row >= REVOKED) {
            return phase.holds() && value == rowOf(turn)
                    ? noted.to(Phase.OVERRULED, turn)
                    : noted.heard(row);
        }
        return switch (phase) {
            case ARMED ->
                    row == turn + 1 && row >= seen && row > taken
                            ? noted.to(Phase.CASTING, row)
                            : noted;
            case RESUMING -> {
                if (row > turn) {
                    yield row % 2 == 0 ? noted.relieved() : noted.outdated();
                }
                yield value == rowOf(turn) ? noted.to(Phase.CASTING, turn) : noted;
            }
            case CASTING -> row > turn ? noted.to(Phase.OVERRULED, turn) : noted;
            case UNARMED, OUTDATED, OVERRULED -> noted;
        };
    }

    /** Takes the turn of another node. */
    VoteState heard(long other) {
        VoteState noted = new VoteState(phase, turn, seen, Math.max(taken, other));
        if (other >= REVOKED && phase != Phase.OVERRULED) {
            return noted.revoked();
        }
        if (other <= turn || !phase.holds()) {
            return noted;
        }
        return noted.to(phase == Phase.CASTING ? Phase.OVERRULED : Phase.OUTDATED, turn);
    }

    VoteState accepted(long offered) {
        return wants(offered) && seen >= offered ? to(Phase.ARMED, Math.max(turn, offered)) : this;
    }

    VoteState released() {
        return phase == Phase.CASTING ? to(Phase.ARMED, turn + 1) : this;
    }

    VoteState outdated() {
        return phase == Phase.RESUMING || phase == Phase.UNARMED ? to(Phase.OUTDATED, turn) : this;
    }

    /** Drops the turn of an old copy, which the node has long handed on. */
    VoteState relieved() {
        return phase == Phase.RESUMING || phase == Phase.OUTDATED ? to(Phase.UNARMED, 0) : this;
    }

    VoteState revoked() {
        return to(Phase.UNARMED, REVOKED);
    }

    private VoteState to(Phase next, long at) {
        return new VoteState(next, at, seen, taken);
    }
}
