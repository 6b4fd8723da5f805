package io.mpreg.engine.rpc;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.monitor.MonitorSettings;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.pubsub.Exchange;
import io.mpreg.engine.pubsub.ExchangeNeighbours;
import io.mpreg.engine.pubsub.spi.FunctionQueue;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.rpc.spi.ResultCache;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.engine.rpc.spi.TriggerTopics;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/** A node's RPC on virtual time, with a seeded scheduler in place of every executor. */
public final class RpcFixture {

    public static final NodeInfo NODE = new NodeInfo("n1", "c1", "0.1");

    public final VirtualTime time = new VirtualTime();

    /** The number of wall clock reads; creating an id or a message takes one. */
    public final AtomicInteger wallClockReads = new AtomicInteger();

    public SeededScheduler scheduler;
    public CountingRouter router;
    public final List<Event> events = new ArrayList<>();

    /** A hook that runs inside the engine for each monitor event. */
    public Consumer<Event> onEvent = event -> {};

    public UlidSource ulids;
    public RpcEngine engine;
    public RpcClient client;
    boolean workersFull;

    // The neighbours, as far as the factory method starts them.
    NodeMonitor monitor;
    TopicClient topics;
    QueueEngine queueing;
    QueueClient queues;
    SurvivingStore store;
    private SimJournal journal;

    private final ValueCodec codec;
    private long seed;
    private Platform platform;

    public RpcFixture(long seed) {
        this(seed, RpcSettings.defaults());
    }

    public RpcFixture(long seed, RpcSettings settings) {
        this(seed, settings, fixture -> ResultCache.NONE);
    }

    /** Creates a fixture with a cache of results, which is made before the engine starts. */
    public RpcFixture(long seed, RpcSettings settings, Function<RpcFixture, ResultCache> caching) {
        this(new TreeCodec());
        prepare(new SeededScheduler(seed), seed);
        startEngine(settings, recorder(), TriggerTopics.NONE, caching.apply(this));
        client = another("app");
    }

    private RpcFixture(ValueCodec codec) {
        this.codec = codec;
    }

    /** Starts RPC with queues, topics and a monitor. Its tasks run first in, first out. */
    static RpcFixture withTopics(QueueStore store, boolean triggers) {
        RpcFixture fixture = new RpcFixture(Codecs.plain());
        fixture.startWithTopics(store, triggers);
        return fixture;
    }

    /** Starts RPC that can restart, with queues whose store is durable immediately. */
    static RpcFixture durable(long seed) {
        return new RpcFixture(new TreeCodec()).startDurable(seed);
    }

    /** Starts RPC that can restart, with queues in a journal on a simulated disk. */
    static RpcFixture onJournal(long seed) {
        return onJournal(seed, SimJournal.SEGMENT);
    }

    /** Returns one whose journal takes a larger burst, which would otherwise wait in real time. */
    static RpcFixture onJournal(long seed, int segment) {
        RpcFixture fixture = new RpcFixture(new TreeCodec());
        fixture.journal =
                new SimJournal(
                        new Platform(fixture.time, fixture.time, Runnable::run, Thread::new),
                        segment);
        return fixture.startDurable(seed);
    }

    private void startWithTopics(QueueStore kept, boolean triggers) {
        prepare(new SeededScheduler(), 1);
        monitor = new NodeMonitor(MonitorSettings.defaults(), NODE, platform, ulids);
        startQueues(kept, monitor);
        Exchange exchange =
                new Exchange(
                        PubSubSettings.defaults(),
                        NODE,
                        platform,
                        ulids,
                        router,
                        monitor,
                        MemoryBudget.unlimited(),
                        new ExchangeNeighbours(
                                Optional.of(queueing::nonCreating),
                                Optional.empty(),
                                Optional.of(
                                        queueing.subscriptions(
                                                new ClientContext(
                                                        Caller.NODE,
                                                        codec,
                                                        new Gate(GateSettings.defaults()),
                                                        scheduler))),
                                Optional.empty()));
        startEngine(
                RpcSettings.defaults(),
                monitor,
                new TriggerTopics(
                        exchange::client,
                        exchange.functionQueues(
                                        new FunctionQueue.Limits(
                                                1_000,
                                                1_000,
                                                1 << 20,
                                                Duration.ofDays(1),
                                                Optional.empty()))
                                .andThen(Optional::of),
                        triggers,
                        10),
                ResultCache.NONE);
        ClientContext context = context("test");
        client = engine.client(context);
        topics = exchange.client(context);
        queues = queueing.client(context);
    }

