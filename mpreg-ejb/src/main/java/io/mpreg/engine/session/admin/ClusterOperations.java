package io.mpreg.engine.session.admin;

import static io.mpreg.engine.gate.Action.MONITOR;
import static io.mpreg.engine.gate.Action.TRANSPORT;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.rpc.FunctionInfo;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberInfo;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.engine.session.spi.ClusterAdministration;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.wire.Fields;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The operations that show the members of the cluster and what each has, and that repair it. */
public final class ClusterOperations {
    private static final String FUNCTION = "function";
    private static final String QUEUE = "queue";
    private static final String REGION = "region";
    private static final String INTEREST = "interest";
    private static final List<String> KINDS = List.of(FUNCTION, QUEUE, REGION, INTEREST);

    private ClusterOperations() {}

    public static void operations(OperationRows<SessionCore> rows) {
        rows.addByHand("cluster.members", MONITOR, WORKER, ClusterOperations::members);
        rows.addByHand("cluster.catalog", MONITOR, WORKER, ClusterOperations::catalog);
        rows.addByHand(
                "cluster.registry",
                MONITOR,
                WORKER,
                (session, fields, answer) -> reply(answer, of(session).registry()));
        rows.addByHand(
                "cluster.forget",
                TRANSPORT,
                WORKER,
                (session, fields, answer) ->
                        reply(answer, of(session).forget(fields.text("node").strip())));
        rows.addByHand(
                "cluster.recover",
                TRANSPORT,
                WORKER,
                (session, fields, answer) ->
                        reply(answer, of(session).recover(fields.flag("dryRun", false))));
    }

    private static ClusterAdministration of(SessionCore session) {
        return session.client().clusterAdministration();
    }

    private static void reply(PendingReply answer, Map<String, ?> fields) {
        answer.ok(
                fields.entrySet().stream()
                        .flatMap(field -> Stream.of(field.getKey(), field.getValue()))
                        .toArray());
    }

    private static void members(SessionCore session, Fields fields, PendingReply answer) {
        NodeInfo node = session.host().node();
        answer.ok(
                "cluster",
                node.cluster(),
                "members",
                session.client()
                        .cluster()
                        .map(cluster -> members(node, cluster))
                        .orElseGet(() -> List.of(member(node, true))));
    }

    private static List<Map<String, Object>> members(NodeInfo node, Cluster cluster) {
        List<Map<String, Object>> members = new ArrayList<>();
        for (Member member : cluster.members()) {
            MemberInfo info = cluster.describe(member);
            Map<String, Object> row =
                    member(
                            new NodeInfo(member.node(), node.cluster(), info.version()),
                            member.equals(cluster.self()));
            row.put("incarnation", Long.toHexString(member.incarnation()));
            row.put("url", info.url());
            row.put("catalogVersion", info.catalogVersion());
            row.put("clockOffset", info.clockOffset());
            members.add(row);
        }
        return members;
    }

    private static Map<String, Object> member(NodeInfo node, boolean self) {
        return WireValues.object(
                "node",
                node.node(),
                "cluster",
                node.cluster(),
                "version",
                node.version(),
                "state",
                node.version().isEmpty() ? "JOINING" : "ALIVE",
                "self",
                self);
    }

    private static void catalog(SessionCore session, Fields fields, PendingReply answer) {
        String kind = fields.text("kind", "");
        if (!kind.isEmpty() && !KINDS.contains(kind)) {
            throw fields.invalid("kind", "'" + Fields.shortened(kind) + "' is not one of " + KINDS);
        }
        SessionClient client = session.client();
        Permissions may = client.permissions();
        List<Map<String, Object>> entries = new ArrayList<>();
        if (kind.isEmpty() || kind.equals(FUNCTION)) {
            for (FunctionInfo function : client.rpc().functions("#")) {
                for (String node : new TreeSet<>(function.nodes())) {
                    Map<String, Object> entry = entry(session, FUNCTION, function.name(), node);
                    entry.put("version", function.version());
                    entries.add(entry);
                }
            }
        }
        if (kind.isEmpty() || kind.equals(QUEUE)) {
            entries.addAll(names(session, QUEUE, client.queues()::list, may::seesQueue));
        }
        if (kind.isEmpty() || kind.equals(REGION)) {
            entries.addAll(names(session, REGION, client::regions, may::seesRegion));
        }
        if (kind.equals(INTEREST)) {
            may.authorize(Action.MONITOR, Permissions.OTHERS);
            entries.addAll(names(session, INTEREST, List::of, pattern -> true));
        }
        answer.ok("entries", entries);
    }

    private static List<Map<String, Object>> names(
            SessionCore session,
            String kind,
            Supplier<Collection<String>> withoutCluster,
            Predicate<String> visible) {
        Map<String, Collection<String>> byNode = new TreeMap<>();
        Cluster cluster = session.client().cluster().orElse(null);
        if (cluster == null) {
            byNode.put(session.host().node().node(), withoutCluster.get());
        } else {
            for (Member member : cluster.members()) {
                byNode.put(member.node(), cluster.catalog().entries(member, kind).keySet());
            }
        }
        List<Map<String, Object>> entries = new ArrayList<>();
        byNode.forEach(
                (node, names) ->
                        names.stream()
                                .filter(visible)
                                .sorted()
                                .forEach(name -> entries.add(entry(session, kind, name, node))));
        return entries;
    }

    private static Map<String, Object> entry(
            SessionCore session, String kind, String name, String node) {
        return WireValues.object(
                "kind",
                kind,
                "name",
                name,
                "node",
                node,
                "cluster",
                session.host().node().cluster());
    }
}
