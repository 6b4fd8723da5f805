package io.mpreg.jms.work;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.transaction.Branch;
import io.mpreg.api.transaction.BranchClient;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.jms.link.ConnectionScope;
import io.mpreg.jms.link.Waits;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * The XA resource of a session. Any such resource of the same user finishes a prepared branch.
 *
 * <p>Every failure that leaves a branch as it was is {@code XAER_RMFAIL}, after which a transaction
 * manager tries again. {@code XAER_RMERR} would tell it that the branch is rolled back.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class BranchResource implements XAResource {

    private static final PreparedIds PREPARED = new PreparedIds();

    private final ConnectionScope scope;
    private final BranchWork open;
    private final boolean ownNodeOnly;

    /** The branch that was prepared last, until it is decided. */
    private final AtomicReference<@Nullable Prepared> last = new AtomicReference<>();

    /**
     * Creates the resource of a session, or of a server's pooled connection.
     *
     * @param ownNodeOnly whether {@link #recover} leaves out the branches of other nodes, because
     *     the transaction manager prepares at no other
     */
    public BranchResource(ConnectionScope scope, BranchWork open, boolean ownNodeOnly) {
        this.ownNodeOnly = ownNodeOnly;
        this.scope = scope;
        this.open = open;
    }

    @Override
    public void start(Xid xid, int flags) throws XAException {
        BranchId id = id(xid);
        if (flags == TMNOFLAGS
                && PREPARED.contains(id)
                && List.of(recover(TMSTARTRSCAN)).contains(id)) {
            throw XaErrors.of(XAException.XAER_DUPID, "branch " + id + " is prepared");
        }
        open.start(id, flags);
    }

    @Override
    public void end(Xid xid, int flags) throws XAException {
        open.end(id(xid), flags);
    }

    @Override
    public int prepare(Xid xid) throws XAException {
        BranchId id = id(xid);
        PendingWork pending = open.finish(id);
        TransactionWork work = pending.work();
        try {
            if (!work.isEmpty()) {
                Waits.despiteInterrupt(
                        () -> PendingWork.transactions(scope).branches().prepare(id, work));
                PREPARED.add(id);
            }
        } catch (MpregException e) {
            pending.rollBack("the preparation failed");
            throw XaErrors.ofWork(e);
        }
        pending.forget();
        last.set(new Prepared(id, pending));
        return work.isEmpty() ? XA_RDONLY : XA_OK;
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        BranchId id = id(xid);
        if (onePhase) {
            try {
                open.finish(id).commit(scope);
                return;
            } catch (MpregException e) {
                throw XaErrors.ofWork(e);
            }
        }
        if (open.has(id)) {
            throw XaErrors.of(XAException.XAER_PROTO, "branch " + id + " is not prepared");
        }
        last.set(null);
        expect(BranchState.COMMITTED, id, atNode(branches -> branches.commit(id)));
    }

    @Override
    public void rollback(Xid xid) throws XAException {
        BranchId id = id(xid);
        if (!open.discard(id)) {
            expect(BranchState.ROLLED_BACK, id, atNode(branches -> branches.rollback(id)));
            Prepared ended = last.getAndSet(null);
            if (ended != null && ended.id.equals(id)) {
                ended.work.dropFollowers();
            }
        }
    }

    private static void expect(BranchState wanted, BranchId id, BranchState state)
            throws XAException {
        if (state == wanted) {
            PREPARED.remove(id);
            return;
        }
        int code =
                switch (state) {
                    case UNKNOWN -> XAException.XAER_NOTA;
                    case HEURISTIC_COMMIT -> XAException.XA_HEURCOM;
                    case HEURISTIC_ROLLBACK -> XAException.XA_HEURRB;
                    case ROLLED_BACK -> XAException.XAER_RMERR;
                    case COMMITTED -> XAException.XAER_PROTO;
                    case PREPARED -> XAException.XAER_RMFAIL;
                };
        throw XaErrors.of(code, "branch " + id + " is " + state);
    }

    @Override
    public Xid[] recover(int flags) throws XAException {
        if ((flags & ~(TMSTARTRSCAN | TMENDRSCAN)) != 0) {
            throw XaErrors.flags(flags);
        }
        if ((flags & TMSTARTRSCAN) == 0) {
            return new Xid[0];
        }
        List<Branch> found =
                atNode(ownNodeOnly ? BranchClient::recoverLocal : BranchClient::recover);
        found.forEach(branch -> PREPARED.add(BranchId.of(branch.xid())));
        return found.stream().map(Branch::xid).toArray(Xid[]::new);
    }

    @Override
    public void forget(Xid xid) throws XAException {
        BranchId id = id(xid);
        if (!atNode(branches -> branches.forget(id))) {
            throw XaErrors.unknown(id);
        }
    }

    private <T> T atNode(Function<BranchClient, T> call) throws XAException {
        // An interrupt that the application has left behind must not delay a decision.
        boolean interrupted = Thread.interrupted();
        try {
            return call.apply(scope.client().transactions().branches());
        } catch (MpregException e) {
            throw XaErrors.of(
                    e.code() == ErrorCode.CONFLICT
                            ? XAException.XAER_PROTO
                            : XAException.XAER_RMFAIL,
                    e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static BranchId id(@Nullable Xid xid) throws XAException {
        if (xid == null) {
            throw XaErrors.of(XAException.XAER_INVAL, "the Xid is null");
        }
        try {
            return BranchId.of(xid);
        } catch (MpregException e) {
            throw XaErrors.of(XAException.XAER_INVAL, e);
        }
    }

    /** Returns true only for this resource: no other knows the branches that it has begun. */
    @Override
    public boolean isSameRM(@Nullable XAResource other) {
        return other == this;
    }

    @Override
    public int getTransactionTimeout() {
        return 0;
    }

    /** Returns false: only the transaction manager ends a branch. */
    @Override
    public boolean setTransactionTimeout(int seconds) throws XAException {
        if (seconds < 0) {
            throw XaErrors.of(XAException.XAER_INVAL, "the timeout is negative");
        }
        return false;
    }

    private record Prepared(BranchId id, PendingWork work) {}
}
