package io.mpreg.engine.node;

import io.mpreg.engine.alert.AlertType;
import io.mpreg.engine.alert.Alerts;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.queue.QueueOwnership;
import io.mpreg.engine.registry.ClusterRegistry;
import io.mpreg.engine.registry.spi.RegistryStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Feeds health, alerts and metrics with the state of the registry, the nodes and the queues'
 * owners.
 */
final class ClusterWatch {
    /** The limit of alerts for queues without an owner; one lost node may have owned thousands. */
    private static final int MAX_QUEUE_ALERTS = 100;

    private final Systems systems;

    private ClusterWatch(Systems systems) {
        this.systems = systems;
    }

    /**
     * Adds the sources.
     *
     * @param memberAlertLimit the time after which the alert for a missing member ends
     */
    static void register(Systems systems, Duration memberAlertLimit) {
        ClusterWatch watch = new ClusterWatch(systems);
        systems.metrics().add(watch::report);
        if (systems.cluster().isPresent()) {

            systems.monitor().outage(watch::healthReasons);
            watch.feed(systems.monitor().alerts(), memberAlertLimit);
            PairWatch.register(systems, systems.cluster().get());
        }
    }

    /**
     * Returns the registry as this node knows it by itself. A node that is alone is its only voter.
     */
    static RegistryStatus status(Systems systems) {
        return systems.sharedRegistry()
                .map(ClusterRegistry::status)
                .orElseGet(() -> statusAlone(systems.info().node()));
    }

    static Quorum quorum(Systems systems) {
        return systems.cluster()
                .map(cluster -> cluster.standing().quorum())
                .orElseGet(() -> Quorum.of(Set.of(systems.info().node())));
    }

    private static RegistryStatus statusAlone(String self) {
        var node = new RegistryStatus.Node(self, RegistryStatus.State.CURRENT, 0);
        return new RegistryStatus(
                "",
                Optional.of(self),
                List.of(self),
                0,
                true,
                0,
                "",
                List.of(node),
                ReleaseLevel.CURRENT.toString(),
                List.of(),
                List.of());
    }

    private void feed(Alerts alerts, Duration memberAlertLimit) {
        String self = systems.info().node();
        alerts.watchNamed(
                AlertType.MEMBER_MISSING,
                () -> explain(away().stream(), this::remedyForAbsent),
                memberAlertLimit);
        alerts.watchNamed(AlertType.NODE_REFUSED, systems.cluster().orElseThrow()::refusedNodes);
        QueueOwnership queues = systems.queues().ownership();
        alerts.watchNamed(
                AlertType.OWNER_MISSING,
                () ->
                        explain(
                                queues.ownerless().stream().limit(MAX_QUEUE_ALERTS),
                                queue -> unlessCut(queues.whyOwnerless(queue))));
        watch(
                alerts,
                AlertType.REGISTRY_LEADER_MISSING,
                systems.info().cluster(),
                () -> !isJoining() && status(systems).leader().isEmpty(),
                () ->
                        unlessCut(
                                "start its voters; if most are gone for good, run 'mpreg cluster recover'"));
        watch(
                alerts,
                AlertType.NOT_CURRENT,
                self,
                () -> !isJoining() && !status(systems).current(),
                () -> unlessCut(status(systems).obstacle()));
        watch(alerts, AlertType.JOINING, self, this::isJoining, () -> status(systems).obstacle());
        watch(
                alerts,
                AlertType.ID_TAKEN,
                self,
                () -> isIdTaken(systems),
                () -> "give each its own mpreg.node.id");
        watch(
                alerts,
                AlertType.PROVISIONAL_DEFINITIONS,
                self,
                () -> status(systems).provisional() > 0,
                () -> "start the missing nodes, and keep this node's folder until then");
    }

    private boolean isJoining() {
        RegistryStatus status = status(systems);
        return status.id().isEmpty() && !status.current();
    }

    private static void watch(
            Alerts alerts,
            AlertType type,
            String subject,
            BooleanSupplier faulty,
            Supplier<String> remedy) {
        alerts.watchNamed(
                type, () -> faulty.getAsBoolean() ? Map.of(subject, remedy.get()) : Map.of());
    }

    private static Map<String, String> explain(
            Stream<String> subjects, UnaryOperator<String> remedy) {
        return subjects.distinct().collect(Collectors.toMap(subject -> subject, remedy));
    }

    private String remedyForAbsent(String node) {
        return AbsentNodes.remedyForCut(systems, List.of(node))
                .orElse("start it; if it is gone for good, run 'mpreg node forget " + node + "'");
    }

    /** Replaces a remedy that assumes dead nodes while one of them is known to run. */
    private String unlessCut(String remedy) {
        return AbsentNodes.remedyForCut(systems, away()).orElse(remedy);
    }

    private List<String> away() {
        return List.copyOf(systems.queries().missingMembers());
    }

    /** Returns whether the node is kept out of its cluster, because another node has its id. */
    static boolean isIdTaken(Systems systems) {
        return systems.cluster().filter(cluster -> cluster.discovery().idTaken()).isPresent();
    }

    private List<String> healthReasons() {
        RegistryStatus status = status(systems);
        List<String> reasons = new ArrayList<>();
        if (!status.current()) {
            reasons.add("The node is not current: " + unlessCut(status.obstacle()));
        }
        if (status.provisional() > 0) {
            reasons.add(
                    "Provisional definitions, which wait for "
                            + (status.leader().isPresent()
                                    ? "their import"
                                    : "a majority of the cluster's nodes")
                            + ": "
                            + status.provisional());
        }
        return reasons;
    }

    private void report(MetricSink out) {
        RegistryStatus status = status(systems);
        out.value(Metric.NODE_CURRENT, status.current() ? 1 : 0);
        out.value(
                Metric.NOT_CURRENT_REFUSED,
                systems.sharedRegistry().map(ClusterRegistry::refused).orElse(0L));
        out.value(Metric.NODE_ID_TAKEN, isIdTaken(systems) ? 1 : 0);
        out.value(Metric.NODES_AWAY, away().size());
        out.value(Metric.REGISTRY_HAS_LEADER, status.leader().isPresent() ? 1 : 0);
        out.value(Metric.PROVISIONAL_DEFINITIONS, status.provisional());
        out.value(Metric.OWNERLESS_QUEUES, systems.queues().ownership().ownerless().size());
        out.value(Metric.LEADERLESS_GROUPS, systems.replicas().leaderless().size());
        out.value(Metric.INCOMPLETE_GROUPS, systems.replicas().incomplete().size());
        systems.replicas().inUse().stream()
                .flatMap(group -> group.behind().stream())
                .forEach(holder -> out.value(Metric.REPLICAS_BEHIND, 1, holder));
    }
}
