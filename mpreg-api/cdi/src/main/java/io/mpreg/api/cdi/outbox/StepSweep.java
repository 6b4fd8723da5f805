package io.mpreg.api.cdi.outbox;

import io.mpreg.api.MpregException;
import io.mpreg.api.cdi.outbox.StepTable.DueRow;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.spi.Advice;
import io.mpreg.api.spi.FlowHost;
import io.mpreg.wire.rpc.WorkflowPositions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * The removal of the rows of ended workflows and finished rounds, a batch at a time. It asks the
 * cluster about their workflows, which may take long, so it does not run on the relay's thread.
 *
 * <p><b>Threads.</b> Thread-safe; one batch runs at a time.
 */
final class StepSweep {

    private static final System.Logger LOG = System.getLogger(StepSweep.class.getName());

    private final Database database;
    private final StepTable table;
    private final Supplier<Optional<RpcClient>> node;
    private final Executor background;
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile boolean lacksTable;

    /**
     * Creates the sweep of a table, which it never creates.
     *
     * @param node gives nothing while the node is away or the application stops
     */
    StepSweep(
            Database database,
            StepTable table,
            Supplier<Optional<RpcClient>> node,
            Executor background) {
        this.database = database;
        this.table = table;
        this.node = node;
        this.background = background;
    }

    /**
     * Begins a sweep, unless one runs. An application that has had no step looks for the table only
     * once.
     */
    void start(boolean hadSteps) {
        if ((hadSteps || !lacksTable)
                && node.get().isPresent()
                && running.compareAndSet(false, true)) {
            try {
                background.execute(this::run);
            } catch (RejectedExecutionException stopping) {
                running.set(false);
            }
        }
    }

    private void run() {
        boolean more = false;
        try {
            more = batch();
        } catch (MpregException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the rows of ended workflows stay in MPREG_STEP for now: {0}",
                    e.toString());
        } finally {
            running.set(false);
        }
        if (more) {
            start(true);
        }
    }

    private boolean batch() {
        Optional<List<DueRow>> due =
                database.local(connection -> table.due(connection, database.dialect()));
        lacksTable = due.isEmpty();
        List<DueRow> rows = due.orElse(List.of());
        Optional<RpcClient> rpc = node.get();
        if (rows.isEmpty() || rpc.isEmpty()) {
            return false;
        }
        WorkflowPositions positions =
                ask(rpc.get(), rows.stream().map(DueRow::workflow).distinct().toList());
        for (String code : Set.copyOf(positions.failed().values())) {
            Advice.inform(
                    "rows stay in MPREG_STEP for as long as the status of their workflow fails with "
                            + code);
        }
        return database.local(
                connection ->
                        table.sweep(
                                connection,
                                database.dialect(),
                                rows,
                                finished(connection, rows, positions)));
    }

    /* Unanswered rows are put off like the others, or each sweep would ask about them again. */
    private static WorkflowPositions ask(RpcClient rpc, List<String> workflows) {
        try {
            return FlowHost.of(rpc).positions(workflows);
        } catch (MpregException unanswered) {
            WorkflowPositions.Builder none = new WorkflowPositions.Builder();
            workflows.forEach(id -> none.failed(id, unanswered));
            return none.build();
        }
    }

    /* A value may be large, so a row is read only if its workflow has left the first round. */
    private Set<DueRow> finished(
            Connection connection, List<DueRow> rows, WorkflowPositions positions)
            throws SQLException {
        Set<String> ended = Set.copyOf(positions.ended());
        Set<DueRow> finished = new HashSet<>();
        for (DueRow row : rows) {
            int open = positions.open().getOrDefault(row.workflow(), 0);
            int round = open > 1 ? table.round(connection, database.dialect(), row) : 0;
            if (ended.contains(row.workflow()) || (round > 0 && round < open)) {
                finished.add(row);
            }
        }
        return finished;
    }
}
