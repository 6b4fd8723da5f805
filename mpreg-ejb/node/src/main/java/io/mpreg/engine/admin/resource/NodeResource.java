package io.mpreg.engine.admin.resource;

import io.mpreg.engine.admin.backup.BackupResource;
import io.mpreg.engine.admin.inquiry.Curves;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.MemberSteps.Step;
import io.mpreg.engine.admin.inquiry.MetricHistory;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.admin.spi.EffectiveSetting;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSnapshot;
import io.mpreg.engine.queue.spi.QueueGauges;
import io.mpreg.engine.registry.spi.RegistryStatus;
import io.mpreg.engine.session.OperationTable;
import io.mpreg.engine.session.spi.ClusterForms;
import io.mpreg.engine.session.spi.ClusterForms.ListedMember;
import io.mpreg.engine.session.spi.ClusterForms.Members;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.monitor.MonitorForms;
import io.mpreg.wire.queue.QueueForms;
import io.mpreg.wire.schedule.ScheduleForms;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The cluster as a whole: overview, members, configuration, and the caller's rights. */
final class NodeResource {
    static final Form<EffectiveSetting> SETTING =
            Form.builder(EffectiveSetting.class).rename("fallback", "default").build();

    private static final Paging NODES = Paging.by("node", "node").searching("state", "version");
    private static final Paging SETTINGS =
            Paging.by("key", "key").searching("value", "source").large();

    /** One member's part of the overview. */
    private record OverviewPart(Row totals, Set<String> regions, Row rates, Curves curves) {}

    private final Step<OverviewPart> overviews;
    private final Step<Row> figures;
    private final MetricHistory history;
    private final Clock clock;
    private final Path data;
    private final List<EffectiveSetting> configuration;
    private final long started;

    NodeResource(
            MemberSteps steps,
            MetricHistory history,
            Clock clock,
            Path data,
            List<EffectiveSetting> configuration) {
        this.overviews = steps.add("overview", Row.form(OverviewPart.class), this::ownOverview);
        this.figures = steps.add("node", Row.TYPE, this::ownFigures);
        this.history = history;
        this.clock = clock;
        this.data = data;
        this.configuration = configuration;
        this.started = clock.nanos();
    }

    Row me(Inquiry in) {
        Set<String> may = new TreeSet<>();
        Permissions rights = in.permissions();
        Map<String, Action> operations = new HashMap<>(OperationTable.ALL.actions());
        operations.putAll(
                Map.of(
                        Permissions.OTHERS,
                        Action.MONITOR,
                        ClusterForms.DRAIN,
                        Action.TRANSPORT,
                        "transaction.commit",
                        Action.TRANSPORT,
                        "transaction.rollback",
                        Action.TRANSPORT));
        operations.forEach(
                (op, action) -> {
                    boolean byOperation = action == Action.MONITOR || action == Action.TRANSPORT;
                    if (byOperation && rights.allows(action, op)) {
                        may.add(op);
                    } else if (!byOperation && !in.text("name").isEmpty()) {
                        may.addAll(in.may(in.text("name"), action));
                    }
                });
        may.addAll(BackupResource.may(rights));
        // The name of a new queue or schedule is not known in advance.
        if (rights.allowsAny(Action.ADMINISTER)) {
            may.add(QueueForms.CREATE.name());
        }
        if (rights.allowsAny(Action.SCHEDULE)) {
            may.add(ScheduleForms.PUT.name());
        }
        return new Row()
                .with("user", in.caller().principal())
                .with("roles", in.caller().roles().stream().sorted().toList())
                .with("node", in.nodeId())
                .with("cluster", in.node().info().cluster())
                .with("version", in.node().info().version())
                .with("secured", rights.settings().secured())
                .with("time", clock.instant())
                .with("may", List.copyOf(may));
    }

    Row overview(Inquiry in) {
        MemberAnswers<OverviewPart> all = overviews.everywhere(in);
        long regions = all.stream().flatMap(part -> part.regions.stream()).distinct().count();
        Row totals = Row.sum(all.stream().map(OverviewPart::totals).toList());
        Curves curves = Curves.sum(all.stream().map(OverviewPart::curves).toList());
        return new Row()
                .with("cluster", in.node().info().cluster())
                .with("totals", totals.with("regions", regions))
                .with("rates", Row.sum(all.stream().map(OverviewPart::rates).toList()))
                .with("curves", Curves.FORM.json(curves))
                .with("unanswered", all.silent());
    }

