package io.mpreg.engine.rpc;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.journal.SimJournal;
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
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * A node with RPC and queues that can restart and crash, on virtual time with a seeded scheduler.
 */
final class DurableRpcFixture {

    private static final NodeInfo NODE = new NodeInfo("n1", "c1", "0.1");

    final VirtualTime time = new VirtualTime();
    private final @Nullable SimJournal journal;
    private final long seed;
    private int starts;
    SurvivingStore store = new SurvivingStore();
    SeededScheduler scheduler;
    QueueEngine queues;
    RpcEngine rpc;
    RpcClient client;

    /** Creates a node whose queue store is durable immediately. */
    static DurableRpcFixture simple(long seed) {
        return new DurableRpcFixture(seed, false);
    }

    /** Creates a node whose queues use a journal on a simulated disk. */
    static DurableRpcFixture journal(long seed) {
        return new DurableRpcFixture(seed, true);
    }

    private DurableRpcFixture(long seed, boolean journaled) {
        this.seed = seed;
        this.journal =
                journaled
                        ? new SimJournal(new Platform(time, time, Runnable::run, Thread::new))
                        : null;
        start();
    }

    private void start() {
        scheduler = new SeededScheduler(seed + starts++);
        UlidSource ulids = new UlidSource(time, new Random(seed + starts));
        UnifiedRouter router = new UnifiedRouter(NODE);
        Platform platform = new Platform(time, time, scheduler, Thread::new);
        queues =
                new QueueEngine(
                        QueueEngineSettings.defaults(),
                        NODE,
                        platform,
                        ulids,
                        router,
                        Monitor.OFF,
                        journal == null ? store : journal.store(),
                        MemoryBudget.unlimited(),
                        Optional.empty());
        rpc =
                new RpcEngine(
                        RpcSettings.defaults(),
                        NODE,
                        platform,
                        ulids,
                        router,
                        Monitor.OFF,
                        MemoryBudget.unlimited(),
                        new Gate(GateSettings.defaults()),
                        new RpcNeighbours(
                                TriggerTopics.NONE,
                                Optional.of(queues::client),
                                ResultCache.NONE,
                                Optional.empty()));
        client = rpc.client(context(Caller.local("app")));
    }

    ClientContext context(Caller caller) {
        return new ClientContext(
                caller, new TreeCodec(), new Gate(GateSettings.defaults()), scheduler);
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

    void advance(Duration duration) {
        time.advance(duration);
        drain();
    }

    /** Shuts down cleanly and restarts. */
    void restart() {
        rpc.close();
        drain();
        queues.close();
        scheduler.drain();
        store = store.crash();
        start();
    }

    /** Simulates a power loss and restarts; work in flight never completes. */
    void crash() {
        if (journal != null) {
            journal.losePower(new Random(seed + starts));
        }
        store = store.crash();
        start();
    }
}
