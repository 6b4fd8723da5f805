package io.mpreg.engine.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.DeferredSends;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One transaction's part in its {@link Deposit}. Another node may decide a deposited transaction,
 * so it has no effect here before this node has claimed it.
 *
 * <p><b>Threads.</b> Guarded by the monitor of its {@link PreparedTransaction}; the predicates need
 * none.
 */
final class OwnDeposit {
    private enum Stage {
        NONE,
        UNCLAIMED,
        CLAIMED,
        RELEASING
    }

    private final Ulid id;
    private final TransactionServices services;
    private volatile Stage stage = Stage.NONE;
    private volatile boolean stored;
    private volatile boolean pledged;
    private boolean asked;

    /** Whether it has to stay until {@link InheritedCommits} has deposited what is still parked. */
    private boolean inherited;

    /** The messages that must have left this node's disk before the deposit goes. */
    private volatile Set<Ulid> messages = Set.of();

    OwnDeposit(Ulid id, TransactionServices services) {
        this.id = id;
        this.services = services;
    }

    boolean isPossible() {
        return services.deposits().filter(Deposits::hasLeader).isPresent();
    }

    /** Puts a new branch under the node's pledge, and returns whether that binds it. */
    boolean pledge(Caller sender) {
        pledged = isBound(sender);
        return pledged;
    }

    boolean isPledged() {
        return pledged;
    }

    /** Returns whether the pledge forbids to confirm a commit, because the registry lacks it. */
    boolean withholdsCommit(Caller sender) {
        return needsClaim() && isBound(sender);
    }

    private boolean isBound(Caller sender) {
        return services.deposits().filter(all -> all.pledges.binds(sender)).isPresent();
    }

    /** Returns whether the registry may have it. */
    boolean isOpen() {
        return stage != Stage.NONE;
    }

    /** Returns whether the registry has confirmed it since this node's start. */
    boolean isStored() {
        return stored;
    }

    boolean needsClaim() {
        return stage == Stage.UNCLAIMED;
    }

    /** Follows the step DEPOSITED. A node that has left its cluster decides alone. */
    void noted() {
        stage = services.deposits().isPresent() ? Stage.UNCLAIMED : Stage.NONE;
    }

    /** Stores the notes, and returns false if another node holds a deposit of this id. */
    boolean store(List<byte[]> notes) {
        Optional<Deposit> deposit = deposits().store(id, notes);
        stored = deposit.isPresent();
        return deposit.map(this::isOwn).orElse(true);
    }

    /**
     * Claims it for a decision. Returns the decision that counts instead, if this copy is not to be
     * carried out.
     */
    Optional<Deposit.Decision> claim(Deposit.Decision decision) {
        // Only the first attempt waits for the registry to elect a leader, and only if this node
        // has joined its cluster. Other attempts fail at once without a leader, and the sweep of
        // TransactionTable repeats them.
        boolean waits = !asked && services.store().hasJoined();
        asked = true;
        if (!waits && !deposits().hasLeader()) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "another node may have decided it, and this node does not reach a majority yet");
        }
        Optional<Deposit.Decision> other =
                deposits()
                        .claim(id, decision)
                        .filter(
                                deposit ->
                                        deposit.isDecided()
                                                && !(isOwn(deposit)
                                                        && deposit.decision() == decision))
                        .map(Deposit::decision);
        if (other.isEmpty()) {
            claimed();
        }
        return other;
    }

    /** Follows a recovered decision that was stored with the messages. */
    void sentBeforeStart() {
        inherited = true;
        claimed();
    }

    private void claimed() {
        if (needsClaim()) {
            stage = Stage.CLAIMED;
        }
    }

    boolean awaitsMessages() {
        return stage == Stage.CLAIMED && !messages.isEmpty();
    }

    void sending(Stream<DeferredSends.Reservation> sends) {
        messages = sends.map(DeferredSends.Reservation::messageId).collect(Collectors.toSet());
    }

    /** Ends this copy's part without a release, which {@link Takeovers} sees to. */
    void abandon() {
        stage = Stage.NONE;
    }

    /**
     * Begins the release, unless it is under way or a message for a replicated queue is still
     * parked.
     */
    void release(Runnable done) {
        if (stage == Stage.CLAIMED
                && (!inherited || services.store().inherited().isEmpty())
                && services.store().unconfirmed(() -> messages, Set::of).isEmpty()) {
            stage = Stage.RELEASING;
            var unused =
                    deposits()
                            .release(id, services.members().self())
                            .whenComplete(
                                    (answer, failure) -> {
                                        stage = failure == null ? Stage.NONE : Stage.CLAIMED;
                                        if (failure == null) {
                                            done.run();
                                        }
                                    });
        }
    }

    private boolean isOwn(Deposit deposit) {
        return deposit.holder().equals(services.members().self());
    }

    private Deposits deposits() {
        return services.deposits().orElseThrow();
    }
}
