package io.mpreg.engine.system;

import io.mpreg.api.MpregSystem;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.consensus.JournalDisk;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.journal.spi.JournalState;
import io.mpreg.engine.journal.spi.JournalStatus;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.store.JournalStore;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** The queues of a node, with their store and the replicas that the node holds. */
public record QueueSystem(QueueEngine engine, QueueStore store, ReplicaDisk replicaDisk)
        implements AutoCloseable {

    /**
     * Opens the queues; they and their messages are recovered when this returns.
     *
     * @throws io.mpreg.api.MpregStorageException if their data cannot be read or are in use
     */
    public static QueueSystem open(NodeServices node, RouterSystem routing) {
        return OpenParts.allOrNone(parts -> open(node, routing, parts));
    }

    private static QueueSystem open(NodeServices node, RouterSystem routing, OpenParts parts) {
        NodeMonitor monitor = node.monitor();
        QueueStore store =
                parts.add(node.stores().map(NodeStores::queues).orElseGet(() -> journal(node)));
        ReplicaDisk disk = node.stores().flatMap(NodeStores::replicas).orElseGet(() -> disk(node));
        QueueEngine engine =
                parts.add(
                        new QueueEngine(
                                node.settings().queue(),
                                node.info(),
                                node.platform(),
                                node.ulids(),
                                routing.router(),
                                monitor,
                                store,
                                node.memory(),
                                node.cluster().map(cluster -> membership(node, cluster, disk))));
        node.gate().findQueuePatternsBy(engine::patternsOf);
        monitor.gauge("queue.leftOut", engine::leftOut);
        monitor.gauge("queue.beyondLimits", engine::beyondLimits);
        monitor.gauge("queue.displacedSends", engine::displacedSends);
        monitor.activities().add(MpregSystem.QUEUE, engine::activities);
        if (store instanceof JournalStore journal) {
            registerGauges(monitor, journal);
            node.sharedRegistry()
                    .ifPresent(
                            registry ->
                                    registry.stampAlso(
                                            journal::sequence, journal.sequenceAtOpen()));
        }
        return new QueueSystem(engine, store, disk);
    }

    private static QueueEngine.Membership membership(
            NodeServices node, Cluster cluster, ReplicaDisk disk) {
        return new QueueEngine.Membership(
                cluster,
                node.sharedRegistry().orElseThrow(),
                disk,
                node.gate(),
                node.monitor()::gauge);
    }

    private static QueueStore journal(NodeServices node) {
        NodeSettings settings = node.settings();
        return new JournalStore(
                settings.data().resolve("queues"),
                settings.data().resolve("streams"),
                settings.journal(),
                node.platform(),
                node.ulids());
    }

    private static ReplicaDisk disk(NodeServices node) {
        NodeSettings settings = node.settings();
        return new JournalDisk(
                settings.data().resolve("replicas"), settings.journal(), node.platform());
    }

    private static void registerGauges(NodeMonitor monitor, JournalStore store) {
        gauge(monitor, store, "segments", JournalStatus::segments);
        gauge(monitor, store, "bytes", JournalStatus::bytes);
        gauge(monitor, store, "liveBytes", JournalStatus::liveBytes);
        gauge(monitor, store, "liveRecords", JournalStatus::liveRecords);
        gauge(monitor, store, "pendingBytes", JournalStatus::pendingBytes);
        gauge(monitor, store, "pendingRecords", JournalStatus::pendingRecords);
        gauge(monitor, store, "appended", JournalStatus::appended);
        gauge(monitor, store, "forces", JournalStatus::forces);
        gauge(monitor, store, "waits", JournalStatus::waits);
        gauge(monitor, store, "refused", JournalStatus::refused);
        monitor.gauge("journal.refusedByStreams", store::refusedByStreams);
    }

    private static void gauge(
            NodeMonitor monitor,
            JournalStore store,
            String name,
            ToLongFunction<JournalStatus> number) {
        monitor.gauge("journal." + name, () -> store.status().map(number::applyAsLong).orElse(0L));
    }

    /** Returns the status of the queues' journal; empty if they have none. */
    public Optional<JournalStatus> storage() {
        return store instanceof JournalStore journal ? journal.status() : Optional.empty();
    }

    /** Returns the status of the replicas' journal, as full while their streams have no space. */
    public Optional<JournalStatus> replicaStorage() {
        return replicaDisk.status().map(this::withStreams);
    }

    private JournalStatus withStreams(JournalStatus journal) {
        return engine.replicas()
                .lackOfSpace()
                .filter(any -> journal.state() == JournalState.OK)
                .map(why -> journal.with(JournalState.FULL, why))
                .orElse(journal);
    }

    @Override
    public void close() {
        OpenParts.closeAll(engine, store);
    }
}
