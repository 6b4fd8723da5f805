package io.mpreg.engine.queue;

import io.mpreg.api.replica.ReplicaClient;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.consensus.ConsensusGroups;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.replica.LocalReplicas;
import io.mpreg.engine.queue.replica.ReplicatedQueues;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The replicas of queues as a part of the node, from its start to its stop.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class QueueReplicas implements AutoCloseable {
    /** Empty on a node that is alone. */
    private volatile Optional<ReplicatedQueues> queues = Optional.empty();

    /**
     * Restores the replicas on a disk, before the node joins its cluster.
     *
     * @param disk closed with the replicas
     */
    public void start(
            QueueEngine engine,
            Cluster cluster,
            ReplicaDisk disk,
            BiConsumer<String, Supplier<? extends Number>> metrics) {
        engine.replicateWith(
                shared -> {
                    queues = Optional.of(new ReplicatedQueues(shared, cluster, disk));
                    return queues.orElseThrow();
                });
        ConsensusGroups groups = queues.orElseThrow().groups();
        groups.metrics(metrics);
        groups.start();
    }

    public ReplicaClient client(Permissions permissions) {
        return new LocalReplicas(queues, permissions);
    }

    /** Hands over this node's leaderships. Its replicas follow until they are closed. */
    public void leave() {
        queues.ifPresent(all -> all.groups().leave());
    }

    /** Undoes {@link #leave}. */
    public void stay() {
        queues.ifPresent(all -> all.groups().stay());
    }

    @Override
    public void close() {
        queues.ifPresent(all -> all.groups().close());
    }
}
