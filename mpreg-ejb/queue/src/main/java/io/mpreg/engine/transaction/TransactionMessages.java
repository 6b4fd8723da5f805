package io.mpreg.engine.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.UndecidedTransaction;
import io.mpreg.engine.transaction.PreparedTransaction.State;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.util.Map;

/** The errors and log lines about the state of a transaction. */
final class TransactionMessages {
    private static final Logger LOG = System.getLogger(PreparedTransaction.class.getName());

    private TransactionMessages() {}

    static MpregException conflict(Ulid id, State state) {
        return about(
                id,
                ErrorCode.CONFLICT,
                "is already "
                        + (state == State.ROLLED_BACK ? "rolled back" : "committed")
                        + "; send its messages in a new one if they are still needed");
    }

    static MpregException foreign(Ulid id) {
        return about(id, ErrorCode.FORBIDDEN, "belongs to another client; choose a new id");
    }

    static MpregException inUse(Ulid id) {
        return about(id, ErrorCode.CONFLICT, "has other work; choose a new id or Xid");
    }

    static MpregException fenced(Ulid id) {
        return about(
                id,
                ErrorCode.CONFLICT,
                "was rolled back or repeated before this request arrived; repeat the request to learn its outcome");
    }

    static MpregException underWay(Ulid id) {
        return about(id, ErrorCode.UNAVAILABLE, "waits for a write or a queue; try again");
    }

    static MpregException undecided(Ulid id) {
        return about(id, ErrorCode.CONFLICT, "is not decided; commit it or roll it back");
    }

    private static MpregException about(Ulid id, ErrorCode code, String text) {
        return MpregException.of(
                code, "transaction " + id + " " + text, Map.of("transaction", id.toString()));
    }

    static void waits(UndecidedTransaction held) {
        LOG.log(
                Logger.Level.WARNING,
                "transaction {0} of ''{1}'' is undecided, because {2}. Its {3} operations for {4} are held. Compare ''mpreg transaction show {0}'' with your database, then run ''mpreg transaction commit {0}'' or ''mpreg transaction rollback {0}''",
                held.id(),
                LogText.of(held.application()),
                held.reason(),
                held.operations(),
                LogText.of(held.targets()));
    }

    static void waits(TransactionHead branch, String reason) {
        LOG.log(
                Logger.Level.WARNING,
                "branch {0} of ''{1}'' with the Xid {2} waits for its transaction manager, because {3}. Its messages for {4} are held until the recovery of that manager decides it; decide it by hand only if the log of the manager is lost",
                branch.id(),
                LogText.of(branch.sender().application()),
                branch.xid().orElseThrow(),
                reason,
                LogText.of(branch.targets()));
    }

    static void decidedByHand(TransactionHead branch, boolean commits) {
        LOG.log(
                Logger.Level.WARNING,
                "branch {0} with the Xid {1} is {2} by hand; its transaction manager will see a heuristic outcome",
                branch.id(),
                branch.xid().orElseThrow(),
                commits ? "committed" : "rolled back");
    }

    static void ended(Ulid id, State outcome) {
        LOG.log(Logger.Level.INFO, "undecided transaction {0} is now {1}", id, outcome);
    }

    static void delayed(Ulid id, State state, MpregException reason) {
        LOG.log(
                Logger.Level.WARNING,
                "{0}: {1} transaction {2} is delayed and will be retried: {3}",
                reason.code().id(),
                state.isCommitted() ? "committed" : "the end of",
                id,
                LogText.of(reason.getMessage()));
    }
}
