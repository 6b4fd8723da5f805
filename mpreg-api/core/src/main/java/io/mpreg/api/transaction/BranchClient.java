package io.mpreg.api.transaction;

import java.util.List;
import javax.transaction.xa.Xid;

/**
 * The client for branches of distributed transactions, on which an {@code XAResource} is built. A
 * prepared branch survives every crash, and waits for its transaction manager without a time limit.
 *
 * <pre>{@code
 * BranchClient branches = mpreg.transactions().branches();
 * branches.prepare(xid, new TransactionWork(List.of(send), List.of(Acknowledgement.of(order))));
 * if (branches.commit(xid) == BranchState.HEURISTIC_ROLLBACK) {
 *     branches.forget(xid);
 * }
 * }</pre>
 *
 * <p>The node that prepares a branch stores it. It is found from any node of the cluster, and
 * decided without that node if it concerns a replicated queue, or the node has stopped in order.
 *
 * <p><b>Threads.</b> Thread-safe. Every method blocks, and is safe to repeat after a failure.
 *
 * <p><b>Failure.</b> {@link io.mpreg.api.ErrorCode#UNAVAILABLE} while a node that may have the
 * branch does not answer. {@link io.mpreg.api.ErrorCode#FORBIDDEN} for the branch of another user
 * or application, unless the caller is an operator.
 *
 * @since 0.3
 */
public interface BranchClient {
    /**
     * Checks the work, reserves its room, holds its deliveries and puts it on stable storage. A
     * held message has no timeout and is delivered to nobody.
     *
     * @throws io.mpreg.api.MpregException as {@link TransactionClient#execute}; unless {@link
     *     TransactionClient#isRolledBack} is true for it, roll the branch back. {@link
     *     io.mpreg.api.ErrorCode#CONFLICT} if the Xid is in use for other work, or has been decided
     */
    void prepare(Xid xid, TransactionWork work);

    /**
     * Commits a prepared branch, and returns when the decision is on stable storage.
     *
     * @return {@link BranchState#COMMITTED}, or else the earlier outcome or {@link
     *     BranchState#UNKNOWN}
     */
    BranchState commit(Xid xid);

    /**
     * Rolls a prepared branch back. Each of its deliveries is a failed attempt, and its message
     * comes again without a pause.
     *
     * @return {@link BranchState#ROLLED_BACK}, or else the earlier outcome or {@link
     *     BranchState#UNKNOWN}
     */
    BranchState rollback(Xid xid);

    /**
     * Returns the caller's branches on all nodes that are prepared, or decided by an operator. It
     * needs all nodes. With a witness, or a replica rule for {@code xa-branches}, a remote client
     * needs a majority instead, also to prepare and to commit.
     */
    List<Branch> recover();

    /**
     * Returns the part of {@link #recover} that the connected node has prepared, and asks no other
     * node. It is for the transaction manager of that node's server, which must not wait for other
     * servers or decide their branches. Deciding and forgetting these needs no other node either.
     */
    List<Branch> recoverLocal();

    /**
     * Removes the record of an operator's decision.
     *
     * @return false if there is no such record
     * @throws io.mpreg.api.MpregRequestException {@link io.mpreg.api.ErrorCode#CONFLICT} if the
     *     branch is still prepared
     */
    boolean forget(Xid xid);
}
