package io.mpreg.engine.admin.resource;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.Advice;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.workflow.StopCause;
import io.mpreg.api.workflow.WorkflowInfo;
import io.mpreg.api.workflow.WorkflowOverview;
import io.mpreg.api.workflow.WorkflowPage;
import io.mpreg.api.workflow.WorkflowReport;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.rpc.spi.SessionRpc;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawJson;
import io.mpreg.wire.rpc.ResultForm;
import io.mpreg.wire.rpc.RpcForms;
import io.mpreg.wire.rpc.SignalShorthand;
import io.mpreg.wire.rpc.WorkflowForms;
import io.mpreg.wire.rpc.WorkflowOptions;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Submitted requests, with their steps and their results. */
final class WorkflowResource {
    private static final String ID = "workflow";
    private static final String COMPENSATING = "compensating";

    private WorkflowResource() {}

    static Row list(Inquiry in) {
        Row query = fields(in).with("limit", (long) Paging.limit(in, Paging.SIZE));
        query.computeIfPresent("state", (name, state) -> state.toString().toUpperCase(Locale.ROOT));
        query.remove(WantedValues.PARAMETER);
        query.with("carried", WantedValues.of(in));
        in.given()
                .choice("cause", StopCause.class)
                .ifPresent(cause -> query.with("causes", List.of(cause.name())));
        WorkflowOverview found = in.about(query).perform(WorkflowForms.LIST, rpc(in)::search);
        WorkflowPage page = found.page();
        Row byCause = new Row();
        for (StopCause cause : StopCause.values()) {
            byCause.with(cause.name(), found.byCause().getOrDefault(cause, 0L));
        }
        Row counts = new Row();
        for (WorkflowState state : WorkflowState.values()) {
            counts.with(state.name(), page.counts().getOrDefault(state, 0L));
        }
        return new Row()
                .with("items", page.workflows().stream().map(one -> listed(one, found)).toList())
                .with("cursor", page.next())
                .with("counts", counts)
                .with("byCause", byCause)
                .with("kinds", page.kinds())
                .with("stuck", page.stuck())
                .with("unanswered", page.missing())
                .with(
                        "may",
                        in.permissions().allowsAny(Action.CANCEL)
                                ? List.of(Action.CANCEL.word())
                                : List.of());
    }

    private static Row listed(WorkflowInfo one, WorkflowOverview found) {
        return Row.of(WorkflowForms.INFO.json(one))
                .with(
                        "cause",
                        Optional.ofNullable(found.causes().get(one.requestId()))
                                .map(StopCause::name));
    }

    static Row get(Inquiry in) {
        WorkflowReport report = report(in);
        WorkflowStatus status = report.status();
        Map<String, String> carried = in.await(rpc(in).carriedAsync(in.text(ID)));
        // A status has the user's name, and permissions compare the stored name of an owner.
        String user = status.info().owner();
        String owner = user.equals(in.caller().principal()) ? in.caller().owner() : user;
        // In a later round, the summary also has the functions of the first stage, which still
        // count.
        boolean steerable =
                (!status.state().isFinal() || status.info().stuck())
                        && Stream.concat(
                                        status.info().functions().stream(),
                                        status.steps().stream().map(step -> step.call().function()))
                                .filter(
                                        function ->
                                                status.info().functions().isEmpty()
                                                        || !WorkflowFunctions.includes(function))
                                .distinct()
                                .allMatch(function -> CallResource.mayCancel(in, owner, function));
        return Row.of(
                        WorkflowForms.REPORT.json(
                                in.given().flag("payload")
                                        ? report
                                        : report.withoutArguments(false)))
                .with("carried", Optional.of(carried).filter(values -> !values.isEmpty()))
                .with("stages", stages(in, status).map(WorkflowForms.STAGES_FORM::json))
                .with("may", steerable ? List.of(Action.CANCEL.word()) : List.of());
    }

    /** Returns nothing for a workflow without a planning step, a parent or children. */
    private static Optional<WorkflowStages> stages(Inquiry in, WorkflowStatus status) {
        // Each of these needs a kind.
        if (status.info().kind().isEmpty()) {
            return Optional.empty();
        }
        return byId(in).perform(WorkflowForms.STAGES, id -> in.await(rpc(in).stagesAsync(id)))
                .filter(
                        stages ->
                                stages.present().number() > 1
                                        || stages.present().planningStep().isPresent()
                                        || stages.parent().isPresent()
                                        || !stages.children().isEmpty());
    }

