package io.mpreg.engine.rpc;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.Literal;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.workflow.Decision;
import io.mpreg.api.workflow.DecisionTally;
import io.mpreg.api.workflow.Signal;
import io.mpreg.api.workflow.WorkflowOverview;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowReport;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.rpc.cluster.ClusterRpc;
import io.mpreg.engine.rpc.cluster.RemoteRequests;
import io.mpreg.engine.rpc.durable.CallDraft;
import io.mpreg.engine.rpc.durable.KeptCalls;
import io.mpreg.engine.rpc.durable.QueuedCalls;
import io.mpreg.engine.rpc.history.Round;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.engine.rpc.history.WorkflowCursor;
import io.mpreg.engine.rpc.peer.SentSignal;
import io.mpreg.engine.rpc.peer.WorkflowPosition;
import io.mpreg.engine.rpc.remote.WorkflowPages;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.spi.KnownRequest;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.rpc.v050.OlderKeepers;
import io.mpreg.engine.rpc.workflow.SignalCarrier;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.rpc.EncodedDecision;
import io.mpreg.wire.rpc.SignalIds;
import io.mpreg.wire.rpc.WorkflowForms;
import io.mpreg.wire.rpc.WorkflowPositions;
import io.mpreg.wire.trace.CarriedValues;
import io.mpreg.wire.transaction.DeferredCall;
import io.mpreg.wire.transaction.RefusalKind;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One client's questions about submitted requests. This node's store answers for those that it has,
 * and the cluster for all others.
 */
record ClientWorkflows(KeptCalls durable, @Nullable ClusterRpc cluster, ClientContext caller) {

    private QueuedCalls own() {
        return durable.own();
    }

    Optional<KnownRequest> find(String id) {
        Optional<KnownRequest> here = own().find(id, caller);
        return here.isPresent() || cluster == null ? here : cluster.requests().find(id, caller);
    }

    CompletableFuture<Optional<WorkflowReport>> status(String id) {
        return ask(
                id,
                Optional.empty(),
                () -> own().status(id, caller.permissions()),
                others -> others.status(id, caller));
    }

    /* A node of 0.5.0 knows no such question, and beside it no workflow has stages. */
    CompletableFuture<Optional<WorkflowStages>> stages(String id) {
        if (cluster != null && OlderKeepers.mayExist(cluster.releaseGate())) {
            return status(id)
                    .thenApply(known -> known.map(report -> Round.single(report.status())));
        }
        return ask(
                id,
                Optional.empty(),
                () -> own().stages(id, caller.permissions()),
                others -> others.stages(id, caller));
    }

    CompletableFuture<Optional<WorkflowPosition>> position(String id) {
        return ask(
                id,
                Optional.empty(),
                () -> CompletableFuture.completedFuture(own().position(id, caller.permissions())),
                others -> others.position(id, caller));
    }

    /** Asks for all ids side by side, so that a silent node costs only one wait. */
    CompletableFuture<WorkflowPositions> positions(List<String> ids) {
        if (ids.size() > WorkflowPositions.MAX_IDS) {
            throw MpregRequestException.field(
                    "requestIds",
                    "it has %d ids, at most %d are allowed"
                            .formatted(ids.size(), WorkflowPositions.MAX_IDS));
        }
        CompletableFuture<WorkflowPositions.Builder> all =
                CompletableFuture.completedFuture(new WorkflowPositions.Builder());
        for (String id : new LinkedHashSet<>(ids)) {
            all =
                    all.thenCombine(
                            entryOf(id),
                            (answers, entry) -> {
                                entry.accept(answers);
                                return answers;
                            });
        }
        return all.thenApply(WorkflowPositions.Builder::build);
    }

    private CompletableFuture<Consumer<WorkflowPositions.Builder>> entryOf(String id) {
        return CompletableFuture.completedFuture(id)
                .thenCompose(any -> positionInAnyRelease(requireShort("requestIds", id)))
                .handle(
                        (position, failure) ->
                                answers -> {
                                    if (failure != null) {
                                        answers.failed(id, OpenRequest.failure(failure));
                                    } else {
                                        position.ifPresentOrElse(
                                                at -> answers.known(id, at.state(), at.round()),
                                                () -> answers.unknown(id));
                                    }
                                });
    }

