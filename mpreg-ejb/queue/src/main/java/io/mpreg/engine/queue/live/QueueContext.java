package io.mpreg.engine.queue.live;

import io.mpreg.api.NodeInfo;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.queue.capacity.BoundedCounter;
import io.mpreg.engine.queue.capacity.QueueMemory;
import io.mpreg.engine.queue.spi.DroppedMessage;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.queue.state.SuspectTurns;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.topic.QueueKind;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The services and limits that all queues of a node share.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class QueueContext {

    static final long NANOS_PER_MILLI = 1_000_000;

    /** Read-ahead may use a quarter of the cache size, in addition to the cache. */
    private static final int AHEAD_PART = 4;

    private static final long MIN_READ_AHEAD_BYTES = 256 << 10;

    public final QueueEngineSettings settings;
    final NodeInfo node;
    public final Platform platform;
    public final Scheduler workers;
    public final UlidSource ulids;
    public final Router router;
    public final QueueStore store;
    public final RandomGenerator random;
    public final QueueEvents events;
    public final ConfirmedBatches batches;
    public final RecentMoves moves;

    public final MemoryBudget memory;

    public final MemoryAccount account;

    final QueueMemory contentMemory;
    final SuspectTurns suspects;

    /** The limit of a journal, which is the same for the replicas. */
    final LongSupplier journalBytes;

    /** The bytes that were read ahead and are not delivered yet. */
    public final BoundedCounter readAhead;

    final BlockWriters blockWriters;

    /** The messages that full queues have taken. */
    public final LongAdder beyondLimits;

    /** The sends that queues have forgotten although their source may repeat them. */
    public final LongAdder displacedSends;

    /**
     * True once the node stops. A listener that throws from then on may have been refused by it.
     */
    public final AtomicBoolean stopping;

    private final List<Consumer<String>> watchers;

    /** The queues that register their own bindings. */
    private final Predicate<String> routing;

    private final List<Consumer<LiveQueue>> takeOverWatchers;
    private final List<BiConsumer<String, DroppedMessage>> dropWatchers;
    private final List<BiConsumer<String, String>> expiryWatchers;

    /**
     * Creates the context of the node's own store.
     *
     * @param clustered true if a cluster routes the bindings, except those of the node's own queues
     */
    public QueueContext(
            QueueEngineSettings settings,
            NodeInfo node,
            Platform platform,
            UlidSource ulids,
            Router router,
            Monitor monitor,
            QueueStore store,
            MemoryBudget memory,
            boolean clustered) {
        this.settings = settings;
        this.node = node;
        this.platform = platform;
        this.ulids = ulids;
        this.router = router;
        this.store = store;
        this.random = new Random(ulids.next().low());
        this.routing = name -> !clustered || QueueKind.of(name).isReserved();
        this.events = new QueueEvents(this, monitor);
        this.memory = memory;
        this.batches = new ConfirmedBatches();
        this.moves = new RecentMoves();
        this.suspects = new SuspectTurns();
        this.journalBytes = store::maxBytes;
        this.stopping = new AtomicBoolean();
        this.beyondLimits = new LongAdder();
        this.displacedSends = new LongAdder();
        this.workers = new Scheduler(platform.workers(), platform, stopping::get);
        this.watchers = new CopyOnWriteArrayList<>();
        this.takeOverWatchers = new CopyOnWriteArrayList<>();
        this.dropWatchers = new CopyOnWriteArrayList<>();
        this.expiryWatchers = new CopyOnWriteArrayList<>();
        this.account = memory.account("queues");
        this.contentMemory = new QueueMemory(account, settings.cacheBytes());
        this.blockWriters = new BlockWriters();
        this.readAhead =
                new BoundedCounter(
                        Math.max(MIN_READ_AHEAD_BYTES, settings.cacheBytes() / AHEAD_PART));
    }

    /**
     * Creates the context of the queues in another store, which share all else with the node's own.
     */
    public QueueContext(QueueContext own, QueueStore store) {
        this.store = store;
        this.settings = own.settings;
        this.node = own.node;
        this.platform = own.platform;
        this.workers = own.workers;
        this.ulids = own.ulids;
        this.router = own.router;
        this.random = own.random;
        this.events = own.events;
        this.batches = own.batches;
        this.moves = own.moves;
        this.suspects = own.suspects;
        this.journalBytes = own.journalBytes;
        this.stopping = own.stopping;
        this.beyondLimits = own.beyondLimits;
        this.displacedSends = own.displacedSends;
        this.memory = own.memory;
        this.account = own.account;
        this.contentMemory = own.contentMemory;
        this.readAhead = own.readAhead;
        this.blockWriters = own.blockWriters;
        this.watchers = own.watchers;
        this.routing = name -> false;
        this.takeOverWatchers = own.takeOverWatchers;
        this.dropWatchers = own.dropWatchers;
        this.expiryWatchers = own.expiryWatchers;
    }

    /** Returns the monotonic time in milliseconds. */
    public long now() {
        return platform.clock().nanos() / NANOS_PER_MILLI;
    }

    /** Returns the wall-clock time in milliseconds since 1970, for users and the store. */
    public long millis() {
        return platform.clock().millis();
    }

    boolean routes(String queue) {
        return routing.test(queue);
    }

    /** Adds a listener for the names of queues that are created, changed or closed. */
    public void watchDefinitions(Consumer<String> watcher) {
        watchers.add(watcher);
    }

    /** Adds a listener for the queues that this node takes over, before they get their messages. */
    public void watchTakeOvers(Consumer<LiveQueue> watcher) {
        takeOverWatchers.add(watcher);
    }

    /** Reports a queue that may have had consumers at another owner, or in an earlier life. */
    public void tookOver(LiveQueue queue) {
        queue.run(QueueState::tookOver);
        takeOverWatchers.forEach(watcher -> watcher.accept(queue));
    }

    /** Adds a listener for the queue and name of each group that expires. It must not block. */
    public void watchExpiries(BiConsumer<String, String> watcher) {
        expiryWatchers.add(watcher);
    }

    void groupExpired(String queue, String group) {
        expiryWatchers.forEach(watcher -> watcher.accept(queue, group));
    }

    public void definitionChanged(String queue) {
        watchers.forEach(watcher -> watcher.accept(queue));
    }

    /** Adds a listener for the messages that subscription queues give up. */
    public void watchDrops(BiConsumer<String, DroppedMessage> watcher) {
        dropWatchers.add(watcher);
    }

    void dropped(String queue, DroppedMessage message) {
        dropWatchers.forEach(watcher -> watcher.accept(queue, message));
    }
}
