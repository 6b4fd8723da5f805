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
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.gate.UserLimits;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.queue.spi.client.QueuePage;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.DurableSettings;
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
 * The durable requests in one pair of {@link CallQueues}, which no other instance may serve.
 *
 * <p>The queues are the source of truth. The in-memory state only speeds up lookups and passes
 * results to waiting callers.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class QueuedCalls implements CallStore {
    private final RpcHost host;
    private final CallQueues pair;
    private final QueueClient queues;
    private final DurableSettings settings;
    private final ResultStore results;
    private final StoredCallRunner runner;
    private final Map<String, PendingCall> pendingCalls = new ConcurrentHashMap<>();
    private volatile @Nullable Consumer consumer;
    private volatile boolean closed;

    public QueuedCalls(CallQueues pair) {
        this.pair = pair;
        this.host = pair.services.host();
        this.queues = pair.services.queues();
        this.settings = host.settings().durable();
        this.results = pair.results;
        this.runner = new StoredCallRunner(pair, pendingCalls);
    }

    synchronized void createAndOpen() {
        if (consumer == null && !closed) {
            pair.create(1);
            pair.applyLimits();
            open();
        }
    }

    /**
     * Reads both queues and begins to run their requests; it blocks. From then on, no lookup of an
     * open request reads a queue.
     */
    public void open() {
        results.open();
        pair.services
                .queues()
                .browse(
                        QueuePage.first(pair.calls, Integer.MAX_VALUE),
                        message -> {
                            runner.recover(message.payload());
                            return true;
                        });
        consumer =
                queues.<Payload>consume(
                        ConsumerSpec.of(pair.calls).prefetch(settings.parallel()),
                        Payload.class,
                        runner::take);
    }

    @Override
    public CompletableFuture<String> submit(CallDraft draft) {
        return accept(draft).stored().copy();
    }

    @Override
    public CompletableFuture<RpcResult> execute(CallDraft draft) {
        PendingCall pending = accept(draft);
        CompletableFuture<RpcResult> result = resultOf(pending, draft.caller());
        String id = draft.id();
        Duration timeout = draft.timeout();
        Timers.Timer timer =
                host.platform()
                        .timers()
                        .schedule(
                                draft.patience(),
                                () ->
                                        result.completeExceptionally(
                                                CallDraft.late(
                                                        id, timeout, pending.delayReason())));
        result.whenComplete((value, error) -> timer.cancel());
        return result;
    }

    private CompletableFuture<RpcResult> resultOf(PendingCall pending, ClientContext caller) {
        return pending.stored()
                .thenCompose(id -> pending.ended())
                .thenApplyAsync(payload -> read(payload, caller), host.platform().workers());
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

    private PendingCall accept(CallDraft draft) {
        StoredCall call = draft.call();
        ClientContext caller = draft.caller();
        if (closed) {
            throw OpenRequests.stopping();
        }
        if (consumer == null) {
            createAndOpen();
        }
        PendingCall fresh = new PendingCall(call);
        fresh.levels(draft.levels());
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

    /** Fails as {@link #submit} would fail now. */
    void check(CallDraft draft) {
        if (has(draft.id())) {
            var unused = repeat(draft.id(), draft.digest(), draft.caller());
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
                        () ->
                                results.find(id)
                                        .orElseThrow(
                                                () ->
                                                        MpregRequestException.notFound(
                                                                "request", id)),
                        host.platform().workers())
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
                        pair.calls,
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
                                    Map.of("queue", pair.calls)));
        }
    }

    public Optional<RpcResult> result(String requestId, ClientContext caller) {
        if (consumer == null) {
            return Optional.empty();
        }
        return results.find(requestId, caller.permissions()).map(payload -> read(payload, caller));
    }

    private static RpcResult read(Payload payload, ClientContext caller) {
        return new ResultForm(caller.codec())
                .result(Fields.of(Json.message(payload.bytes(), ResultForm.VALUES)));
    }

    /** Cancels a request without blocking; returns false if none is open under that id. */
    public boolean cancel(String requestId, Permissions by) {
        PendingCall pending = pendingCalls.get(requestId);
        if (pending == null) {
            return false;
        }
        CallRights.authorizeCancel(by, pending.call().caller(), pending.call().request());
        if (pending.cancel("the request was cancelled")) {
            runner.storeCancelled(pending);
        }
        return true;
    }

    /** Stops, and returns the running requests to their queue for the next leader. */
    public void retire() {
        runner.returnDeliveries();
        close();
    }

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
