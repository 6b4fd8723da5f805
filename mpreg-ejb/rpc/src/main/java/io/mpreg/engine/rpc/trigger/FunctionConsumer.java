package io.mpreg.engine.rpc.trigger;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.CopyOptions;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.pubsub.spi.FunctionQueue;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.FailureType;
import io.mpreg.engine.rpc.history.ResultPublication;
import io.mpreg.engine.rpc.history.Verdicts;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.QueuedTry;
import io.mpreg.engine.topic.TopicName;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One provider's consumer of its function's queue. A delivery is one try of the call. The queue
 * counts the tries, waits between them, and makes the dead letters.
 *
 * <p><b>Threads.</b> Thread-safe. The queue is never called under its lock.
 */
final class FunctionConsumer implements FunctionQueue.Listener {
    private static final long MIN_WAIT_MS = 1_000;
    private static final long MAX_WAIT_MS = 60_000;

    /** Keeps a provider that takes no calls from running through its whole queue. */
    private static final Duration HINDERED_PAUSE = Duration.ofMillis(100);

    private final TopicTriggers triggers;
    private final TriggerCall call;
    private final FunctionQueue queue;
    private final boolean retries;
    private final NodeConsumer consumer;

    private volatile boolean ended;
    private volatile boolean closed;
    private volatile ConsumerEnd end = ConsumerEnd.LOST;

    /** The deliveries that are not settled yet, and one more until the provider leaves. */
    private final AtomicInteger unsettled = new AtomicInteger(1);

    /**
     * Attaches to the queue, or throws its refusal. Nothing is delivered before {@link #open}.
     *
     * @param retries false if a failure of the function ends its message
     */
    FunctionConsumer(
            TopicTriggers triggers, TriggerCall call, FunctionQueue queue, boolean retries) {
        this.triggers = triggers;
        this.call = call;
        this.queue = queue;
        this.retries = retries;
        this.consumer = queue.attach("function-" + triggers.host.ulids().next(), retries, this);
        consumer.ended().whenComplete((none, failure) -> ended = true);
    }

    void open() {
        consumer.request(
                Math.min(call.concurrency(), triggers.host.settings().durable().parallel()));
    }

    boolean hasEnded() {
        return ended;
    }

    /** Takes no further message, and ends the consumer when the running calls are settled. */
    synchronized void close() {
        if (!closed) {
            closed = true;
            settled();
        }
    }

    private void settled() {
        if (unsettled.decrementAndGet() == 0) {
            triggers.workers.execute(() -> consumer.end(end));
        }
    }

    @Override
    public void onCall(UnifiedMessage message, NodeDelivery delivery) {
        take(delivery, () -> call(message, delivery));
    }

    @Override
    public void onResult(UnifiedMessage result, NodeDelivery delivery) {
        take(
                delivery,
                () ->
                        publish(result)
                                .whenComplete(
                                        (receipt, failure) ->
                                                settle(
                                                        failure == null
                                                                ? delivery.ack()
                                                                : postpone(
                                                                        result,
                                                                        delivery,
                                                                        "its result cannot be published: "
                                                                                + OpenRequest
                                                                                        .failure(
                                                                                                failure)
                                                                                        .getMessage()))));
    }

    private void take(NodeDelivery delivery, Runnable work) {
        unsettled.incrementAndGet();
        if (closed) {
            settle(delivery.nack(Refusal.release()));
        } else {
            work.run();
        }
    }

    private void call(UnifiedMessage message, NodeDelivery delivery) {
        CompletableFuture<QueuedTry> tried;
        try {
            if (isForbidden(message.topic().value())) {
                // It waits for another provider, or for the return of the right.
                hindered(message, delivery, "the provider may not subscribe to its topic");
                return;
            }
            if (call.circles.stops(message)) {
                settle(delivery.ack());
                return;
            }
            RpcRequest request = call.request(message);
            tried =
                    triggers.requests.tryQueued(
                            request.headers(keyed(request.headers(), message)),
                            call.caller(message));
        } catch (RuntimeException e) {
            tried = CompletableFuture.failedFuture(e);
        }
        tried.whenComplete(
                (outcome, failure) -> {
                    if (failure == null) {
                        judge(message, delivery, outcome);
                    } else {
                        notBegun(message, delivery, OpenRequest.failure(failure));
                    }
                });
    }

