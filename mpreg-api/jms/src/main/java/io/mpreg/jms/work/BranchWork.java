package io.mpreg.jms.work;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.feed.Received;
import io.mpreg.jms.link.ConnectionScope;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * The mode of an XA session: its branches from their start until their preparation. They outlive
 * the session, because an application closes that before its transaction ends.
 *
 * <pre>
 * state      start               end              prepare, commit, rollback
 * (none)     ACTIVE              -                at the node
 * ACTIVE     -                   IDLE, SUSPENDED  only rollback
 * SUSPENDED  ACTIVE (resume)     IDLE             only rollback
 * IDLE       ACTIVE (join)       -                (none)
 * </pre>
 */
public final class BranchWork implements SessionWork {

    private final ConnectionScope scope;

    // Guarded by this.
    private final Map<BranchId, OpenBranch> branches = new HashMap<>();
    private @Nullable OpenBranch active;
    private boolean closed;
    private boolean abandoned;

    public BranchWork(ConnectionScope scope) {
        this.scope = scope;
    }

    @Override
    public int mode() {
        return Session.SESSION_TRANSACTED;
    }

    @Override
    public void checkReady() throws JMSException {
        active();
    }

    @Override
    public void checkListeners() throws JMSException {
        throw JmsErrors.illegalState(
                "nobody could begin a transaction for the listener of an XA session; call receive"
                        + " within each transaction");
    }

    /* Work outside a branch is refused: a transaction that has timed out must not leak a send. */
    private synchronized OpenBranch active() throws JMSException {
        if (active == null) {
            throw JmsErrors.illegalState(
                    "the XA session is in no transaction, or that has ended; enlist its"
                            + " XAResource first, or use an ordinary session");
        }
        return active;
    }

    @Override
    public void handing(Received received) throws JMSException {
        active().add(received);
    }

    @Override
    public void defer(DeferredOperation operation) throws JMSException {
        active().add(operation);
    }

    /** Returns the branch that a transaction manager has started and not ended, if there is one. */
    public synchronized Optional<Enlistment> enlistment() {
        return Optional.ofNullable(active);
    }

    @Override
    public void commit() throws JMSException {
        throw managed();
    }

    @Override
    public void rollback() throws JMSException {
        throw managed();
    }

    /** Returns the refusal of a commit or rollback within a distributed transaction. */
    public static JMSException managed() {
        return new jakarta.jms.TransactionInProgressException(
                "the session is in a transaction that ends through its transaction manager; commit"
                        + " or roll back there",
                ErrorCode.CONFLICT.id());
    }

    synchronized void start(BranchId xid, int flags) throws XAException {
        if (abandoned) {
            throw XaErrors.of(XAException.XAER_RMFAIL, "the connection is closed");
        }
        if (active != null) {
            throw XaErrors.of(XAException.XAER_PROTO, "the session is in a branch; end it first");
        }
        OpenBranch branch;
        if (flags == XAResource.TMNOFLAGS) {
            branch = new OpenBranch();
            if (branches.putIfAbsent(xid, branch) != null) {
                throw XaErrors.of(XAException.XAER_DUPID, "branch " + xid + " has begun before");
            }
        } else if (flags == XAResource.TMJOIN || flags == XAResource.TMRESUME) {
            branch = known(xid);
            if (branch.failed) {
                throw XaErrors.of(XAException.XA_RBROLLBACK, "branch " + xid + " has failed");
            }
        } else {
            throw XaErrors.flags(flags);
        }
        branch.suspended = false;
        active = branch;
    }

    synchronized void end(BranchId xid, int flags) throws XAException {
        if (flags != XAResource.TMSUCCESS
                && flags != XAResource.TMFAIL
                && flags != XAResource.TMSUSPEND) {
            throw XaErrors.flags(flags);
        }
        OpenBranch branch = known(xid);
        if (branch == active) {
            active = null;
        } else if (!branch.suspended || flags == XAResource.TMSUSPEND) {
            throw XaErrors.of(XAException.XAER_PROTO, "branch " + xid + " is not active");
        }
        branch.suspended = flags == XAResource.TMSUSPEND;
        branch.failed |= flags == XAResource.TMFAIL;
    }

    private OpenBranch known(BranchId xid) throws XAException {
        OpenBranch branch = branches.get(xid);
        if (branch == null) {
            throw XaErrors.unknown(xid);
        }
        return branch;
    }

    /** Takes out an ended branch for its preparation or its commit; a failed one is rolled back. */
    PendingWork finish(BranchId xid) throws XAException {
        OpenBranch branch;
        synchronized (this) {
            branch = known(xid);
            if (branch == active || branch.suspended) {
                throw XaErrors.of(XAException.XAER_PROTO, "branch " + xid + " has not ended");
            }
            branches.remove(xid);
            branch.over = true;
        }
        if (branch.failed) {
            branch.work.rollBack("the transaction has failed");
            throw XaErrors.of(XAException.XA_RBROLLBACK, "branch " + xid + " has failed");
        }
        return branch.work;
    }

    /** Rolls back a branch that is not prepared, and returns false if there is none. */
    boolean discard(BranchId xid) {
        OpenBranch branch;
        synchronized (this) {
            branch = branches.remove(xid);
            if (branch == null) {
                return false;
            }
            if (branch == active) {
                active = null;
            }
            branch.over = true;
        }
        branch.work.rollBack("the transaction was rolled back");
        return true;
    }

    /** Makes the active branch roll back, even if its transaction manager wants to commit. */
    public synchronized void fail() {
        if (active != null) {
            active.failed = true;
        }
    }

    /** Rolls back the branches that are not prepared, and forgets them. */
    public void discardAll() {
        List<BranchId> open;
        synchronized (this) {
            open = List.copyOf(branches.keySet());
        }
        open.forEach(this::discard);
    }

    synchronized boolean has(BranchId xid) {
        return branches.containsKey(xid);
    }

    @Override
    public synchronized void close() {
        closed = true;
    }

    /** Returns whether the session is closed and has no branch left. */
    public synchronized boolean isOver() {
        return closed && branches.isEmpty();
    }

    /** Fails the branches that are not prepared, because their connection ends. */
    public void abandon() {
        List<PendingWork> all = new ArrayList<>();
        synchronized (this) {
            abandoned = true;
            for (OpenBranch branch : branches.values()) {
                all.add(branch.work);
                branch.work = new PendingWork();
                branch.failed = true;
            }
        }
        all.forEach(work -> work.rollBack("the connection was closed before the commit"));
    }

    private final class OpenBranch implements Enlistment {
        PendingWork work = new PendingWork();
        boolean suspended;
        boolean failed;
        boolean over;
        private volatile boolean checked;

        @Override
        public void add(Received received) throws JMSException {
            synchronized (BranchWork.this) {
                open().add(received);
            }
        }

        @Override
        public void add(DeferredOperation operation) throws JMSException {
            if (!checked) {
                // A server takes the failure of a one-phase commit for a heuristic outcome.
                scope.client().transactions().check(operation);
                checked = true;
            }
            synchronized (BranchWork.this) {
                open().add(operation);
            }
        }

        private PendingWork open() throws JMSException {
            if (over) {
                throw JmsErrors.illegalState(
                        "the transaction has ended, perhaps by its timeout; begin another");
            }
            return work;
        }
    }
}
