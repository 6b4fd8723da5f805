package io.mpreg.engine.queue;

import static org.awaitility.Awaitility.await;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.DeliveryListener;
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
import io.mpreg.engine.queue.state.QueueValidator;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import io.mpreg.wire.json.Json;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/** One node's queues on virtual time. Tasks run on demand, in order or as a seed decides. */
public class QueueFixture implements AutoCloseable {

    static final NodeInfo NODE = new NodeInfo("n1", "c1", "test");

    public final VirtualTime time = new VirtualTime();
    final Random random;
    final List<Runnable> tasks = Collections.synchronizedList(new ArrayList<>());
    final UnifiedRouter router = new UnifiedRouter(NODE);
    public final Platform platform = new Platform(new SetClock(), time, tasks::add, Thread::new);
    final UlidSource ulids;
    final NodeMonitor monitor;
    final QueueEngineSettings settings;
    MemoryBudget budget;
    public QueueEngine engine;
    public QueueClient client;
    private final boolean inOrder;
    private final ValueCodec codec;
    private long clockError;
    private QueueStore current;
    private final List<Throwable> listenerFailures = new ArrayList<>();

    private QueueFixture(
            QueueEngineSettings settings,
            long seed,
            QueueStore store,
            MemoryBudget budget,
            boolean inOrder) {
        this.settings = settings;
        this.budget = budget;
        this.inOrder = inOrder;
        codec = inOrder ? Codecs.plain() : new Texts();
        random = new Random(seed);
        ulids = new UlidSource(platform.clock(), new Random(seed + 1));
        monitor = new NodeMonitor(MonitorSettings.defaults(), NODE, platform, ulids);
        start(store);
    }

    QueueFixture(QueueEngineSettings settings, long seed, QueueStore store) {
        this(settings, seed, store, MemoryBudget.unlimited(), false);
    }

    QueueFixture() {
        this(QueueEngineSettings.defaults());
    }

    QueueFixture(QueueEngineSettings settings) {
        this(settings, 1, new MemoryStore());
    }

    public static QueueFixture inOrder() {
        return inOrder(QueueEngineSettings.defaults());
    }

    public static QueueFixture inOrder(QueueEngineSettings settings) {
        return inOrder(settings, MemoryBudget.unlimited());
    }

    /**
     * Creates queues whose tasks run first in, first out, and whose clients have the plain codec.
     */
    public static QueueFixture inOrder(QueueEngineSettings settings, MemoryBudget budget) {
        return new QueueFixture(settings, 0, new MemoryStore(), budget, true);
    }

    /** Starts an engine on a store. */
    public final void start(QueueStore store) {
        current = store;
        engine =
                new QueueEngine(
                        settings,
                        NODE,
                        platform,
                        ulids,
                        router,
                        monitor,
                        store,
                        budget,
                        Optional.empty());
        client = client(tasks::add);
    }

    QueueClient client(Executor callbacks) {
        return engine.client(context(callbacks));
    }

    /** Returns a client of the edition 0.5. */
    QueueClient newestClient() {
        return engine.client(
                new ClientContext(
                        Caller.local("test"),
                        Codecs.inEdition(new ApplicationCodec.Unbound(codec), Edition.of("0.5")),
                        new Gate(GateSettings.defaults()),
                        tasks::add));
    }

    private ClientContext context(Executor callbacks) {
        return new ClientContext(
                Caller.local("test"), codec, new Gate(GateSettings.defaults()), callbacks);
    }

    MessageAdministration messages() {
        return engine.administration(context(tasks::add)).messages();
    }

    /** Wraps a listener so that its failures fail the test; the queue would only redeliver. */
    <T> DeliveryListener<T> checked(DeliveryListener<T> listener) {
        return delivery -> {
            try {
                listener.onDelivery(delivery);
            } catch (AssertionError | RuntimeException e) {
                listenerFailures.add(e);
            }
        };
    }