    private RpcFixture startDurable(long order) {
        seed = order + 1;
        store = store == null ? new SurvivingStore() : store.crash();
        prepare(new SeededScheduler(order), seed);
        startQueues(journal == null ? store : journal.store(), Monitor.OFF);
        startEngine(RpcSettings.defaults(), Monitor.OFF, TriggerTopics.NONE, ResultCache.NONE);
        client = another("app");
        return this;
    }

    private void prepare(SeededScheduler tasks, long idSeed) {
        scheduler = tasks;
        ulids = new UlidSource(clock(), new Random(idSeed));
        router = new CountingRouter(new UnifiedRouter(NODE));
        Executor workers =
                task -> {
                    if (workersFull) {
                        throw new RejectedExecutionException();
                    }
                    tasks.execute(task);
                };
        platform = new Platform(clock(), time, workers, Thread::new);
    }

    private void startQueues(QueueStore kept, Monitor watcher) {
        queueing =
                new QueueEngine(
                        QueueEngineSettings.defaults(),
                        NODE,
                        platform,
                        ulids,
                        router,
                        watcher,
                        kept,
                        MemoryBudget.unlimited(),
                        Optional.empty());
    }

    private void startEngine(
            RpcSettings settings, Monitor watcher, TriggerTopics triggers, ResultCache results) {
        engine =
                new RpcEngine(
                        settings,
                        NODE,
                        platform,
                        ulids,
                        router,
                        watcher,
                        MemoryBudget.unlimited(),
                        new Gate(GateSettings.defaults()),
                        new RpcNeighbours(
                                triggers,
                                queueing == null ? Optional.empty() : Optional.of(queueing::client),
                                results,
                                Optional.empty()));
    }

    /** Shuts down cleanly and restarts. */
    void restart() {
        engine.close();
        drain();
        queueing.close();
        scheduler.drain();
        startDurable(seed);
    }

    /** Simulates a power loss and restarts; work in flight never completes. */
    void crash() {
        if (journal != null) {
            journal.losePower(new Random(seed));
        }
        startDurable(seed);
    }

    /** Runs all tasks that are due. */
    void drain() {
        do {
            scheduler.drain();
            work();
        } while (scheduler.pending() > 0);
    }

    /** Runs the journal's pending disk work. */
    void work() {
        if (journal != null) {
            journal.work();
        }
    }

    private Clock clock() {
        return new Clock() {
            @Override
            public long nanos() {
                return time.nanos();
            }

            @Override
            public long millis() {
                wallClockReads.incrementAndGet();
                return time.millis();
            }
        };
    }

    private Monitor recorder() {
        return new Monitor() {
            @Override
            public boolean watches(MpregSystem system) {
                return true;
            }

            @Override
            public void record(Event event) {
                events.add(event);
                onEvent.accept(event);
            }
        };
    }

    public ClientContext context(String application) {
        return context(Caller.local(application));
    }

    ClientContext context(Caller caller) {
        return new ClientContext(caller, codec, new Gate(GateSettings.defaults()), scheduler);
    }

    public RpcClient another(String application) {
        return engine.client(context(application));
    }

    /** Starts a request and runs all tasks that are due. */
    public CompletableFuture<RpcResult> start(RpcRequest request) {
        CompletableFuture<RpcResult> result = client.executeAsync(request).toCompletableFuture();
        drain();
        return result;
    }

    /** Publishes a message and runs all tasks that are due. */
    public void publish(String topic, String json, Headers headers) {
        RandomWaits.publish(this, topic, json, headers);
        drain();
    }

    void publish(Publication publication) {
        topics.publishAsync(publication);
        drain();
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

    /** Advances time and runs all tasks that are due. */
    public void advance(Duration duration) {
        time.advance(duration);
        drain();
    }

    /** Runs a request that needs no time. */
    public RpcResult run(RpcRequest request) {
        CompletableFuture<RpcResult> result = start(request);
        if (!result.isDone()) {
            throw new AssertionError("the request did not end");
        }
        return result.join();
    }

    public RpcResult run(Command... commands) {
        return run(RpcRequest.of(commands));
    }
}
