package io.mpreg.engine.rpc.trigger;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.spi.Advice;
import io.mpreg.api.topic.Subscription;
import io.mpreg.engine.pubsub.spi.MessageBatch;
import io.mpreg.engine.pubsub.spi.MessageWeight;
import io.mpreg.engine.pubsub.spi.StoringListener;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.history.ResultPublication;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.topic.TopicName;
import java.time.Duration;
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
 * waits here. A guaranteed one goes to the function's queue, and comes here only from a node that
 * knows none.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class TopicTrigger implements StoringListener {

    private static final Duration BUSY_PAUSE = Duration.ofMillis(100);

    private final TopicTriggers triggers;
    private final RpcHost host;
    private final TriggerCall call;
    private final int maxRunning;
    private final boolean prompt;
    private volatile boolean warnsOfPlain;

    // Guarded by this.
    private final ArrayDeque<UnifiedMessage> waiting = new ArrayDeque<>();
    private @Nullable Subscription source;
    private int running;

    private boolean closed;

    /**
     * Creates a trigger that is not yet subscribed.
     *
     * @param retries whether a guaranteed message would be tried again if the function fails
     */
    TopicTrigger(TopicTriggers triggers, TriggerCall call, boolean retries) {
        this.warnsOfPlain = retries;
        this.triggers = triggers;
        this.host = triggers.host;
        this.call = call;
        // Control events are published under the locks of other systems.
        this.prompt =
                call.descriptor.spec().topics().stream()
                        .noneMatch(pattern -> pattern.startsWith(TopicName.CONTROL_PREFIX));
        this.maxRunning = call.concurrency();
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

    void close() {
        Subscription open;
        synchronized (this) {
            waiting.forEach(message -> host.requestMemory().release(MessageWeight.of(message)));
            triggers.countLost(waiting.size());
            waiting.clear();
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
            } else if (!call.circles.stops(message) && admit(message)) {
                call(message);
            }
        }
    }

    @Override
    public CompletionStage<?> store(UnifiedMessage message) {
        return triggers.store(call, message);
    }

    private boolean admit(UnifiedMessage message) {
        boolean full;
        synchronized (this) {
            if (closed) {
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
            call.lost(
                    message,
                    MpregException.of(
                            ErrorCode.LIMIT_REACHED,
                            "the provider is busy, and no more messages may wait (mpreg.rpc.trigger-buffer, mpreg.node.memory)"));
        }
        return false;
    }

    private void call(UnifiedMessage message) {
        // Nobody can give the node's own events a guarantee.
        if (warnsOfPlain && !message.topic().isControl()) {
            warnsOfPlain = false;
            Advice.warn(
                    "function '"
                            + call.descriptor.name()
                            + "' has got a plain publication, for which it runs at most once, without a transaction or retries. To have them, publish with a Sender or the guarantee AT_LEAST_ONCE");
        }
        CompletableFuture<RpcResult> result;
        try {
            result =
                    triggers.requests
                            .acceptTriggered(call.request(message), call.caller(message))
                            .result();
        } catch (RuntimeException e) {
            result = CompletableFuture.failedFuture(e);
        }
        result.whenComplete(
                (done, failure) -> {
                    if (failure != null) {
                        call.lost(message, OpenRequest.failure(failure));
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
        Optional<String> topic = call.descriptor.spec().publishTo();
        CommandOutcome outcome = result.outcomes().get(TriggerCall.COMMAND);
        if (topic.isEmpty() || outcome == null || outcome.value().isEmpty()) {
            return;
        }
        Payload value = outcome.value().get().payload();
        if (!ResultPublication.isNothing(value)) {
            call.topics()
                    .publishAsync(
                            ResultPublication.publication(
                                            topic.get(),
                                            value,
                                            result.correlationId(),
                                            call.provider.caller(),
                                            call.resultHeaders(message))
                                    .priority(message.priority()))
                    .whenComplete(
                            (receipt, failure) -> {
                                if (failure != null) {
                                    call.lost(message, OpenRequest.failure(failure));
                                }
                            });
        }
    }
}
