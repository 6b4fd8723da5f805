package io.mpreg.wire.rpc;

import static io.mpreg.wire.form.FieldTypes.FLAG;
import static io.mpreg.wire.form.FieldTypes.TEXT;

import io.mpreg.api.Payload;
import io.mpreg.api.workflow.DecisionTally;
import io.mpreg.api.workflow.StopCause;
import io.mpreg.api.workflow.WorkflowInfo;
import io.mpreg.api.workflow.WorkflowOverview;
import io.mpreg.api.workflow.WorkflowPage;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowReport;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Operation;
import io.mpreg.wire.trace.CarriedValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The operations that show and steer submitted requests. */
public final class WorkflowForms {

    /** The command of a request that an operator skips. */
    public record Skip(String requestId, String command) {}

    public static final Form<WorkflowInfo> INFO = Form.of(WorkflowInfo.class);

    /** A status, with the fields of its summary in the same object. */
    public static final Form<WorkflowStatus> WORKFLOW =
            Form.builder(WorkflowStatus.class).inline("info", INFO).build();

    public static final Form<WorkflowQuery> QUERY =
            Form.builder(WorkflowQuery.class)
                    .rename("after", "cursor")
                    .preset("limit", WorkflowQuery.all().limit())
                    .omitPreset("stuck")
                    .build();

    public static final Form<WorkflowPage> PAGE = Form.of(WorkflowPage.class);

    public static final Form<WorkflowReport> REPORT =
            Form.builder(WorkflowReport.class)
                    .inline("status", WORKFLOW)
                    .omitPreset("staysDone", "awaitsVerdict", "nextTries")
                    .build();

    public static final Form<WorkflowOverview> OVERVIEW =
            Form.builder(WorkflowOverview.class)
                    .inline("page", PAGE)
                    .omitPreset("causes", "byCause")
                    .build();

    /**
     * The request of {@link #LIST}.
     *
     * @param causes the only ones to list; none for all workflows
     * @param open whether those are left out that have ended and need nobody
     * @param carried the values that a workflow must have to be listed and counted
     */
    public record Search(
            WorkflowQuery query,
            List<StopCause> causes,
            boolean open,
            Map<String, String> carried) {

        public Search {
            CarriedValues.check(carried);
        }
    }

    public static final Form<Search> SEARCH =
            Form.builder(Search.class)
                    .inline("query", QUERY)
                    .omitPreset("causes", "open", "carried")
                    .build();

    public static final Operation<String, Optional<WorkflowReport>> STATUS =
            Operation.of(
                    "rpc.status",
                    TEXT.in("requestId"),
                    Form.byHand(
                            List.of("found", "workflow"),
                            in -> in.optionalObject("workflow").map(REPORT::read),
                            (status, out) -> {
                                out.put("found", status.isPresent());
                                status.ifPresent(one -> out.put("workflow", REPORT.json(one)));
                            }));

    public static final Form<WorkflowStages> STAGES_FORM = Form.of(WorkflowStages.class);

    public static final Operation<String, Optional<WorkflowStages>> STAGES =
            Operation.of(
                    "rpc.stages",
                    TEXT.in("requestId"),
                    Form.byHand(
                            List.of("found", "stages"),
                            in -> in.optionalObject("stages").map(STAGES_FORM::read),
                            (stages, out) -> {
                                out.put("found", stages.isPresent());
                                stages.ifPresent(one -> out.put("stages", STAGES_FORM.json(one)));
                            }));

    /** The request of {@link #POSITIONS}. */
    public record Ids(List<String> requestIds) {}

    public static final Operation<Ids, WorkflowPositions> POSITIONS =
            Operation.of("rpc.positions", Form.of(Ids.class), Form.of(WorkflowPositions.class));

    /** The request of {@link #CHECK_PLAN}. */
    public record Planned(Payload payload, StepTry.Planning plans) {}

    /** The reply is always true, because a bad plan is an error. */
    public static final Operation<Planned, Boolean> CHECK_PLAN =
            Operation.of("rpc.checkPlan", Form.of(Planned.class), FLAG.in("valid"));

    public static final Operation<Search, WorkflowOverview> LIST =
            Operation.of("rpc.workflows", SEARCH, OVERVIEW);

    public static final Operation<String, Boolean> RETRY =
            Operation.of("rpc.retry", TEXT.in("requestId"), FLAG.in("retried"));

    public static final Operation<Skip, Boolean> SKIP =
            Operation.of("rpc.skip", Form.of(Skip.class), FLAG.in("skipped"));

    /** The request of {@link #DECIDE}. */
    public record ForOne(String requestId, EncodedDecision decision) {}

    public static final Operation<ForOne, Boolean> DECIDE =
            Operation.of(
                    "rpc.decide",
                    Form.builder(ForOne.class).inline("decision", EncodedDecision.FORM).build(),
                    FLAG.in("decided"));

    /** The request of {@link #DECIDE_ALL}. */
    public record ForAll(
            WorkflowQuery query, Map<String, String> carried, EncodedDecision decision) {}

    public static final Operation<ForAll, DecisionTally> DECIDE_ALL =
            Operation.of(
                    "rpc.decideAll",
                    Form.builder(ForAll.class)
                            .inline("query", QUERY)
                            .omitPreset("carried")
                            .inline("decision", EncodedDecision.FORM)
                            .build(),
                    Form.of(DecisionTally.class));

    /** The request of {@link #SIGNAL}. */
    public record Signalled(
            String requestId, String signal, Payload payload, Optional<String> signalId) {}

    /** The reply says whether a wait has taken the signal. */
    public static final Operation<Signalled, Boolean> SIGNAL =
            Operation.of(
                    "rpc.signal",
                    Form.byHand(
                            List.of("requestId", "signal", "payload", SignalIds.FIELD),
                            in ->
                                    new Signalled(
                                            in.text("requestId"),
                                            in.text("signal"),
                                            in.payload("payload"),
                                            in.optionalText(SignalIds.FIELD)),
                            (one, out) -> {
                                out.put("requestId", one.requestId);
                                out.put("signal", one.signal);
                                out.put("payload", Payloads.toFrame(one.payload));
                                one.signalId.ifPresent(id -> out.put(SignalIds.FIELD, id));
                            }),
                    FLAG.in("delivered"));

    private WorkflowForms() {}
}
