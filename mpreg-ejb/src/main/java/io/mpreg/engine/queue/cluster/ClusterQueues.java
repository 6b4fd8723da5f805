package io.mpreg.engine.queue.cluster;

import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.JoinGate;
import io.mpreg.engine.log.LogText;
import io.mpreg.engine.queue.cluster.consume.RoamingConsumers;
import io.mpreg.engine.queue.cluster.directory.ForwardingAddresses;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueCreation;
import io.mpreg.engine.queue.cluster.directory.QueueDirectory;
import io.mpreg.engine.queue.cluster.directory.QueueHost;
import io.mpreg.engine.queue.cluster.directory.QueueLoads;
import io.mpreg.engine.queue.cluster.move.QueueMoves;
import io.mpreg.engine.queue.cluster.send.ForwardedSends;
import io.mpreg.engine.queue.spi.StoredQueue;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The parts that make a node's queues those of its cluster, and their periodic work.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ClusterQueues {
    private static final Logger LOG = System.getLogger(ClusterQueues.class.getName());

    /** Messages that wait for the join may use an eighth of the node's memory. */
    private static final int MEMORY_PART = 8;

    /** The limit of that wait, if nodes keep joining. */
    private static final Duration JOINING = Duration.ofSeconds(10);

    public final OwnerContext context;
    public final QueueDirectory directory;
    public final QueueCreation creation;
    public final QueueLoads loads;
    public final ForwardedSends sends;
    public final RoamingConsumers consumers;
    public final OwnerRequests requests;
    public final JoinGate joining;
    private final QueueMoves moves;
    private volatile boolean handedOver;
    private volatile boolean closed;

    /** Registers the handlers; the cluster must not have started. */
    public ClusterQueues(OwnerContext context, OwnerRequests.Handler operations) {
        this.context = context;
        directory = new QueueDirectory(context);
        creation = new QueueCreation(context, directory);
        loads = new QueueLoads(context.cluster());
        sends = new ForwardedSends(context, directory, creation, loads);
        consumers = new RoamingConsumers(context, directory);
        requests = new OwnerRequests(context, directory, operations);
        moves = new QueueMoves(context, directory);
        directory.watch(
                name -> Optional.ofNullable(directory.served(name)).ifPresent(loads::announceOne));
        directory.start();
        joining = new JoinGate(context.shared().memory.limit() / MEMORY_PART);
        var unused = context.until(directory.hosts()::isSettled, JOINING).thenRun(joining::open);
        scheduleRound();
    }

    /** Reports each metric with its name. */
    public void metrics(BiConsumer<String, Supplier<? extends Number>> registry) {
        sends.metrics(registry, joining::refused);
        moves.metrics(registry);
        registry.accept("queue.cluster.dropped", consumers::dropped);
        registry.accept("queue.cluster.unanswered", consumers::unanswered);
        registry.accept("queue.cluster.away", () -> directory.awayFor(Duration.ZERO).size());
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

    /** Takes the queues of other members again. */
    public void stay() {
        handedOver = false;
        directory.hosts().leaving(false);
    }

    /** Ends this node's consumers, hands its queues over, and ends its open sends. */
    public void close() {
        if (!closed) {
            closed = true;
            consumers.close();
            handOver();
            sends.close();
        }
    }

    private void scheduleRound() {
        context.schedule(context.cluster().settings().gossipInterval(), this::round);
    }

    private void round() {
        if (closed) {
            return;
        }
        try {
            QueueHost host = context.host();
            loads.announce(
                    Stream.concat(host.allOwn().stream(), host.replication().all().stream()));
            consumers.tidy();
            moves.tidy();
            sends.tidy();
            if (!directory.hosts().isLeaving() && directory.hosts().isSettled()) {
                replaceLostOwners();
                new ForwardingAddresses(host, directory).update();
            }
        } catch (MpregException e) {
            LOG.log(Logger.Level.DEBUG, "the upkeep of the cluster's queues is put off", e);
        } finally {
            scheduleRound();
        }
    }

    private void replaceLostOwners() {
        Duration patience = context.shared().settings.replication().replaceAfter();
        if (patience.isZero() || !context.isSelf(directory.hosts().arbiter())) {
            return;
        }
        for (StoredQueue queue : directory.awayFor(patience)) {
            String node = directory.locate(queue.name()).node();
            context.host()
                    .adopt(
                            queue.placed(
                                    0,
                                    Math.max(queue.created() + 1, context.shared().millis()),
                                    ""));
            LOG.log(
                    Logger.Level.WARNING,
                    "queue ''{0}'' starts empty on this node, because node ''{1}'' is still away (mpreg.queue.replace-after); the two are merged if it returns",
                    queue.name(),
                    LogText.of(node));
        }
    }
}