    /* A node of 0.5.0 tells only a status. That has no round, and this answer needs no digest. */
    private CompletableFuture<Optional<WorkflowPosition>> positionInAnyRelease(String id) {
        if (cluster == null || !OlderKeepers.mayExist(cluster.releaseGate())) {
            return position(id);
        }
        return status(id)
                .thenApply(
                        known ->
                                known.map(
                                        report ->
                                                new WorkflowPosition(
                                                        report.status().state(),
                                                        0,
                                                        0,
                                                        Optional.empty(),
                                                        "")));
    }

    /* A node of 0.5.0 knows no positions. */
    CompletableFuture<Map<String, String>> carried(String id) {
        return positionInAnyRelease(id)
                .thenApply(
                        known ->
                                CarriedValues.ofText(
                                        known.map(WorkflowPosition::carried).orElse("")));
    }

    CompletableFuture<String> submitChild(RpcRequest request, UnaryOperator<StoredCall> asChild) {
        if (cluster != null) {
            OlderKeepers.requireStages(cluster.releaseGate());
        }
        CallDraft plain = durable.draft(request, caller);
        return store(request, new CallDraft(asChild.apply(plain.call()), caller, plain.timeout()));
    }

    CompletableFuture<Boolean> cancel(String id) {
        return ask(
                id,
                false,
                () -> own().cancel(id, caller.permissions()),
                others -> others.cancelWorkflow(id, caller));
    }

    /**
     * Carries out a cancellation that may come twice, and yields false if its request is unknown.
     * It leaves an ended workflow alone, which a direct cancel would make give up its announcement.
     */
    CompletableFuture<Boolean> cancelIfKnown(String id) {
        ClientWorkflows node = new ClientWorkflows(durable, cluster, durable.services().own());
        return CompletableFuture.completedFuture(id)
                .thenCompose(node::watch)
                .thenCompose(
                        state ->
                                state.filter(WorkflowState::isFinal).isPresent()
                                                || durable.services()
                                                        .requests()
                                                        .cancel(id, caller.permissions())
                                        ? CompletableFuture.completedFuture(true)
                                        : cancel(id).thenApply(done -> done || state.isPresent()));
    }

    CompletableFuture<Boolean> skip(String id, String command) {
        return decide(
                id,
                EncodedDecision.of(
                        Decision.skip(requireShort("command", command)), caller.codec()));
    }

    CompletableFuture<Boolean> decide(String id, EncodedDecision decision) {
        admit(decision);
        return submitDecision(id, decision);
    }

    CompletableFuture<DecisionTally> decideAll(
            WorkflowQuery query, Map<String, String> carried, EncodedDecision decision) {
        if (query.kind().isEmpty()) {
            throw MpregRequestException.field(
                    "kind", "it is missing; a decision is for all workflows of one kind");
        }
        admit(decision);
        return list(new WorkflowForms.Search(query, List.of(), true, carried))
                .thenCompose(
                        found ->
                                new BulkDecision(
                                                found.page(),
                                                id -> submitDecision(id, decision),
                                                durable.services().host().platform())
                                        .run());
    }

    private void admit(EncodedDecision decision) {
        decision.values().forEach(caller.gate()::admitPayload);
        try {
            decision.values().filter(Payload::isJson).forEach(value -> Json.check(value.bytes()));
        } catch (JsonException e) {
            throw MpregRequestException.field(
                    decision.kind() == Decision.Kind.DONE ? "payload" : "args",
                    String.valueOf(e.getMessage()));
        }
    }

    private CompletableFuture<Boolean> submitDecision(String id, EncodedDecision decision) {
        return ask(
                id,
                false,
                () -> own().decide(id, decision, caller.permissions()),
                others -> others.decide(id, decision, caller));
    }

