package io.mpreg.wire.rpc;

import static io.mpreg.wire.form.FieldTypes.FLAG;
import static io.mpreg.wire.form.FieldTypes.TEXT;

import io.mpreg.api.Payload;
import io.mpreg.api.workflow.WorkflowInfo;
import io.mpreg.api.workflow.WorkflowPage;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Operation;
import java.util.List;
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

    public static final Operation<String, Optional<WorkflowStatus>> STATUS =
            Operation.of(
                    "rpc.status",
                    TEXT.in("requestId"),
                    Form.byHand(
                            List.of("found", "workflow"),
                            in -> in.optionalObject("workflow").map(WORKFLOW::read),
                            (status, out) -> {
                                out.put("found", status.isPresent());
                                status.ifPresent(one -> out.put("workflow", WORKFLOW.json(one)));
                            }));

    public static final Operation<WorkflowQuery, WorkflowPage> LIST =
            Operation.of("rpc.workflows", QUERY, PAGE);

    public static final Operation<String, Boolean> RETRY =
            Operation.of("rpc.retry", TEXT.in("requestId"), FLAG.in("retried"));

    public static final Operation<Skip, Boolean> SKIP =
            Operation.of("rpc.skip", Form.of(Skip.class), FLAG.in("skipped"));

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
