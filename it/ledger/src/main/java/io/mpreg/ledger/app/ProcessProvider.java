package io.mpreg.ledger.app;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.rpc.MpregProvider;
import io.mpreg.api.rpc.MpregTouches;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Stage;
import io.mpreg.ledger.app.PartnerService.Request;
import io.mpreg.ledger.app.ProcessRow.Event;
import io.mpreg.ledger.app.ProcessStage.Task;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** The steps of processes, as plain code without a transaction of their own. */
@MpregProvider
@ApplicationScoped
public class ProcessProvider implements ProcessSteps {

    @Inject MpregClient mpreg;
    @Inject ProcessBook rows;
    @Inject ProcessFlows flows;
    @Inject Bookkeeper books;
    @Inject AfterCommit afterCommit;

    @Override
    public Integer write(Task task) throws IOException, SQLException {
        return note(task, task.slot());
    }

    @Override
    @MpregTouches(MpregTouches.Scope.DATABASE)
    public Integer note(Task task, Integer value) throws IOException, SQLException {
        rows.insert(Event.STEP, task.process(), task.stage(), task.slot(), value);
        if (task.action() == ProcessStage.Action.TAKE) {
            rows.insert(Event.SIGNAL, task.process(), task.stage(), 0, value);
        }
        tell(Request.PROCESS, task.process(), task.stage());
        refuseIf(task.refuses());
        return value;
    }

    @Override
    @MpregTouches(MpregTouches.Scope.DATABASE)
    public Integer sum(Task task, List<Integer> values) throws IOException, SQLException {
        return note(task, values.stream().mapToInt(Integer::intValue).sum());
    }

    @Override
    @MpregTouches(MpregTouches.Scope.DATABASE)
    public Integer choose(Task task) throws IOException, SQLException {
        return note(task, rows.decide(2));
    }

    @Override
    public void reverse(Task task) throws IOException, SQLException {
        rows.insert(Event.UNDO, task.process(), task.stage(), task.slot(), 0);
        tell(Request.PROCESS, task.process(), task.stage());
    }

    @Override
    @MpregTouches(MpregTouches.Scope.DATABASE)
    public Stage plan(Long process, Integer stage, Boolean refuses, Integer signal)
            throws IOException, SQLException {
        if (signal != 0) {
            rows.insert(Event.SIGNAL, process, stage, 0, signal);
        }
        int decision = rows.decide(ProcessStage.DECISIONS);
        rows.insert(Event.PLAN, process, stage, 0, decision);
        ProcessStage shape = ProcessStage.of(process, stage + 1, decision);
        Flow next = mpreg.workflows().next();
        Stage plan =
                flows.add(next, shape)
                        .orElseGet(() -> shape.layers().isEmpty() ? Stage.END : next.last());
        tell(Request.PLANNING, process, stage);
        refuseIf(refuses);
        afterCommit.add(() -> tell(Request.PLANNED, process, stage));
        return plan;
    }

    private void tell(Request request, long process, int stage) throws IOException {
        books.call(
                request, Kind.STEP, new Entry(process * 10 + stage, Entry.of(process).partner()));
    }

    private static void refuseIf(boolean refuses) {
        if (refuses) {
            throw new MpregRefusalException("declined", "the step is declined");
        }
    }
}
