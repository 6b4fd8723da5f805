package io.mpreg.api.transaction;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The client that prepares operations and decides their outcome. Beans do not need it: with {@code
 * mpreg.client.transactions=JOIN} the injected client calls it for them. Operators use it after a
 * crash:
 *
 * <pre>{@code
 * TransactionClient transactions = mpreg.transactions();
 * for (UndecidedTransaction held : transactions.undecided(100)) {
 *     if (isInDatabase(transactions.operations(held.id()))) {
 *         transactions.commit(held.id());
 *     } else {
 *         transactions.rollback(held.id());
 *     }
 * }
 * }</pre>
 *
 * <p>Invalidations take effect first, then all messages for queues, then publications and calls,
 * each in the order given. A queue of this node gets a message exactly once. A publication may be
 * repeated, with the same id, if the node crashes while it publishes, or if a durable name or
 * another node refuses it.
 *
 * <p><b>Threads.</b> Thread-safe. Every method blocks, and is safe to repeat after a failure.
 *
 * <p><b>Failure.</b> {@link io.mpreg.api.ErrorCode#FORBIDDEN} for another client's transaction,
 * unless the caller is an operator; {@link io.mpreg.api.ErrorCode#CONFLICT} for a transaction that
 * was decided otherwise.
 *
 * @since 0.2
 */
public interface TransactionClient {
    /** The detail of a failure that {@link #isRolledBack} reads. */
    String ROLLED_BACK = "rolledBack";

    /** Fails as {@link #prepare} would fail for this operation now, and stores nothing. */
    void check(DeferredOperation operation);

    /**
     * Checks operations, reserves their room in the queues and puts them on stable storage, where
     * no receiver sees them. Further calls add to the transaction, and skip operations that it
     * already has. After a failure, repeat the call or roll back.
     *
     * @param transaction an id from {@link DeferredOperations#nextId}
     * @throws io.mpreg.api.MpregException as the first refused operation would fail outside a
     *     transaction
     */
    void prepare(Ulid transaction, List<? extends DeferredOperation> operations);

    /**
     * Delivers the operations of a prepared transaction. If a full disk or a limit delays one, the
     * node retries it by itself.
     *
     * @return false if the node does not know the transaction: it was never prepared, or ended long
     *     ago or before a restart
     */
    boolean commit(Ulid transaction);

    /**
     * Drops the operations of a prepared transaction.
     *
     * @return false if the node does not know the transaction
     */
    boolean rollback(Ulid transaction);

    /**
     * Delivers operations that have committed elsewhere, such as the rows of an outbox. The node
     * keeps their ids on stable storage and skips those that it has delivered before.
     *
     * @return the refusals by operation id; all other operations have taken effect. If an operation
     *     is refused for the time being, later ones of this call are refused too if they are for
     *     the same target or workflow, or have its ordering key and may share a receiver with it. A
     *     message with an ordering key, or for a replicated queue, is refused until its queue has
     *     it
     * @throws io.mpreg.api.MpregException if the node or its storage fails; repeat the call
     */
    Map<Ulid, MpregException> deliver(List<? extends DeferredOperation> operations);

    /**
     * Returns the oldest undecided transactions: all for an operator, otherwise the caller's own.
     * {@linkplain #branches Branches} are not among them.
     *
     * @param limit the maximum number, at least 1
     */
    List<UndecidedTransaction> undecided(int limit);

    /**
     * Returns the operations of a prepared transaction.
     *
     * @throws io.mpreg.api.MpregRequestException {@link io.mpreg.api.ErrorCode#NOT_FOUND} if the
     *     node holds no such transaction
     */
    List<DeferredOperation> operations(Ulid transaction);

    /**
     * Carries out operations and acknowledges deliveries, all or nothing, and returns when the
     * decision is on stable storage. If the node crashes before that, it rolls back by itself.
     *
     * <p>After a failure for which {@link #isRolledBack} is true, reject the deliveries; that does
     * nothing to those that the node has given back already. After any other failure the outcome is
     * unknown: repeat the call with the same client, id and work, which takes effect only once.
     *
     * @param transaction an id from {@link DeferredOperations#nextId}
     * @throws MpregException as the first refused operation would fail outside a transaction;
     *     {@link io.mpreg.api.ErrorCode#CONFLICT} if a delivery is no longer in flight
     * @since 0.3
     */
    default void execute(Ulid transaction, TransactionWork work) {
        throw MpregRequestException.field(
                "op", "this client cannot execute transactions; upgrade the node");
    }

    /**
     * Returns whether the node in this server has yet to join its cluster after its start, so that
     * it takes only {@linkplain EarlyOperations early} messages for queues that it does not know.
     * Once it has joined, the call first waits for the delivery of those. It is false for a client
     * with a connection, which can turn to another node.
     *
     * @since 0.3
     */
    default boolean isJoining() {
        return false;
    }

    /**
     * Returns the client for branches of distributed transactions.
     *
     * @since 0.3
     */
    default BranchClient branches() {
        throw MpregRequestException.field("op", "this client has no branches; upgrade the node");
    }

    /**
     * Returns whether a failure of {@link #execute} or {@link BranchClient#prepare} means that the
     * work has not taken effect, and never will.
     *
     * @since 0.3
     */
    static boolean isRolledBack(MpregException failure) {
        return Objects.equals(failure.details().get(ROLLED_BACK), true);
    }
}
