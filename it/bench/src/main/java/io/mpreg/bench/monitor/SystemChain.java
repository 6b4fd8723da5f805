package io.mpreg.bench.monitor;

import io.mpreg.api.MpregClient;
import io.mpreg.api.monitor.MonitorClient;
import io.mpreg.api.monitor.MonitorEvent;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A chain through the four systems. A publication's listener sends to a queue, whose consumer calls
 * a function, which writes to the cache. Only the publisher names the correlation.
 */
final class SystemChain {

    /** The operations that clients request in one chain: publish, send, call and put. */
    static final int OPERATIONS = 4;

    private static final int IN_FLIGHT = 128;
    private static final List<String> STEPS =
            List.of(
                    "message.published",
                    "message.delivered",
                    "queue.enqueued",
                    "queue.delivered",
                    "rpc.started",
                    "cache.put",
                    "rpc.completed",
                    "queue.acknowledged");

    /** The client of each step. */
    record Roles(
            MpregClient publisher,
            MpregClient subscriber,
            MpregClient sender,
            MpregClient consumer,
            MpregClient caller,
            MpregClient provider,
            MpregClient writer) {}

    private final String name;
    private final MpregClient publisher;
    private final Semaphore window = new Semaphore(IN_FLIGHT);
    private final AtomicReference<Throwable> failure = new AtomicReference<>();

    /** Creates the function, the queue and the subscription of a name. */
    SystemChain(String name, Roles roles) {
        this.name = name;
        this.publisher = roles.publisher();
        roles.provider()
                .rpc()
                .register(
                        FunctionSpec.named(name),
                        call -> {
                            roles.writer()
                                    .cache(name)
                                    .put("key" + call.correlationId().hashCode() % 1000, 1);
                            return 1;
                        });
        roles.consumer().queues().create(QueueSpec.named(name));
        roles.consumer()
                .queues()
                .consume(
                        ConsumerSpec.of(name).prefetch(IN_FLIGHT),
                        Integer.class,
                        delivery ->
                                roles.caller()
                                        .rpc()
                                        .executeAsync(RpcRequest.of(Command.of("call", name)))
                                        .thenCompose(result -> delivery.ack())
                                        .whenComplete((acknowledged, failed) -> ended(failed)));
        roles.subscriber()
                .topics()
                .subscribe(
                        name + ".*",
                        Integer.class,
                        message ->
                                roles.sender()
                                        .queues()
                                        .sendAsync(name, QueueMessage.of(1))
                                        .whenComplete(this::endIfFailed));
    }

    private void endIfFailed(@Nullable Object receipt, @Nullable Throwable failed) {
        if (failed != null) {
            ended(failed);
        }
    }

    private void ended(@Nullable Throwable failed) {
        if (failed != null) {
            failure.set(failed);
        }
        window.release();
    }

    /** Runs a range of numbered chains to their end. */
    void run(int from, int to) throws InterruptedException {
        for (int i = from; i < to; i++) {
            acquire(1);
            publisher
                    .topics()
                    .publishAsync(
                            Publication.on(name + ".placed").payload(i).correlationId(name + i))
                    .whenComplete(this::endIfFailed);
        }
        acquire(IN_FLIGHT);
        window.release(IN_FLIGHT);
    }

    private void acquire(int places) throws InterruptedException {
        if (!window.tryAcquire(places, 1, TimeUnit.MINUTES) || failure.get() != null) {
            throw new IllegalStateException(
                    "a chain has failed, or has not ended within a minute", failure.get());
        }
    }

    /** Returns whether the timeline of a chain has each step once and in order. */
    boolean isComplete(int chain, MonitorClient monitor) {
        return monitor.timelineOfCorrelation(name + chain).stream()
                .map(MonitorEvent::type)
                .filter(STEPS::contains)
                .toList()
                .equals(STEPS);
    }
}
