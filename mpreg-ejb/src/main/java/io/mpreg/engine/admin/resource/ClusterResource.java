package io.mpreg.engine.admin.resource;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.session.spi.ClusterForms;
import io.mpreg.wire.replica.ReplicaForms;
import java.util.List;
import java.util.Map;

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

    static Row replicas(Inquiry in) {
        List<ReplicaGroup> groups =
                in.perform(ReplicaForms.GROUPS, none -> in.client().replicas().groups());
        return GROUPS.page(
                in, groups.stream().map(ReplicaForms.GROUP::json).map(Row::of), List.of());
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
