package io.mpreg.engine.admin.resource;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.rpc.CommandProgress;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.rpc.FunctionInfo;
import io.mpreg.api.rpc.FunctionReport;
import io.mpreg.engine.admin.inquiry.Handlers;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MetricHistory;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.rpc.spi.CallView;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Functions, and calls with their graphs. */
final class CallResource {
    private static final int MAX_FUNCTIONS = 5;
    private static final String RUNNING = "RUNNING";

    private final Handlers handlers;
    private final MetricHistory history;

    CallResource(Handlers handlers, MetricHistory history) {
        this.handlers = handlers;
        this.history = history;
    }

    void register() {
        handlers.add("listFunctions", this::functions)
                .add("functions.part", this::ownFunctions)
                .addList(
                        "listCalls",
                        Paging.by("-startedAt", "id", "node")
                                .searching(
                                        "functions",
                                        "state",
                                        "application",
                                        "user",
                                        "correlationId"),
                        CallResource::ownCalls)
                .add("call.part", CallResource::ownGraph)
                .add("getCall", this::graph)
                .add("cancelCall", this::cancel);
    }

    private Row functions(Inquiry in) {
        in.authorizeMonitor("rpc.list");
        Map<String, List<FunctionInfo>> offers =
                in.client().rpc().functions("#").stream()
                        .collect(Collectors.groupingBy(FunctionInfo::name));
        Handlers.Gathered all = handlers.gather("functions.part", in);
        Map<String, List<Row>> figures =
                all.items().collect(Collectors.groupingBy(row -> row.text("function")));
        return Paging.by("function", "function")
                .page(
                        in,
                        Stream.concat(offers.keySet().stream(), figures.keySet().stream())
                                .distinct()
                                .map(
                                        name ->
                                                function(
                                                        in,
                                                        name,
                                                        offers.getOrDefault(name, List.of()),
                                                        Row.sum(
                                                                figures.getOrDefault(
                                                                        name, List.of())))),
                        all.unanswered());
    }

    private static Row function(Inquiry in, String name, List<FunctionInfo> offers, Row figures) {
        Row row =
                new Row()
                        .with("function", name)
                        .with(
                                "versions",
                                offers.stream().map(FunctionInfo::version).distinct().toList())
                        .with(
                                "nodes",
                                offers.stream()
                                        .flatMap(offer -> offer.nodes().stream())
                                        .distinct()
                                        .sorted()
                                        .toList())
                        .with("description", offers.isEmpty() ? "" : offers.get(0).description());
        for (String field :
                List.of("calls", "errors", "running", "callsPerSecond", "p50Ms", "p99Ms")) {
            row.with(field, figures.getOrDefault(field, 0));
        }
        return row.with("may", in.may(name, Action.CALL));
    }

    private Row ownFunctions(Inquiry in) {
        in.authorizeMonitor("rpc.analytics");
        Map<String, Double> rates = history.rates().by(Metric.RPC_CALLS, "function");
        return new Row()
                .with(
                        "items",
                        in.node().rpc().functionReports().stream()
                                .filter(report -> in.permissions().seesFunction(report.function()))
                                .map(report -> figures(report, rates))
                                .toList());
    }

    private static Row figures(FunctionReport report, Map<String, Double> rates) {
        return new Row()
                .with("function", report.function())
                .with("calls", report.calls())
                .with("errors", report.errors())
                .with("running", report.inFlight())
                .with("callsPerSecond", rates.get(report.function()))
                .with("p50Ms", report.p50Ms())
                .with("p99Ms", report.p99Ms());
    }

    private static Stream<CallView> visible(Inquiry in, Predicate<String> ids) {
        in.authorizeMonitor("rpc.active");
        return in.node()
                .rpc()
                .calls(ids)
                .filter(
                        call ->
                                !call.commands().isEmpty()
                                        && called(call)
                                                .allMatch(
                                                        function ->
                                                                in.permissions()
                                                                        .seesCall(
                                                                                call.caller()
                                                                                        .owner(),
                                                                                function)));
    }

    private static Stream<String> called(CallView call) {
        return call.commands().stream().map(step -> step.progress().function()).distinct();
    }

    private static Stream<Row> ownCalls(Inquiry in) {
        return visible(in, any -> true)
                .filter(call -> in.given().flag("finished") || call.state().equals(RUNNING))
                .map(call -> row(in, call));
    }

    private static Row row(Inquiry in, CallView call) {
        boolean cancellable =
                call.state().equals(RUNNING)
                        && called(call)
                                .allMatch(
                                        function ->
                                                in.mayAsOwner(
                                                        Action.CANCEL,
                                                        function,
                                                        call.caller().owner(),
                                                        in.permissions()
                                                                .allows(Action.CALL, function)));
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

    private static Row ownGraph(Inquiry in) {
        List<Row> found =
                visible(in, in.text("id")::equals)
                        .limit(1)
                        .map(
                                call ->
                                        row(in, call)
                                                .with(
                                                        "commands",
                                                        call.commands().stream()
                                                                .map(CallResource::command)
                                                                .toList()))
                        .toList();
        return new Row().with("items", found);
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
    private Row graph(Inquiry in) {
        Handlers.Gathered all = handlers.gather("call.part", in);
        return all.items()
                .max(Comparator.comparing(call -> call.text("state").equals(RUNNING)))
                .orElseThrow(() -> all.missing("call", in.text("id")));
    }

    private Row cancel(Inquiry in) {
        Row reply = in.run("rpc.cancel", new Row().with("requestId", in.text("id")));
        if (!reply.flag("cancelled")) {
            throw MpregRequestException.notFound("running call", in.text("id"));
        }
        return reply;
    }
}
