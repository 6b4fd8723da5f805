package io.mpreg.engine.node;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.engine.alert.AlertType;
import io.mpreg.engine.alert.Alerts;
import io.mpreg.engine.alert.CounterGrowth;
import io.mpreg.engine.alert.ExpiryNotice;
import io.mpreg.engine.alert.StreamWatch;
import io.mpreg.engine.consensus.spi.StoreCondition;
import io.mpreg.engine.journal.spi.JournalState;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.queue.Orphans;
import io.mpreg.engine.queue.spi.QueueGauges;
import io.mpreg.engine.registry.ClusterRegistry;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.engine.topic.Taxonomy;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.monitor.MonitorForms;
import io.mpreg.wire.text.LogText;
import java.io.File;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Feeds the alerts with the state of the systems in each interval of the monitor, and reports their
 * changes in the log and on {@code mpreg.monitoring.alert.{severity}.{type}}.
 */
final class NodeAlerts implements AutoCloseable {

    private static final Logger LOG = System.getLogger(NodeAlerts.class.getName());

    private static final int MAX_NAMED_QUEUES = 5;

    private static final String RESTORED =
            "replicas get what the copy lacks from any node that has it, so start all nodes. If old copies have elected a leader meanwhile, consumed messages can come again. What has no replicas is as old as the copy: it lacks what came later";

    private record Disk(long used, long free) {
        long size() {
            return used + free;
        }

        double usage() {
            return used <= 0 ? 0 : used / (double) size();
        }
    }

    private final Systems systems;
    private final Duration interval;
    private final File data;
    private final CounterGrowth deadLetters = new CounterGrowth();
    private final CounterGrowth expiredFailing = new CounterGrowth();
    private final MisspeltQueues misspelt = new MisspeltQueues();
    private final Map<String, StreamWatch> streams = new HashMap<>();
    private long refusals;

    /** The last measurement, because a source of metrics must not wait for the disk. */
    private volatile Disk disk = new Disk(0, 0);

    private volatile Timers.@Nullable Timer timer;
    private volatile boolean closed;

    NodeAlerts(Systems systems, Orphans orphans) {
        this.systems = systems;
        this.interval = systems.settings().monitor().interval();
        this.data = new File(systems.settings().data().toString());
        Alerts alerts = systems.monitor().alerts();
        alerts.watch(this::measureQueues);
        alerts.watch(this::measureNode);
        alerts.watch(
                readings ->
                        orphans.reports()
                                .forEach(
                                        one ->
                                                readings.add(
                                                        AlertType.ORPHAN,
                                                        one.queue(),
                                                        one.missing() ? 2 : 1,
                                                        one.text())));
        alerts.watch(
                readings ->
                        ExpiryNotice.report(
                                Stream.concat(
                                        orphans.expiring().stream(), systems.exchange().expiring()),
                                readings));
        alerts.watchNamed(
                AlertType.LEADER_MISSING, () -> describe(systems.replicas().leaderless()));
        alerts.watchNamed(
                AlertType.REPLICA_MISSING, () -> describe(systems.replicas().incomplete()));
        alerts.watchDuration(AlertType.SCHEDULE_FAILING, systems.schedules()::failing);
        alerts.watchDuration(AlertType.WORKFLOW_STUCK, systems.rpc()::stuckRequests);
        alerts.watch(
                readings ->
                        systems.rpc()
                                .unknownSteps()
                                .forEach(
                                        (step, seconds) ->
                                                readings.add(
                                                        AlertType.STEP_UNKNOWN, step, seconds)));
        alerts.watchDuration(AlertType.WORKFLOWS_AWAY, systems.rpc()::stoppedWithWork);
        alerts.watch(systems.rpc()::measureFit);
        alerts.watch(systems.forgottenCommits()::measure);
        alerts.watchNamed(AlertType.COMMITS_AWAY, systems.transactions()::commitsAway);
        alerts.watchNamed(AlertType.RECEIVER, systems.transactions()::failingDeclarations);
        alerts.watchNamed(AlertType.DAMAGED_STORE, () -> stores(StoreCondition::damage));
        alerts.watchNamed(
                AlertType.OLD_STORE,
                () -> stores(store -> Optional.of(RESTORED).filter(any -> store.restored())),
                Duration.ofHours(1));
        alerts.watchNamed(
                AlertType.OLD_STORE,
                () -> heldBack("queues", systems.queues().ownership().heldBack().values()));
        alerts.watchNamed(
                AlertType.OLD_STORE,
                () -> heldBack("transactions", systems.transactions().heldBack()));
        alerts.reportTo(this::report);
        systems.metrics().add(this::reportMetrics);
        measureDisk();
        reviewLater();
    }

    private Map<String, String> heldBack(String kind, Collection<String> reasons) {
        return reasons.stream()
                .findAny()
                .map(
                        reason ->
                                Map.of(
                                        systems.info().node() + "/" + kind,
                                        "the data of %d %s is %s"
                                                .formatted(reasons.size(), kind, reason)))
                .orElse(Map.of());
    }

