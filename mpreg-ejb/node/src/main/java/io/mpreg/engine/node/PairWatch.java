package io.mpreg.engine.node;

import io.mpreg.engine.alert.AlertType;
import io.mpreg.engine.alert.Alerts;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.VoteStatus.Condition;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.registry.spi.PairNode;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Feeds the alert and the metrics of a pair with a witness. A pair without one has neither, because
 * an alert changes the exit code of {@code mpreg check}.
 */
final class PairWatch {

    private static final String NO_PARTNER = "the pair has only one node; add a second one";

    /** The time for which a restart may leave the pair without failover. */
    private static final Duration RESTART = Duration.ofSeconds(60);

    /** The same for a fault of a database or a disk. */
    private static final Duration FAULT = Duration.ofSeconds(10);

    private final Systems systems;
    private final Cluster cluster;

    /** Guarded by the evaluation of the alerts. */
    private long wholeAt;

    private PairWatch(Systems systems, Cluster cluster) {
        this.systems = systems;
        this.cluster = cluster;
        this.wholeAt = systems.platform().clock().nanos();
    }

    static void register(Systems systems, Cluster cluster) {
        PairWatch watch = new PairWatch(systems, cluster);
        systems.monitor().alerts().watch(watch::measure);
        systems.metrics().add(watch::report);
    }

    private List<PairNode> pair() {
        return cluster.standing().quorum().isSeated()
                        || !cluster.witness().status().nodes().isEmpty()
                ? ClusterWatch.status(systems).takeover()
                : List.of();
    }

    private void measure(Alerts.Readings readings) {
        List<PairNode> pair = pair();
        List<PairNode> unable = pair.stream().filter(one -> !one.possible()).toList();
        List<PairNode> apart =
                unable.stream()
                        .filter(one -> one.condition().filter(Condition::isContained).isPresent())
                        .toList();
        boolean faulty =
                unable.stream()
                        .anyMatch(
                                one ->
                                        one.is(
                                                Condition.DATABASE_AWAY,
                                                Condition.OTHER_DATABASE,
                                                Condition.DISK_FAILS));
        String name = systems.info().cluster();
        long now = systems.platform().clock().nanos();
        if (!apart.isEmpty()) {
            readings.add(AlertType.NO_FAILOVER, name, 2, reasons(apart));
        } else if (unable.isEmpty() && pair.size() != 1) {
            wholeAt = now;
        } else if (now - wholeAt >= (faulty ? FAULT : RESTART).toNanos()) {
            readings.add(AlertType.NO_FAILOVER, name, 1, reasons(unable));
        }
    }

    /**
     * Returns the reasons of the nodes that cannot take over. Without any, the partner is lacking.
     */
    static String reasons(List<PairNode> unable) {
        return unable.isEmpty()
                ? NO_PARTNER
                : unable.stream().map(PairNode::reason).collect(Collectors.joining("; "));
    }

    private void report(MetricSink out) {
        for (PairNode one : pair()) {
            if (one.node().equals(cluster.self().node())) {
                out.value(Metric.TAKEOVER_POSSIBLE, one.possible() ? 1 : 0);
                out.value(Metric.CASTING_VOTE, cluster.witness().casts() ? 1 : 0);
            }
        }
    }
}
