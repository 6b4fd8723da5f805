package io.mpreg.engine.session.rpc;

import static io.mpreg.engine.gate.Action.CALL;
import static io.mpreg.engine.gate.Action.CANCEL;
import static io.mpreg.engine.gate.Action.MONITOR;
import static io.mpreg.engine.session.core.BreakerRule.UNLESS_FORCED;
import static io.mpreg.engine.session.core.Threading.READER;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandProgress;
import io.mpreg.api.rpc.FunctionInfo;
import io.mpreg.api.rpc.ProgressOptions;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcPlan;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.rpc.spi.SessionRpc;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.CallForm;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.rpc.ProgressForm;
import io.mpreg.wire.rpc.ResultForm;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Operations that call, list and monitor functions. */
public final class CallOperations {

    private CallOperations() {}

    public static void operations(OperationRows<RpcClient> rows) {
        rows.addByHand("rpc.call", CALL, READER, CallOperations::call);
        rows.breaker(UNLESS_FORCED).addByHand("rpc.cancel", CANCEL, READER, CallOperations::cancel);
        rows.addByHand("rpc.list", MONITOR, WORKER, CallOperations::list);
        rows.addByHand("rpc.explain", CALL, WORKER, CallOperations::explain);
        rows.addByHand("rpc.submit", CALL, READER, CallOperations::submit);
        rows.addByHand("rpc.result", CALL, WORKER, CallOperations::result);
        rows.addByHand("rpc.monitor", CALL, WORKER, CallOperations::monitor);
        rows.addByHand("rpc.active", MONITOR, WORKER, CallOperations::active);
        rows.addByHand("rpc.analytics", MONITOR, WORKER, CallOperations::analytics);
    }

    private static void call(RpcClient rpc, Fields fields, PendingReply answer) {
        CompletableFuture<RpcResult> running =
                rpc.executeAsync(request(fields)).toCompletableFuture();
        answer.onAbandon(() -> running.cancel(false));
        answer.okWhenDone(running, result -> WireValues.fields(ResultForm.of(result)));
    }

    /** Handles a compact call. */
    public static void call(RpcClient rpc, long number, CallForm.Call call, PendingReply answer) {
        check("args", call.args());
        check("kwargs", call.kwargs().values());
        if (call.timeout().isPresent() && call.timeout().get().isZero()) {
            throw MpregRequestException.field("timeoutMs", "it must be positive");
        }
        Command command =
                new Command(
                        call.command(),
                        call.function(),
                        List.copyOf(call.args()),
                        Map.copyOf(call.kwargs()),
                        Set.of(),
                        "",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of());
        RpcRequest request =
                new RpcRequest(
                        List.of(command),
                        Optional.empty(),
                        call.correlationId(),
                        call.timeout(),
                        false,
                        false,
                        false,
                        Guarantee.FIRE_AND_FORGET);
        CompletableFuture<RpcResult> running = rpc.executeAsync(request).toCompletableFuture();
        answer.onAbandon(() -> running.cancel(false));
        running.whenComplete(
                (result, failure) -> {
                    if (failure != null) {
                        answer.fail(failure);
                    } else {
                        answer.callResult(number, result);
                    }
                });
    }

    private static void check(String field, Collection<Payload> values) {
        for (Payload value : values) {
            if (value.isJson()) {
                try {
                    Json.check(value.bytes());
                } catch (JsonException e) {
                    throw MpregRequestException.field(field, String.valueOf(e.getMessage()));
                }
            }
        }
    }

    private static Optional<ProgressOptions> progress(Fields fields) {
        if (!fields.has("progress") || fields.fields().get("progress") instanceof Boolean) {
            return fields.flag("progress", false)
                    ? Optional.of(ProgressOptions.DEFAULTS)
                    : Optional.empty();
        }
        if (!(fields.fields().get("progress") instanceof Map)) {
            throw fields.invalid(
                    "progress",
                    "it must be true, false or an object with topic, everyMs, metadata");
        }
        Fields options = fields.optionalObject("progress").orElseThrow();
        Map<String, @Nullable Object> metadata = new LinkedHashMap<>();
        options.optionalObject("metadata")
                .ifPresent(
                        given ->
                                given.fields()
                                        .forEach(
                                                (name, value) ->
                                                        metadata.put((String) name, value)));
        return Optional.of(
                new ProgressOptions(
                        options.optionalText("topic"),
                        options.optionalMillis("everyMs"),
                        metadata));
    }

