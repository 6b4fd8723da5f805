package io.mpreg.engine.witness;

import java.util.List;

/**
 * The part of the vote that outlasts a node's process.
 *
 * @param store the random id under which the row names this node; new after each erasure
 * @param seat the token of the seat to which the rest applies; 0 for none
 * @param age the last turn held in the upper 32 bits, and its seconds of casting in the lower
 * @param seats the tokens whose rows may still exist, the oldest first
 */
record StoredTurn(
        long store,
        long seat,
        long turn,
        boolean overruled,
        long age,
        Receipt receipt,
        List<Long> seats,
        SeatHistory history) {
    /** The highest offer that a node has accepted, with the store that has made it. */
    record Receipt(long store, long turn) {
        static final Receipt NONE = new Receipt(0, 0);
    }

    static StoredTurn empty(long store) {
        return new StoredTurn(store, 0, 0, false, 0, Receipt.NONE, List.of(), SeatHistory.NONE);
    }

    /** Returns the record for a seat. Another seat begins at turn 0. */
    StoredTurn of(long token) {
        return token == seat
                ? this
                : new StoredTurn(store, token, 0, false, 0, Receipt.NONE, seats, history);
    }

    StoredTurn with(SeatHistory next) {
        return new StoredTurn(store, seat, turn, overruled, age, receipt, seats, next);
    }

    /** An overruled node stays so, because its other journal has diverged too. */
    StoredTurn erased(long newStore) {
        return new StoredTurn(newStore, seat, 0, overruled, 0, Receipt.NONE, seats, history);
    }
}
