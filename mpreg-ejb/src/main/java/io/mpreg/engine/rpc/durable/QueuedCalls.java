package io.mpreg.engine.rpc.durable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.gate.UserLimits;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.rpc.graph.Graph;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.DurableSettings;
import io.mpreg.engine.rpc.spi.QueueVisitor;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.ResultForm;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Durable requests on two queues: a request stays in the first until its result is in the second.
 *
 * <p>The queues are the source of truth. The in-memory state only speeds up lookups and passes
 * results to waiting callers.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class QueuedCalls implements DurableCalls {

    static final String QUEUE = "mpreg.rpc.calls";

    /**
     * Extra waiting time, so that the request's own, more specific timeout outcome arrives first.
     */
    private static final Duration GRACE = Duration.ofSeconds(2);

    /**
     * More retries than fit into the maximum lifetime, so that only the lifetime ends a request.
     */
    private static final int MAX_RETRIES = 32_000;

    private static final Duration ACK_TIMEOUT = Duration.ofMinutes(5);

    private final RpcHost host;
    private final OpenRequests requests;
    private final QueueClient queues;
    private final QueueVisitor visitor;
    private final DurableSettings settings;
    private final ResultStore results;
    private final StoredCallRunner runner;
    private final RecoveredCalls recovered = new RecoveredCalls();
    private final Map<String, PendingCall> pendingCalls = new ConcurrentHashMap<>();
    private volatile @Nullable Consumer consumer;
    private volatile boolean closed;

    public QueuedCalls(
            RpcHost host,
            OpenRequests requests,
            QueueClient queues,
            QueueVisitor visitor,
            ResultPublication.Publisher publisher,
            ClientContext own) {
        this.host = host;
        this.requests = requests;
        this.queues = queues;
        this.visitor = visitor;
        this.settings = host.settings().durable();
        this.results =
                new ResultStore(queues, visitor, settings, host.platform().clock(), host.memory());
        this.runner =
                new StoredCallRunner(
                        host, requests, settings, results, pendingCalls, publisher, own);
    }

    /**
     * Resumes requests stored before a restart. The queues exist only after the first durable
     * request.
     */
    public QueuedCalls open() {
        if (queues.info(QUEUE).isPresent()) {
            visitor.visit(
                    QUEUE,
                    message -> {
                        recovered.add(message.headers());
                        return true;
                    });
            begin();
        }
        return this;
    }

    private synchronized void begin() {
        if (consumer != null || closed) {
            return;
        }
        queues.create(
                QueueSpec.builder(QUEUE)
                        .maxDepth(settings.maxCalls())
                        .maxRetries(MAX_RETRIES)
                        .ackTimeout(ACK_TIMEOUT)
                        .build());
        results.open();
        consumer =
                queues.<Payload>consume(
                        ConsumerSpec.of(QUEUE).prefetch(settings.parallel()),
                        Payload.class,
                        delivery -> {
                            try {
                                runner.take(delivery);
                            } finally {
                                recovered.taken(delivery.headers());
                            }
                        });
    }

    @Override
    public CompletableFuture<String> submit(
            RpcRequest request, ClientContext caller, Optional<ResultPublication> publication) {
        return draft(request, caller, publication).submit();
    }

    @Override
    public CompletableFuture<RpcResult> execute(RpcRequest request, ClientContext caller) {
        return draft(request, caller, Optional.empty()).execute();
    }

    /** Validates and encodes a request. */
    public Draft draft(
            RpcRequest request, ClientContext caller, Optional<ResultPublication> publication) {
        Duration timeout = host.settings().timeoutOf(requests.withinDeadline(request));
        Graph graph = requests.check(request, caller);
        return new Draft(
                StoredCall.of(
                        request,
                        requests.identify(request, caller),
                        caller,
                        host.platform().clock().millis(),
                        publication),
                graph,
                caller,
                timeout);
    }

    /** A valid request that is not stored yet. */
    public final class Draft {
        private final StoredCall call;
        private final Graph graph;
        private final ClientContext caller;
        private final Duration timeout;

        private Draft(StoredCall call, Graph graph, ClientContext caller, Duration timeout) {
            this.call = call;
            this.graph = graph;
            this.caller = caller;
            this.timeout = timeout;
        }

        public String id() {
            return call.requestId();
        }

        public String digest() {
            return call.digest();
        }

        public Duration timeout() {
            return timeout;
        }

        public CompletableFuture<String> submit() {
            return accept(call, graph, caller).stored().copy();
        }

        public CompletableFuture<RpcResult> execute() {
            return resultWithin(timeout, accept(call, graph, caller), caller);
        }
    }

    private CompletableFuture<RpcResult> resultWithin(
            Duration time, PendingCall pending, ClientContext caller) {
        CompletableFuture<RpcResult> result = resultOf(pending, caller);
        Timers.Timer timer =
                host.platform()
                        .timers()
                        .schedule(
                                time.plus(GRACE),
                                () ->
                                        result.completeExceptionally(
                                                late(
                                                        pending.call().requestId(),
                                                        time,
                                                        pending.delayReason())));
        result.whenComplete((value, error) -> timer.cancel());
        return result;
    }

    private CompletableFuture<RpcResult> resultOf(PendingCall pending, ClientContext caller) {
        return pending.stored()
                .thenCompose(id -> pending.ended())
                .thenApplyAsync(payload -> read(payload, caller), host.platform().workers());
    }

    /**
     * Returns the error for a caller whose request outlasts its timeout. The reason may be empty.
     */
    public static MpregException late(String id, Duration time, String reason) {
        return MpregException.of(
                ErrorCode.CALL_TIMED_OUT,
                "request '"
                        + id
                        + "' did not end within "
                        + time
                        + (reason.isEmpty() ? "" : "; " + reason)
                        + "; it continues; fetch its result by id",
                Map.of("requestId", id));
    }

    /** Returns whether a request is open or has a result. */
    public boolean has(String id) {
        return pendingCalls.containsKey(id) || results.digest(id).isPresent();
    }

    /** Checks the repetition of a request, and yields whether this node has stored the first. */
    public CompletableFuture<Boolean> repeat(String id, String digest, ClientContext caller) {
        PendingCall pending = pendingCalls.get(id);
        if (pending != null) {
            requireSame(
                    id, digest, pending.call().digest(), pending.call().caller().owner(), caller);
            return pending.stored().thenApply(stored -> true);
        }
        Optional<String> known = results.digest(id);
        known.ifPresent(first -> requireSame(id, digest, first, results.owner(id), caller));
        return CompletableFuture.completedFuture(known.isPresent());
    }

    /** Yields the result of a request that {@link #repeat} has found. */
    public CompletableFuture<RpcResult> awaitResult(String id, ClientContext caller) {
        PendingCall pending = pendingCalls.get(id);
        return pending != null
                ? resultOf(pending, caller)
                : CompletableFuture.completedFuture(
                        result(id, caller)
                                .orElseThrow(() -> MpregRequestException.notFound("request", id)));
    }

    private PendingCall accept(StoredCall call, Graph graph, ClientContext caller) {
        if (closed) {
            throw OpenRequests.stopping();
        }
        if (consumer == null) {
            begin();
        }
        PendingCall fresh = new PendingCall(call);
        fresh.levels(graph.levelsByName());
        PendingCall known = pendingCalls.putIfAbsent(call.requestId(), fresh);
        if (known != null) {
            requireSame(
                    call.requestId(),
                    call.digest(),
                    known.call().digest(),
                    known.call().caller().owner(),
                    caller);
            return known;
        }
        Optional<String> storedDigest = results.digest(call.requestId());
        if (storedDigest.isPresent()) {
            pendingCalls.remove(call.requestId(), fresh);
            requireSame(
                    call.requestId(),
                    call.digest(),
                    storedDigest.get(),
                    results.owner(call.requestId()),
                    caller);
            return ended(fresh);
        }
        if (fitsShare(fresh, caller.permissions().limits())) {
            store(fresh);
        }
        return fresh;
    }

    @Override
    public void check(RpcRequest request, ClientContext caller) {
        StoredCall call = draft(request, caller, Optional.empty()).call;
        String id = call.requestId();
        PendingCall known = pendingCalls.get(id);
        Optional<String> ended = results.digest(id);
        if (known != null) {
            requireSame(
                    id,
                    call.digest(),
                    known.call().digest(),
                    known.call().caller().owner(),
                    caller);
        } else if (ended.isPresent()) {
            requireSame(id, call.digest(), ended.get(), results.owner(id), caller);
        } else if (pendingCalls.size() >= settings.maxCalls()) {
            throw MpregLimitException.of(
                    settings.maxCalls()
                            + " durable requests are waiting, which is the limit; try again later",
                    settings.maxCalls());
        }
    }

    /* Counts a call for its user until it ends, or fails the call. */
    private boolean fitsShare(PendingCall pending, UserLimits limits) {
        if (!limits.apply()) {
            return true;
        }
        try {
            limits.acquire(UserLimits.Resource.DURABLE_CALLS, settings.maxCalls());
        } catch (MpregLimitException e) {
            pendingCalls.remove(pending.call().requestId(), pending);
            pending.stored().completeExceptionally(e);
            return false;
        }
        pending.stored()
                .thenCompose(id -> pending.ended())
                .whenComplete(
                        (result, failure) -> limits.release(UserLimits.Resource.DURABLE_CALLS));
        return true;
    }

    /* A repeated request gets the result of the first, so both must have one owner. */
    private static void requireSame(
            String id, String digest, String firstDigest, String firstOwner, ClientContext caller) {
        if (!digest.equals(firstDigest)) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "another request was submitted with the id '" + id + "'",
                    Map.of("requestId", id));
        }
        CallRights.authorizeResult(caller.permissions(), id, firstOwner, List.of());
    }

    /** Completes a pending call from the result that is already stored. */
    private PendingCall ended(PendingCall pending) {
        String id = pending.call().requestId();
        pending.stored().complete(id);
        CompletableFuture.supplyAsync(
                        () -> results.find(id).orElseThrow(), host.platform().workers())
                .whenComplete(
                        (payload, error) -> {
                            if (error == null) {
                                pending.ended().complete(payload);
                            } else {
                                pending.ended().completeExceptionally(OpenRequest.failure(error));
                            }
                        });
        return pending;
    }

    private void store(PendingCall pending) {
        StoredCall call = pending.call();
        queues.sendAsync(
                        QUEUE,
                        QueueMessage.of(call.payload())
                                .header(StoredCallRunner.REQUEST, call.requestId())
                                .correlationId(call.correlationId()))
                .whenComplete(
                        (receipt, error) -> {
                            if (error != null) {
                                pendingCalls.remove(call.requestId(), pending);
                                pending.stored().completeExceptionally(OpenRequest.failure(error));
                            } else {
                                pending.dropArguments();
                                record(call);
                                pending.stored().complete(call.requestId());
                            }
                        });
    }

    private void record(StoredCall call) {
        if (host.monitor().watches(MpregSystem.RPC)) {
            host.monitor()
                    .record(
                            new Event(
                                    call.requestId(),
                                    call.correlationId(),
                                    "rpc.kept",
                                    MpregSystem.RPC,
                                    MpregSystem.QUEUE,
                                    null,
                                    0,
                                    true,
                                    Map.of("queue", QUEUE)));
        }
    }

    @Override
    public Optional<RpcResult> result(String requestId, ClientContext caller) {
        if (consumer == null) {
            return Optional.empty();
        }
        return results.find(requestId, caller.permissions()).map(payload -> read(payload, caller));
    }

    private static RpcResult read(Payload payload, ClientContext caller) {
        return new ResultForm(caller.codec()).result(Fields.of(Json.parse(payload.bytes())));
    }

    @Override
    public boolean cancel(String requestId, Permissions by) {
        if (consumer == null) {
            return false;
        }
        PendingCall pending = pendingCalls.get(requestId);
        if (pending == null) {
            Optional<StoredCall> waiting = waiting(requestId);
            if (results.digest(requestId).isPresent()) {
                return false;
            }
            if (waiting.isPresent()) {
                pending =
                        pendingCalls.computeIfAbsent(
                                requestId, id -> new PendingCall(waiting.get()));
            } else {
                recovered.awaitTaken(requestId);
                pending = pendingCalls.get(requestId);
            }
        }
        if (pending == null) {
            return false;
        }
        CallRights.authorizeCancel(by, pending.call().caller(), pending.call().request());
        if (pending.cancel("the request was cancelled")) {
            runner.storeCancelled(pending);
        }
        return true;
    }

    /** Finds a request that has been in the queue since before a restart. */
    private Optional<StoredCall> waiting(String requestId) {
        long kept =
                queues.info(QUEUE)
                        .map(info -> info.stats().depth() + info.stats().inFlight())
                        .orElse(0L);
        if (kept <= pendingCalls.size()) {
            return Optional.empty();
        }
        return ResultStore.first(visitor, QUEUE, StoredCallRunner.REQUEST, requestId)
                .map(StoredCall::read);
    }

    @Override
    public void close() {
        Consumer open;
        synchronized (this) {
            closed = true;
            open = consumer;
        }
        runner.close();
        if (open != null) {
            open.close();
        }
        MpregException stopping = OpenRequests.stopping();
        pendingCalls.values().forEach(pending -> pending.ended().completeExceptionally(stopping));
    }
}
