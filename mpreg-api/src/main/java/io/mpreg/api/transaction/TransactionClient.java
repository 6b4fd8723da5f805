package io.mpreg.api.transaction;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import java.util.List;
import java.util.Map;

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
 * @since 0.1
 */
public interface TransactionClient {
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
     *     is refused for the time being, later ones of this call for the same target are refused
     *     too, which keeps their order. A message with an ordering key, or for a replicated queue,
     *     is refused until its queue has it
     * @throws io.mpreg.api.MpregException if the node or its storage fails; repeat the call
     */
    Map<Ulid, MpregException> deliver(List<? extends DeferredOperation> operations);

    /**
     * Returns the oldest undecided transactions: all for an operator, otherwise the caller's own.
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
}