    /** Yields true once a wait has a signal, and false once it is stored for later. */
    CompletableFuture<Boolean> signal(
            String id, String name, @Nullable Object value, Optional<String> signalId) {
        if (requireShort("requestId", id).isBlank()) {
            throw MpregRequestException.field("requestId", "it is empty");
        }
        Signal.checkName("signal", name);
        // A denial by name need not wait for the workflow.
        CallRights.authorizeSignalName(caller.permissions(), name);
        signalId.ifPresent(SignalIds::checked);
        Payload payload = Literal.ofSignal(value).encode(caller.codec());
        caller.gate().admitPayload(payload);
        RpcHost host = durable.services().host();
        SentSignal signal =
                new SentSignal("signal-" + host.ulids().next(), id, name, payload, signalId);
        RpcRequest carrier =
                WorkflowFunctions.carrier(id, name, payload, signalId).requestId(signal.id());
        CallRights.authorizeCall(caller.permissions(), carrier, true);
        return deliver(signal)
                .exceptionally(
                        failure -> {
                            if (RefusalKind.isTransient(OpenRequest.failure(failure))) {
                                return false;
                            }
                            throw OpenRequest.failure(failure);
                        })
                .thenComposeAsync(
                        delivered ->
                                delivered
                                        ? CompletableFuture.completedFuture(true)
                                        : durable.submit(carrier, caller)
                                                .thenCompose(
                                                        stored ->
                                                                cluster == null
                                                                        ? CompletableFuture
                                                                                .completedFuture(
                                                                                        stored)
                                                                        : cluster.requests()
                                                                                .announceSignal(
                                                                                        stored))
                                                .thenApply(stored -> false),
                        host.platform().workers());
    }

    CompletableFuture<Boolean> deliver(SentSignal signal) {
        if (own().keepsEarlier(signal, caller.permissions())) {
            return CompletableFuture.completedFuture(false);
        }
        return cluster == null
                ? offer(signal)
                : cluster.requests()
                        .keepEarlier(signal, caller)
                        .thenComposeAsync(
                                waits ->
                                        waits
                                                ? CompletableFuture.completedFuture(false)
                                                : offer(signal),
                                durable.services().host().platform().workers());
    }

    private CompletableFuture<Boolean> offer(SentSignal signal) {
        return ask(
                signal.requestId(),
                false,
                () -> own().signal(signal, caller.permissions()),
                others -> others.signal(signal, caller));
    }

    CompletableFuture<Optional<WorkflowState>> watch(String id) {
        return ask(
                id,
                Optional.empty(),
                () -> CompletableFuture.completedFuture(own().watch(id, caller.permissions())),
                others -> others.watch(id, caller));
    }

    /** Stores a request, with the events of its listener if it has one, which then ends. */
    CompletableFuture<String> submit(RpcRequest request, Optional<Ulid> operation) {
        CallDraft plain = durable.draft(request, caller);
        StoredCall call = operation.map(plain.call()::withRun).orElse(plain.call());
        Optional<String> listening =
                operation
                        .filter(any -> call.moment().isPresent())
                        .map(WorkflowFunctions::listenerId);
        CallDraft draft =
                new CallDraft(
                        listening.map(call::withListener).orElse(call), caller, plain.timeout());
        CompletableFuture<String> stored =
                request.kind().filter(WorkflowFunctions::carries).isPresent()
                        ? carryOutOrKeep(request, draft)
                        : store(request, draft);
        // One that this misses ends at its deadline.
        listening.ifPresent(
                id -> {
                    var unused = stored.thenCompose(any -> cancel(id));
                });
        return stored;
    }

    private CompletableFuture<String> store(RpcRequest request, CallDraft draft) {
        if (cluster != null && OlderKeepers.mayExist(cluster.releaseGate())) {
            OlderKeepers.requireReadable(
                    cluster.releaseGate(), durable.services().requests().check(request, caller));
        }
        return cluster == null || request.requestId().isEmpty()
                ? durable.storeOf(draft).submit(draft)
                : cluster.requests().submit(draft);
    }

