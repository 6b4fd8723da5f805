package io.mpreg.engine.rpc;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.monitor.Monitor;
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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/** A node's RPC on virtual time, with a seeded scheduler in place of every executor. */
public final class RpcFixture {

    public static final NodeInfo NODE = new NodeInfo("n1", "c1", "0.1");

    public final VirtualTime time = new VirtualTime();

    /** The number of wall clock reads; creating an id or a message takes one. */
    public final AtomicInteger wallClockReads = new AtomicInteger();

    public final SeededScheduler scheduler;
    public final CountingRouter router = new CountingRouter(new UnifiedRouter(NODE));
    public final List<Event> events = new ArrayList<>();

    /** A hook that runs inside the engine for each monitor event. */
    public Consumer<Event> onEvent = event -> {};

    public final UlidSource ulids;
    public final RpcEngine engine;
    public final RpcClient client;

    public RpcFixture(long seed) {
        this(seed, RpcSettings.defaults());
    }

    public RpcFixture(long seed, RpcSettings settings) {
        this(seed, settings, fixture -> ResultCache.NONE);
    }

    /** Creates a fixture with a cache of results, which is made before the engine starts. */
    public RpcFixture(long seed, RpcSettings settings, Function<RpcFixture, ResultCache> caching) {
        scheduler = new SeededScheduler(seed);
        ulids = new UlidSource(clock(), new Random(seed));
        ResultCache results = caching.apply(this);
        engine =
                new RpcEngine(
                        settings,
                        NODE,
                        new Platform(clock(), time, scheduler, Thread::new),
                        ulids,
                        router,
                        monitor(),
                        MemoryBudget.unlimited(),
                        new Gate(GateSettings.defaults()),
                        new RpcNeighbours(
                                TriggerTopics.NONE, Optional.empty(), results, Optional.empty()));
        client = engine.client(context("app"));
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

    private Monitor monitor() {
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
        return new ClientContext(
                Caller.local(application),
                new TreeCodec(),
                new Gate(GateSettings.defaults()),
                scheduler);
    }

    public RpcClient another(String application) {
        return engine.client(context(application));
    }

    /** Starts a request and runs all tasks that are due. */
    public CompletableFuture<RpcResult> start(RpcRequest request) {
        CompletableFuture<RpcResult> result = client.executeAsync(request).toCompletableFuture();
        scheduler.drain();
        return result;
    }

    /** Publishes a message and runs all tasks that are due. */
    public void publish(String topic, String json, Headers headers) {
        RandomWaits.publish(this, topic, json, headers);
        scheduler.drain();
    }

    /** Advances time and runs all tasks that are due. */
    public void advance(Duration duration) {
        time.advance(duration);
        scheduler.drain();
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