    static Row result(Inquiry in) {
        return in.perform("rpc.result", any -> rpc(in).result(in.text(ID)))
                .map(result -> Row.of(ResultForm.withState(result)))
                .orElseThrow(
                        () -> {
                            WorkflowStatus status = status(in);
                            return status.steps().isEmpty()
                                    ? MpregRequestException.notFound("result", in.text(ID))
                                    : conflict(in, status, "it has no result yet; ask again");
                        });
    }

    static Row submit(Inquiry in) {
        Row request = fields(IdempotencyKey.as("requestId", in));
        if (!request.containsKey(WorkflowOptions.UNDO_ON_PURPOSE)) {
            Advice.warn(
                    "a workflow is started over HTTP without undoOnPurpose, so the first failure of a step ends or undoes it; send true for the retries of edition 0.5, or false to keep that");
        }
        // The reader of a call takes the commands as text, as they come in a frame.
        request.computeIfPresent("commands", (name, tree) -> new RawJson(Json.write(tree)));
        return in.about(request)
                .perform(
                        "rpc.submit",
                        fields -> {
                            RpcRequest call = SignalShorthand.read(fields);
                            String id = in.await(rpc(in).submitAsync(call).toCompletableFuture());
                            return new Row().with("requestId", id);
                        });
    }

    static Row signal(Inquiry in) {
        return byId(IdempotencyKey.as("signalId", in))
                .reply(
                        WorkflowForms.SIGNAL,
                        one ->
                                one.signalId().isPresent()
                                        ? rpc(in).signal(
                                                        one.requestId(),
                                                        one.signal(),
                                                        one.payload(),
                                                        one.signalId().get())
                                        : rpc(in).signal(
                                                        one.requestId(),
                                                        one.signal(),
                                                        one.payload()));
    }

    static Row retry(Inquiry in) {
        if (!byId(in).perform(WorkflowForms.RETRY, rpc(in)::retry)) {
            throw conflict(in, status(in), "none of its calls waits for a next try");
        }
        return new Row().with("retried", true);
    }

    /* A skip has two meanings, and the workflow may turn while an operator reads the question. */
    static Row skip(Inquiry in) {
        if (in.given().has(COMPENSATING)) {
            WorkflowStatus status = status(in);
            if (in.given().flag(COMPENSATING) != (status.state() == WorkflowState.COMPENSATING)) {
                throw conflict(in, status, "nothing was skipped; look at it again");
            }
        }
        if (!byId(in).perform(
                        WorkflowForms.SKIP,
                        skip -> rpc(in).skip(skip.requestId(), skip.command()))) {
            throw conflict(in, status(in), "nothing is left to skip");
        }
        return new Row().with("skipped", true);
    }

    static Row decide(Inquiry in) {
        if (!byId(in).perform(WorkflowForms.DECIDE, one -> in.await(rpc(in).decideAsync(one)))) {
            throw conflict(in, status(in), "none of its steps waits for this decision");
        }
        return new Row().with("decided", true);
    }

    static Row decideAll(Inquiry in) {
        return in.reply(WorkflowForms.DECIDE_ALL, all -> in.await(rpc(in).decideAllAsync(all)));
    }

    static Row cancel(Inquiry in) {
        if (!byId(in).perform(RpcForms.CANCEL, rpc(in)::cancel)) {
            throw conflict(in, status(in), "nothing is left to cancel");
        }
        return new Row().with("cancelled", true);
    }

    private static WorkflowStatus status(Inquiry in) {
        return report(in).status();
    }

    private static WorkflowReport report(Inquiry in) {
        return byId(in).perform(WorkflowForms.STATUS, rpc(in)::report)
                .orElseThrow(() -> MpregRequestException.notFound(ID, in.text(ID)));
    }

    private static MpregException conflict(Inquiry in, WorkflowStatus status, String consequence) {
        return MpregException.of(
                ErrorCode.CONFLICT,
                "workflow '" + in.text(ID) + "' is " + status.state() + ": " + consequence,
                Map.of("state", status.state().name()));
    }

    private static Inquiry byId(Inquiry in) {
        return in.with("requestId", in.text(ID));
    }

    private static Row fields(Inquiry in) {
        Row copy = new Row();
        copy.putAll(Row.of(in.given().fields()));
        return copy;
    }

    private static SessionRpc rpc(Inquiry in) {
        return in.client().rpc();
    }
}