    /* A stored signal or cancellation runs later, so the next one could overtake it. It is stored only if it has to wait. */
    private CompletableFuture<String> carryOutOrKeep(RpcRequest request, CallDraft draft) {
        Optional<String> cancelled =
                DeferredCall.cancelled(request).map(id -> requireShort("requestId", id));
        return CompletableFuture.completedFuture(draft.call())
                .thenCompose(
                        call ->
                                cancelled
                                        .map(id -> carryOutCancellation(call, id))
                                        .orElseGet(() -> deliverSignalOf(call)))
                .exceptionally(failure -> false)
                .thenComposeAsync(
                        done -> {
                            if (done) {
                                return CompletableFuture.completedFuture(draft.id());
                            }
                            if (cluster == null) {
                                return store(request, draft);
                            }
                            cancelled.ifPresent(
                                    any -> OlderKeepers.requireNone(cluster.releaseGate()));
                            // This also tells the members of one with a generated id.
                            return cluster.requests().submit(draft);
                        },
                        durable.services().host().platform().workers());
    }

    private CompletableFuture<Boolean> carryOutCancellation(StoredCall carrier, String id) {
        return SignalCarrier.tryNow(
                SentSignal.cancellation(carrier.requestId(), id),
                any -> cancelIfKnown(id),
                durable.services().workflows());
    }

    private CompletableFuture<Boolean> deliverSignalOf(StoredCall carrier) {
        return SignalCarrier.signalOf(carrier, durable.services().workflows())
                .map(
                        signal -> {
                            caller.gate().admitPayload(signal.payload());
                            return SignalCarrier.tryNow(
                                    signal, this::deliver, durable.services().workflows());
                        })
                .orElseGet(() -> CompletableFuture.completedFuture(false));
    }

    private <T> CompletableFuture<T> ask(
            String id,
            T ifUnknown,
            Supplier<CompletableFuture<T>> here,
            Function<RemoteRequests, CompletableFuture<T>> elsewhere) {
        if (cluster == null) {
            return here.get();
        }
        RemoteRequests others = cluster.requests();
        return own().has(id)
                ? here.get()
                        .thenCompose(
                                answer ->
                                        answer.equals(ifUnknown) && !own().has(id)
                                                ? elsewhere.apply(others)
                                                : CompletableFuture.completedFuture(answer))
                : elsewhere.apply(others);
    }

    CompletableFuture<WorkflowOverview> list(WorkflowForms.Search search) {
        Permissions by = caller.permissions();
        if (by.isPage()) {
            throw by.deny(Action.CALL, "rpc.workflows", "a public page makes no durable calls");
        }
        if (cluster != null && !search.carried().isEmpty()) {
            OlderKeepers.requireValues(cluster.releaseGate());
        }
        // Another node's refusal of the cursor would count as silence.
        var unused =
                search.query()
                        .after()
                        .map(cursor -> WorkflowCursor.parse(requireShort("cursor", cursor)));
        WorkflowOverview here = withTopicCalls(own().list(search, by), search);
        return cluster == null
                ? CompletableFuture.completedFuture(here)
                : cluster.requests().list(here, search, caller);
    }

    private WorkflowOverview withTopicCalls(WorkflowOverview page, WorkflowForms.Search search) {
        return topicCalls()
                .map(calls -> List.of(page, calls.list(search)))
                .map(both -> WorkflowPages.merged(both, search.query().limit(), Set.of()))
                .orElse(page);
    }

    /** Cancels a call by topic that waits in its queue, if this node lists such calls. */
    CompletableFuture<Boolean> cancelTopicCall(String id) {
        return topicCalls()
                .map(
                        calls ->
                                CompletableFuture.supplyAsync(
                                        () -> calls.cancel(id),
                                        durable.services().host().platform().workers()))
                .orElseGet(() -> CompletableFuture.completedFuture(false));
    }

    private Optional<ListedTopicCalls> topicCalls() {
        return durable.services().host().settings().durable().listsTopicCalls()
                ? Optional.of(
                        new ListedTopicCalls(durable.services().queues(), caller.permissions()))
                : Optional.empty();
    }

    /* The text may be sent to every node. */
    private static String requireShort(String field, String text) {
        if (text.length() > Fields.MAX_ID_LENGTH) {
            throw MpregRequestException.field(
                    field,
                    "it has "
                            + text.length()
                            + " characters, at most "
                            + Fields.MAX_ID_LENGTH
                            + " are allowed");
        }
        return text;
    }
}
