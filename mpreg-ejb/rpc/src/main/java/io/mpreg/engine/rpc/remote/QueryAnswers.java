package io.mpreg.engine.rpc.remote;

import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.rpc.durable.QueuedCalls;
import io.mpreg.engine.rpc.peer.SentSignal;
import io.mpreg.engine.rpc.peer.SignalAddress;
import io.mpreg.engine.rpc.peer.WorkflowCopy;
import io.mpreg.engine.rpc.peer.WorkflowPosition;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.KnownRequest;
import io.mpreg.wire.Fields;
import io.mpreg.wire.rpc.ResultForm;
import io.mpreg.wire.rpc.RpcForms;
import io.mpreg.wire.rpc.WorkflowForms;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The answers to other nodes' questions about this node's requests. They run on workers, because
 * they may read storage.
 */
public final class QueryAnswers implements Questions.Handler<RequestQuery, Fields> {
    private static final Map<String, ?> YES = Map.of("found", true);
    private static final Map<String, ?> NO = Map.of();

    private final OpenRequests requests;
    private final Supplier<QueuedCalls> calls;
    private final ClientContext own;

    public QueryAnswers(OpenRequests requests, Supplier<QueuedCalls> calls, ClientContext own) {
        this.requests = requests;
        this.calls = calls;
        this.own = own;
    }

    @Override
    public CompletableFuture<Fields> answer(Member from, RequestQuery query) {
        return CompletableFuture.completedFuture(query)
                .thenComposeAsync(this::answer, own.callbacks());
    }

    private CompletableFuture<Fields> answer(RequestQuery query) {
        ClientContext caller = own.forCaller(query.caller());
        Permissions by = caller.permissions();
        String id = query.id();
        QueuedCalls durable = calls.get();
        return switch (query.kind()) {
            case CANCEL -> requests.cancel(id, by) ? now(YES) : cancel(durable, query, by);
            case PROGRESS ->
                    now(requests.progress(id, by).map(RpcForms.COMMAND::json).orElse(Map.of()));
            case ACTIVE ->
                    now(
                            Map.of(
                                    "commands",
                                    requests.active(by).stream()
                                            .map(RpcForms.COMMAND::json)
                                            .toList()));
            case RESULT ->
                    now(
                            durable.find(id, caller)
                                    .<Map<String, ?>>map(KnownRequest::json)
                                    .orElse(NO));
            case STATUS ->
                    durable.status(id, by)
                            .thenCompose(
                                    status ->
                                            now(
                                                    status.<Map<String, ?>>map(
                                                                    WorkflowForms.REPORT::json)
                                                            .orElse(NO)));
            case STAGES ->
                    durable.stages(id, by)
                            .thenCompose(
                                    stages ->
                                            now(
                                                    stages.<Map<String, ?>>map(
                                                                    WorkflowForms.STAGES_FORM::json)
                                                            .orElse(NO)));
            case POSITION ->
                    now(
                            durable.position(id, by)
                                    .<Map<String, ?>>map(WorkflowPosition.FORM::json)
                                    .orElse(NO));
            case LIST ->
                    now(
                            WorkflowForms.OVERVIEW.json(
                                    durable.list(
                                            WorkflowForms.SEARCH.fromBytes(
                                                    query.detail()
                                                            .getBytes(StandardCharsets.UTF_8)),
                                            by)));
            case RETRY, SKIP, DECIDE ->
                    durable.has(id)
                            ? decision(durable, id, durable.decide(id, query.decision(caller), by))
                            : now(NO);
            case SIGNAL ->
                    durable.has(id)
                            ? decision(
                                    durable, id, durable.signal(SentSignal.of(query.detail()), by))
                            : now(NO);
            case WATCH ->
                    now(
                            durable.watch(id, by)
                                    .<Map<String, ?>>map(state -> Map.of("state", state.name()))
                                    .orElse(NO));
            case EARLIER_SIGNAL ->
                    now(durable.keepsEarlier(SentSignal.of(query.detail()), by) ? YES : NO);
            case KEPT_SIGNAL ->
                    now(durable.hurrySignals(new SignalAddress(id, query.detail())) ? YES : NO);
            case COPY ->
                    durable.meet(
                                    WorkflowCopy.FORM.fromBytes(
                                            query.detail().getBytes(StandardCharsets.UTF_8)))
                            .thenCompose(rival -> now(Map.of("rival", rival.name())));
            case OPEN_IDS -> now(Map.of("ids", durable.openIdsAfter(query.detail())));
            case TAKE_OVER -> now(durable.has(id) ? YES : NO);
            case TAKE_CANCELLED -> now(durable.keepsCancellation(id, by) ? YES : NO);
            case STORED ->
                    durable.repeat(id, query.detail(), caller)
                            .thenCompose(stored -> now(stored ? YES : NO));
            case AWAIT ->
                    durable.awaitResult(id, caller)
                            .thenCompose(result -> now(ResultForm.of(result)));
        };
    }

    /* A released node does not ask for the field, and takes any answer but the empty one for a yes. */
    private static CompletableFuture<Fields> cancel(
            QueuedCalls durable, RequestQuery query, Permissions by) {
        CompletableFuture<Boolean> cancelled = durable.cancel(query.id(), by);
        return query.detail().equals(RequestQuery.DONE) && durable.has(query.id())
                ? decision(durable, query.id(), cancelled)
                : cancelled.thenCompose(done -> now(done ? YES : NO));
    }

    private static CompletableFuture<Fields> decision(
            QueuedCalls durable, String id, CompletableFuture<Boolean> made) {
        return made.thenCompose(
                done -> now(!done && !durable.has(id) ? NO : Map.of(RequestQuery.DONE, done)));
    }

    private static CompletableFuture<Fields> now(Map<String, ?> answer) {
        return CompletableFuture.completedFuture(new Fields(answer));
    }
}
