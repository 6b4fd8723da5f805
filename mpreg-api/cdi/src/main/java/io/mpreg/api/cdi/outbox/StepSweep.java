package io.mpreg.api.cdi.outbox;

import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.spi.Advice;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The removal of the rows of ended workflows, a batch at a time. It asks the cluster about each
 * workflow, which may take long, so it does not run on the relay's thread.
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
        Optional<List<StepTable.DueRow>> due =
                database.local(connection -> table.due(connection, database.dialect()));
        lacksTable = due.isEmpty();
        List<StepTable.DueRow> rows = due.orElse(List.of());
        Set<String> ended =
                rows.stream()
                        .map(StepTable.DueRow::workflow)
                        .distinct()
                        .filter(this::hasEnded)
                        .collect(Collectors.toSet());
        return !rows.isEmpty()
                && database.local(
                        connection -> table.sweep(connection, database.dialect(), rows, ended));
    }

    /* The cluster calls an id unknown only if all nodes that could have it have answered. */
    private boolean hasEnded(String workflow) {
        try {
            return node.get()
                    .map(
                            rpc ->
                                    rpc.status(workflow)
                                            .map(status -> status.state().isFinal())
                                            .orElse(true))
                    .orElse(false);
        } catch (MpregException unanswered) {
            Advice.inform(
                    "rows stay in MPREG_STEP for as long as the status of their workflow fails with "
                            + unanswered.code().id());
            return false;
        }
    }
}