    /**
     * Adds the ordering key of a message, for its result. Older editions publish that without one.
     */
    private Headers keyed(Headers headers, UnifiedMessage message) {
        return CopyOptions.in(message.headers())
                .orderingKey()
                .filter(key -> retries)
                .map(
                        key ->
                                Publication.on(message.topic().value())
                                        .headers(headers)
                                        .copies(CopyOptions.NONE.orderingKey(key))
                                        .headers())
                .orElse(headers);
    }

    private boolean isForbidden(String topic) {
        return !topic.equals(FunctionQueue.NO_TOPIC)
                && !call.provider.permissions().allows(Action.SUBSCRIBE, topic);
    }

    private void notBegun(UnifiedMessage message, NodeDelivery delivery, MpregException why) {
        switch (why.code()) {
            case CALL_TIMED_OUT -> giveUp(message, delivery, why);
            case LIMIT_REACHED, UNAVAILABLE, CONFLICT ->
                    hindered(message, delivery, String.valueOf(why.getMessage()));
            default -> settle(delivery.nack(Refusal.deadLetter(why.toString())));
        }
    }

    private void judge(UnifiedMessage message, NodeDelivery delivery, QueuedTry tried) {
        if (tried.end() instanceof CommandEnd.Succeeded returned) {
            succeeded(message, delivery, returned.payload());
        } else if (tried.end() instanceof CommandEnd.Failed failed) {
            failed(message, delivery, tried, failed);
        } else if (tried.end() instanceof CommandEnd.TimedOut late && !tried.lost()) {
            reject(delivery, tried, Refusal.requeue(late.message()));
        } else {
            settle(delivery.nack(Refusal.release()));
        }
    }

    private void failed(
            UnifiedMessage message,
            NodeDelivery delivery,
            QueuedTry tried,
            CommandEnd.Failed failed) {
        FailureType type = failed.type();
        if (tried.lost() && closed && call.provider.caller().origin() == Caller.Origin.REMOTE) {
            // The message may have killed the provider's process, which the queue counts.
            end = ConsumerEnd.CRASHED;
            settled();
        } else if (Verdicts.OBSTACLES.contains(failed.code())) {
            hindered(message, delivery, failed.message());
        } else if (type.isRefusedCall() && !isRetried(tried)) {
            settle(postpone(message, delivery, failed.message()));
        } else if (type.isUnreadable()) {
            settle(delivery.nack(Refusal.unreadable(failed.message())));
        } else if (type.equals(FailureType.UNSENDABLE_VALUE)
                && call.descriptor.spec().publishTo().isEmpty()) {
            settle(delivery.ack());
        } else {
            boolean isFinal =
                    type.refusal()
                            || type.equals(FailureType.UNSENDABLE_VALUE)
                            || failed.code() == ErrorCode.FORBIDDEN;
            reject(
                    delivery,
                    tried,
                    isFinal
                            ? Refusal.deadLetter(failed.message())
                            : Refusal.requeue(failed.message()));
        }
    }

    /* The call may have gone to a higher version of the function, which has another edition. */
    private boolean isRetried(QueuedTry tried) {
        return retries || tried.retries();
    }

    private void reject(NodeDelivery delivery, QueuedTry tried, Refusal refusal) {
        if (isRetried(tried)) {
            settle(delivery.reject(refusal, tried.exception()));
        } else {
            triggers.countLost(1);
            settle(delivery.ack());
        }
    }

