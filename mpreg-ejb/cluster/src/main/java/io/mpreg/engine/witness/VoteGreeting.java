package io.mpreg.engine.witness;

import io.mpreg.engine.cluster.spi.BodyCodec;

/**
 * A node's place in the protocol, which it tells at each handshake and in the catalog.
 *
 * @param confirmed whether it casts, and the row has just named it
 */
record VoteGreeting(
        long seat,
        long store,
        VoteState state,
        boolean confirmed,
        StoredTurn.Receipt receipt,
        SeatHistory history) {
    static final BodyCodec<VoteGreeting> CODEC = BodyCodec.of(VoteGreeting.class);
    static final VoteGreeting NONE = idle(SeatHistory.NONE);

    static VoteGreeting idle(SeatHistory history) {
        return new VoteGreeting(
                0, 0, VoteState.start(0, false), false, StoredTurn.Receipt.NONE, history);
    }

    /**
     * Returns whether this node has taken a later turn from a peer's store, and has missed none.
     */
    boolean hasSucceeded(VoteGreeting peer) {
        return seat == peer.seat
                && receipt.store() == peer.store
                && receipt.turn() > peer.state.turn()
                && state.turn() >= peer.state.seen();
    }

    /** Returns whether a peer may have confirmed changes alone that contradict this node's. */
    boolean excludes(VoteGreeting peer) {
        if (history.contradicts(peer.history)) {
            return true;
        }
        boolean rival = seat == peer.seat && store != peer.store;
        boolean settled = hasSucceeded(peer) || history.revoked().contains(peer.seat);
        return switch (peer.state.phase()) {
            case OVERRULED -> true;
            case OUTDATED -> !settled;
            case RESUMING, CASTING -> rival && !settled && state.turn() >= peer.state.turn();
            case UNARMED, ARMED -> false;
        };
    }

    /** Returns this node's state after the greeting of a peer. */
    VoteState meet(VoteGreeting peer) {
        if (seat != peer.seat || store == peer.store || peer.state.phase().isContained()) {
            return state;
        }
        VoteState own = peer.hasSucceeded(this) ? state.relieved() : state;
        // A holder that cannot reach the row learns its content from the rival.
        return own.phase().holds() && peer.confirmed && !confirmed
                ? own.read(VoteState.rowOf(peer.state.turn()), false)
                : own.heard(peer.state.turn());
    }
}
