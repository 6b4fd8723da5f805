package io.mpreg.engine.federation.core;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.spi.FederatedNode;
import io.mpreg.engine.federation.spi.FederationSettings;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.wire.bin.BinaryException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The settings and services of one node's federation.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class FederationHost {

    private static final int TASKS_PER_TURN = 1024;

    public final FederationSettings settings;
    public final FederatedNode node;

    /** The id of this cluster. */
    public final String self;

    public final Clock clock;
    public final MemoryAccount memory;
    public final FederationEvents events;

    /** The loop of links and routes. Its tasks never wait. */
    public final SerialLoop linkLoop;

    /**
     * The loop of link queues, guaranteed arrivals and summaries. Its tasks may wait for a store.
     */
    public final SerialLoop storeLoop;

    /** The loop whose tasks wait for other nodes, to create or read replicated queues. */
    public final SerialLoop replicaLoop;

    private volatile @Nullable Executor threads;
    private volatile boolean stopping;

    public FederationHost(
            FederationSettings settings, FederatedNode node, BooleanSupplier forwardingWatched) {
        this.settings = settings;
        this.node = node;
        self = node.info().cluster();
        clock = node.platform().clock();
        memory = node.memory().account("federation");
        events = new FederationEvents(node, forwardingWatched);
        linkLoop =
                loop(
                        node.cluster()
                                .<Executor>map(Cluster::workers)
                                .orElse(node.platform().workers()));
        storeLoop = newLoop();
        replicaLoop = newLoop();
    }

    /** Returns a further loop whose tasks may wait. */
    public SerialLoop newLoop() {
        return loop(node.platform().workers());
    }

    private SerialLoop loop(Executor usual) {
        return new Scheduler(
                        task -> Objects.requireNonNullElse(threads, usual).execute(task),
                        node.platform(),
                        () -> stopping)
                .loop(TASKS_PER_TURN);
    }

    /** Moves the loops to other threads. */
    public void runOn(Executor other) {
        threads = other;
    }

    /** Lets the loops do their last tasks on the calling thread if their own have ended. */
    public void stopping() {
        stopping = true;
    }

    /** Returns the time that another cluster has to answer. */
    public Duration timeout() {
        return node.routing().federationTimeout();
    }

    /** Returns whether a time has passed since a reading of the monotonic clock. */
    public boolean elapsed(long since, Duration time) {
        return clock.nanos() - since >= time.toNanos();
    }

    /** Returns a random number of 38 bits, shifted so that it can be counted up. */
    public long newSeries() {
        return ((node.ulids().next().low() * 0x9E3779B97F4A7C15L) >>> 26) << 24;
    }

    /** Returns a queue client of the node itself. */
    public QueueClient ownQueues(Executor callbacks) {
        return node.queues().apply(ownContext(callbacks));
    }

    /** Returns the context of the node itself. */
    public ClientContext ownContext(Executor callbacks) {
        return new ClientContext(
                Caller.NODE, Codecs.plain(), node.gate().withoutPayloadLimit(), callbacks);
    }

    /** Returns whether this node misses no definition of its cluster. */
    public boolean isCurrent() {
        return node.cluster().map(cluster -> cluster.standing().isCurrent()).orElse(true);
    }

    /** Returns whether a majority of this cluster may have another gateway. */
    public boolean mayBeOutvoted() {
        return node.cluster().filter(cluster -> cluster.standing().mayBeOutvoted()).isPresent();
    }

    /**
     * Returns the settings of a durable queue of federation, whose deliveries never time out. With
     * one replica it belongs to this node alone.
     */
    public static QueueSpec queue(String name, int depth, int replicas) {
        return QueueSpec.builder(name)
                .singleActive(replicas > 1)
                .maxDepth(depth)
                .maxRetries(Short.MAX_VALUE - 1)
                .ackTimeout(Duration.ofDays(3650))
                .backoff(Duration.ZERO)
                .delay(Duration.ZERO)
                .timeToLive(Duration.ZERO)
                .dedupe(Dedupe.OFF)
                .deadLetter(true)
                .durability(Durability.DISK)
                .replicas(replicas)
                .build();
    }

    /** Returns any failure as a typed error. */
    public static MpregException typed(Throwable failure) {
        Throwable cause = Futures.unwrap(failure);
        return cause instanceof MpregException known
                ? known
                : MpregException.of(
                        cause instanceof BinaryException ? ErrorCode.PROTOCOL : ErrorCode.INTERNAL,
                        String.valueOf(cause.getMessage()),
                        Map.of(),
                        cause);
    }

    /** Returns an envelope without a message, whose answer comes back to this node. */
    public Envelope signal(Envelope.Type type, String cluster, long number, byte[] body) {
        return Envelope.signal(type, self, cluster, reference(number), body);
    }

    /** Returns a reference to something that this node has numbered. */
    public Envelope.Reference reference(long number) {
        return new Envelope.Reference(node.info().node(), number, 0);
    }
}
