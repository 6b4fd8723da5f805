package io.mpreg.engine.session.admin;

import io.mpreg.api.NodeInfo;
import io.mpreg.engine.session.core.OperationRegistry;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.RequestFields;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.WireValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Cluster and federation operations. The node reports itself as the only member. */
public final class ClusterOperations {

    private static final List<String> KINDS = List.of("function", "queue", "region");

    private ClusterOperations() {}

    public static void operations(OperationRegistry<SessionCore> registry) {
        registry.nonBlocking("cluster.members", ClusterOperations::members)
                .blocking("cluster.catalog", ClusterOperations::catalog)
                .nonBlocking("federation.status", ClusterOperations::federation)
                .nonBlocking("federation.rules", (s, f, answer) -> answer.ok("rules", List.of()));
    }

    private static void members(SessionCore session, RequestFields fields, PendingReply answer) {
        NodeInfo node = session.host().node();
        answer.ok(
                "cluster",
                node.cluster(),
                "members",
                List.of(
                        WireValues.object(
                                "node", node.node(),
                                "cluster", node.cluster(),
                                "version", node.version(),
                                "state", "ALIVE",
                                "self", true)));
    }

    private static void catalog(SessionCore session, RequestFields fields, PendingReply answer) {
        String kind = fields.text("kind", "");
        if (!kind.isEmpty() && !KINDS.contains(kind)) {
            throw fields.invalid(
                    "kind", "'" + RequestFields.shortened(kind) + "' is not one of " + KINDS);
        }
        List<Map<String, Object>> entries = new ArrayList<>();
        if (kind.isEmpty() || kind.equals("function")) {
            session.client()
                    .rpc()
                    .functions("#")
                    .forEach(
                            function ->
                                    entries.add(
                                            entry(
                                                    session,
                                                    "function",
                                                    function.name(),
                                                    function.version())));
        }
        if (kind.isEmpty() || kind.equals("queue")) {
            session.client().queues().list().forEach(q -> entries.add(entry(session, "queue", q)));
        }
        if (kind.isEmpty() || kind.equals("region")) {
            new TreeSet<>(session.client().regions())
                    .forEach(region -> entries.add(entry(session, "region", region)));
        }
        answer.ok("entries", entries);
    }

    private static Map<String, Object> entry(SessionCore session, String kind, String name) {
        return WireValues.object(
                "kind",
                kind,
                "name",
                name,
                "node",
                session.host().node().node(),
                "cluster",
                session.host().node().cluster());
    }

    private static Map<String, Object> entry(
            SessionCore session, String kind, String name, String version) {
        Map<String, Object> entry = entry(session, kind, name);
        entry.put("version", version);
        return entry;
    }

    private static void federation(SessionCore session, RequestFields fields, PendingReply answer) {
        answer.ok(
                "cluster", session.host().node().cluster(),
                "enabled", false,
                "links", List.of());
    }
}
