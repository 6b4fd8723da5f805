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
import io.mpreg.engine.rpc.run.RequestFailures;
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

/**
 * Runs kept requests as they are delivered, and settles each delivery when its result is kept.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class StoredCallRunner {

    /** The header that has the request's id. */
    static final String REQUEST = "mpreg-request";

    private static final Logger LOG = System.getLogger(StoredCallRunner.class.getName());
    private static final Duration GRACE = Duration.ofMinutes(1);
    private static final int FIRST_PAUSE_S = 1;
    private static final int MAX_PAUSE_S = 60;

    /** What may be otherwise when it is tried again: somebody was not there, or had no room. */
    private static final Set<String> TRANSIENT =
            Set.of(
                    ErrorCode.UNKNOWN_FUNCTION.id(),
                    ErrorCode.PROVIDER_UNREACHABLE.id(),
                    ErrorCode.LIMIT_REACHED.id());

    private final RpcHost host;
    private final OpenRequests requests;
    private final DurableSettings settings;
    private final ResultStore shelf;
    private final Map<String, PendingCall> tickets;
    private final ResultPublication.Publisher topics;
    private final ClientContext own;
    private volatile boolean closed;

    /**
     * @param tickets the requests in hand, by id
     * @param own on whose behalf arguments are read and results written
     */
    StoredCallRunner(
            RpcHost host,
            OpenRequests requests,
            DurableSettings settings,
            ResultStore shelf,
            Map<String, PendingCall> tickets,
            ResultPublication.Publisher topics,
            ClientContext own) {
        this.host = host;
        this.requests = requests;
        this.settings = settings;
        this.shelf = shelf;
        this.tickets = tickets;
        this.topics = topics;
        this.own = own;
    }

    /** What comes to an end from now on is left to the next run of the node. */
    void close() {
        closed = true;
    }

    void take(Delivery<Payload> delivery) {
        StoredCall call;
        try {
            call = StoredCall.read(delivery.payload());
        } catch (MpregException e) {
            delivery.nack(Refusal.deadLetter("no request: " + e.getMessage()));
            return;
        }
        String id = call.requestId();
        if (closed) {
            return;
        }
        PendingCall ticket = tickets.computeIfAbsent(id, key -> new PendingCall(call));
        if (shelf.digest(id).isPresent()) {
            tickets.remove(id, ticket);
            delivery.ack();
            return;
        }
        switch (ticket.delivered(delivery, call)) {
            case RUN -> run(ticket);
            case ALREADY_RUNNING -> delivery.extend(time(ticket.call()).plus(GRACE));
            case DUPLICATE -> delivery.ack();
            case CANCELLED -> storeCancelled(ticket);
        }
    }

    private void run(PendingCall ticket) {
        StoredCall call = ticket.call();
        Delivery<Payload> delivery = ticket.delivery();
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
            failed(ticket, e);
            return;
        }
        if (ticket.started(execution)) {
            execution.cancel("the request was cancelled");
        }
        execution
                .result()
                .whenComplete(
                        (result, error) -> {
                            if (error != null) {
                                failed(ticket, RequestFailures.typed(error));
                            } else {
                                ended(ticket, result);
                            }
                        });
    }

    private Duration time(StoredCall call) {
        return host.settings().timeoutOf(call.request());
    }

    private void ended(PendingCall ticket, RpcResult result) {
        Optional<CommandOutcome.Error> passing =
                result.outcomes().values().stream()
                        .flatMap(outcome -> outcome.error().stream())
                        .filter(error -> TRANSIENT.contains(error.code()))
                        .findFirst();
        if (passing.isPresent() && !isExpired(ticket.call())) {
            postpone(ticket, passing.get().message());
        } else {
            publishAndStore(ticket, result);
        }
    }

    /** Publishes the value of a call that a topic has made, then keeps the result. */
    private void publishAndStore(PendingCall ticket, RpcResult result) {
        Optional<Payload> value =
                result.results().values().stream()
                        .map(Value::payload)
                        .filter(payload -> !ResultPublication.isNothing(payload))
                        .findFirst();
        Optional<ResultPublication> onward = ticket.call().publication();
        if (closed || onward.isEmpty() || value.isEmpty()) {
            store(ticket, result);
            return;
        }
        CompletionStage<PublishReceipt> publication;
        try {
            publication = topics.publish(onward.get(), value.get(), result.correlationId());
        } catch (MpregException e) {
            publication = CompletableFuture.failedFuture(e);
        }
        publication.whenComplete(
                (receipt, error) -> {
                    if (error == null || isExpired(ticket.call())) {
                        store(ticket, result);
                    } else {
                        postpone(
                                ticket,
                                "its result could not be published: "
                                        + RequestFailures.typed(error).getMessage());
                    }
                });
    }

    /** The request could not be run, or broke off. */
    private void failed(PendingCall ticket, MpregException error) {
        boolean passing =
                TRANSIENT.contains(error.code().id())
                        || error.code() == ErrorCode.CONFLICT
                        || error.code() == ErrorCode.UNAVAILABLE
                        || error.code() == ErrorCode.INTERNAL;
        if (passing && !isExpired(ticket.call())) {
            postpone(ticket, String.valueOf(error.getMessage()));
        } else {
            store(ticket, failedResult(ticket, error));
        }
    }

    private boolean isExpired(StoredCall call) {
        return host.platform().clock().millis() - call.since() >= settings.lifetime().toMillis();
    }

    private void postpone(PendingCall ticket, String reason) {
        if (closed) {
            return;
        }
        ticket.delayReason(reason);
        int doubled = Math.min(ticket.tries() - 1, 10);
        long pause = Math.min(MAX_PAUSE_S, (long) FIRST_PAUSE_S << doubled);
        if (ticket.levels() == null) {
            ticket.levels(levels(ticket.call().request()));
        }
        Delivery<Payload> delivery = ticket.release();
        ticket.dropArguments();
        if (delivery != null) {
            delivery.nack(Refusal.delay(Duration.ofSeconds(pause), reason));
        }
    }

    /** Keeps the result of a request that was cancelled before it ran. */
    void storeCancelled(PendingCall ticket) {
        store(
                ticket,
                failedResult(
                        ticket,
                        MpregException.of(ErrorCode.CANCELLED, "the request was cancelled")));
    }

    private void store(PendingCall ticket, RpcResult result) {
        if (closed) {
            return;
        }
        StoredCall call = ticket.call();
        Payload payload = Payload.json(Json.write(ResultForm.of(result)));
        shelf.put(call, payload)
                .whenComplete(
                        (receipt, error) -> {
                            if (error == null) {
                                stored(ticket, payload);
                            } else {
                                notStored(ticket, result, RequestFailures.typed(error));
                            }
                        });
    }

    private void stored(PendingCall ticket, Payload result) {
        tickets.remove(ticket.call().requestId(), ticket);
        Delivery<Payload> delivery = ticket.release();
        if (delivery != null) {
            delivery.ack();
        }
        ticket.ended().complete(result);
    }

    private void notStored(PendingCall ticket, RpcResult result, MpregException error) {
        if (error.code() == ErrorCode.PAYLOAD_TOO_LARGE && result.successRate() > 0) {
            store(ticket, failedResult(ticket, error));
            return;
        }
        LOG.log(
                Level.WARNING,
                "the result of request {0} cannot be kept, it will be run again: {1}",
                LogText.of(ticket.call().requestId()),
                LogText.of(error.getMessage()));
        postpone(ticket, "its result could not be kept: " + error.getMessage());
    }

    /** The result of a request none of whose commands ran, for one reason. */
    private RpcResult failedResult(PendingCall ticket, MpregException error) {
        RpcRequest request = ticket.call().request();
        Map<String, Integer> levels = ticket.levels();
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

    /** What the caller gets of a request that could not be run at all. */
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