    /** Runs the checks of a callback, under the same rule. */
    void check(Runnable checks) {
        try {
            checks.run();
        } catch (AssertionError | RuntimeException e) {
            listenerFailures.add(e);
        }
    }

    /** Fails the test from a callback whose exceptions a future would swallow. */
    void expect(boolean condition, String description) {
        if (!condition) {
            listenerFailures.add(new AssertionError(description));
        }
    }

    private void rethrowFailures() {
        if (!listenerFailures.isEmpty()) {
            throw new AssertionError("a callback failed", listenerFailures.get(0));
        }
    }

    MemoryStore store() {
        return (MemoryStore) current;
    }

    QueueStats stats(String queue) {
        return client.info(queue).orElseThrow().stats();
    }

    /** Runs one of the tasks that are due, if there is one. */
    boolean step() {
        if (tasks.isEmpty()) {
            return false;
        }
        tasks.remove(inOrder ? 0 : random.nextInt(tasks.size())).run();
        rethrowFailures();
        return true;
    }

    void runAll() {
        rethrowFailures();
        while (!tasks.isEmpty()) {
            step();
        }
    }

    /** Runs all tasks and validates every queue. No send may be in flight. */
    void settle() {
        runAll();
        engine.served().all().forEach(QueueValidator::check);
    }

    void pass(Duration time) {
        this.time.advance(time);
        settle();
    }

    void passMillis(long millis) {
        pass(Duration.ofMillis(millis));
    }

    /** Sets the clock of the machine. */
    void setClock(Duration forward) {
        clockError += forward.toMillis();
    }

    /** Runs tasks until a condition holds, for a store whose own thread adds some of them. */
    public void runUntil(BooleanSupplier condition) {
        await().pollInSameThread()
                .until(
                        () -> {
                            runAll();
                            return condition.getAsBoolean();
                        });
    }

    /** Advances the time without validating the queues, so sends may be in flight. */
    public void advance(Duration some) {
        runAll();
        time.advance(some);
        runAll();
    }

    /** Consumes without settling, from a queue that is made if need be. */
    public Deliveries consume(ConsumerSpec spec) {
        client.create(QueueSpec.named(spec.queue()));
        Deliveries inbox = new Deliveries();
        inbox.consumer = client.<Payload>consume(spec, Payload.class, inbox.got::add);
        runAll();
        return inbox;
    }

    public Deliveries consume(String queue) {
        return consume(ConsumerSpec.of(queue));
    }

    @Override
    public void close() {
        engine.close();
        monitor.close();
    }

    /** The deliveries of one consumer. */
    public static final class Deliveries {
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
            return time.millis() + clockError;
        }
    }

    /** Records deliveries and leaves settling to the test. */
    static final class Inbox implements DeliveryListener<String> {
        final List<Delivery<String>> all = new ArrayList<>();
        boolean acks;

        static Inbox acking() {
            Inbox inbox = new Inbox();
            inbox.acks = true;
            return inbox;
        }

        @Override
        public void onDelivery(Delivery<String> delivery) {
            all.add(delivery);
            if (acks) {
                delivery.ack();
            }
        }

        List<String> bodies() {
            return all.stream().map(Delivery::body).toList();
        }

        Delivery<String> last() {
            return all.get(all.size() - 1);
        }

        Consumer on(QueueClient client, ConsumerSpec spec) {
            return client.<String>consume(spec, String.class, this);
        }

        Consumer on(QueueClient client, String queue) {
            return on(client, ConsumerSpec.of(queue));
        }
    }

    /** Strings, numbers and payloads only. */
    public static final class Texts implements ValueCodec {
        @Override
        public Payload encode(Object value) {
            return value instanceof Payload payload ? payload : Payload.json(Json.write(value));
        }

        @Override
        @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // ValueCodec's signature
        public <T> T decode(Payload payload, Type type) {
            if (type == Integer.class) {
                return (T) Integer.valueOf(payload.text());
            }
            return (T) String.valueOf(Json.parse(payload.bytes()));
        }
    }
}
