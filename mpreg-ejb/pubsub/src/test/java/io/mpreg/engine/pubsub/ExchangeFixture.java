package io.mpreg.engine.pubsub;

import io.mpreg.api.Message;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.topic.MessageListener;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.MonitorSettings;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.queue.QueueFixture.Texts;
import io.mpreg.engine.queue.QueueTestSettings;
import io.mpreg.engine.queue.cluster.HeapQueueDisk;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

/** An exchange on virtual time, whose tasks run on demand in an order chosen by the seed. */
public final class ExchangeFixture {

    static final NodeInfo NODE = new NodeInfo("n1", "c1", "test");

    /** The limit of ordinary queues, which persistent names pass. */
    static final int MAX_QUEUES = 2;

    /** The clock that goes on between the starts. */
    private final VirtualTime clock = new VirtualTime();

    // These apply to the next start.
    PubSubSettings settings;
    MemoryBudget memory;
    SimJournal journal;
    private long seed;

    // Each start replaces these.
    VirtualTime time;
    Random random;
    List<Runnable> tasks;
    UnifiedRouter router;
    NodeMonitor monitor;
    public Exchange exchange;
    private Optional<QueueEngine> queues;
    private ClientContext self;

    ExchangeFixture(PubSubSettings settings, long seed) {
        this(settings, seed, MemoryBudget.unlimited());
    }

    ExchangeFixture(PubSubSettings settings, long seed, MemoryBudget memory) {
        this(settings, seed, Optional.empty(), memory, new VirtualTime());
    }

    /** Creates an exchange whose persistent names are queues in a store. */
    ExchangeFixture(PubSubSettings settings, long seed, HeapQueueDisk disk) {
        this(settings, seed, Optional.of(disk.open()), MemoryBudget.unlimited(), new VirtualTime());
    }

    ExchangeFixture(
            PubSubSettings settings,
            long seed,
            Optional<QueueStore> store,
            MemoryBudget memory,
            VirtualTime time) {
        this(settings, seed, store, memory, time, UnaryOperator.identity());
    }

    /** Creates an exchange that reaches the queues of its persistent names through a wrapper. */
    ExchangeFixture(
            PubSubSettings settings,
            long seed,
            Optional<QueueStore> store,
            MemoryBudget memory,
            VirtualTime time,
            UnaryOperator<SubscriptionQueues> wrapper) {
        this.settings = settings;
        this.seed = seed;
        this.memory = memory;
        start(store, time, wrapper);
    }

    private ExchangeFixture(long seed) {
        this.seed = seed << 16;
        memory = MemoryBudget.unlimited();
        journal = new SimJournal(new Platform(clock, clock, Runnable::run, Thread::new));
    }

    /** Prepares an exchange whose persistent names are in a journal; {@link #start()} starts it. */
    static ExchangeFixture onJournal(PubSubSettings settings, long seed) {
        ExchangeFixture fixture = new ExchangeFixture(seed);
        fixture.settings = settings;
        return fixture;
    }

    /** Starts on the journal, without the tasks and timers of an earlier start. */
    ExchangeFixture start() {
        seed += 2;
        start(
                Optional.of(journal.store()),
                new VirtualTime(clock.millis()),
                UnaryOperator.identity());
        return this;
    }

    private void start(
            Optional<QueueStore> store,
            VirtualTime time,
            UnaryOperator<SubscriptionQueues> wrapper) {
        tasks = Collections.synchronizedList(new ArrayList<>());
        router = new UnifiedRouter(NODE);
        this.time = time;
        random = new Random(seed);
        Platform platform = new Platform(time, time, tasks::add, Thread::new);
        UlidSource ulids = new UlidSource(time, new Random(seed + 1));
        monitor = new NodeMonitor(MonitorSettings.defaults(), NODE, platform, ulids);
        queues =
                store.map(
                        kept ->
                                new QueueEngine(
                                        QueueTestSettings.limits(MAX_QUEUES, 1 << 30, 100),
                                        NODE,
                                        platform,
                                        ulids,
                                        router,
                                        monitor,
                                        kept,
                                        memory,
                                        Optional.empty()));
        self =
                new ClientContext(
                        Caller.NODE, new Texts(), new Gate(GateSettings.defaults()), tasks::add);
        exchange =
                new Exchange(
                        settings,
                        NODE,
                        platform,
                        ulids,
                        router,
                        monitor,
                        memory,
                        new ExchangeNeighbours(
                                Optional.empty(),
                                Optional.empty(),
                                queues.map(engine -> engine.subscriptions(self)).map(wrapper),
                                Optional.empty()));
    }

    void restart() {
        close();
        start();
    }

    /** Lets time pass while the node is down. */
    void stayDown(Duration time) {
        clock.advance(time);
    }

    void advance(Duration time) {
        clock.advance(time);
        this.time.advance(time);
        settle();
    }

    /** Publishes without doing the work of the journal. */
    CompletableFuture<PublishReceipt> publish(Publication publication) {
        return client().publishAsync(publication).toCompletableFuture();
    }

    /** Stops the exchange and its queues in order. */
    void close() {
        exchange.close();
        queues.ifPresent(QueueEngine::close);
    }

    SubscriptionQueues subscriptionQueues() {
        return queues.orElseThrow().subscriptions(self);
    }

    QueueClient queueClient() {
        return queues.orElseThrow().client(context(tasks::add));
    }

    /** Returns the names of the queues. */
    List<String> queueNames() {
        return List.copyOf(queues.orElseThrow().gauges().keySet());
    }

    public ExchangeFixture() {
        this(PubSubSettings.defaults(), 1);
    }

    public TopicClient client() {
        return client(tasks::add);
    }

    TopicClient client(Executor callbacks) {
        return exchange.client(context(callbacks));
    }

    static ClientContext context(Executor callbacks) {
        return new ClientContext(
                Caller.local("test"), new Texts(), new Gate(GateSettings.defaults()), callbacks);
    }

    /** Runs one of the tasks that are due, if there is one. */
    boolean step() {
        if (tasks.isEmpty()) {
            return false;
        }
        tasks.remove(random.nextInt(tasks.size())).run();
        return true;
    }

    public void settle() {
        do {
            while (!tasks.isEmpty()) {
                step();
            }
            if (journal != null) {
                journal.work();
            }
        } while (!tasks.isEmpty());
    }

    /** A listener that records its messages. */
    static final class Inbox implements MessageListener<String> {
        final List<Message<String>> messages = new ArrayList<>();

        @Override
        public void onMessage(Message<String> message) {
            messages.add(message);
        }

        List<String> bodies() {
            return messages.stream().map(Message::body).map(Objects::requireNonNull).toList();
        }

        Subscription on(TopicClient client, SubscriptionSpec spec) {
            return client.subscribe(spec, String.class, this);
        }
    }
}
