package io.mpreg.api.cdi.transaction;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionClient;
import java.util.ArrayList;
import java.util.List;

/**
 * The operations of a transaction without an outbox. The node checks each at once, and stores them
 * together just before the commit, so most rollbacks cost it nothing.
 */
final class PreparedWork implements JoinedWork {

    // Beyond these bounds, the collected operations are prepared early.
    private static final int MAX_OPERATIONS = 200;
    private static final int MAX_BYTES = 256 * 1024;

    private final Ulid id;
    private final Identity caller;
    private final NodeTracker node;
    private final OutcomeReports reports;
    private final Runnable markForRollback;
    private final List<DeferredOperation> collected = new ArrayList<>();
    private long bytes;
    private boolean committing;
    private volatile boolean atNode;
    private volatile boolean rolledBack;

    PreparedWork(
            Ulid id,
            Identity caller,
            NodeTracker node,
            OutcomeReports reports,
            Runnable markForRollback) {
        this.id = id;
        this.caller = caller;
        this.node = node;
        this.reports = reports;
        this.markForRollback = markForRollback;
    }

    @Override
    public void add(DeferredOperation operation) {
        node.clientOf(caller).transactions().check(operation);
        int size = operation.toBytes().length;
        try {
            if (collected.size() == MAX_OPERATIONS || bytes + size > MAX_BYTES) {
                prepare();
            }
            collected.add(operation);
            bytes += size;
            if (committing) {
                prepare();
            }
        } catch (MpregException e) {
            // The node may hold some of the operations.
            markForRollback.run();
            throw e;
        }
    }

    @Override
    public void beforeCommit() {
        committing = true;
        prepare();
    }

    private void prepare() {
        if (collected.isEmpty()) {
            return;
        }
        TransactionClient client = node.clientOf(caller).transactions();
        atNode = true;
        try {
            client.prepare(id, List.copyOf(collected));
        } finally {
            // A time-out's rollback may have overtaken the request.
            if (rolledBack) {
                reports.report(id, caller, Outcome.ROLLED_BACK);
            }
        }
        collected.clear();
        bytes = 0;
    }

    @Override
    public void ended(Outcome outcome) {
        rolledBack = outcome == Outcome.ROLLED_BACK;
        if (!rolledBack) {
            // A server need not call beforeCommit for work that joins during the commit.
            prepare();
        }
        if (atNode) {
            reports.report(id, caller, outcome);
        }
    }
}
