package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.rpc.spi.ResultCache;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.engine.rpc.spi.TriggerTopics;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A durable result is read from its record, without a search. */
class ResultLookupTest {

    private static final NodeInfo NODE = new NodeInfo("n", "c", "test");
    private static final int RESULTS = 200;

    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final VirtualTime time = new VirtualTime();
    private final UlidSource ulids = new UlidSource(time, new Random(1));
    private SurvivingStore store = new SurvivingStore();
    private MemoryBudget memory;
    private RpcClient client;

    @BeforeEach
    void storeResults() {
        start();
        IntStream.range(0, RESULTS).forEach(this::submit);
    }

    private void start() {
        Platform platform = new Platform(time, time, tasks::add, Thread::new);
        UnifiedRouter router = new UnifiedRouter(NODE);
        memory = new MemoryBudget(10_000_000, Runnable::run);
        QueueEngine queues =
                new QueueEngine(
                        QueueEngineSettings.defaults(),
                        NODE,
                        platform,
                        ulids,
                        router,
                        Monitor.OFF,
                        store,
                        MemoryBudget.unlimited(),
                        Optional.empty());
        RpcEngine rpc =
                new RpcEngine(
                        RpcSettings.defaults(),
                        NODE,
                        platform,
                        ulids,
                        router,
                        Monitor.OFF,
                        memory,
                        new Gate(GateSettings.defaults()),
                        new RpcNeighbours(
                                TriggerTopics.NONE,
                                Optional.of(queues::client),
                                ResultCache.NONE,
                                Optional.empty()));
        client =
                rpc.client(
                        new ClientContext(
                                Caller.local("test"),
                                Codecs.plain(),
                                new Gate(GateSettings.defaults()),
                                tasks::add));
    }

    private void restart() {
        store = store.crash();
        start();
    }

    private void submit(int n) {
        client.submitAsync(RpcRequest.of(Command.of("a", "mpreg.echo", n)).requestId("r" + n));
        work();
    }

    private void work() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    private int readsToFind(int n) {
        int before = store.reads();
        assertThat(client.result("r" + n).orElseThrow().result("a")).hasToString(String.valueOf(n));
        return store.reads() - before;
    }

    private long booked() {
        return memory.usedByAccount().get("rpc results");
    }

    @Test
    void eachResultCostsOneRead() {
        assertThat(readsToFind(RESULTS - 1)).isEqualTo(1);
        restart();
        for (int n = RESULTS - 1; n >= 0; n--) {
            assertThat(readsToFind(n)).as("result %d", n).isEqualTo(1);
        }
    }

    @Test
    void theIndexIsBookedUntilItsResultsExpire() {
        restart();
        assertThat(booked()).isGreaterThan(RESULTS * 200L);
        time.advance(Duration.ofDays(2));
        work();
        assertThat(client.result("r7")).isEmpty();
        assertThat(booked()).isZero();
        assertThat(store.messages()).isZero();
    }
}
