package io.mpreg.engine.session.admin;

import static io.mpreg.engine.gate.Action.MONITOR;
import static io.mpreg.engine.gate.Action.TRANSPORT;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.rpc.FunctionInfo;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberInfo;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.spi.ClusterAdministration;
import io.mpreg.engine.session.spi.ClusterForms;
import io.mpreg.engine.session.spi.ClusterForms.Holding;
import io.mpreg.engine.session.spi.ClusterForms.ListedMember;
import io.mpreg.engine.session.spi.ClusterForms.Members;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.wire.Fields;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The operations that show the members of the cluster and what each has, and that repair it. */
public final class ClusterOperations {
    private static final String FUNCTION = "function";
    private static final String QUEUE = "queue";
    private static final String REGION = "region";
    private static final String INTEREST = "interest";
    private static final List<String> KINDS = List.of(FUNCTION, QUEUE, REGION, INTEREST);

    private ClusterOperations() {}

    public static void operations(OperationRows<SessionClient> rows) {
        rows.add(ClusterForms.MEMBERS, MONITOR, WORKER, (client, none) -> members(client));
        rows.add(ClusterForms.CATALOG, MONITOR, WORKER, ClusterOperations::catalog);
        OperationRows<ClusterAdministration> repair = rows.on(SessionClient::clusterAdministration);
        repair.add(ClusterForms.REGISTRY, MONITOR, WORKER, (cluster, none) -> cluster.registry());
        repair.add(ClusterForms.FORGET, TRANSPORT, WORKER, ClusterAdministration::forget);
        repair.add(ClusterForms.RECOVER, TRANSPORT, WORKER, ClusterAdministration::recover);
    }

    /** Lists the members. The caller checks the permission. */
    public static Members members(SessionClient client) {
        NodeInfo node = client.node();
        return new Members(
                node.cluster(),
                client.cluster()
                        .map(
                                cluster ->
                                        cluster.members().stream()
                                                .map(member -> listed(node, cluster, member))
                                                .toList())
                        .orElseGet(() -> List.of(alone(node))));
    }

    private static ListedMember listed(NodeInfo own, Cluster cluster, Member member) {
        MemberInfo info = cluster.describe(member);
        return new ListedMember(
                member.node(),
                own.cluster(),
                info.version(),
                info.version().isEmpty() ? "JOINING" : "ALIVE",
                member.equals(cluster.self()),
                Optional.of(Long.toHexString(member.incarnation())),
                Optional.of(info.url()),
                OptionalLong.of(info.catalogVersion()),
                OptionalLong.of(info.clockOffset()));
    }

    private static ListedMember alone(NodeInfo node) {
        return new ListedMember(
                node.node(),
                node.cluster(),
                node.version(),
                "ALIVE",
                true,
                Optional.empty(),
                Optional.empty(),
                OptionalLong.empty(),
                OptionalLong.empty());
    }

    private static List<Holding> catalog(SessionClient client, String kind) {
        if (!kind.isEmpty() && !KINDS.contains(kind)) {
            throw MpregRequestException.field(
                    "kind", "'" + Fields.shortened(kind) + "' is not one of " + KINDS);
        }
        Permissions may = client.permissions();
        List<Holding> entries = new ArrayList<>();
        if (kind.isEmpty() || kind.equals(FUNCTION)) {
            String cluster = client.node().cluster();
            for (FunctionInfo function : client.rpc().functions("#")) {
                Optional<String> version = Optional.of(function.version());
                for (String node : new TreeSet<>(function.nodes())) {
                    entries.add(new Holding(FUNCTION, function.name(), node, cluster, version));
                }
            }
        }
        if (kind.isEmpty() || kind.equals(QUEUE)) {
            entries.addAll(names(client, QUEUE, client.queues()::list, may::seesQueue));
        }
        if (kind.isEmpty() || kind.equals(REGION)) {
            entries.addAll(names(client, REGION, client::regions, may::seesRegion));
        }
        if (kind.equals(INTEREST)) {
            may.authorize(MONITOR, Permissions.OTHERS);
            entries.addAll(names(client, INTEREST, List::of, pattern -> true));
        }
        return entries;
    }

    private static List<Holding> names(
            SessionClient client,
            String kind,
            Supplier<Collection<String>> withoutCluster,
            Predicate<String> visible) {
        NodeInfo own = client.node();
        Map<String, Collection<String>> byNode = new TreeMap<>();
        Cluster cluster = client.cluster().orElse(null);
        if (cluster == null) {
            byNode.put(own.node(), withoutCluster.get());
        } else {
            for (Member member : cluster.members()) {
                byNode.put(member.node(), cluster.catalog().entries(member, kind).keySet());
            }
        }
        List<Holding> entries = new ArrayList<>();
        for (Map.Entry<String, Collection<String>> node : byNode.entrySet()) {
            for (String name : node.getValue().stream().filter(visible).sorted().toList()) {
                entries.add(
                        new Holding(kind, name, node.getKey(), own.cluster(), Optional.empty()));
            }
        }
        return entries;
    }
}
