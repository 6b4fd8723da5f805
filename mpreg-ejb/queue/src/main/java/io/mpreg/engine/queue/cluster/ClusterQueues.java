package io.mpreg.engine.queue.cluster;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.engine.cluster.spi.DefinitionGate;
import io.mpreg.engine.cluster.spi.Freshness;
import io.mpreg.engine.queue.cluster.consume.RoamingConsumers;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueCreation;
import io.mpreg.engine.queue.cluster.directory.QueueDirectory;
import io.mpreg.engine.queue.cluster.directory.QueueKeeper;
import io.mpreg.engine.queue.cluster.directory.QueueLoads;
import io.mpreg.engine.queue.cluster.move.QueueMoves;
import io.mpreg.engine.queue.cluster.send.ForwardedSends;
import java.lang.System.Logger;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The parts that make a node's queues those of its cluster, and their periodic work.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ClusterQueues implements AutoCloseable {
    private static final Logger LOG = System.getLogger(ClusterQueues.class.getName());

    /** Messages that wait until the node is current may use an eighth of the node's memory. */
    private static final int MEMORY_PART = 8;

    public final OwnerContext context;
    public final QueueDirectory directory;
    public final QueueCreation creation;
    public final QueueLoads loads;
    public final ForwardedSends sends;
    public final RoamingConsumers consumers;
    public final OwnerRequests requests;
    public final ClusterHolds holds;
    public final DefinitionGate gate;
    public final AbsentOwners absentOwners;
    private final AutoReplicas autoReplicas;
    public final ConfiguredBindings bindings;
    private final QueueKeeper keeper;
    public final QueueMoves moves;
    private volatile boolean handedOver;
    private volatile boolean closed;

    /**
     * Registers the handlers; the cluster must not have started.
     *
     * @param declare makes a binding of the node's configuration
     */
    public ClusterQueues(OwnerContext context, Consumer<QueueBinding> declare) {
        this.context = context;
        directory = new QueueDirectory(context);
        creation = new QueueCreation(context, directory);
        loads = new QueueLoads(context.cluster());
        sends = new ForwardedSends(context, directory, creation, loads);
        consumers = new RoamingConsumers(context, directory);
        requests = new OwnerRequests(context, directory);
        holds = new ClusterHolds(context, directory, requests);
        keeper = new QueueKeeper(context, directory);
        autoReplicas = new AutoReplicas(context, directory.hosts());
        absentOwners = new AbsentOwners(context, directory.hosts());
        moves = new QueueMoves(context, directory, keeper);
        directory.watch(
                name -> Optional.ofNullable(directory.served(name)).ifPresent(loads::announceOne));
        directory.start();
        keeper.start();
        bindings = new ConfiguredBindings(context, declare);
        Freshness freshness = bindings.isDone() ? context.cluster().standing() : bindings;
        gate = new DefinitionGate(freshness, context.shared().memory.limit() / MEMORY_PART);
        scheduleRound();
    }

    /** Reports each metric with its name. */
    public void metrics(BiConsumer<String, Supplier<? extends Number>> registry) {
        sends.metrics(registry, gate::refused);
        moves.metrics(registry);
        registry.accept("queue.cluster.dropped", consumers::dropped);
        registry.accept("queue.cluster.unanswered", consumers::unanswered);
        registry.accept(
                "queue.cluster.away",
                () ->
                        directory.ownerless().stream()
                                .filter(name -> !context.host().replication().exists(name))
                                .count());
    }

    /**
     * Gives this node's queues to the other members, once, and waits a moment for its open sends.
     */
    public synchronized void handOver() {
        if (!handedOver) {
            handedOver = true;
            moves.handOver();
            sends.drain();
        }
    }

    /**
     * Drops the stored definitions of other nodes' queues once this node is current. Those nodes
     * bring the definitions, so no registry may begin without them.
     */
    public void dropWhenCurrent(List<Integer> foreign) {
        if (!foreign.isEmpty()) {
            Queue<Integer> left = new ConcurrentLinkedQueue<>(foreign);
            context.registry().expectAllNodes();
            context.registry().onCurrent(() -> context.workers().execute(() -> drop(left)));
        }
    }

    private void drop(Queue<Integer> left) {
        try {
            Integer number;
            while (!context.registry().isFresh() && (number = left.poll()) != null) {
                context.shared().store.drop(number, new long[0]);
            }
        } catch (MpregException e) {
            LOG.log(
                    Logger.Level.DEBUG,
                    "the definitions of other nodes' queues stay until the next start",
                    e);
        }
    }

    /** Takes the queues of other members again. */
    public void stay() {
        handedOver = false;
        directory.hosts().leaving(false);
    }

    /** Ends this node's consumers, hands its queues over, and ends its open sends. */
    @Override
    public void close() {
        if (!closed) {
            closed = true;
            bindings.close();
            consumers.close();
            handOver();
            sends.close();
            keeper.close();
        }
    }

    private void scheduleRound() {
        context.workers().after(context.cluster().settings().gossipInterval(), this::round);
    }

    private void round() {
        if (closed) {
            return;
        }
        try {
            directory.oldFolder().review();
            loads.announce(context.host().all());
            consumers.tidy();
            moves.tidy();
            sends.tidy();
            keeper.retry();
            bindings.retry();
            absentOwners.replaceOverdue();
            autoReplicas.review();
        } catch (MpregException e) {
            LOG.log(Logger.Level.DEBUG, "the upkeep of the cluster's queues is put off", e);
        } finally {
            scheduleRound();
        }
    }
}
