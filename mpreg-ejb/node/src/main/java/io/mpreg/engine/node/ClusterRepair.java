package io.mpreg.engine.node;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.consensus.spi.LostGroup;
import io.mpreg.engine.pubsub.spi.TopicCollector;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.queue.QueueReplicas;
import io.mpreg.engine.registry.ClusterRegistry;
import io.mpreg.engine.registry.spi.WorkflowRecovery;
import io.mpreg.engine.rpc.spi.RequestMoves;
import io.mpreg.engine.session.spi.ClusterAdministration.Forgotten;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An operator's commands for nodes that are gone for good. Nothing that such a node has stored is
 * given up: if it returns, its definitions, messages and workflows are imported. Only the events
 * that were collected for its workflows go.
 *
 * <p><b>Threads.</b> Thread-safe. Every method blocks.
 */
public final class ClusterRepair {
    private final Cluster cluster;
    private final ClusterRegistry registry;
    private final QueueEngine queues;
    private final QueueReplicas replicas;
    private final Optional<RequestMoves> calls;
    private final Optional<TopicCollector.Source> collectors;

    /**
     * The parts of the cluster that have lost their majority.
     *
     * @param registry empty if the registry has a leader, or can elect one
     * @param absent the nodes whose work is missing until they return
     */
    public record Losses(
            Optional<ClusterRegistry.Recovery> registry,
            List<LostGroup> groups,
            AbsentNodes absent) {}

    private ClusterRepair(Systems systems, ClusterRegistry registry) {
        this.cluster = systems.cluster().orElseThrow();
        this.registry = registry;
        this.queues = systems.queues();
        this.replicas = systems.replicas();
        this.calls = systems.rpc().moves();
        this.collectors = systems.exchange().collectors();
    }

    static Optional<ClusterRepair> of(Systems systems) {
        return systems.sharedRegistry().map(registry -> new ClusterRepair(systems, registry));
    }

    private AbsentNodes lookFor(String node) {
        if (cluster.member(node).isPresent()) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "node '" + node + "' is running; stop it first, and it hands over its queues",
                    Map.of("node", node));
        }
        return AbsentNodes.look(cluster, List.of(node));
    }

    /** Returns what {@link #forget} would do now, as if each replica found another node. */
    public Forgotten effectsOfForgetting(String node) {
        AbsentNodes absent = lookFor(node);
        List<String> groups = replicas.groupsOn(node);
        List<String> emptied = new ArrayList<>(queues.ownership().ownedBy(node));
        if (calls.flatMap(all -> all.hadOpenRequests(node)).orElse(false)) {
            emptied.add(RequestMoves.QUEUE);
        }
        if (!cluster.standing().nodes().contains(node) && emptied.isEmpty() && groups.isEmpty()) {
            throw MpregRequestException.notFound("node", node);
        }
        return new Forgotten(emptied, groups, List.of(), absent.warnings());
    }

    /** Forgets a node, unless it is known to run. */
    public Forgotten forget(String node) {
        return forget(node, false);
    }

    /**
     * Removes a node from the cluster, and gives its queues and replicas to others. It is safe to
     * repeat after a failure.
     *
     * @param force true to do so although a database shows that it runs
     */
    public Forgotten forget(String node, boolean force) {
        AbsentNodes absent = lookFor(node);
        if (!force) {
            absent.requireSilence();
        }
        List<String> groups = replicas.groupsOn(node);
        boolean collected = collectors.map(all -> all.forget(node)).orElse(false);
        if (!collected
                && !cluster.standing().nodes().contains(node)
                && queues.ownership().ownedBy(node).isEmpty()
                && groups.isEmpty()) {
            throw MpregRequestException.notFound("node", node);
        }
        registry.forget(node);
        List<String> emptied = new ArrayList<>(queues.ownership().replaceOwner(node));
        if (calls.flatMap(all -> all.hadOpenRequests(node)).orElse(collected)) {
            emptied.add(RequestMoves.QUEUE);
        }
        Map<Boolean, List<String>> moved =
                groups.stream()
                        .collect(
                                Collectors.partitioningBy(
                                        group -> replicas.replace(group, node) || getsSeat(group)));
        return new Forgotten(
                emptied,
                Objects.requireNonNull(moved.get(true)),
                Objects.requireNonNull(moved.get(false)),
                absent.warnings());
    }

    /** Returns whether a group becomes whole without a further node, by the vote of a witness. */
    private boolean getsSeat(String id) {
        return cluster.members().size() == 2
                && cluster.witness().allowsSeat()
                && replicas.inUse().stream()
                        .anyMatch(
                                group ->
                                        group.id().equals(id)
                                                && group.size() == 3
                                                && group.leader().isPresent());
    }

    /** Returns what {@link #recover} would do now. */
    public Losses losses() {
        boolean needed = registry.neededRecovery().isPresent() || !replicas.lost().isEmpty();
        AbsentNodes absent =
                needed ? AbsentNodes.look(cluster, cluster.standing().away()) : AbsentNodes.NONE;
        // The nodes may have returned meanwhile.
        return new Losses(registry.neededRecovery(), replicas.lost(), absent);
    }

    /** Recovers, unless an absent node is known to run. */
    public Losses recover() {
        return recover(false);
    }

    /**
     * Continues the registry and each group without a majority from its best surviving copy, and
     * returns what it has recovered.
     *
     * @param force true to do so although a database shows that an absent node runs
     */
    public Losses recover(boolean force) {
        Losses plan = losses();
        if (!force) {
            plan.absent().requireSilence();
        }
        registry.recover();
        List<LostGroup> groups = replicas.lost();
        if (groups.stream()
                .anyMatch(group -> group.queues().contains(RequestMoves.REPLICATED_QUEUE))) {
            registry.await(WorkflowRecovery.note(registry, cluster.clock().elapsing()));
        }
        groups.forEach(replicas::recover);
        return new Losses(plan.registry(), groups, plan.absent());
    }
}
