package io.mpreg.engine.transaction;

import io.mpreg.api.transaction.Branch;
import io.mpreg.api.transaction.BranchClient;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.transaction.BranchDecisions.Verb;
import io.mpreg.wire.transaction.BranchForms;
import java.util.List;
import java.util.Optional;
import javax.transaction.xa.Xid;

/**
 * The branch API for one client of this node.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class LocalBranches implements BranchClient {
    private final WorkIntake intake;
    private final BranchDecisions decisions;
    private final Caller caller;

    LocalBranches(WorkIntake intake, BranchDecisions decisions, Caller caller) {
        this.intake = intake;
        this.decisions = decisions;
        this.caller = caller;
    }

    @Override
    public void prepare(Xid xid, TransactionWork work) {
        prepare(BranchId.of(xid), work, false);
    }

    /**
     * Prepares a branch for a client that may change its node.
     *
     * @param repeated true if another node may have got the same request
     */
    public void prepare(BranchId xid, TransactionWork work, boolean repeated) {
        intake.take(TransactionHead.idOf(xid), Optional.of(xid), caller, work, repeated);
    }

    @Override
    public BranchState commit(Xid xid) {
        return decisions.decide(caller, BranchId.of(xid), Verb.COMMIT);
    }

    @Override
    public BranchState rollback(Xid xid) {
        return decisions.decide(caller, BranchId.of(xid), Verb.ROLLBACK);
    }

    @Override
    public boolean forget(Xid xid) {
        return BranchDecisions.isHeuristic(decisions.decide(caller, BranchId.of(xid), Verb.FORGET));
    }

    @Override
    public List<Branch> recover() {
        return BranchForms.Page.all(after -> page(new BranchForms.Recovery(after, false)));
    }

    @Override
    public List<Branch> recoverLocal() {
        return BranchForms.Page.all(after -> page(new BranchForms.Recovery(after, true)));
    }

    /** Returns a part of {@link #recover} or {@link #recoverLocal}. */
    public BranchForms.Page page(BranchForms.Recovery request) {
        return decisions.page(caller, request);
    }
}
