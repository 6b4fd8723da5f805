package io.mpreg.engine.session.rpc;

import static io.mpreg.engine.gate.Action.CALL;
import static io.mpreg.engine.gate.Action.CANCEL;
import static io.mpreg.engine.gate.Action.MONITOR;
import static io.mpreg.engine.gate.Action.REGISTER;
import static io.mpreg.engine.session.core.BreakerRule.UNLESS_FORCED;
import static io.mpreg.engine.session.core.Threading.READER;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.rpc.spi.KnownRequest;
import io.mpreg.engine.rpc.spi.SessionRpc;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.CallCodec;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.rpc.CallReader;
import io.mpreg.wire.rpc.ResultForm;
import io.mpreg.wire.rpc.RpcForms;
import io.mpreg.wire.rpc.SignalShorthand;
import io.mpreg.wire.rpc.WorkflowForms;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Operations that call, list and monitor functions. */
public final class CallOperations {

    private CallOperations() {}

    public static void operations(OperationRows<SessionRpc> rows) {
        rows.addByHand("rpc.call", CALL, READER, CallOperations::call);
        rows.addByHand("rpc.submit", CALL, READER, CallOperations::submit);
        rows.addByHand("rpc.result", CALL, WORKER, CallOperations::result);
        rows.addByHand("rpc.explain", CALL, WORKER, CallOperations::explain);
        rows.breaker(UNLESS_FORCED)
                .addAsync(
                        RpcForms.CANCELLATION,
                        CANCEL,
                        READER,
                        (rpc, one) ->
                                one.arrived()
                                        ? rpc.cancelArrivedAsync(one.requestId())
                                        : rpc.cancelAsync(one.requestId()));
        rows.addAsync(WorkflowForms.STATUS, CALL, WORKER, SessionRpc::reportAsync);
        rows.addAsync(WorkflowForms.STAGES, CALL, WORKER, SessionRpc::stagesAsync);
        // Only a provider keeps rows, and so asks.
        rows.addAsync(
                WorkflowForms.POSITIONS,
                REGISTER,
                WORKER,
                (rpc, ids) -> rpc.positionsAsync(ids.requestIds()));
        // Only a provider plans, and the answer tells about the deployed methods.
        rows.add(
                WorkflowForms.CHECK_PLAN,
                REGISTER,
                WORKER,
                (rpc, one) -> {
                    rpc.checkPlan(one.payload(), one.plans());
                    return true;
                });
        rows.add(WorkflowForms.LIST, CALL, WORKER, SessionRpc::search);
        rows.addAsync(WorkflowForms.DECIDE, CANCEL, WORKER, SessionRpc::decideAsync);
        rows.addAsync(WorkflowForms.DECIDE_ALL, CANCEL, WORKER, SessionRpc::decideAllAsync);
        rows.addAsync(WorkflowForms.RETRY, CANCEL, WORKER, SessionRpc::retryAsync);
        rows.addAsync(
                WorkflowForms.SKIP,
                CANCEL,
                WORKER,
                (rpc, skip) -> rpc.skipAsync(skip.requestId(), skip.command()));
        rows.addAsync(
                WorkflowForms.SIGNAL,
                CANCEL,
                WORKER,
                (rpc, one) ->
                        rpc.signalAsync(
                                one.requestId(), one.signal(), one.payload(), one.signalId()));
        rows.add(RpcForms.PROGRESS, CALL, WORKER, RpcClient::progress);
        rows.addByHand(RpcForms.LIST, MONITOR, WORKER, CallOperations::list);
        rows.add(RpcForms.ACTIVE, MONITOR, WORKER, (rpc, none) -> rpc.active());
        rows.add(RpcForms.ANALYTICS, MONITOR, WORKER, (rpc, none) -> rpc.analytics());
    }

    private static void call(RpcClient rpc, Fields fields, PendingReply answer) {
        CompletableFuture<RpcResult> running =
                rpc.executeAsync(
                                fields.choice(
                                                        "delivery",
                                                        Guarantee.class,
                                                        Guarantee.FIRE_AND_FORGET)
                                                == Guarantee.FIRE_AND_FORGET
                                        ? CallReader.request(fields)
                                        : workflow(fields, answer))
                        .toCompletableFuture();
        answer.onAbandon(() -> running.cancel(false));
        answer.okWhenDone(running, result -> WireValues.fields(ResultForm.of(result)));
    }

    /** Handles a compact call. */
    public static void call(RpcClient rpc, long number, CallCodec.Call call, PendingReply answer) {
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

    private static void submit(RpcClient rpc, Fields fields, PendingReply answer) {
        answer.okWhenDone(
                rpc.submitAsync(workflow(fields, answer)), id -> new Object[] {"requestId", id});
    }

    private static void result(SessionRpc rpc, Fields fields, PendingReply answer) {
        Optional<KnownRequest> known = rpc.find(fields.text("requestId"));
        if (known.isPresent()) {
            answer.ok(WireValues.fields(known.get().json()));
        } else {
            answer.ok("found", false);
        }
    }

    private static void explain(RpcClient rpc, Fields fields, PendingReply answer) {
        answer.ok(WireValues.fields(RpcForms.PLAN.json(rpc.explain(workflow(fields, answer)))));
    }

    private static void list(RpcClient rpc, Fields fields, PendingReply answer) {
        try {
            answer.okWith(RpcForms.LIST, rpc.functions(RpcForms.LIST.request().read(fields)));
        } catch (MpregException e) {
            throw fields.invalid("pattern", String.valueOf(e.getMessage()));
        }
    }

    /* A released client does not quote data that looks like a signal. */
    private static RpcRequest workflow(Fields fields, PendingReply answer) {
        return answer.session().lacks(Feature.SIGNALS)
                ? CallReader.request(fields)
                : SignalShorthand.read(fields);
    }
}
