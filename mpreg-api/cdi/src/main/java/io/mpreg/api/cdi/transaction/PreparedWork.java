package io.mpreg.api.cdi.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.transaction.CommitTimes;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.EarlyOperations;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a transaction without an outbox. The node checks each at once, and stores them
 * together just before the commit, so most rollbacks cost it nothing.
 */
final class PreparedWork implements JoinedWork {
    private static final System.Logger LOG = System.getLogger(PreparedWork.class.getName());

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

    /** The node that got the first operations; null before that. */
    private volatile @Nullable String holder;

    private volatile boolean early;
    private volatile boolean split;
    private volatile boolean ended;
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
    public void add(DeferredOperation given) {
        DeferredOperation operation =
                node.early().checked(given, node.clientOf(caller).transactions());
        if (EarlyOperations.isMarked(operation)) {
            early = true;
        }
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
    public BooleanSupplier addWithdrawable(DeferredOperation operation) {
        add(operation);
        return () -> withdraw(operation);
    }

    private boolean withdraw(DeferredOperation operation) {
        if (ended) {
            return false;
        }
        if (!remove(operation)) {
            markForRollback.run();
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "the transaction is so large that the node has its messages already; use an outbox, or send outside of @Retry");
        }
        return true;
    }

    @Override
    public BooleanSupplier addMovable(DeferredOperation operation) {
        add(operation);
        return () -> remove(operation);
    }

    private boolean remove(DeferredOperation operation) {
        int place =
                collected.stream().map(DeferredOperation::id).toList().lastIndexOf(operation.id());
        if (place >= 0) {
            bytes -= collected.remove(place).toBytes().length;
        }
        return place >= 0;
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
        MpregClient client = node.clientOf(caller);
        if (holder == null) {
            holder = client.node().node();
        }
        try {
            client.transactions()
                    .prepare(
                            id,
                            node.application()
                                            .settings()
                                            .edition()
                                            .has(EditionOption.TIMES_FROM_SEND)
                                    ? List.copyOf(collected)
                                    : collected.stream().map(CommitTimes::mark).toList());
            requireHolder(client.node().node());
        } finally {
            // A time-out's rollback may have overtaken the request.
            if (rolledBack) {
                reports.report(id, caller, Outcome.ROLLED_BACK, split);
            }
        }
        collected.clear();
        bytes = 0;
    }

    /** Fails after a failover, because one commit cannot cover parts on two nodes. */
    private void requireHolder(String current) {
        if (!current.equals(holder)) {
            split = true;
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "the client moved from node '"
                            + holder
                            + "' to node '"
                            + current
                            + "' while it prepared transaction "
                            + id
                            + "; repeat the transaction");
        }
    }

    @Override
    public void ended(Outcome outcome) {
        ended = true;
        rolledBack = outcome == Outcome.ROLLED_BACK;
        if (!rolledBack) {
            prepareRest();
        }
        if (holder != null) {
            reports.report(id, caller, outcome, split);
        }
        if (early) {
            node.early().noteStored();
        }
    }

    /**
     * Prepares work that joined during the commit, for which a server need not call {@link
     * #beforeCommit}.
     */
    private void prepareRest() {
        try {
            prepare();
        } catch (MpregException e) {
            // The server would swallow the exception.
            LOG.log(
                    System.Logger.Level.ERROR,
                    "transaction {0} has ended, but its {1} operations that joined during the commit may be lost; an outbox prevents that: {2}",
                    id,
                    collected.size(),
                    e.toString());
        }
    }
}
