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
import io.mpreg.engine.rpc.durable.PendingCall.Finished;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.DurableSettings;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.ResultForm;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The consumer of durable requests. It runs each one and acknowledges the delivery once the result
 * is stored. A result that cannot be published or stored waits in memory for the next delivery,
 * which does not run the request again.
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
    private final WaitingResults waiting;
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
        this.waiting = services.waiting();
        this.clock = pair.clock;
        this.pendingCalls = pendingCalls;
        this.publisher = services.publisher();
        this.own = services.own();
    }

    /** Stops storing results. Requests that end from now on run again after the restart. */
    void close() {
        closed = true;
        pendingCalls.values().forEach(PendingCall::endWait);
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
        if (!results.pin(call.requestId())) {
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
            pending.endWait();
            acknowledge(id, delivery);
            return;
        }
        switch (pending.delivered(delivery, call)) {
            case RUN -> run(pending);
            case FINISH -> finish(pending, Objects.requireNonNull(pending.finished()));
            case ALREADY_RUNNING -> delivery.extend(time(pending.call()).plus(GRACE));
            case DUPLICATE -> delivery.ack();
            case CANCELLED -> storeCancelled(pending);
        }
    }

    private void run(PendingCall pending) {
        if (waiting.isFull()) {
            postpone(pending, "too many results of other requests wait to be stored");
            return;
        }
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
                            own.forCaller(call.caller()));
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
                                ended(pending, result, execution.hasLostTime());
                            }
                        });
    }

    private Duration time(StoredCall call) {
        return host.settings().timeoutOf(call.request());
    }

    /* A time-out is no result if a lost provider has used up a part of the time. */
    private static boolean isTransient(String code, boolean lostTime) {
        return TRANSIENT.contains(code) || (lostTime && code.equals(ErrorCode.CALL_TIMED_OUT.id()));
    }

    private void ended(PendingCall pending, RpcResult result, boolean lostTime) {
        Optional<CommandOutcome.Error> retryable =
                result.outcomes().values().stream()
                        .flatMap(outcome -> outcome.error().stream())
                        .filter(error -> isTransient(error.code(), lostTime))
                        .findFirst();
        if (retryable.isPresent() && !isExpired(pending.call())) {
            postpone(pending, retryable.get().message());
        } else {
            Optional<Payload> value =
                    pending.call()
                            .publication()
                            .flatMap(
                                    any ->
                                            result.results().values().stream()
                                                    .map(Value::payload)
                                                    .filter(
                                                            payload ->
                                                                    !ResultPublication.isNothing(
                                                                            payload))
                                                    .findFirst());
            finish(pending, new Finished(encode(result), value));
        }
    }

    /** Publishes the value of a topic-triggered call, then stores the result. */
    private void finish(PendingCall pending, Finished end) {
        if (closed || end.value().isEmpty()) {
            store(pending, end.result());
            return;
        }
        pending.finished(end);
        StoredCall call = pending.call();
        CompletionStage<PublishReceipt> published;
        try {
            published =
                    publisher.publish(
                            call.publication().orElseThrow(),
                            end.value().get(),
                            call.correlationId());
        } catch (MpregException e) {
            published = CompletableFuture.failedFuture(e);
        }
        published.whenComplete(
                (receipt, error) -> {
                    if (error == null || isExpired(call)) {
                        store(pending, end.result());
                    } else {
                        finishLater(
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
        int doubled = Math.min(Math.max(0, pending.tries() - 1), 10);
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

    /**
     * Stores the result of a cancelled request that is not running. If it has run, that is its own,
     * unpublished.
     */
    void storeCancelled(PendingCall pending) {
        Finished end = pending.finished();
        store(
                pending,
                end != null
                        ? end.result()
                        : failedResult(
                                pending,
                                MpregException.of(
                                        ErrorCode.CANCELLED, "the request was cancelled")));
    }

    private static Payload encode(RpcResult result) {
        return Payload.json(Json.write(ResultForm.of(result)));
    }

    private void store(PendingCall pending, Payload result) {
        if (closed) {
            return;
        }
        pending.finished(new Finished(result, Optional.empty()));
        // The store may need the memory that the result has booked.
        pending.endWait();
        results.put(pending.call(), result)
                .whenComplete(
                        (receipt, error) -> {
                            if (error == null) {
                                stored(pending, result);
                            } else {
                                notStored(pending, result, OpenRequest.failure(error));
                            }
                        });
    }

    private void stored(PendingCall pending, Payload result) {
        String id = pending.call().requestId();
        pendingCalls.remove(id, pending);
        pending.endWait();
        Delivery<Payload> delivery = pending.release();
        if (delivery != null) {
            acknowledge(id, delivery);
        }
        pending.ended().complete(result);
    }

    private void acknowledge(String id, Delivery<Payload> delivery) {
        var unused =
                delivery.ack()
                        .thenAccept(
                                settled -> {
                                    if (settled) {
                                        results.unpin(id);
                                    }
                                });
    }

    private void notStored(PendingCall pending, Payload result, MpregException error) {
        if (error.code() == ErrorCode.PAYLOAD_TOO_LARGE) {
            Payload substitute =
                    failedResult(
                            pending,
                            MpregException.of(
                                    error.code(),
                                    "the request has run, but its result cannot be stored: "
                                            + error.getMessage()));
            if (substitute.size() < result.size()) {
                store(pending, substitute);
                return;
            }
        }
        finishLater(pending, "its result could not be stored: " + error.getMessage());
    }

    private void finishLater(PendingCall pending, String reason) {
        if (!reason.equals(pending.delayReason())) {
            LOG.log(
                    Level.WARNING,
                    "request {0} has run, and waits because {1}",
                    LogText.of(pending.call().requestId()),
                    LogText.of(reason));
        }
        pending.waitIn(waiting);
        if (closed || pending.ended().isDone()) {
            pending.endWait();
        }
        postpone(pending, reason);
    }

    private Map<String, Integer> levels(RpcRequest request) {
        try {
            return requests.check(request, own).levelsByName();
        } catch (MpregException e) {
            return Map.of();
        }
    }

    /** Builds a result in which every command ends with the same error. */
    private Payload failedResult(PendingCall pending, MpregException error) {
        RpcRequest request = pending.call().request();
        Map<String, Integer> levels =
                Objects.requireNonNullElseGet(pending.levels(), () -> levels(request));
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
                            host.node().node(),
                            0,
                            0,
                            0));
        }
        return encode(
                new RpcResult(
                        request.requestId().orElse(""),
                        request.correlationId().orElse(""),
                        Map.of(),
                        outcomes,
                        outcomes.isEmpty() ? 100 : 0,
                        List.of(),
                        Optional.empty()));
    }
}