    private Map<String, String> stores(Function<StoreCondition, Optional<String>> trouble) {
        Map<String, String> texts = new HashMap<>();
        String node = systems.info().node();
        systems.replicas()
                .condition()
                .flatMap(trouble)
                .ifPresent(text -> texts.put(node + "/replicas", text));
        systems.sharedRegistry()
                .map(ClusterRegistry::condition)
                .flatMap(trouble)
                .ifPresent(text -> texts.put(node + "/registry", text));
        return texts;
    }

    private void reportMetrics(MetricSink out) {
        for (Alert.Severity severity : Alert.Severity.values()) {
            out.value(Metric.ALERTS, 0, severity.label());
        }
        for (Alert alert : systems.monitor().alerts().active()) {
            out.value(Metric.ALERTS, 1, alert.severity().label());
            out.value(Metric.ALERTS_BY_TYPE, 1, alert.type(), alert.severity().label());
        }
        Disk last = disk;
        if (last.size() > 0) {
            out.value(Metric.DISK_FREE_BYTES, last.free);
            out.value(Metric.DISK_SIZE_BYTES, last.size());
        }
    }

    /**
     * Returns the nodes at fault and the queues of some groups. Everybody who sees the health reads
     * these texts, so a secured node only counts the queues.
     */
    private Map<String, String> describe(List<String> groups) {
        Map<String, String> texts = new HashMap<>();
        if (!groups.isEmpty()) {
            boolean secured = systems.settings().gate().access().secured();
            systems.replicas().inUse().stream()
                    .filter(group -> groups.contains(group.id()))
                    .forEach(
                            group ->
                                    texts.put(
                                            group.id(),
                                            describe(group, secured) + ". " + remedy(group)));
        }
        return texts;
    }

    static String describe(ReplicaGroup group, boolean countsQueues) {
        List<String> queues = group.queues();
        int named = countsQueues ? 0 : Math.min(queues.size(), MAX_NAMED_QUEUES);
        return (group.behind().isEmpty()
                        ? "it has " + group.nodes().size() + " of " + group.size() + " replicas"
                        : "silent or catching up on " + String.join(", ", group.behind()))
                + "; queues: "
                + (named == 0 ? queues.size() : String.join(", ", queues.subList(0, named)))
                + (named > 0 && named < queues.size()
                        ? " and " + (queues.size() - named) + " more"
                        : "");
    }

    private String whyWaiting(String name, QueueGauges queue) {
        String remark = misspelt.remark(name, queue);
        List<String> groups =
                remark.isEmpty() && queue.ready() > 0
                        ? systems.queues().unattendedGroups(name)
                        : List.of();
        return groups.isEmpty()
                ? remark
                : "the groups "
                        + LogText.of(groups.toString())
                        + " have no consumer; start one, or run 'mpreg queue rm-group'";
    }

    /* Its receiver may be on the other side of a cut. */
    private String remedyForUnread(String queue) {
        return AbsentNodes.remedyForCut(systems, systems.queries().missingMembers())
                .orElse("start its receiver, or run 'mpreg queue rm " + queue + "'");
    }

    private String remedy(ReplicaGroup group) {
        Optional<String> cut =
                AbsentNodes.remedyForCut(
                        systems,
                        systems.queries().missingMembers().stream()
                                .filter(
                                        node ->
                                                group.leader().isEmpty()
                                                        || group.behind().contains(node))
                                .toList());
        if (cut.isPresent()) {
            return Character.toUpperCase(cut.get().charAt(0)) + cut.get().substring(1);
        }
        if (group.leader().isEmpty()) {
            return "Start its nodes; if most are gone for good or damaged, run 'mpreg cluster recover'";
        }
        if (group.behind().isEmpty()) {
            return "Add a node";
        }
        return group.behind().stream()
                .filter(
                        node ->
                                systems.cluster()
                                        .flatMap(cluster -> cluster.member(node))
                                        .isEmpty())
                .findFirst()
                .map(
                        node ->
                                "Start "
                                        + node
                                        + "; if it is gone for good, run 'mpreg node forget "
                                        + node
                                        + "'")
                .orElse("If this lasts, check the disk and the network there");
    }

    private void reviewLater() {
        if (!closed) {
            timer = systems.platform().timers().upkeep(interval, this::reviewOnWorker);
        }
    }

    private void reviewOnWorker() {
        try {
            systems.platform().workers().execute(this::review);
        } catch (RejectedExecutionException busy) {
            reviewLater();
        }
    }

    private void review() {
        try {
            if (!closed) {
                systems.monitor().review();
            }
        } finally {
            reviewLater();
        }
    }