    private void giveUp(UnifiedMessage message, NodeDelivery delivery, MpregException why) {
        call.lost(message, why);
        settle(delivery.ack());
    }

    private void hindered(UnifiedMessage message, NodeDelivery delivery, String reason) {
        if (closed) {
            settle(delivery.nack(Refusal.release()));
        } else {
            CompletionStage<?> postponed = postpone(message, delivery, reason);
            triggers.workers.after(HINDERED_PAUSE, () -> settle(postponed));
        }
    }

    /* The wait grows with the age of the message, because a try that is free is not counted. */
    private CompletionStage<?> postpone(
            UnifiedMessage message, NodeDelivery delivery, String reason) {
        long age = triggers.host.platform().clock().millis() - message.timestamp();
        return delivery.nack(
                Refusal.postpone(
                        Duration.ofMillis(Math.max(MIN_WAIT_MS, Math.min(MAX_WAIT_MS, age / 4))),
                        reason));
    }

    /** Frees the place of a delivery. A message whose settlement fails comes again. */
    private void settle(CompletionStage<?> settling) {
        if (!closed && !ended) {
            consumer.request(1);
        }
        settling.whenComplete((done, failure) -> settled());
    }

    // ---- results

    private void succeeded(UnifiedMessage message, NodeDelivery delivery, Payload value) {
        // A version without topics still owes the results of the calls that were stored before it.
        FunctionSpec spec = call.descriptor.spec();
        ResultPublication to =
                call.publication(
                                message,
                                spec.topics().isEmpty() ? queue.resultTopic() : spec.publishTo())
                        .orElse(null);
        if (to == null || ResultPublication.isNothing(value)) {
            settle(delivery.ack());
            return;
        }
        UnifiedMessage result =
                new UnifiedMessage(
                        to.messageId(),
                        TopicName.of(to.topic()),
                        MessageKind.PUBSUB,
                        to.guarantee(),
                        Priority.NORMAL,
                        value,
                        keyed(to.headers(), message)
                                .with(Headers.CORRELATION_ID, TriggerCall.correlationId(message)),
                        message.provenance(),
                        triggers.host.platform().clock().millis(),
                        UnifiedMessage.NO_DEADLINE);
        // A publication may wait for the store, and this may be a thread of the cluster.
        triggers.workers.execute(() -> handOver(result, delivery));
    }

    /**
     * Publishes a result or else keeps it in the queue, so that its refusal never repeats the call.
     * One with an ordering key always passes the queue, where an earlier one may wait.
     */
    private void handOver(UnifiedMessage result, NodeDelivery delivery) {
        CompletionStage<Void> safe =
                CopyOptions.in(result.headers()).orderingKey().isPresent()
                        ? keep(result)
                        : publish(result)
                                .exceptionallyComposeAsync(
                                        refusal -> keep(result), triggers.workers);
        safe.whenComplete(
                (none, failure) -> {
                    if (failure == null) {
                        settle(delivery.ack());
                    } else if (ended || delivery.isSettled() || triggers.requests.isClosed()) {
                        settle(delivery.nack(Refusal.release()));
                    } else {
                        triggers.workers.after(
                                Duration.ofMillis(MIN_WAIT_MS), () -> handOver(result, delivery));
                    }
                });
    }

    private CompletionStage<Void> keep(UnifiedMessage result) {
        return CompletableFuture.completedFuture(result)
                .thenCompose(queue::keep)
                .thenAccept(kept -> {});
    }

    private CompletionStage<Void> publish(UnifiedMessage result) {
        return CompletableFuture.completedFuture(
                        new ResultPublication(
                                result.topic().value(),
                                result.guarantee(),
                                result.id(),
                                call.provider.caller(),
                                result.headers()))
                .thenCompose(
                        to ->
                                call.topics()
                                        .publishAsync(
                                                to.publication(
                                                        result.payload(), result.correlationId())))
                .thenAccept(receipt -> {});
    }
}
