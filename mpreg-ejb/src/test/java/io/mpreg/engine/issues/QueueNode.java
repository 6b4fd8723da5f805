package io.mpreg.engine.issues;

import static org.awaitility.Awaitility.await;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.MonitorSettings;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.session.PayloadCodec;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;

/** The queues of a node on virtual time, with a clock that people can set. */
final class QueueNode implements AutoCloseable {

    static final NodeInfo NODE = new NodeInfo("n", "c", "test");

    final VirtualTime time = new VirtualTime();
    final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    final Platform platform = new Platform(new SetClock(), time, tasks::add, Thread::new);
    final NodeMonitor monitor;
    private final UlidSource ulids = new UlidSource(platform.clock(), new Random(1));
    private final QueueEngineSettings settings;
    private final MemoryBudget memory;
    private long set;
    QueueEngine engine;
    QueueClient client;

    QueueNode() {
        this(QueueEngineSettings.defaults());
    }

    QueueNode(QueueEngineSettings settings) {
        this(settings, MemoryBudget.unlimited());
    }

    QueueNode(QueueEngineSettings settings, MemoryBudget memory) {
        this.settings = settings;
        this.memory = memory;
        this.monitor = new NodeMonitor(MonitorSettings.defaults(), NODE, platform, ulids);
        start(new MemoryStore());
    }

    /** Starts an engine on a store. */
    void start(QueueStore store) {
        engine =
                new QueueEngine(
                        settings,
                        NODE,
                        platform,
                        ulids,
                        new UnifiedRouter(NODE),
                        monitor,
                        store,
                        memory,
                        Optional.empty());
        client = client();
    }

    /** Another client. */
    QueueClient client() {
        return engine.client(
                new ClientContext(
                        Caller.local("test"),
                        new PayloadCodec(),
                        new Gate(GateSettings.defaults()),
                        tasks::add));
    }

    /** Sets the clock of the machine. */
    void setClock(Duration forward) {
        set += forward.toMillis();
    }

    /** Runs all tasks. */
    void settle() {
        Runnable task;
        while ((task = tasks.poll()) != null) {
            task.run();
        }
    }

    /** Runs tasks until a condition holds, for a store whose own thread adds some of them. */
    void settleUntil(BooleanSupplier condition) {
        await().pollInSameThread()
                .until(
                        () -> {
                            settle();
                            return condition.getAsBoolean();
                        });
    }

    void pass(Duration some) {
        settle();
        time.advance(some);
        settle();
    }

    QueueStats stats(String queue) {
        return client.info(queue).orElseThrow().stats();
    }

    /** Consumes without settling, from a queue that is made if need be. */
    Inbox consume(ConsumerSpec spec) {
        client.create(QueueSpec.named(spec.queue()));
        Inbox inbox = new Inbox();
        inbox.consumer = client.<Payload>consume(spec, Payload.class, inbox.got::add);
        settle();
        return inbox;
    }

    Inbox consume(String queue) {
        return consume(ConsumerSpec.of(queue));
    }

    @Override
    public void close() {
        engine.close();
        monitor.close();
    }

    /** The deliveries of one consumer. */
    static final class Inbox {
        final List<Delivery<Payload>> got = new ArrayList<>();
        Consumer consumer;

        List<String> texts() {
            return got.stream().map(one -> one.payload().text()).toList();
        }

        Delivery<Payload> last() {
            return got.get(got.size() - 1);
        }
    }

    private final class SetClock implements Clock {
        @Override
        public long nanos() {
            return time.nanos();
        }

        @Override
        public long millis() {
            return time.millis() + set;
        }
    }
}
