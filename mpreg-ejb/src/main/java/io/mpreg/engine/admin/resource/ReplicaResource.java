package io.mpreg.engine.admin.resource;

import io.mpreg.engine.admin.inquiry.Handlers;
import io.mpreg.engine.admin.inquiry.Paging;
import java.util.List;

/** The groups of replicated queues, and their placement. */
final class ReplicaResource {
    private static final Paging GROUPS = Paging.by("group", "group").searching("nodes", "queues");

    private ReplicaResource() {}

    static void register(Handlers handlers) {
        handlers.add(
                "listReplicas",
                in ->
                        GROUPS.page(
                                in, in.run("cluster.replicas").rows("groups").stream(), List.of()));
        for (String change : List.of("place", "replace", "rebalance")) {
            handlers.add(change + "Replicas", in -> in.run("cluster.replicas." + change));
        }
    }
}