    private OverviewPart ownOverview(Inquiry in) {
        in.authorize(MonitorForms.METRICS);
        MetricHistory.Rates rates = history.rates();
        MetricSnapshot now = rates.values();
        Collection<QueueGauges> queues = in.node().queues().gauges().values();
        Row totals =
                usage(now)
                        .with("queues", queues.size())
                        .with(
                                "oldestMs",
                                queues.stream().mapToLong(QueueGauges::oldestMs).max().orElse(0))
                        .with("consumers", now.sum(Metric.QUEUE_CONSUMERS))
                        .with("subscriptions", now.sum(Metric.TOPIC_SUBSCRIPTIONS))
                        .with("cacheEntries", now.sum(Metric.CACHE_ENTRIES))
                        .with("cacheBytes", now.sum(Metric.CACHE_BYTES))
                        .with("undecided", now.sum(Metric.TRANSACTIONS_UNDECIDED))
                        .with(
                                "callP99Ms",
                                in.node()
                                        .monitor()
                                        .client()
                                        .metrics()
                                        .getOrDefault("rpc.p99Ms", 0));
        for (String state : List.of("ready", "unacknowledged", "delayed", "dead")) {
            totals.with(state, now.sum(Metric.QUEUE_MESSAGES, "state", state));
        }
        return new OverviewPart(
                totals,
                Set.copyOf(in.node().cache().regions()),
                rates.ofNode(),
                history.nodeCurves());
    }

    private static Row usage(MetricSnapshot now) {
        return new Row()
                .with("connections", (long) now.sum(Metric.CONNECTIONS, "kind", "client"))
                .with("memoryBytes", (long) now.sum(Metric.MEMORY_BYTES))
                .with("memoryLimitBytes", (long) now.sum(Metric.MEMORY_LIMIT_BYTES));
    }

    Row list(Inquiry in) {
        Members view = in.perform(ClusterForms.MEMBERS, none -> in.detached().members());
        Map<String, Row> members = new HashMap<>();
        for (String node : in.node().missingMembers()) {
            members.put(
                    node,
                    new Row()
                            .with("node", node)
                            .with("cluster", view.cluster())
                            .with("self", false)
                            .with("version", ""));
        }
        view.members().forEach(member -> members.put(member.node(), row(member)));
        MemberAnswers<Row> all = figures.everywhere(in);
        if (in.monitors(ClusterForms.REGISTRY)) {
            for (RegistryStatus.Node known :
                    in.client().clusterAdministration().registry().nodes()) {
                members.computeIfPresent(
                        known.node(), (node, row) -> row.with("standing", known.state()));
            }
        }
        Row silent = new Row().with("state", "SILENT");
        members.forEach((node, row) -> row.putAll(all.byNode().getOrDefault(node, silent)));
        return NODES.page(in, members.values().stream(), all.silent());
    }

    private static Row row(ListedMember member) {
        return new Row()
                .with("node", member.node())
                .with("cluster", member.cluster())
                .with("self", member.self())
                .with("state", member.state())
                .with("version", member.version())
                .with("url", member.url())
                .with("clockOffsetMs", member.clockOffset().stream().boxed().findAny());
    }

    private Row ownFigures(Inquiry in) {
        Row row = new Row();
        if (in.node().departure().isDraining()) {
            row.with("draining", true);
        }
        if (in.monitors(MonitorForms.HEALTH)) {
            HealthResource.NodeHealth health = HealthResource.ofNode(in);
            row.with("status", health.status()).with("reasons", health.reasons());
        }
        if (in.monitors(MonitorForms.METRICS)) {
            MetricHistory.Rates rates = history.rates();
            row.putAll(usage(rates.values()));
            row.with("uptimeMs", TimeUnit.NANOSECONDS.toMillis(clock.nanos() - started))
                    .with("diskFreeBytes", data.toFile().getUsableSpace())
                    .with(
                            "messagesPerSecond",
                            Stream.of("published", "sent", "calls")
                                    .mapToDouble(Fields.of(rates.ofNode())::number)
                                    .sum());
        }
        return row;
    }

    /* The configuration includes the rules, so it needs the same permission. */
    Row settings(Inquiry in) {
        in.permissions().authorize(Action.MONITOR, "security.rules");
        return SETTINGS.page(in, configuration.stream().map(SETTING::json).map(Row::of), List.of());
    }
}
