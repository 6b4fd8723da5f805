package io.mpreg.engine.rpc;

import io.mpreg.api.Headers;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.MonitorSettings;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.pubsub.Exchange;
import io.mpreg.engine.pubsub.ExchangeNeighbours;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.rpc.spi.ResultCache;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.engine.rpc.spi.TriggerTopics;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.RejectedExecutionException;

/** RPC, pub/sub and queues of a node, on virtual time and one thread. */
final class CallNode {

    static final NodeInfo NODE = new NodeInfo("n", "c", "test");

    final VirtualTime time = new VirtualTime();
    final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    final Platform platform = new Platform(time, time, this::onWorker, Thread::new);
    final UlidSource ulids = new UlidSource(time, new Random(1));
    final UnifiedRouter router = new UnifiedRouter(NODE);
    final NodeMonitor monitor = new NodeMonitor(MonitorSettings.defaults(), NODE, platform, ulids);
    final Exchange exchange;
    final QueueEngine queueing;
    final RpcEngine engine;
    final RpcClient rpc;
    final TopicClient topics;
    final QueueClient queues;
    boolean workersFull;

    /** Starts a node; {@code topicRpc} enables topic triggers. */
    CallNode(QueueStore store, boolean topicRpc) {
        queueing =
                new QueueEngine(
                        QueueEngineSettings.defaults(),
                        NODE,
                        platform,
                        ulids,
                        router,
                        monitor,
                        store,
                        MemoryBudget.unlimited(),
                        Optional.empty());
        exchange =
                new Exchange(
                        PubSubSettings.defaults(),
                        NODE,
                        platform,
                        ulids,
                        router,
                        monitor,
                        MemoryBudget.unlimited(),
                        new ExchangeNeighbours(
                                Optional.of(queueing::existing),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty()));
        engine =
                new RpcEngine(
                        RpcSettings.defaults(),
                        NODE,
                        platform,
                        ulids,
                        router,
                        monitor,
                        MemoryBudget.unlimited(),
                        new Gate(GateSettings.defaults()),
                        new RpcNeighbours(
                                new TriggerTopics(exchange::client, topicRpc, 10),
                                Optional.of(queueing::client),
                                ResultCache.NONE,
                                Optional.empty()));
        ClientContext context = context("test");
        rpc = engine.client(context);
        topics = exchange.client(context);
        queues = queueing.client(context);
    }

    private void onWorker(Runnable task) {
        if (workersFull) {
            throw new RejectedExecutionException();
        }
        tasks.add(task);
    }

    ClientContext context(String application) {
        return new ClientContext(
                Caller.local(application),
                Codecs.plain(),
                new Gate(GateSettings.defaults()),
                tasks::add);
    }

    /** Runs everything that is due now. */
    void settle() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    void advance(Duration duration) {
        time.advance(duration);
        settle();
    }

    void publish(Publication publication) {
        topics.publishAsync(publication);
        settle();
    }

    /** Collects the payload and correlation id of each matching publication. */
    List<String> heard(String pattern) {
        List<String> heard = new ArrayList<>();
        topics.<Payload>subscribe(
                SubscriptionSpec.of(pattern),
                Payload.class,
                message ->
                        heard.add(
                                message.payload().text()
                                        + " "
                                        + message.headers()
                                                .get(Headers.CORRELATION_ID)
                                                .orElse("-")));
        return heard;
    }
}
