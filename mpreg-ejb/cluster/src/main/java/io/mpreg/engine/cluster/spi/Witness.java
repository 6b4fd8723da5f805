package io.mpreg.engine.cluster.spi;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The casting vote of a pair, as the systems of a node use it. Each group of a pair has a third
 * voter without process or log, the seat. The node that has won a row in a database casts: it
 * answers its own replicas for the seat. The defaults describe a cluster without any of this.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #erase} blocks or takes a lock.
 */
public interface Witness {
    Witness NONE = new Witness() {};

    /** Begins to vote. The cluster calls it at its start, when all participants have joined. */
    default void start() {}

    /** Returns whether a member, which may be this one, has announced that it has a database. */
    default boolean hasKey(Member member) {
        return false;
    }

    /** Returns whether all members have a database, and the release level allows a seat. */
    default boolean allowsSeat() {
        return false;
    }

    /**
     * Names the registry's seat by its token; 0 for none. Without one, the vote goes on for the
     * last seat while a participant still has it.
     */
    default void seat(long token) {}

    /**
     * Returns whether no member can ever win the seat again, because its latest turn is lost. The
     * registry then replaces the seat.
     */
    default boolean isSeatLost() {
        return false;
    }

    /**
     * Stops any holder of the seat before an operator's recovery, and fails without the database.
     */
    default CompletableFuture<?> prepareRecovery() {
        return CompletableFuture.completedFuture(true);
    }

    /** Ends the present seat for all nodes, because a recovery goes on without it. */
    default void revokeSeat() {}

    /** Returns whether a recovery has ended the seat with a token. */
    default boolean isRevoked(long seat) {
        return false;
    }

    /** Returns whether this node casts now. Ask again at the moment of each confirmation. */
    default boolean casts() {
        return false;
    }

    /** Returns whether this node casts now, and for the seat with a token. */
    default boolean casts(long seat) {
        return false;
    }

    /** Returns what the witness or the member table shows of a node that is away. */
    default Sighting sighting(String node) {
        return Sighting.unknown(node);
    }

    /** Returns whether a peer has missed a turn in which this node has served alone. */
    default boolean isAheadOf(String node) {
        return false;
    }

    /** Adds a participant under a name that it has on all nodes, and returns its removal. */
    default Runnable join(String name, VoteParticipant participant) {
        return () -> {};
    }

    /** Sets whether this node is stopping. It then makes no claim. */
    default void stopping(boolean stopping) {}

    /** Erases this node's turn, on the disk too, before one of its journals is set aside. */
    default void erase() {}

    default VoteStatus status() {
        return new VoteStatus(List.of());
    }

    /**
     * Returns the cause and the remedy if this node is overruled. It is cheap enough for each
     * request.
     */
    default Optional<String> overruling() {
        return Optional.empty();
    }

    /** Returns the turn that this node tells at each handshake; empty without a database. */
    default byte[] greeting() {
        return new byte[0];
    }

    /** Takes the greeting of a proven peer. */
    default void greeted(String node, byte[] greeting) {}

    /** Returns the cause and the remedy if this node must have no link to a peer. */
    default Optional<String> refusal(String node) {
        return Optional.empty();
    }
}
