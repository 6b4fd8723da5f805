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
import io.mpreg.client.RemoteMpregClient;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A chain through the four systems on three nodes. A publication's listener sends to a queue, whose
 * consumer calls a function, which writes to the cache. Only the publisher names the correlation.
 */
final class SystemChain implements AutoCloseable {

    /** The operations that clients request in one chain: publish, send, call and put. */
    static final int OPERATIONS = 4;

    private static final String NAME = "systems";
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

    private final List<RemoteMpregClient> clients;
    private final Semaphore window = new Semaphore(IN_FLIGHT);
    private final AtomicReference<Throwable> failure = new AtomicReference<>();

    SystemChain(List<RemoteMpregClient> clients) {
        this.clients = clients;
        MpregClient first = clients.get(0);
        MpregClient second = clients.get(1);
        MpregClient third = clients.get(2);
        first.rpc()
                .register(
                        FunctionSpec.named(NAME),
                        call -> {
                            first.cache(NAME)
                                    .put("key" + call.correlationId().hashCode() % 1000, 1);
                            return 1;
                        });
        third.queues().create(QueueSpec.named(NAME));
        third.queues()
                .consume(
                        ConsumerSpec.of(NAME).prefetch(IN_FLIGHT),
                        Integer.class,
                        delivery ->
                                third.rpc()
                                        .executeAsync(RpcRequest.of(Command.of("call", NAME)))
                                        .thenCompose(result -> delivery.ack())
                                        .whenComplete((acknowledged, failed) -> ended(failed)));
        second.topics()
                .subscribe(
                        NAME + ".*",
                        Integer.class,
                        message ->
                                second.queues()
                                        .sendAsync(NAME, QueueMessage.of(1))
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
            clients.get(0)
                    .topics()
                    .publishAsync(
                            Publication.on(NAME + ".placed").payload(i).correlationId(NAME + i))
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
    boolean isComplete(int chain) {
        return monitor(chain).timelineOfCorrelation(NAME + chain).stream()
                .map(MonitorEvent::type)
                .filter(STEPS::contains)
                .toList()
                .equals(STEPS);
    }

    /** Returns the monitor of each node in turn. */
    MonitorClient monitor(int turn) {
        return clients.get(turn % clients.size()).monitor();
    }

    @Override
    public void close() {
        clients.forEach(RemoteMpregClient::close);
    }
}
