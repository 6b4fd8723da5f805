package io.mpreg.engine.federation.carrier;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Priority;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.route.Explanation;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.protocol.RemoteCluster;
import io.mpreg.engine.federation.rule.ClusterDirectory;
import io.mpreg.engine.federation.rule.CompiledRule;
import io.mpreg.engine.federation.rule.Export;
import io.mpreg.engine.federation.rule.ExportTable;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.topic.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Adds the decisions of the rules to the router's explanations. */
public final class ExportExplainer {

    private final FederationHost host;
    private final ClusterDirectory directory;

    public ExportExplainer(FederationHost host, ClusterDirectory directory) {
        this.host = host;
        this.directory = directory;
    }

    /** Returns an explanation with one line for each cluster that a rule names. */
    public Explanation explain(Explanation local, MessageKind kind, Guarantee guarantee) {
        List<Explanation.Receiver> receivers = new ArrayList<>(local.receivers());
        List<Explanation.Exclusion> excluded = new ArrayList<>(local.excluded());
        receivers.removeIf(line -> line.system() == MpregSystem.FEDERATION);
        excluded.removeIf(line -> line.system() == MpregSystem.FEDERATION);
        ExportTable table = directory.table();
        boolean crosses =
                kind == MessageKind.PUBSUB
                        || kind == MessageKind.QUEUE
                        || kind == MessageKind.DATA
                        || kind == MessageKind.FEDERATION;
        FederationKind traffic =
                kind == MessageKind.QUEUE ? FederationKind.QUEUE : FederationKind.PUBSUB;
        for (RemoteCluster cluster : crosses ? table.clusters() : List.<RemoteCluster>of()) {
            String node = cluster.name() + "/*";
            Optional<Export> export = table.export(traffic, local.topic(), cluster.name());
            String obstacle =
                    export.map(one -> obstacle(one, local.topic(), kind, guarantee))
                            .orElse("the topic is blocked on the link");
            export.map(Export::rule)
                    .or(
                            () ->
                                    table.rules(traffic, cluster.name()).stream()
                                            .filter(
                                                    rule ->
                                                            rule.pattern()
                                                                    .matchesName(local.topic()))
                                            .map(CompiledRule::rule)
                                            .findFirst())
                    .ifPresent(
                            rule -> {
                                if (obstacle.isEmpty()) {
                                    receivers.add(
                                            new Explanation.Receiver(
                                                    MpregSystem.FEDERATION,
                                                    rule.id(),
                                                    node,
                                                    cluster.name(),
                                                    rule.pattern(),
                                                    why(export.orElseThrow())));
                                } else {
                                    excluded.add(
                                            new Explanation.Exclusion(
                                                    MpregSystem.FEDERATION,
                                                    rule.id(),
                                                    node,
                                                    cluster.name(),
                                                    rule.pattern(),
                                                    obstacle));
                                }
                            });
        }
        return new Explanation(
                local.topic(),
                receivers,
                excluded,
                local.path(),
                local.estimatedLatencyMs(),
                local.policy());
    }

    private String obstacle(Export export, String topic, MessageKind kind, Guarantee guarantee) {
        if (kind != MessageKind.QUEUE
                && guarantee == Guarantee.FIRE_AND_FORGET
                && !export.target().isReachable()) {
            return "there is no path to the cluster now";
        }
        boolean wanted =
                kind == MessageKind.QUEUE
                        ? export.bound() || !export.current()
                        : export.wants(guarantee);
        if (!wanted) {
            return "the cluster has no receiver for '" + export.name() + "'";
        }
        UnifiedRouter router = host.node.router();
        TopicName name = TopicName.of(topic);
        boolean kept =
                kind == MessageKind.QUEUE
                        ? LocalPreference.keepsSend(router, name)
                        : LocalPreference.keepsPublication(
                                router, name, Priority.NORMAL, guarantee, export);
        return kept
                ? "the policy prefers local receivers"
                : router.limit(name, kind, new ClusterInterest(export.target().reach()));
    }

    private static String why(Export export) {
        return "FEDERATION_RULE, arrives as '"
                + export.name()
                + "', "
                + (export.target().isReachable()
                        ? "strategy "
                                + export.rule().strategy()
                                + ", shortest way by clusters "
                                + export.target().path()
                        : "waits in the link queue until there is a path");
    }
}
