package io.mpreg.engine.rpc.trigger;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.log.LogText;
import io.mpreg.engine.pubsub.spi.BatchedListener;
import io.mpreg.engine.pubsub.spi.MessageBatch;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.durable.ResultPublication;
import io.mpreg.engine.rpc.provider.FunctionFailureLog;
import io.mpreg.engine.rpc.provider.FunctionOffer;
import io.mpreg.engine.rpc.run.RequestFailures;
import io.mpreg.engine.rpc.spi.RpcHost;
import java.lang.System.Logger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one provider of a function that topics call.
 *
 * <p>A message without a guarantee is a call as {@code rpc.call} makes it; as many as the provider
 * takes run at a time, further ones wait here. Every other message is a call that is kept until it
 * has its result; it is tried again until the node has taken it.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class TopicTrigger implements BatchedListener {

    private static final Logger LOG = System.getLogger(TopicTrigger.class.getName());
    private static final String COMMAND = "call";
    private static final int MAX_PAUSE_S = 60;

    /** Failures that trying again does not mend. */
    private static final Set<ErrorCode> PERMANENT =
            Set.of(
                    ErrorCode.BAD_REQUEST,
                    ErrorCode.BAD_GRAPH,
                    ErrorCode.FORBIDDEN,
                    ErrorCode.CONFLICT,
                    ErrorCode.PAYLOAD_TOO_LARGE,
                    ErrorCode.CALL_TIMED_OUT);

    private final TopicTriggers calls;
    private final RpcHost host;
    private final FunctionOffer offer;
    private final Caller provider;
    private final TopicClient topics;
    private final int maxRunning;
    private final FunctionFailureLog lost;
    // Guarded by this.
    private final ArrayDeque<UnifiedMessage> waiting = new ArrayDeque<>();
    private @Nullable Subscription place;
    private int running;
    private boolean absent;
    private boolean closed;

    /**
     * @param provider who provides the function
     * @param topics publishes on behalf of the provider
     */
    TopicTrigger(TopicTriggers calls, FunctionOffer offer, Caller provider, TopicClient topics) {
        this.calls = calls;
        this.host = calls.host();
        this.offer = offer;
        this.provider = provider;
        this.topics = topics;
        int own = offer.spec().concurrency();
        this.maxRunning = own == 0 ? host.settings().concurrency() : own;
        this.lost = new FunctionFailureLog(offer.name(), host.platform().clock());
    }

    FunctionOffer offer() {
        return offer;
    }

    /** Takes the subscription that brings the messages. */
    void subscribed(Subscription subscription) {
        boolean over;
        synchronized (this) {
            place = subscription;
            over = closed;
        }
        if (over) {
            subscription.close();
        }
    }

    /** Takes only messages with a guarantee from now on: the provider has gone. */
    synchronized void absent() {
        absent = true;
        waiting.forEach(message -> host.requestMemory().release(message.payload().weight()));
        waiting.clear();
    }

    void close() {
        Subscription open;
        synchronized (this) {
            absent();
            closed = true;
            open = place;
        }
        if (open != null) {
            open.close();
        }
    }

    @Override
    public void onMessages(MessageBatch batch) {
        for (int i = 0; i < batch.count(); i++) {
            UnifiedMessage message = batch.get(i);
            if (message.guarantee() != Guarantee.FIRE_AND_FORGET) {
                submit(message, 0);
            } else if (admit(message)) {
                call(message);
            }
        }
    }

    // ---- calls of the moment

    private boolean admit(UnifiedMessage message) {
        boolean full;
        synchronized (this) {
            if (absent) {
                return false;
            }
            if (running < maxRunning) {
                running++;
                return true;
            }
            full =
                    waiting.size() >= host.settings().maxWaiting()
                            || !host.requestMemory().reserve(message.payload().weight());
            if (!full) {
                waiting.add(message);
            }
        }
        if (full) {
            lost(
                    message,
                    MpregException.of(
                            ErrorCode.LIMIT_REACHED,
                            "the provider is busy, and " + host.settings().maxWaiting() + " wait"));
        }
        return false;
    }

    private void call(UnifiedMessage message) {
        CompletableFuture<RpcResult> result;
        try {
            result = calls.requests().accept(request(message), caller(message)).result();
        } catch (MpregException e) {
            result = CompletableFuture.failedFuture(e);
        }
        result.whenComplete(
                (done, failure) -> {
                    if (failure != null) {
                        lost(message, RequestFailures.typed(failure));
                    } else {
                        publish(message, done);
                    }
                    next();
                });
    }

    private void next() {
        UnifiedMessage next;
        synchronized (this) {
            next = waiting.poll();
            if (next == null) {
                running--;
                return;
            }
        }
        host.requestMemory().release(next.payload().weight());
        host.platform().workers().execute(() -> call(next));
    }

    private void publish(UnifiedMessage message, RpcResult result) {
        Optional<String> topic = offer.spec().publishTo();
        CommandOutcome outcome = result.outcomes().get(COMMAND);
        if (topic.isEmpty() || outcome == null || outcome.value().isEmpty()) {
            return;
        }
        Payload value = outcome.value().get().payload();
        if (!ResultPublication.isNothing(value)) {
            topics.publishAsync(
                            ResultPublication.publication(
                                            topic.get(), value, result.correlationId(), provider)
                                    .priority(message.priority()))
                    .whenComplete(
                            (receipt, failure) -> {
                                if (failure != null) {
                                    lost(message, RequestFailures.typed(failure));
                                }
                            });
        }
    }

    // ---- calls that are kept

    private void submit(UnifiedMessage message, int tries) {
        Optional<ResultPublication> onward =
                offer.spec()
                        .publishTo()
                        .map(topic -> ResultPublication.of(offer, topic, message, provider));
        CompletableFuture<String> stored;
        try {
            stored =
                    calls.durable()
                            .submit(
                                    request(message).requestId(id(message)),
                                    caller(message),
                                    onward);
        } catch (MpregException e) {
            stored = CompletableFuture.failedFuture(e);
        }
        stored.whenComplete(
                (id, failure) -> {
                    if (failure != null) {
                        submitFailed(message, tries, RequestFailures.typed(failure));
                    }
                });
    }

    private void submitFailed(UnifiedMessage message, int tries, MpregException failure) {
        boolean over;
        synchronized (this) {
            over = closed;
        }
        if (over || PERMANENT.contains(failure.code())) {
            lost(message, failure);
            return;
        }
        long pause = Math.min(MAX_PAUSE_S, 1L << Math.min(tries, 10));
        host.platform()
                .timers()
                .schedule(
                        Duration.ofSeconds(pause),
                        () -> host.platform().workers().execute(() -> submit(message, tries + 1)));
    }

    /** The same for the same message, so that it is one call however often it comes. */
    private String id(UnifiedMessage message) {
        UUID function = UUID.nameUUIDFromBytes(offer.name().getBytes(StandardCharsets.UTF_8));
        return message.id() + "-" + function;
    }

    // ---- both

    private RpcRequest request(UnifiedMessage message) {
        RpcRequest request =
                RpcRequest.of(Command.of(COMMAND, offer.name(), message.payload()))
                        .correlationId(correlationId(message))
                        .priority(message.priority());
        return message.deadline() == UnifiedMessage.NO_DEADLINE
                ? request
                : request.deadline(Instant.ofEpochMilli(message.deadline()));
    }

    private static String correlationId(UnifiedMessage message) {
        String given = message.correlationId();
        return given.isBlank() ? message.id().toString() : given;
    }

    /* The provider's application calls, for whoever has published. */
    private ClientContext caller(UnifiedMessage message) {
        return calls.context(
                new Caller(
                        provider.application(),
                        message.headers().principal().orElse(""),
                        Set.of(),
                        provider.origin()));
    }

    private void lost(UnifiedMessage message, MpregException why) {
        lost.failed("for message " + message.id() + " on " + LogText.of(message.topic()), why);
    }
}
