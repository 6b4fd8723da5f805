package io.mpreg.engine.admin.resource;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.admin.inquiry.Handlers;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Row;
import java.util.List;
import java.util.Map;

/** The registry of the cluster, its repairs, and the question whether a node may stop. */
final class ClusterResource {
    private ClusterResource() {}

    static void register(Handlers handlers) {
        handlers.add("getRegistry", in -> in.run("cluster.registry"))
                .add("forgetNode", in -> in.run("cluster.forget"))
                .add("recoverCluster", in -> in.run("cluster.recover"))
                .add("getSafeToStop", ClusterResource::safeToStop);
    }

    /* The answer "no" is an error, because a probe looks at nothing but the status. */
    private static Row safeToStop(Inquiry in) {
        in.authorizeMonitor("cluster.replicas");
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
