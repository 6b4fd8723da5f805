package io.mpreg.engine.admin.resource;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.session.spi.ClusterForms;
import io.mpreg.wire.replica.ReplicaForms;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The registry of the cluster, the placement of replicas, repairs, and whether a node may stop. */
final class ClusterResource {
    private static final Paging GROUPS = Paging.by("group", "group").searching("nodes", "queues");

    private ClusterResource() {}

    static Row registry(Inquiry in) {
        return in.reply(
                ClusterForms.REGISTRY, none -> in.client().clusterAdministration().registry());
    }

    static Row forget(Inquiry in) {
        return in.reply(ClusterForms.FORGET, in.client().clusterAdministration()::forget);
    }

    static Row recover(Inquiry in) {
        return in.reply(ClusterForms.RECOVER, in.client().clusterAdministration()::recover);
    }

    /**
     * Returns the handler that lists the groups. It asks their leaders only if a replica is behind.
     */
    static Function<Inquiry, Row> replicas(MemberSteps steps) {
        MemberSteps.Step<Row> lag = steps.add("replicas.lag", Row.TYPE, ClusterResource::lag);
        return in -> replicas(in, lag);
    }

    private static Row lag(Inquiry in) {
        in.authorize(ReplicaForms.GROUPS);
        return Row.of(in.node().queues().replicas().lag());
    }

    private static Row replicas(Inquiry in, MemberSteps.Step<Row> lag) {
        List<ReplicaGroup> groups =
                in.perform(ReplicaForms.GROUPS, none -> in.client().replicas().groups());
        Map<String, Row> byLeader =
                groups.stream().allMatch(group -> group.behind().isEmpty())
                        ? Map.of()
                        : lag.everywhere(in).byNode();
        return GROUPS.page(in, groups.stream().map(group -> row(group, byLeader)), List.of());
    }

    private static Row row(ReplicaGroup group, Map<String, Row> byLeader) {
        Row known =
                Row.of(
                        group.leader()
                                .map(byLeader::get)
                                .map(led -> led.get(group.id()))
                                .orElse(null));
        Row lag = new Row().withFrom(known, group.behind().toArray(String[]::new));
        return Row.of(ReplicaForms.GROUP.json(group)).with("lag", lag.isEmpty() ? null : lag);
    }

    static Row place(Inquiry in) {
        return in.reply(
                ReplicaForms.PLACE,
                to -> in.client().replicas().place(to.queue(), to.nodes(), to.leader()));
    }

    static Row replace(Inquiry in) {
        return in.reply(ReplicaForms.REPLACE, in.client().replicas()::replace);
    }

    static Row rebalance(Inquiry in) {
        return in.reply(ReplicaForms.REBALANCE, none -> in.client().replicas().rebalance());
    }

    /* The answer "no" is an error, because a probe looks at nothing but the status. */
    static Row safeToStop(Inquiry in) {
        in.authorize(ReplicaForms.GROUPS);
        String node = in.text("node").isEmpty() ? in.nodeId() : in.text("node");
        List<String> reasons = in.client().clusterAdministration().reasonsToStay(node);
        if (!reasons.isEmpty()) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "node '" + node + "' is not safe to stop: " + String.join("; ", reasons),
                    Map.of("node", node, "reasons", reasons));
        }
        return new Row().with("node", node).with("safe", true);
    }
}
