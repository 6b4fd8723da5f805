package io.mpreg.engine.federation.spi;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.query.Timelines;
import io.mpreg.engine.queue.spi.NoteLog;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.route.RouterSettings;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import java.util.Optional;
import java.util.function.Function;

/**
 * The parts of a node that federation works with.
 *
 * @param cluster the other nodes; empty if the node is alone
 * @param queues creates the queue client of a caller
 * @param notes returns the durable log of a subject
 */
public record FederatedNode(
        NodeInfo info,
        Platform platform,
        UlidSource ulids,
        Gate gate,
        MemoryBudget memory,
        NodeMonitor monitor,
        Timelines timelines,
        UnifiedRouter router,
        RouterSettings routing,
        Optional<Cluster> cluster,
        Registry registry,
        Function<ClientContext, QueueClient> queues,
        Function<String, NoteLog> notes) {}