    private void measureQueues(Alerts.Readings readings) {
        Map<String, Long> totals = new HashMap<>();
        Map<String, Long> present = new HashMap<>();
        Map<String, Long> expired = new HashMap<>();
        Map<String, QueueGauges> queues = systems.queues().gauges();
        streams.keySet().retainAll(queues.keySet());
        misspelt.review(queues, systems.queues().catalog()::names);
        queues.forEach(
                (name, queue) -> {
                    // Messages wait in a throttled queue on purpose.
                    double waited =
                            queue.throttling()
                                            .map(QueueGauges.Throttling::standstillMs)
                                            .orElse(queue.oldestMs())
                                    / 1e3;
                    if (queue.stream().isPresent()) {
                        // A group that reads old messages is not in trouble while it makes
                        // progress.
                        waited =
                                Math.min(
                                        waited,
                                        measureStream(name, queue.stream().get(), readings));
                    }
                    // The node's own queues hold results and messages for absent peers on purpose.

                    if (systems.queues().isUnattendedName(name)) {
                        readings.add(
                                AlertType.QUEUE_AGE,
                                name,
                                waited,
                                "nobody reads it; " + remedyForUnread(name));
                    } else if (!QueueKind.of(name).isReserved()
                            || systems.queues().isHalfFullName(name)) {
                        readings.add(AlertType.QUEUE_AGE, name, waited, whyWaiting(name, queue));
                    }
                    if (queue.delayed() > 0 && QueueKind.of(name).isConsumed()) {
                        measureFailing(name, readings);
                    }
                    systems.queues()
                            .measureBacklog(
                                    name,
                                    (cause, fill) ->
                                            readings.add(
                                                    AlertType.GROUP_BACKLOG, name, fill, cause));
                    if (queue.dead() > 0) {
                        readings.add(
                                AlertType.DEAD_BACKLOG,
                                name,
                                systems.queues().excessDead(name),
                                "redrive or purge them before it is full");
                    }
                    if (queue.held() > 0) {
                        readings.add(AlertType.HOLD_AGE, name, queue.oldestHoldMs() / 1e3);
                    }
                    totals.put(name, queue.counts().dead());
                    expired.put(name, queue.counts().expiredFailing());
                    present.put(name, (long) queue.dead());
                });
        // A follower has files of streams that it does not serve.
        systems.replicas()
                .damagedFiles()
                .forEach((name, files) -> StreamWatch.damaged(name, files, readings));
        expiredFailing
                .update(expired, systems.platform().clock().nanos())
                .forEach(
                        (queue, growth) ->
                                readings.add(AlertType.EXPIRED_FAILING, queue, (double) growth));
        // A redrive or a purge ends the alert.
        deadLetters
                .update(totals, systems.platform().clock().nanos())
                .forEach(
                        (queue, growth) ->
                                readings.add(
                                        AlertType.DEAD_LETTERS,
                                        queue,
                                        (double)
                                                Math.min(growth, present.getOrDefault(queue, 0L))));
    }

    /**
     * Reports the values of a stream, and returns the seconds for which a group has stood still.
     */
    private double measureStream(String name, QueueGauges.Stream stream, Alerts.Readings readings) {
        long now = systems.platform().clock().nanos();
        StreamWatch watch = streams.computeIfAbsent(name, StreamWatch::new);
        watch.measure(stream.info(), stream.missedHere(), now, readings);
        return watch.standstill(stream.info(), now);
    }

    /* Whoever sees a queue reads its alerts, also without the right to browse it. */
    private void measureFailing(String queue, Alerts.Readings readings) {
        boolean readable = !systems.settings().gate().access().secured();
        systems.queues()
                .failing(queue)
                .ifPresent(
                        all ->
                                readings.add(
                                        AlertType.MESSAGE_FAILING,
                                        queue,
                                        all.millis() / 1e3,
                                        all.describe(queue, readable)));
    }

    private void measureNode(Alerts.Readings readings) {
        String node = systems.info().node();
        measureDisk();
        MemoryBudget memory = systems.memory();
        long before = refusals;
        refusals = memory.refused();
        readings.add(
                AlertType.MEMORY,
                node,
                refusals > before ? 1 : memory.used() / (double) memory.limit());
        readings.add(
                AlertType.UNDECIDED_TRANSACTIONS,
                node,
                (double) systems.transactions().undecided());
        readings.add(AlertType.BRANCH_AGE, node, systems.transactions().oldestBranchSeconds());
        systems.storage()
                .ifPresent(
                        journal ->
                                readings.add(
                                        AlertType.STORAGE,
                                        node,
                                        journal.state() == JournalState.OK ? disk.usage() : 1));
    }

    private void measureDisk() {
        disk = new Disk(data.getTotalSpace() - data.getFreeSpace(), data.getUsableSpace());
    }

    private void report(Alert alert, boolean resolved) {
        String state = resolved ? "resolved" : alert.severity().label();
        LOG.log(
                resolved ? Level.INFO : Level.WARNING,
                "MPREG alert, {0}: {1}",
                state,
                LogText.message(alert.message()));
        systems.events()
                .publish(
                        Taxonomy.MONITORING_ALERT.topic(state, alert.type()),
                        MessageKind.CONTROL,
                        Guarantee.FIRE_AND_FORGET,
                        Priority.HIGH,
                        Payload.json(Json.write(MonitorForms.ALERT.json(alert))),
                        Headers.of(Headers.CORRELATION_ID, alert.id()));
    }

    @Override
    public void close() {
        closed = true;
        Timers.cancel(timer);
    }
}
