package io.mpreg.engine.rpc.durable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.Signal;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.graph.EventPlan;
import io.mpreg.engine.rpc.graph.Graph;
import io.mpreg.engine.rpc.graph.GraphBuilder;
import io.mpreg.engine.rpc.graph.StageRules;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.engine.rpc.workflow.EndSender;
import io.mpreg.wire.rpc.StepTry;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The durable requests of a node. It validates new ones and passes them to its own queues, or to
 * the replicated ones of its cluster. Each stays in storage until its result is stored.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class KeptCalls {
    private final CallServices services;
    private final QueuedCalls own;
    private volatile Supplier<CallStore> store;
    private volatile LongSupplier clock;

    /**
     * Resumes the requests stored before a restart. The queue exists only after the first durable
     * request.
     */
    public KeptCalls(CallServices services) {
        this.services = services;
        own = new QueuedCalls(CallQueue.own(services));
        store = () -> own;
        clock = services.host().platform().clock()::millis;
        if (services.queues().info(CallQueue.OWN).isPresent()) {
            own.resume();
        }
    }

    public CallServices services() {
        return services;
    }

    /** Returns the requests in this node's own queues. */
    public QueuedCalls own() {
        return own;
    }

    /** Returns the place for a request; this node's queues if they have it or its listener. */
    public CallStore storeOf(CallDraft draft) {
        return own.has(draft.id()) || draft.call().listener().filter(own::has).isPresent()
                ? own
                : store.get();
    }

    /**
     * Sends new requests to replicated queues while that is wanted, dated by the clock that their
     * nodes share.
     */
    public void storeIn(CallStore replicated, BooleanSupplier wanted, LongSupplier sharedClock) {
        LongSupplier ownClock = clock;
        clock = () -> (wanted.getAsBoolean() ? sharedClock : ownClock).getAsLong();
        store = () -> wanted.getAsBoolean() ? replicated : own;
    }

    /** Validates and encodes a request. */
    public CallDraft draft(RpcRequest request, ClientContext caller) {
        OpenRequests requests = services.requests();

        Graph graph = requests.check(request, caller);
        boolean waits = !graph.events().stream().allMatch(EventPlan::isSignal);
        request.kind().ifPresent(kind -> Signal.checkName("kind", kind));
        request.onEnd().ifPresent(target -> EndSender.authorize(target, caller));
        StoredCall call =
                StoredCall.of(
                        request,
                        requests.identify(request, caller),
                        caller,
                        clock.getAsLong(),
                        waits ? Optional.of(services.moments().get()) : Optional.empty());
        // An outbox may bring a committed start after its deadline. Such a workflow ends as
        // expired, so that onEnd tells its starter.
        Duration timeout =
                services.host()
                        .settings()
                        .timeoutOf(
                                call.undoesOnPurpose()
                                        ? request
                                        : requests.withinDeadline(request));
        return new CallDraft(call, caller, timeout);
    }

    /** Decodes the draft of another node. */
    public CallDraft draft(byte[] bytes) {
        StoredCall call = StoredCall.read(Payload.json(bytes));
        ClientContext node = services.own();
        return new CallDraft(
                call,
                node.forCaller(call.caller()),
                services.host().settings().timeoutOf(call.request()));
    }

    /** Stores a request. Once the future yields the id, the request will run even after a crash. */
    public CompletableFuture<String> submit(RpcRequest request, ClientContext caller) {
        CallDraft draft = draft(request, caller);
        return storeOf(draft).submit(draft);
    }

    /**
     * Stores a request and yields its result. After the request's timeout the future fails, but the
     * request continues.
     */
    public CompletableFuture<RpcResult> execute(RpcRequest request, ClientContext caller) {
        CallDraft draft = draft(request, caller);
        return storeOf(draft).execute(draft);
    }

    /** Fails as {@link #submit} would fail now, and stores nothing. */
    public void check(RpcRequest request, ClientContext caller) {
        own.check(draft(request, caller));
    }

    /**
     * Refuses a plan that its workflow could not take, or for whose calls no deployed method fits.
     */
    public void checkPlan(Payload plan, StepTry.Planning terms, ClientContext planner) {
        RpcSettings settings = services.host().settings();
        Graph graph =
                GraphBuilder.ofStored(
                        settings, RpcRequest.of(StageRules.read(plan, terms)), planner);
        StageRules.checkPlan(settings, graph, graph.commands(), terms, planner);
        services.workflows().fit().functions().requireFit(graph);
    }

    /** Stops running requests; open requests resume at the next start. */
    public void close() {
        own.close();
    }

    /** Returns the refusal of an engine that was created without queues. */
    public static MpregException missing() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "this node has no queues, which workflows need; use FIRE_AND_FORGET");
    }
}
