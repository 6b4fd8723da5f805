package io.mpreg.ledger.app;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Signal;
import io.mpreg.api.workflow.Step;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.sql.DataSource;

/** The place where sagas are started, approved and cancelled, and where their ends are noted. */
@ApplicationScoped
public class SagaDesk {

    private static final String APPROVALS = "ledger-approvals";
    private static final String CANCELLATIONS = "ledger-cancellations";
    private static final String ENDS = "ledger-ends";
    private static final Signal<Entry> APPROVED = Signal.of("approved", Entry.class);

    @Inject DataSource database;
    @Inject MpregClient mpreg;
    @Inject @MpregService SagaSteps steps;

    @Transactional(rollbackOn = SQLException.class)
    @SuppressWarnings("try") // the request only needs closing
    public void start(Saga saga, Instant now) throws SQLException {
        try (Tenancy.Request request = Tenancy.enter(Tenant.of(saga.id()))) {
            storeAndStart(saga, now);
        }
    }

    private void storeAndStart(Saga saga, Instant now) throws SQLException {
        update(
                "INSERT INTO sagas VALUES (?, ?, ?)",
                saga.id(),
                Entry.of(saga.id()).partner(),
                saga.plot().name());
        Flow flow = mpreg.workflows().define("ledger", saga.workflow());
        List<Step<?>> before = List.of();
        List<Step<?>> beside = new ArrayList<>();
        for (Saga.Part part : saga.parts()) {
            update(
                    "INSERT INTO saga_steps VALUES (?, ?, ?, ?)",
                    part.entry().id(),
                    saga.id(),
                    part.action().trace.name(),
                    part.hasUndo() ? 1 : 0);
            if (!part.parallel()) {
                before = beside;
                beside = new ArrayList<>();
            }
            beside.add(add(flow, saga, part).after(before.toArray(Step<?>[]::new)));
        }
        if (saga.plot() == Saga.Plot.DEADLINE) {
            flow.deadline(now.plus(saga.stopAfter()));
        }
        if (saga.plot() == Saga.Plot.CANCELLATION) {
            mpreg.queues()
                    .send(CANCELLATIONS, QueueMessage.of(saga.workflow()).delay(saga.stopAfter()));
        }
        flow.onEnd(EndTarget.queue(ENDS)).start();
        if (saga.plot() == Saga.Plot.CANCELLED_AT_ONCE) {
            cancelAndApprove(saga);
        }
    }

    /** Cancels a saga, and then ends its first wait, so that a lost cancellation lets it go on. */
    @Transactional
    public void cancelAndApprove(Saga saga) {
        cancel(saga.workflow());
        approve(saga);
    }

    @Transactional
    public void cancelAndRollBack(Saga saga) {
        cancel(saga.workflow());
        throw new IllegalArgumentException(saga.workflow() + " must go on");
    }

    /** Ends the first wait of a saga. */
    @Transactional
    public void approve(Saga saga) {
        approve(saga.parts().get(0).entry());
    }

    private Step<Entry> add(Flow flow, Saga saga, Saga.Part part) {
        Step<Entry> step =
                switch (part.action()) {
                    case WRITE -> flow.call(steps::write, part);
                    case WRITE_LOCKED ->
                            flow.call(steps::writeLocked, part, part.entry().partner());
                    case WRITE_DECLARED -> flow.call(steps::writeDeclared, part);
                    case ORDER -> flow.call(steps::order, part);
                    case READ -> flow.call(steps::read, part);
                    case WAIT -> {
                        if (saga.plot() == Saga.Plot.EXPIRED_WAIT) {
                            yield flow.await(APPROVED, saga.stopAfter());
                        }
                        if (!saga.plot().isCancelledFirst()) {
                            mpreg.queues().send(APPROVALS, QueueMessage.of(part.entry()));
                        }
                        yield flow.await(APPROVED, Duration.ofDays(7));
                    }
                };
        if (part.hasUndo()) {
            step.undo(part.action() == Saga.Action.ORDER ? steps::withdraw : steps::reverse);
        }
        return part.delaySeconds() == 0
                ? step
                : step.delay(Duration.ofSeconds(part.delaySeconds()));
    }

    @MpregConsumer(queue = APPROVALS)
    public void approve(Entry entry) {
        mpreg.workflows().signal(Long.toString(entry.id() / Saga.POSITIONS), APPROVED, entry);
    }

    @MpregConsumer(queue = CANCELLATIONS)
    public void cancel(String workflow) {
        mpreg.rpc().cancel(workflow);
    }

    /**
     * Notes the state, the number of the saga's rows by now, and the steps that are said to be
     * done.
     */
    @MpregConsumer(queue = ENDS)
    public void ended(RpcResult result) throws SQLException {
        long id = Long.parseLong(result.requestId());
        update("INSERT INTO saga_ends VALUES (?, ?, ?)", id, result.state().name(), rowsOf(id));
        for (Map.Entry<String, CommandOutcome> step : result.outcomes().entrySet()) {
            if (step.getValue().status() == CommandStatus.SUCCEEDED
                    && !result.compensations().containsKey(step.getKey())) {
                update(
                        "INSERT INTO named_steps VALUES (?)",
                        Objects.requireNonNull(result.result(step.getKey()).as(Entry.class)).id());
            }
        }
    }

    /* As a part of the insert, InnoDB would lock what this reads, and wait for other sagas' steps. */
    private long rowsOf(long saga) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement query =
                        connection.prepareStatement(
                                "SELECT COUNT(*) FROM saga_rows WHERE saga = ?")) {
            query.setLong(1, saga);
            try (ResultSet count = query.executeQuery()) {
                count.next();
                return count.getLong(1);
            }
        }
    }

    private void update(String sql, Object... values) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            statement.executeUpdate();
        }
    }
}
