package io.mpreg.engine.queue;

import static org.awaitility.Awaitility.await;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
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
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.route.UnifiedRouter;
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
public final class QueueNode implements AutoCloseable {

    public static final NodeInfo NODE = new NodeInfo("n", "c", "test");

    public final VirtualTime time = new VirtualTime();
    public final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    public final Platform platform = new Platform(new SetClock(), time, tasks::add, Thread::new);
    public final NodeMonitor monitor;
    private final UlidSource ulids = new UlidSource(platform.clock(), new Random(1));
    private final QueueEngineSettings settings;
    private final MemoryBudget memory;
    private long set;
    public QueueEngine engine;
    public QueueClient client;

    public QueueNode() {
        this(QueueEngineSettings.defaults());
    }

    public QueueNode(QueueEngineSettings settings) {
        this(settings, MemoryBudget.unlimited());
    }

    public QueueNode(QueueEngineSettings settings, MemoryBudget memory) {
        this.settings = settings;
        this.memory = memory;
        this.monitor = new NodeMonitor(MonitorSettings.defaults(), NODE, platform, ulids);
        start(new MemoryStore());
    }

    /** Starts an engine on a store. */
    public void start(QueueStore store) {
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
    public QueueClient client() {
        return engine.client(
                new ClientContext(
                        Caller.local("test"),
                        Codecs.plain(),
                        new Gate(GateSettings.defaults()),
                        tasks::add));
    }

    /** Sets the clock of the machine. */
    public void setClock(Duration forward) {
        set += forward.toMillis();
    }

    /** Runs all tasks. */
    public void settle() {
        Runnable task;
        while ((task = tasks.poll()) != null) {
            task.run();
        }
    }

    /** Runs tasks until a condition holds, for a store whose own thread adds some of them. */
    public void settleUntil(BooleanSupplier condition) {
        await().pollInSameThread()
                .until(
                        () -> {
                            settle();
                            return condition.getAsBoolean();
                        });
    }

    public void pass(Duration some) {
        settle();
        time.advance(some);
        settle();
    }

    public QueueStats stats(String queue) {
        return client.info(queue).orElseThrow().stats();
    }

    /** Consumes without settling, from a queue that is made if need be. */
    public Inbox consume(ConsumerSpec spec) {
        client.create(QueueSpec.named(spec.queue()));
        Inbox inbox = new Inbox();
        inbox.consumer = client.<Payload>consume(spec, Payload.class, inbox.got::add);
        settle();
        return inbox;
    }

    public Inbox consume(String queue) {
        return consume(ConsumerSpec.of(queue));
    }

    @Override
    public void close() {
        engine.close();
        monitor.close();
    }

    /** The deliveries of one consumer. */
    public static final class Inbox {
        public final List<Delivery<Payload>> got = new ArrayList<>();
        public Consumer consumer;

        public List<String> texts() {
            return got.stream().map(one -> one.payload().text()).toList();
        }

        public Delivery<Payload> last() {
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
