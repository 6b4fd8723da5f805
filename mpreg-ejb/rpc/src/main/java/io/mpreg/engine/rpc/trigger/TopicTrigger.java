package io.mpreg.engine.rpc.trigger;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.spi.Backoff;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.pubsub.spi.MessageBatch;
import io.mpreg.engine.pubsub.spi.MessageWeight;
import io.mpreg.engine.pubsub.spi.StoringListener;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.history.ResultPublication;
import io.mpreg.engine.rpc.history.TriggeredCalls;
import io.mpreg.engine.rpc.provider.FunctionDescriptor;
import io.mpreg.engine.rpc.provider.FunctionFailureLog;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.rpc.CallScope;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.transaction.RefusalKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * One provider's subscription, which turns each message into a call of its function.
 *
 * <p>A message without a guarantee becomes an ordinary call; beyond the provider's concurrency it
 * waits here. Any other message becomes a durable request, whose submission is retried until the
 * node accepts it.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class TopicTrigger implements StoringListener {
    private static final Backoff RETRIES = new Backoff(1_000, 60_000);

    private static final String COMMAND = "call";
    private static final Duration BUSY_PAUSE = Duration.ofMillis(100);

    private final TopicTriggers triggers;
    private final RpcHost host;
    private final FunctionDescriptor descriptor;
    private final Caller provider;
    private final TopicClient topics;
    private final int maxRunning;
    private final FunctionFailureLog lost;
    private final CircleGuard circles;
    private final boolean prompt;

    /** The context of the latest publisher, because compiling permissions is costly. */
    private volatile @Nullable ClientContext lastCaller;

    // Guarded by this.
    private final ArrayDeque<UnifiedMessage> waiting = new ArrayDeque<>();
    private @Nullable Subscription source;
    private int running;
    private boolean absent;
    private boolean closed;

    /**
     * Creates a trigger that is not yet subscribed.
     *
     * @param provider the function's provider
     * @param topics publishes on behalf of the provider
     */
    TopicTrigger(
            TopicTriggers triggers,
            FunctionDescriptor descriptor,
            Caller provider,
            TopicClient topics) {
        this.triggers = triggers;
        this.host = triggers.host;
        this.descriptor = descriptor;
        this.provider = provider;
        this.topics = topics;
        this.circles = triggers.guard(descriptor.name());
        // Control events are published under the locks of other systems.
        this.prompt =
                descriptor.spec().topics().stream()
                        .noneMatch(pattern -> pattern.startsWith(TopicName.CONTROL_PREFIX));
        int own = descriptor.spec().concurrency();
        this.maxRunning = own == 0 ? host.settings().concurrency() : own;
        this.lost = new FunctionFailureLog(descriptor.name(), host.platform().clock());
    }

    Caller provider() {
        return provider;
    }

    FunctionDescriptor descriptor() {
        return descriptor;
    }

    /** Takes ownership of the subscription. */
    void subscribed(Subscription subscription) {
        boolean over;
        synchronized (this) {
            source = subscription;
            over = closed;
        }
        if (over) {
            subscription.close();
        }
    }

    /** Marks the provider as gone; only messages with a guarantee are accepted from now on. */
    synchronized void absent() {
        absent = true;
        waiting.forEach(message -> host.requestMemory().release(MessageWeight.of(message)));
        triggers.countLost(waiting.size());
        waiting.clear();
    }

    void close() {
        Subscription open;
        synchronized (this) {
            absent();
            closed = true;
            open = source;
        }
        if (open != null) {
            open.close();
        }
    }

    @Override
    public boolean isPrompt() {
        return prompt;
    }

    @Override
    public void onMessages(MessageBatch batch) {
        for (int i = 0; i < batch.count(); i++) {
            UnifiedMessage message = batch.get(i);
            if (message.guarantee() != Guarantee.FIRE_AND_FORGET) {
                var unused = store(message);
            } else if (!circles.stops(message) && admit(message)) {
                call(message);
            }
        }
    }

    // ---- ordinary calls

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
                    waiting.size() >= host.settings().triggerBuffer()
                            || !host.requestMemory().reserve(MessageWeight.of(message));
            if (!full) {
                waiting.add(message);
            }
        }
        if (full) {
            lost(
                    message,
                    MpregException.of(
                            ErrorCode.LIMIT_REACHED,
                            "the provider is busy, and no more messages may wait (mpreg.rpc.trigger-buffer, mpreg.node.memory)"));
        }
        return false;
    }

    private void call(UnifiedMessage message) {
        CompletableFuture<RpcResult> result;
        try {
            result = triggers.requests.accept(request(message), caller(message)).result();
        } catch (RuntimeException e) {
            result = CompletableFuture.failedFuture(e);
        }
        result.whenComplete(
                (done, failure) -> {
                    if (failure != null) {
                        lost(message, OpenRequest.failure(failure));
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
        host.requestMemory().release(MessageWeight.of(next));
        onWorker(() -> call(next), () -> triggers.countLost(1));
    }

    /* A full pool must cost neither the message nor its slot. */
    private void onWorker(Runnable task, Runnable abandoned) {
        try {
            host.platform().workers().execute(task);
        } catch (RejectedExecutionException busy) {
            if (isClosed()) {
                abandoned.run();
            } else {
                host.platform().timers().schedule(BUSY_PAUSE, () -> onWorker(task, abandoned));
            }
        }
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    private void publish(UnifiedMessage message, RpcResult result) {
        Optional<String> topic = descriptor.spec().publishTo();
        CommandOutcome outcome = result.outcomes().get(COMMAND);
        if (topic.isEmpty() || outcome == null || outcome.value().isEmpty()) {
            return;
        }
        Payload value = outcome.value().get().payload();
        if (!ResultPublication.isNothing(value)) {
            topics.publishAsync(
                            ResultPublication.publication(
                                            topic.get(),
                                            value,
                                            result.correlationId(),
                                            provider,
                                            resultHeaders(message))
                                    .priority(message.priority()))
                    .whenComplete(
                            (receipt, failure) -> {
                                if (failure != null) {
                                    lost(message, OpenRequest.failure(failure));
                                }
                            });
        }
    }

    // ---- durable calls

    /** Stores the call. The publisher hears of a refusal that its repetition can resolve. */
    @Override
    public CompletionStage<?> store(UnifiedMessage message) {
        if (circles.stops(message)) {
            return CompletableFuture.completedFuture("");
        }
        return submit(message)
                .exceptionally(
                        failure -> {
                            notStored(message, OpenRequest.failure(failure));
                            return "";
                        });
    }

    /** Keeps the message for a retry if there is room, and throws what its publisher must hear. */
    private void notStored(UnifiedMessage message, MpregException why) {
        if (mayRetry(why) && triggers.retries.reserve(MessageWeight.of(message))) {
            retryLater(message, 0);
        } else {
            lost(message, why);
        }
        if (!isFinal(why)) {
            throw why;
        }
    }

    private static boolean isFinal(MpregException why) {
        return RefusalKind.isFinal(
                why,
                ErrorCode.NOT_FOUND,
                ErrorCode.UNKNOWN_FUNCTION,
                ErrorCode.CONVERSION,
                ErrorCode.PROTOCOL);
    }

    private boolean mayRetry(MpregException why) {
        return !isClosed() && !isFinal(why);
    }

    private CompletionStage<String> submit(UnifiedMessage message) {
        Optional<ResultPublication> publication =
                descriptor
                        .spec()
                        .publishTo()
                        .map(
                                topic ->
                                        ResultPublication.of(
                                                descriptor,
                                                topic,
                                                message,
                                                provider,
                                                resultHeaders(message)));
        try {
            return triggers.durable()
                    .submit(request(message).requestId(id(message)), caller(message), publication);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void retryLater(UnifiedMessage message, int tries) {
        host.platform()
                .timers()
                .schedule(
                        RETRIES.pause(tries),
                        () -> onWorker(() -> retry(message, tries + 1), () -> release(message)));
    }

    private void retry(UnifiedMessage message, int tries) {
        submit(message)
                .whenComplete(
                        (id, failure) -> {
                            if (failure == null) {
                                release(message);
                            } else if (mayRetry(OpenRequest.failure(failure))) {
                                retryLater(message, tries);
                            } else {
                                release(message);
                                lost(message, OpenRequest.failure(failure));
                            }
                        });
    }

    private void release(UnifiedMessage message) {
        triggers.retries.release(MessageWeight.of(message));
    }

    private String id(UnifiedMessage message) {
        return TriggeredCalls.id(message.id(), descriptor.name());
    }

    // ---- shared

    private RpcRequest request(UnifiedMessage message) {
        RpcRequest request =
                RpcRequest.of(Command.of(COMMAND, descriptor.name(), message.payload()))
                        .correlationId(correlationId(message))
                        .headers(circles.headers(message))
                        .priority(message.priority());
        return message.deadline() == UnifiedMessage.NO_DEADLINE
                ? request
                : request.deadline(Instant.ofEpochMilli(message.deadline()));
    }

    private Headers resultHeaders(UnifiedMessage message) {
        return CallScope.seenBy(descriptor.spec(), circles.headers(message));
    }

    private static String correlationId(UnifiedMessage message) {
        String given = message.correlationId();
        return given.isBlank() ? message.id().toString() : given;
    }

    /*
     * The call runs as the provider's application, with the publisher's name and roles.
     */
    private ClientContext caller(UnifiedMessage message) {
        Caller caller =
                new Caller(
                        provider.application(),
                        message.headers().principal().orElse(""),
                        message.headers().roles(),
                        provider.origin());
        ClientContext known = lastCaller;
        if (known == null || !known.caller().equals(caller)) {
            known = triggers.context(caller);
            lastCaller = known;
        }
        return known;
    }

    private void lost(UnifiedMessage message, MpregException why) {
        triggers.countLost(1);
        lost.failed("for message " + message.id() + " on " + LogText.of(message.topic()), why);
    }
}
