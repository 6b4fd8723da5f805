package io.mpreg.engine.queue;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.QueueClient;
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
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import io.mpreg.wire.json.Json;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executor;

/** One node's queues on virtual time. The seed decides the order of their tasks. */
final class QueueFixture {

    static final NodeInfo NODE = new NodeInfo("n1", "c1", "test");

    final VirtualTime time = new VirtualTime();
    final Random random;
    final List<Runnable> tasks = new ArrayList<>();
    final UnifiedRouter router = new UnifiedRouter(NODE);
    final Platform platform = new Platform(time, time, tasks::add, Thread::new);
    final UlidSource ulids;
    final NodeMonitor monitor;
    final QueueEngineSettings settings;
    MemoryBudget budget = MemoryBudget.unlimited();
    QueueEngine engine;
    QueueClient client;
    private QueueStore store;
    private final List<Throwable> listenerFailures = new ArrayList<>();

    QueueFixture(QueueEngineSettings settings, long seed, QueueStore store) {
        this.settings = settings;
        random = new Random(seed);
        ulids = new UlidSource(time, new Random(seed + 1));
        monitor = new NodeMonitor(MonitorSettings.defaults(), NODE, platform, ulids);
        start(store);
    }

    QueueFixture() {
        this(QueueEngineSettings.defaults());
    }

    QueueFixture(QueueEngineSettings settings) {
        this(settings, 1, new MemoryStore());
    }

    /** Starts an engine on a store. */
    void start(QueueStore store) {
        this.store = store;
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
        return engine.client(
                new ClientContext(
                        Caller.local("test"),
                        new Texts(),
                        new Gate(GateSettings.defaults()),
                        callbacks));
    }

    MessageAdministration messages() {
        return engine.administration(
                        new ClientContext(
                                Caller.local("test"),
                                new Texts(),
                                new Gate(GateSettings.defaults()),
                                tasks::add))
                .messages();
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
        return (MemoryStore) store;
    }

    QueueStats stats(String queue) {
        return client.info(queue).orElseThrow().stats();
    }

    /** Runs one of the tasks that are due, if there is one. */
    boolean step() {
        if (tasks.isEmpty()) {
            return false;
        }
        tasks.remove(random.nextInt(tasks.size())).run();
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
    static final class Texts implements ValueCodec {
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
