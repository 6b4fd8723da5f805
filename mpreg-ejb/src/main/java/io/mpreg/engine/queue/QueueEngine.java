package io.mpreg.engine.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.gate.UserLimits;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Activity;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.live.QueueArguments;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.QueueRecovery;
import io.mpreg.engine.queue.live.QueueReplication;
import io.mpreg.engine.queue.spi.BrowsePosition;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueGauges;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.ReplicaSettings;
import io.mpreg.engine.queue.state.ConsumerEnd;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The queues of one node.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * <p><b>Failure.</b> After {@link #close} every request fails with {@link ErrorCode#UNAVAILABLE}.
 */
public final class QueueEngine implements AutoCloseable {

    private final QueueContext shared;
    private final ConcurrentMap<String, LiveQueue> queues = new ConcurrentHashMap<>();
    private final ReentrantLock creationLock = new ReentrantLock();
    private final TopicSender topicSending;
    private final DeferredSends deferred;
    private BiConsumer<String, Boolean> nameWatcher = (name, exists) -> {};
    private volatile QueueReplication replication = QueueReplication.NONE;
    private int numbers;
    private volatile boolean closed;

    /**
     * Recovers the queues from the store.
     *
     * @param store closed with the engine
     * @param memory the budget for the queues' heap use
     * @throws io.mpreg.api.MpregStorageException if the store cannot be read
     */
    public QueueEngine(
            QueueEngineSettings settings,
            NodeInfo node,
            Platform platform,
            UlidSource ulids,
            Router router,
            Monitor monitor,
            QueueStore store,
            MemoryBudget memory) {
        this.shared =
                new QueueContext(
                        settings,
                        node,
                        platform,
                        ulids,
                        router,
                        monitor,
                        store,
                        new Random(seed(ulids)),
                        memory);
        this.topicSending = new TopicSender(this, shared);
        QueueRecovery recovered = new QueueRecovery(shared);
        shared.store.batchCallbacksWith(shared.batches::during);
        shared.store.recover(recovered);
        queues.putAll(recovered.queues());
        shared.account.add(queues.size() * LiveQueue.BYTES);
        numbers = recovered.highestNumber();
        deferred = new DeferredSends(this, shared, topicSending, recovered.notes());
    }

    private static long seed(UlidSource ulids) {
        return ulids.next().low();
    }

    /** Creates a client with its own scope of consumer ids. */
    public QueueClient client(ClientContext context) {
        return new LocalQueues(this, shared, topicSending, context, true);
    }

    /** Adds the replicated queues of a cluster. */
    public void replicateWith(Function<QueueContext, QueueReplication> factory) {
        replication = factory.apply(shared);
    }

    /** Returns the replicated queues. */
    public QueueReplication replication() {
        return replication;
    }

    /**
     * Returns the number of replicas of a new queue. The default applies only to durable queues.
     */
    public int replicas(QueueSpec spec) {
        Durability durability = spec.durability().orElse(shared.settings.queue().durability());
        int replicas =
                ReplicaSettings.check(
                        spec.replicas()
                                .orElseGet(
                                        () ->
                                                durability == Durability.DISK
                                                        ? shared.settings
                                                                .replication()
                                                                .replicas(spec.name())
                                                        : 1));
        if (replicas > 1 && durability != Durability.DISK) {
            throw MpregRequestException.field(
                    "replicas", "a replicated queue needs the durability DISK, not " + durability);
        }
        return replicas;
    }

    /** Creates an operator's access to the queues that this node owns or leads. */
    public QueueAdministration administration(ClientContext context) {
        return new QueueAdministration(
                this, new LocalQueues(this, shared, topicSending, context, false));
    }

    /** Returns the figures of the queues that this node owns or leads, by name. */
    public Map<String, QueueGauges> gauges() {
        Map<String, QueueGauges> all = new TreeMap<>();
        Stream.concat(queues.values().stream(), replication.all().stream())
                .forEach(queue -> all.put(queue.name(), queue.call(QueueState::gauges)));
        return all;
    }

    /** Reports the deliveries at work in the queues that this node serves. */
    public void activities(Consumer<Activity> sink) {
        ActiveDeliveries.report(queues.values(), sink);
        ActiveDeliveries.report(replication.all(), sink);
    }

    /** Returns the sends that wait for a commit. */
    public DeferredSends deferred() {
        return deferred;
    }

    /** Creates a client whose sends never create a queue. */
    public QueueClient existing(ClientContext context) {
        return new LocalQueues(this, shared, topicSending, context, false);
    }

    /**
     * Stops deliveries and sends, waits a bounded time for running listeners, and closes the store.
     * Unacknowledged messages are delivered after the next start.
     */
    @Override
    public void close() {
        creationLock.lock();
        try {
            if (closed) {
                return;
            }
            closed = true;
        } finally {
            creationLock.unlock();
        }
        queues.values().forEach(LiveQueue::close);
        for (LiveQueue queue : queues.values()) {
            for (LocalConsumer consumer : queue.consumers()) {
                consumer.end(ConsumerEnd.STOPPED);
                // Unsettled messages are redelivered after the next start.
                consumer.end(ConsumerEnd.LOST);
            }
        }
        shared.store.close();
    }

    @Nullable LiveQueue find(String name) {
        checkOpen();
        LiveQueue led = replication.find(name);
        return led != null ? led : queues.get(name);
    }

    /** Visits the waiting messages of a queue until {@code each} returns false. */
    public void visit(String queue, Predicate<? super WaitingMessage> each) {
        new QueueInspector(get(queue)).browse(Integer.MAX_VALUE, BrowsePosition.START, each);
    }

    /** Returns a queue, or throws if it does not exist. */
    LiveQueue get(String name) {
        LiveQueue queue = find(name);
        if (queue == null) {
            QueueArguments.check(name);
            throw replication.exists(name)
                    ? MpregException.of(
                            ErrorCode.UNAVAILABLE,
                            "this node does not lead queue '" + name + "' now; try again")
                    : MpregRequestException.notFound("queue", name);
        }
        return queue;
    }

    /** Returns a queue, and creates it first if it is missing and the settings allow that. */
    LiveQueue getOrCreate(String name, Permissions by) {
        LiveQueue queue = find(name);
        if (queue == null && shared.settings.autoCreate()) {
            create(name, shared.settings.queue().withReplicas(replicas(QueueSpec.named(name))), by);
            queue = find(name);
        }
        return queue == null ? get(name) : queue;
    }

    /**
     * Reports the name of each present and new queue with true, and of each deleted one with false.
     */
    public void watchNames(BiConsumer<String, Boolean> watcher) {
        creationLock.lock();
        try {
            nameWatcher = watcher;
            queues.keySet().forEach(name -> watcher.accept(name, true));
        } finally {
            creationLock.unlock();
        }
    }

    List<String> names() {
        checkOpen();
        return queues.keySet().stream().sorted().toList();
    }

    boolean create(QueueSpec spec, @Nullable Permissions by) {
        QueueArguments.check(spec.name());
        return create(
                spec.name(),
                QueueArguments.settings(spec, shared.settings.queue())
                        .withReplicas(by == null && spec.replicas().isEmpty() ? 1 : replicas(spec)),
                by);
    }

    private boolean createReplicated(
            String name, QueueSettings settings, @Nullable Permissions by) {
        if (find(name) != null) {
            return false;
        }
        if (by != null) {
            by.authorizeUnlessDenied(Action.ADMINISTER, name);
            by.limits()
                    .checkShare(
                            UserLimits.Resource.QUEUES,
                            shared.settings.maxQueues(),
                            replication.makers(),
                            maker -> maker);
        }
        return replication.create(name, settings, by == null ? "" : by.caller().owner());
    }

    /* The maker is null if it is the node. */
    private boolean create(String name, QueueSettings settings, @Nullable Permissions by) {
        QueueArguments.check(name);
        if (replication.exists(name)) {
            return false;
        }
        if (settings.replicas() > 1) {
            return createReplicated(name, settings, by);
        }
        creationLock.lock();
        try {
            checkOpen();
            if (queues.containsKey(name)) {
                return false;
            }
            if (queues.size() >= shared.settings.maxQueues()) {
                throw MpregLimitException.of(
                        "this node has "
                                + shared.settings.maxQueues()
                                + " queues, which is the limit (mpreg.queue.max-queues); delete one"
                                + " or raise the limit",
                        shared.settings.maxQueues());
            }
            if (by != null) {
                by.authorizeUnlessDenied(Action.ADMINISTER, name);
                by.limits()
                        .checkShare(
                                UserLimits.Resource.QUEUES,
                                shared.settings.maxQueues(),
                                queues.values(),
                                LiveQueue::owner);
            }
            if (!shared.account.reserve(LiveQueue.BYTES)) {
                throw shared.memory.refusal("queue '" + name + "'");
            }
            LiveQueue queue;
            try {
                queue =
                        LiveQueue.create(
                                shared,
                                numbers + 1,
                                name,
                                settings,
                                by == null ? "" : by.caller().owner());
            } catch (MpregException e) {
                shared.account.release(LiveQueue.BYTES);
                throw e;
            }
            numbers++;
            queues.put(name, queue);
            nameWatcher.accept(name, true);
            return true;
        } finally {
            creationLock.unlock();
        }
    }

    boolean delete(String name) {
        if (replication.delete(name)) {
            return true;
        }
        LiveQueue queue;
        creationLock.lock();
        try {
            checkOpen();
            queue = queues.remove(name);
            if (queue == null) {
                return false;
            }
            nameWatcher.accept(name, false);
            queue.close();
        } finally {
            creationLock.unlock();
        }
        List<LocalConsumer> consumers = queue.consumers();
        consumers.forEach(LocalConsumer::deleted);
        shared.account.release(LiveQueue.BYTES);
        shared.store.drop(queue.number(), queue.call(QueueState::delete));
        return true;
    }

    private void checkOpen() {
        if (closed) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "the node is stopping");
        }
    }
}
