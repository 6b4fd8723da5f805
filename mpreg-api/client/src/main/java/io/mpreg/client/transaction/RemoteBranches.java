package io.mpreg.client.transaction;

import io.mpreg.api.transaction.Branch;
import io.mpreg.api.transaction.BranchClient;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.client.connection.Connection;
import io.mpreg.wire.transaction.BranchForms;
import java.util.List;
import javax.transaction.xa.Xid;

/** Branches over a connection. */
final class RemoteBranches implements BranchClient {
    private final Connection connection;
    private final WorkRequests requests;

    RemoteBranches(Connection connection, WorkRequests requests) {
        this.connection = connection;
        this.requests = requests;
    }

    @Override
    public void prepare(Xid xid, TransactionWork work) {
        requests.send(BranchForms.PREPARE, BranchId.of(xid), work, BranchForms.BranchWork::new);
    }

    @Override
    public BranchState commit(Xid xid) {
        return connection.call(BranchForms.COMMIT, BranchId.of(xid));
    }

    @Override
    public BranchState rollback(Xid xid) {
        BranchId id = BranchId.of(xid);
        BranchState state = connection.call(BranchForms.ROLLBACK, id);
        requests.answered(id);
        return state;
    }

    @Override
    public List<Branch> recover() {
        return recover(false);
    }

    @Override
    public List<Branch> recoverLocal() {
        return recover(true);
    }

    private List<Branch> recover(boolean local) {
        return BranchForms.Page.all(
                after ->
                        connection.call(
                                BranchForms.RECOVER, new BranchForms.Recovery(after, local)));
    }

    @Override
    public boolean forget(Xid xid) {
        return connection.call(BranchForms.FORGET, BranchId.of(xid));
    }
}
