package io.mpreg.engine.admin.resource;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.rpc.CommandProgress;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.rpc.FunctionInfo;
import io.mpreg.api.rpc.FunctionReport;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.MemberSteps.Step;
import io.mpreg.engine.admin.inquiry.MetricHistory;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.rpc.spi.CallView;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.rpc.ArrivedRequests;
import io.mpreg.wire.rpc.RpcForms;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Functions, and calls with their graphs. */
final class CallResource {
    private static final int MAX_FUNCTIONS = 5;
    private static final String RUNNING = "RUNNING";

    static final Paging CALLS =
            Paging.by("-startedAt", "id", "node")
                    .searching("functions", "state", "application", "user", "correlationId");

    private final Step<Map<String, Row>> figures;
    private final Step<Optional<Row>> graphs;
    private final MetricHistory history;

    CallResource(MemberSteps steps, MetricHistory history) {
        this.figures = steps.add("functions", Row.TYPE.byKey(FieldTypes.TEXT), this::ownFigures);
        this.graphs = steps.add("call", Row.TYPE.optional(), CallResource::ownGraph);
        this.history = history;
    }

    Row functions(Inquiry in) {
        in.authorize(RpcForms.LIST);
        Map<String, List<FunctionInfo>> providers =
                in.client().rpc().functions("#").stream()
                        .collect(Collectors.groupingBy(FunctionInfo::name));
        MemberAnswers<Map<String, Row>> all = figures.everywhere(in);
        Set<String> names = new HashSet<>(providers.keySet());
        all.stream().forEach(part -> names.addAll(part.keySet()));
        List<Row> rows = new ArrayList<>();
        for (String name : names) {
            Row sum = Row.sum(all.stream().map(part -> Row.of(part.get(name))).toList());
            rows.add(function(in, name, providers.getOrDefault(name, List.of()), sum));
        }
        return Paging.by("function", "function")
                .page(
                        in,
                        rows.stream()
                                .filter(
                                        row ->
                                                !in.given().flag("hideOwn")
                                                        || !String.valueOf(row.get("function"))
                                                                .startsWith(
                                                                        TopicName.CONTROL_PREFIX)),
                        all.silent());
    }

    private static Row function(
            Inquiry in, String name, List<FunctionInfo> providers, Row figures) {
        Row row =
                new Row()
                        .with("function", name)
                        .with(
                                "versions",
                                providers.stream().map(FunctionInfo::version).distinct().toList())
                        .with(
                                "nodes",
                                providers.stream()
                                        .flatMap(provider -> provider.nodes().stream())
                                        .distinct()
                                        .sorted()
                                        .toList())
                        .with(
                                "description",
                                providers.isEmpty() ? "" : providers.get(0).description());
        for (String field :
                List.of("calls", "errors", "running", "callsPerSecond", "p50Ms", "p99Ms")) {
            row.with(field, figures.getOrDefault(field, 0));
        }
        return row.with(
                "may",
                in.client().rpc().isPrivateToOthers(name) ? List.of() : in.may(name, Action.CALL));
    }

    private Map<String, Row> ownFigures(Inquiry in) {
        in.authorize(RpcForms.ANALYTICS);
        Map<String, Double> rates = history.rates().by(Metric.RPC_CALLS, "function");
        return in.node().rpc().functionReports().stream()
                .filter(report -> in.permissions().seesFunction(report.function()))
                .collect(
                        Collectors.toMap(
                                FunctionReport::function, report -> figures(report, rates)));
    }

    private static Row figures(FunctionReport report, Map<String, Double> rates) {
        return new Row()
                .with("calls", report.calls())
                .with("errors", report.errors())
                .with("running", report.inFlight())
                .with("callsPerSecond", rates.get(report.function()))
                .with("p50Ms", report.p50Ms())
                .with("p99Ms", report.p99Ms());
    }

    private static Stream<CallView> visible(Inquiry in, Predicate<String> ids) {
        in.authorize(RpcForms.ACTIVE);
        return in.node().rpc().calls(ids).filter(call -> sees(in.permissions(), call));
    }

    private static boolean sees(Permissions reader, CallView call) {
        return !call.commands().isEmpty()
                && called(call)
                        .allMatch(function -> reader.seesCall(call.caller().owner(), function));
    }

    private static Stream<String> called(CallView call) {
        return call.commands().stream().map(step -> step.progress().function()).distinct();
    }

    static Stream<Row> ownCalls(Inquiry in) {
        return visible(in, any -> true)
                .filter(call -> in.given().flag("finished") || call.state().equals(RUNNING))
                .map(call -> row(in, call));
    }

    private static Row row(Inquiry in, CallView call) {
        String owner = call.caller().owner();
        boolean cancellable =
                call.state().equals(RUNNING)
                        && called(call).allMatch(function -> mayCancel(in, owner, function));
        return new Row()
                .with("id", call.id())
                .with("correlationId", call.correlationId())
                .with("node", in.nodeId())
                .with("application", call.caller().application())
                .with("user", call.caller().principal())
                .with("state", call.state())
                .with("startedAt", call.startedAt())
                .with("durationMs", call.durationMs())
                .with("functions", called(call).limit(MAX_FUNCTIONS).toList())
                .with("total", call.commands().size())
                .with(
                        "done",
                        call.commands().stream()
                                .filter(step -> step.progress().status().isPresent())
                                .count())
                .with("may", cancellable ? List.of(Action.CANCEL.word()) : List.of());
    }

    /** Returns whether the caller may cancel an owner's call of a function. */
    static boolean mayCancel(Inquiry in, String owner, String function) {
        return in.mayAsOwner(
                Action.CANCEL, function, owner, in.permissions().allows(Action.CALL, function));
    }

    private static Optional<Row> ownGraph(Inquiry in) {
        return visible(in, in.text("id")::equals).findFirst().map(call -> graph(in, call));
    }

    private static Row graph(Inquiry in, CallView call) {
        return row(in, call)
                .with("commands", call.commands().stream().map(CallResource::command).toList());
    }

    private static Row command(CallView.Step step) {
        CommandProgress progress = step.progress();
        return new Row()
                .with("name", progress.command())
                .with("function", progress.function())
                .with("level", step.level())
                .with("dependsOn", step.dependsOn())
                .with("awaits", step.awaits())
                .with(
                        "state",
                        progress.status()
                                .map(CommandStatus::name)
                                .orElse(step.startMs().isPresent() ? RUNNING : "WAITING"))
                .with("node", progress.node())
                .with("attempts", step.attempts())
                .with("startMs", step.startMs())
                .with("durationMs", progress.runningMs())
                .with("percent", progress.percent())
                .with("step", progress.step())
                .with("error", step.error());
    }

    /* A caller may use an id again, so a running call goes before a finished one. */
    Row graph(Inquiry in) {
        MemberAnswers<Optional<Row>> all = graphs.everywhere(in);
        return all.stream()
                .flatMap(Optional::stream)
                .max(Comparator.comparing(call -> RUNNING.equals(call.get("state"))))
                .orElseThrow(() -> all.notFound("call", in.text("id")));
    }

    static Row cancel(Inquiry in) {
        Inquiry request = in.about(Map.of("requestId", in.text("id")));
        if (!request.perform(
                RpcForms.CANCEL, ((ArrivedRequests) in.client().rpc())::cancelArrived)) {
            throw MpregRequestException.notFound("running call", in.text("id"));
        }
        return new Row().with("cancelled", true);
    }
}
