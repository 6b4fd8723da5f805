package io.mpreg.engine.rpc.durable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.log.LogText;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.DurableSettings;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.ResultForm;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The consumer of durable requests. It runs each one and acknowledges the delivery once the result
 * is stored.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class StoredCallRunner {

    /** The header with the request id. */
    static final String REQUEST = "mpreg-request";

    private static final Logger LOG = System.getLogger(StoredCallRunner.class.getName());
    private static final Duration GRACE = Duration.ofMinutes(1);
    private static final int FIRST_PAUSE_S = 1;
    private static final int MAX_PAUSE_S = 60;

    /** Errors that a retry may resolve: a provider was absent, or a limit was reached. */
    private static final Set<String> TRANSIENT =
            Set.of(
                    ErrorCode.UNKNOWN_FUNCTION.id(),
                    ErrorCode.PROVIDER_UNREACHABLE.id(),
                    ErrorCode.LIMIT_REACHED.id());

    private final RpcHost host;
    private final OpenRequests requests;
    private final DurableSettings settings;
    private final ResultStore results;
    private final LongSupplier clock;
    private final Map<String, PendingCall> pendingCalls;
    private final ResultPublication.Publisher publisher;
    private final ClientContext own;
    private volatile boolean closed;
    private volatile boolean returning;

    /**
     * Creates a runner.
     *
     * @param pendingCalls the requests without a result, by id
     */
    StoredCallRunner(CallQueues pair, Map<String, PendingCall> pendingCalls) {
        CallServices services = pair.services;
        this.host = services.host();
        this.requests = services.requests();
        this.settings = host.settings().durable();
        this.results = pair.results;
        this.clock = pair.clock;
        this.pendingCalls = pendingCalls;
        this.publisher = services.publisher();
        this.own = services.own();
    }

    /** Stops storing results. Requests that end from now on run again after the restart. */
    void close() {
        closed = true;
    }

    /** Closes the runner, and gives back the deliveries that it has, or still gets. */
    void returnDeliveries() {
        returning = true;
        close();
        pendingCalls.values().forEach(pending -> giveBack(pending.release()));
    }

    private void giveBack(@Nullable Delivery<Payload> delivery) {
        if (returning && delivery != null) {
            delivery.nack(
                    Refusal.delay(
                            Duration.ofSeconds(FIRST_PAUSE_S), "its queue has another leader"));
        }
    }

    /** Registers a request that waits in the queue, without its arguments. */
    void recover(Payload stored) {
        StoredCall call;
        try {
            call = StoredCall.read(stored);
        } catch (MpregException unreadable) {
            // Its delivery makes it a dead letter.
            return;
        }
        if (results.digest(call.requestId()).isEmpty()) {
            PendingCall pending = PendingCall.ofStored(call.outline());
            pending.levels(levels(call.request()));
            pendingCalls.putIfAbsent(call.requestId(), pending);
        }
    }

    void take(Delivery<Payload> delivery) {
        StoredCall call;
        try {
            call = StoredCall.read(delivery.payload());
        } catch (MpregException e) {
            delivery.nack(Refusal.deadLetter("not a request: " + e.getMessage()));
            return;
        }
        String id = call.requestId();
        if (closed) {
            giveBack(delivery);
            return;
        }
        PendingCall pending = pendingCalls.computeIfAbsent(id, key -> PendingCall.ofStored(call));
        if (results.digest(id).isPresent()) {
            pendingCalls.remove(id, pending);
            delivery.ack();
            return;
        }
        switch (pending.delivered(delivery, call)) {
            case RUN -> run(pending);
            case ALREADY_RUNNING -> delivery.extend(time(pending.call()).plus(GRACE));
            case DUPLICATE -> delivery.ack();
            case CANCELLED -> storeCancelled(pending);
        }
    }

    private void run(PendingCall pending) {
        StoredCall call = pending.call();
        Delivery<Payload> delivery = pending.delivery();
        if (delivery != null) {
            delivery.extend(time(call).plus(GRACE));
        }
        OpenRequest execution;
        try {
            execution =
                    requests.accept(
                            call.request().delivery(Guarantee.FIRE_AND_FORGET),
                            new ClientContext(
                                    call.caller(), own.codec(), own.gate(), own.callbacks()));
        } catch (MpregException e) {
            failed(pending, e);
            return;
        }
        if (pending.started(execution)) {
            execution.cancel("the request was cancelled");
        }
        execution
                .result()
                .whenComplete(
                        (result, error) -> {
                            if (error != null) {
                                failed(pending, OpenRequest.failure(error));
                            } else {
                                ended(pending, result);
                            }
                        });
    }

    private Duration time(StoredCall call) {
        return host.settings().timeoutOf(call.request());
    }

    private void ended(PendingCall pending, RpcResult result) {
        Optional<CommandOutcome.Error> retryable =
                result.outcomes().values().stream()
                        .flatMap(outcome -> outcome.error().stream())
                        .filter(error -> TRANSIENT.contains(error.code()))
                        .findFirst();
        if (retryable.isPresent() && !isExpired(pending.call())) {
            postpone(pending, retryable.get().message());
        } else {
            publishAndStore(pending, result);
        }
    }

    /** Publishes the value of a topic-triggered call, then stores the result. */
    private void publishAndStore(PendingCall pending, RpcResult result) {
        Optional<Payload> value =
                result.results().values().stream()
                        .map(Value::payload)
                        .filter(payload -> !ResultPublication.isNothing(payload))
                        .findFirst();
        Optional<ResultPublication> publication = pending.call().publication();
        if (closed || publication.isEmpty() || value.isEmpty()) {
            store(pending, result);
            return;
        }
        CompletionStage<PublishReceipt> published;
        try {
            published = publisher.publish(publication.get(), value.get(), result.correlationId());
        } catch (MpregException e) {
            published = CompletableFuture.failedFuture(e);
        }
        published.whenComplete(
                (receipt, error) -> {
                    if (error == null || isExpired(pending.call())) {
                        store(pending, result);
                    } else {
                        postpone(
                                pending,
                                "its result could not be published: "
                                        + OpenRequest.failure(error).getMessage());
                    }
                });
    }

    /** Handles a request that was refused or aborted. */
    private void failed(PendingCall pending, MpregException error) {
        boolean retryable =
                TRANSIENT.contains(error.code().id())
                        || error.code() == ErrorCode.CONFLICT
                        || error.code() == ErrorCode.UNAVAILABLE
                        || error.code() == ErrorCode.INTERNAL;
        if (retryable && !isExpired(pending.call())) {
            postpone(pending, String.valueOf(error.getMessage()));
        } else {
            store(pending, failedResult(pending, error));
        }
    }

    private boolean isExpired(StoredCall call) {
        return clock.getAsLong() - call.since() >= settings.lifetime().toMillis();
    }

    private void postpone(PendingCall pending, String reason) {
        if (closed) {
            return;
        }
        pending.delayReason(reason);
        int doubled = Math.min(pending.tries() - 1, 10);
        long pause = Math.min(MAX_PAUSE_S, (long) FIRST_PAUSE_S << doubled);
        if (pending.levels() == null) {
            pending.levels(levels(pending.call().request()));
        }
        Delivery<Payload> delivery = pending.release();
        pending.dropArguments();
        if (delivery != null) {
            delivery.nack(Refusal.delay(Duration.ofSeconds(pause), reason));
        }
    }

    /** Stores the result of a request that was cancelled before it ran. */
    void storeCancelled(PendingCall pending) {
        store(
                pending,
                failedResult(
                        pending,
                        MpregException.of(ErrorCode.CANCELLED, "the request was cancelled")));
    }

    private void store(PendingCall pending, RpcResult result) {
        if (closed) {
            return;
        }
        StoredCall call = pending.call();
        Payload payload = Payload.json(Json.write(ResultForm.of(result)));
        results.put(call, payload)
                .whenComplete(
                        (receipt, error) -> {
                            if (error == null) {
                                stored(pending, payload);
                            } else {
                                notStored(pending, result, OpenRequest.failure(error));
                            }
                        });
    }

    private void stored(PendingCall pending, Payload result) {
        pendingCalls.remove(pending.call().requestId(), pending);
        Delivery<Payload> delivery = pending.release();
        if (delivery != null) {
            delivery.ack();
        }
        pending.ended().complete(result);
    }

    private void notStored(PendingCall pending, RpcResult result, MpregException error) {
        if (error.code() == ErrorCode.PAYLOAD_TOO_LARGE && result.successRate() > 0) {
            store(pending, failedResult(pending, error));
            return;
        }
        LOG.log(
                Level.WARNING,
                "the result of request {0} cannot be stored; the request will run again: {1}",
                LogText.of(pending.call().requestId()),
                LogText.of(error.getMessage()));
        postpone(pending, "its result could not be stored: " + error.getMessage());
    }

    /** Builds a result in which every command ends with the same error. */
    private RpcResult failedResult(PendingCall pending, MpregException error) {
        RpcRequest request = pending.call().request();
        Map<String, Integer> levels = pending.levels();
        return failedResult(
                request, error, host.node().node(), levels == null ? levels(request) : levels);
    }

    private Map<String, Integer> levels(RpcRequest request) {
        try {
            return requests.check(request, own).levelsByName();
        } catch (MpregException e) {
            return Map.of();
        }
    }

    private static RpcResult failedResult(
            RpcRequest request, MpregException error, String node, Map<String, Integer> levels) {
        CommandStatus status =
                switch (error.code()) {
                    case CANCELLED -> CommandStatus.CANCELLED;
                    case CALL_TIMED_OUT -> CommandStatus.TIMED_OUT;
                    default -> CommandStatus.FAILED;
                };
        Map<String, CommandOutcome> outcomes = new LinkedHashMap<>();
        for (Command command : request.commands()) {
            outcomes.put(
                    command.name(),
                    new CommandOutcome(
                            status,
                            Optional.empty(),
                            Optional.of(
                                    new CommandOutcome.Error(
                                            error.code().id(), String.valueOf(error.getMessage()))),
                            Optional.empty(),
                            levels.getOrDefault(command.name(), 0),
                            node,
                            0,
                            0,
                            0));
        }
        return new RpcResult(
                request.requestId().orElse(""),
                request.correlationId().orElse(""),
                Map.of(),
                outcomes,
                outcomes.isEmpty() ? 100 : 0,
                List.of(),
                Optional.empty());
    }
}