    private static RpcRequest request(Fields fields) {
        Optional<ProgressOptions> progress = progress(fields);
        return new RpcRequest(
                CommandReader.commands(fields),
                fields.optionalText("requestId"),
                fields.correlationId(),
                fields.timeout("timeoutMs"),
                fields.flag("intermediate", false),
                fields.flag("summary", false),
                progress.isPresent(),
                fields.choice("delivery", Guarantee.class, Guarantee.FIRE_AND_FORGET),
                fields.flag("cacheable", false),
                fields.choice("priority", Priority.class, Priority.NORMAL),
                fields.optionalInstant("deadline"),
                Optional.empty(),
                progress.orElse(ProgressOptions.DEFAULTS),
                new Headers(fields.strings("headers")));
    }

    private static void submit(RpcClient rpc, Fields fields, PendingReply answer) {
        answer.okWhenDone(rpc.submitAsync(request(fields)), id -> new Object[] {"requestId", id});
    }

    private static void result(RpcClient rpc, Fields fields, PendingReply answer) {
        Optional<RpcResult> result = rpc.result(fields.text("requestId"));
        Map<String, @Nullable Object> reply = new LinkedHashMap<>();
        reply.put("found", result.isPresent());
        result.ifPresent(known -> reply.putAll(ResultForm.of(known)));
        answer.ok(WireValues.fields(reply));
    }

    private static void monitor(RpcClient rpc, Fields fields, PendingReply answer) {
        Optional<CommandProgress> progress = rpc.progress(fields.text("commandId"));
        if (progress.isPresent()) {
            answer.ok("progress", ProgressForm.of(progress.get()));
        } else {
            answer.ok();
        }
    }

    private static void active(RpcClient rpc, Fields fields, PendingReply answer) {
        answer.ok("commands", rpc.active().stream().map(ProgressForm::of).toList());
    }

    private static void analytics(RpcClient rpc, Fields fields, PendingReply answer) {
        answer.ok("functions", rpc.analytics().stream().map(ProgressForm::of).toList());
    }

    private static void cancel(RpcClient rpc, Fields fields, PendingReply answer) {
        answer.okWhenDone(
                SessionRpc.of(rpc).cancelAsync(fields.text("requestId")),
                cancelled -> new Object[] {"cancelled", cancelled});
    }

    private static void list(RpcClient rpc, Fields fields, PendingReply answer) {
        List<FunctionInfo> functions;
        try {
            functions = rpc.functions(fields.text("pattern", "#"));
        } catch (MpregException e) {
            throw fields.invalid("pattern", String.valueOf(e.getMessage()));
        }
        answer.ok("functions", functions.stream().map(CallOperations::function).toList());
    }

    static Map<String, Object> function(FunctionInfo function) {
        return WireValues.object(
                "function", function.name(),
                "functionId", function.functionId(),
                "version", function.version(),
                "resources", sorted(function.resources()),
                "tags", sorted(function.tags()),
                "idempotent", function.idempotent(),
                "description", function.description(),
                "parameters", function.parameters(),
                "result", function.result(),
                "nodes", function.nodes());
    }

    private static Set<String> sorted(Set<String> words) {
        return new TreeSet<>(words);
    }

    private static void explain(RpcClient rpc, Fields fields, PendingReply answer) {
        RpcPlan plan = rpc.explain(request(fields));
        Map<String, Object> candidates = new LinkedHashMap<>();
        plan.candidates()
                .forEach(
                        (command, all) ->
                                candidates.put(
                                        command,
                                        all.stream().map(CallOperations::candidate).toList()));
        answer.ok("levels", plan.levels(), "candidates", candidates);
    }

    private static Map<String, Object> candidate(RpcPlan.Candidate candidate) {
        return WireValues.object(
                "provider", candidate.provider(),
                "node", candidate.node(),
                "version", candidate.version(),
                "fits", candidate.fits(),
                "reason", candidate.reason());
    }
}
