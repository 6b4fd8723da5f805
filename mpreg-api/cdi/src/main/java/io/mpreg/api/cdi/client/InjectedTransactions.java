package io.mpreg.api.cdi.client;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.transaction.BranchClient;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.api.transaction.UndecidedTransaction;
import java.util.List;
import java.util.Map;

/** The transactions of the current node. An application may keep it while the node is away. */
final class InjectedTransactions implements TransactionClient {
    private final NodeTracker node;

    InjectedTransactions(NodeTracker node) {
        this.node = node;
    }

    private TransactionClient current() {
        return node.client().transactions();
    }

    @Override
    public boolean isJoining() {
        return current().isJoining();
    }

    @Override
    public void check(DeferredOperation operation) {
        current().check(operation);
    }

    @Override
    public void prepare(Ulid transaction, List<? extends DeferredOperation> operations) {
        current().prepare(transaction, operations);
    }

    @Override
    public boolean commit(Ulid transaction) {
        return current().commit(transaction);
    }

    @Override
    public boolean rollback(Ulid transaction) {
        return current().rollback(transaction);
    }

    @Override
    public Map<Ulid, MpregException> deliver(List<? extends DeferredOperation> operations) {
        return current().deliver(operations);
    }

    @Override
    public List<UndecidedTransaction> undecided(int limit) {
        return current().undecided(limit);
    }

    @Override
    public List<DeferredOperation> operations(Ulid transaction) {
        return current().operations(transaction);
    }

    @Override
    public void execute(Ulid transaction, TransactionWork work) {
        current().execute(transaction, work);
    }

    @Override
    public BranchClient branches() {
        return Forwarding.to(BranchClient.class, () -> current().branches());
    }
}
