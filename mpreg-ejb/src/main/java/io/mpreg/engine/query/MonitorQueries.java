package io.mpreg.engine.query;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.monitor.ActiveOperation;
import io.mpreg.api.monitor.MemberFigures;
import io.mpreg.api.monitor.MonitorClient;
import io.mpreg.api.monitor.RecentRequest;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.monitor.Activity;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.time.Platform;
import io.mpreg.wire.Fields;
import io.mpreg.wire.monitor.MonitorForms;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * This node's answers to the monitor's questions, and the clients that ask them. Each member
 * filters its lists by the asker's permissions before it applies the limit, so that pages are full.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class MonitorQueries {

    /** The request histories of this node's connections. */
    @FunctionalInterface
    public interface RequestHistories {

        /**
         * Returns the last requests of a session, newest first; empty if it is unknown or the
         * reader may not see it.
         */
        Optional<List<RecentRequest>> of(String session, Permissions reader);
    }

    private final NodeMonitor monitor;
    private final NodeInfo node;
    private final Gate gate;
    private final MemberPoll poll;
    private final Timelines timelines;
    private volatile Supplier<List<String>> missing = List::of;
    private volatile RequestHistories histories = (session, reader) -> Optional.empty();

    /** Creates the queries of a node whose cluster has not started yet. */
    public MonitorQueries(
            NodeMonitor monitor,
            NodeInfo node,
            Platform platform,
            Gate gate,
            Optional<Cluster> cluster) {
        this.monitor = monitor;
        this.node = node;
        this.gate = gate;
        this.poll = new MemberPoll(cluster, this::missingMembers);
        this.timelines = new Timelines(monitor, node, poll, platform.workers());
        cluster.map(Cluster::clock).ifPresent(monitor::orderBy);
        poll.serve("search", this::search);
        poll.serve("active", this::active);
        poll.serve("requests", this::requests);
        poll.serve("pairs", question -> monitor.pairs().stream().map(QueryForms::of));
        poll.serve("alerts", question -> monitor.alerts().active().stream().map(MonitorForms::of));
        poll.serve("members", question -> Stream.of(MonitorForms.of(figures())));
    }

    /** Returns the monitor as a caller sees it. */
    public MonitorClient client(Permissions permissions) {
        return new ClusterMonitor(monitor.client(), poll, timelines, permissions);
    }

    public Timelines timelines() {
        return timelines;
    }

    public void findRequestsIn(RequestHistories source) {
        histories = source;
    }

    /** Sets the source of {@link #missingMembers}. */
    public void findMissingIn(Supplier<List<String>> source) {
        missing = source;
    }

    private MemberFigures figures() {
        return new MemberFigures(
                node.node(), monitor.client().health(), monitor.client().metrics());
    }

    private Permissions asker(Fields question) {
        return gate.permissions(QueryForms.caller(question.object("caller")));
    }

    private Stream<?> search(Fields question) {
        return new EventSearch(MonitorForms.query(question.object("query")))
                .run(monitor.client(), node, asker(question));
    }

    private Stream<?> requests(Fields question) {
        return histories.of(question.text("session"), asker(question)).stream()
                .map(
                        requests ->
                                Map.of(
                                        "requests",
                                        requests.stream()
                                                .limit(question.whole("limit"))
                                                .map(MonitorForms::of)
                                                .toList()));
    }

    private Stream<?> active(Fields question) {
        Permissions reader = asker(question);
        return question.texts("systems").stream()
                .flatMap(
                        system ->
                                oldest(
                                        MpregSystem.valueOf(system),
                                        reader,
                                        question.integer("limit")))
                .map(MonitorForms::of);
    }

    private Stream<ActiveOperation> oldest(MpregSystem system, Permissions reader, int limit) {
        PriorityQueue<Activity> oldest =
                new PriorityQueue<>(Comparator.comparingLong(Activity::startedMillis).reversed());
        monitor.activities()
                .forEach(
                        system,
                        activity -> {
                            if (Visibility.of(reader, system, activity)) {
                                oldest.add(activity);
                                if (oldest.size() > limit) {
                                    oldest.remove();
                                }
                            }
                        });
        return oldest.stream()
                .map(
                        activity ->
                                new ActiveOperation(
                                        activity.trackingId().toString(),
                                        activity.correlationId().toString(),
                                        system,
                                        activity.type(),
                                        activity.name(),
                                        Instant.ofEpochMilli(activity.startedMillis()),
                                        node.node()));
    }

    /** Returns the nodes that have left the cluster without an orderly stop. */
    public Set<String> missingMembers() {
        return Set.copyOf(missing.get());
    }
}
