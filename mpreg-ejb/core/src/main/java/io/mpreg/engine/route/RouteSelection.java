package io.mpreg.engine.route;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.Priority;
import io.mpreg.api.spi.TemporaryTopics;
import io.mpreg.engine.topic.Taxonomy;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Selects the receivers of a message from the interests whose patterns match. Dispatch and
 * explanations both use this class, so they cannot disagree.
 *
 * <p><b>Threads.</b> Confined to one thread and one query.
 */
final class RouteSelection implements Consumer<RouteSelection.Entry> {

    /** A matching interest that does not get the message. */
    record Excluded(Entry match, String reason) {}

    private static final int MAX_LINEAR_SEARCH = 16;
    private static final String BY_POLICY = "policy '";

    private final NodeInfo node;
    private final RouterSettings settings;
    private final LatencyEstimates estimates;
    private final Query query;
    private final RoutingPolicy policy;
    private final List<Excluded> excluded = new ArrayList<>(0);
    private final List<Interest> disabled = new ArrayList<>(0);
    private List<Entry> chosen = new ArrayList<>(4);
    private Map<Interest, Integer> positions = Map.of();
    private boolean anyRemote;
    private double latencyMs;
    private Reach farthest = Reach.LOCAL;
    private List<String> federationPath = List.of();
    private String fallback = "";

    RouteSelection(
            NodeInfo node,
            RouterSettings settings,
            LatencyEstimates estimates,
            Query query,
            RoutingPolicy policy) {
        this.node = node;
        this.settings = settings;
        this.estimates = estimates;
        this.query = query;
        this.policy = policy;
    }

    /** Considers an interest whose pattern matches. */
    @Override
    public void accept(Entry entry) {
        Interest interest = entry.interest();
        String reason = mismatch(entry);
        if (!reason.isEmpty()) {
            excluded.add(new Excluded(entry, reason));
        } else if (addOnce(entry)) {
            anyRemote |= !interest.reach().isLocal();
        }
    }

    /** Returns the reason why such messages never reach this entry; empty if they can. */
    private String mismatch(Entry entry) {
        InterestKind kind = entry.interest().kind();
        if (!query.kind().reaches(kind)) {
            if (query.kind() == MessageKind.PUBSUB && kind == InterestKind.QUEUE_BINDING) {
                return query.topic().isControl()
                        ? "control events do not reach queues"
                        : "a publication reaches queues only with a guarantee; sendVia always does";
            }
            if (query.kind() == MessageKind.PUBSUB && kind == InterestKind.PROVIDER) {
                return "the function is called by its name, not by messages on that topic";
            }
            return "messages of kind " + query.kind() + " do not reach receivers of kind " + kind;
        }
        if (!settings.queueTopics() && kind == InterestKind.QUEUE_BINDING) {
            return "routing to queues is disabled (mpreg.router.queue-topics)";
        }
        if (!settings.topicRpc()
                && kind == InterestKind.PROVIDER
                && query.kind() != MessageKind.RPC) {
            return "routing to functions is disabled (mpreg.router.topic-rpc)";
        }
        if (query.topic().isControl()
                && (kind == InterestKind.SUBSCRIPTION || entry.interest().isOnEveryNode())
                && !entry.pattern().value().startsWith(TopicName.CONTROL_PREFIX)) {
            return "only patterns that begin with 'mpreg' see the control plane";
        }
        if (query.topic().value().startsWith(TemporaryTopics.PREFIX)
                && entry.interest().reach().cluster().isEmpty()
                && !(kind == InterestKind.QUEUE_BINDING && entry.pattern().isLiteral())) {
            return "only the connection that has created a temporary topic consumes from it";
        }
        if (query.topic().value().startsWith(Taxonomy.FUNCTION_EVENTS)
                && !entry.pattern().value().startsWith(Taxonomy.FUNCTION_EVENTS)) {
            return "only patterns that begin with 'mpreg.rpc.function' see the events of functions";
        }
        if (query.topic().value().startsWith(Taxonomy.ENTRY_EVENTS)) {
            if (!entry.pattern().value().startsWith(Taxonomy.ENTRY_EVENTS)) {
                return "only patterns that begin with 'mpreg.cache.changes' see the changes of entries";
            }
            if (!entry.interest().reach().isLocal()) {
                return "each node reports the changes of its entries to its own subscribers";
            }
        }
        return "";
    }

    /** Adds each interest once, with its first matching pattern in sort order. */
    private boolean addOnce(Entry entry) {
        Integer at = positionOf(entry.interest());
        if (at == null) {
            chosen.add(entry);
            if (chosen.size() > MAX_LINEAR_SEARCH) {
                index();
            }
            return true;
        }
        if (entry.pattern().compareTo(chosen.get(at).pattern()) < 0) {
            chosen.set(at, entry);
        }
        return false;
    }

    private @Nullable Integer positionOf(Interest interest) {
        if (chosen.size() > MAX_LINEAR_SEARCH) {
            return positions.get(interest);
        }
        for (int i = 0; i < chosen.size(); i++) {
            if (chosen.get(i).interest().equals(interest)) {
                return i;
            }
        }
        return null;
    }

    private void index() {
        if (chosen.size() == MAX_LINEAR_SEARCH + 1) {
            positions = new HashMap<>();
            for (int i = 0; i < MAX_LINEAR_SEARCH; i++) {
                positions.put(chosen.get(i).interest(), i);
            }
        }
        positions.put(chosen.get(chosen.size() - 1).interest(), chosen.size() - 1);
    }

    /** Applies the policy, after all matches have been accepted. */
    void decide() {
        if (!isUnrestricted()) {
            chosen = without(this::exclusion);
        } else {
            chosen = enabled();
        }
        if (query.targetCluster().isPresent()) {
            restrictToCluster(query.targetCluster().get());
        }
        if (policy.preferLocal() && anyRemote) {
            preferLocal();
        }
        for (Entry entry : chosen) {
            Reach reach = entry.interest().reach();
            double way = latency(entry);
            if (reach.federationHops() > federationPath.size()) {
                federationPath = reach.federationPath();
            }
            if (way > latencyMs || (farthest.isLocal() && !reach.isLocal())) {
                // Another cluster has no path of nodes, and must not hide that of another node.
                farthest = reach.path().isEmpty() ? farthest : reach;
            }
            latencyMs = Math.max(latencyMs, way);
        }
    }

    private boolean isUnrestricted() {
        return !anyRemote
                && policy.maxLatencyMs() == Double.POSITIVE_INFINITY
                && policy.maxCost() == Double.POSITIVE_INFINITY;
    }

    private List<Entry> enabled() {
        for (int i = 0; i < chosen.size(); i++) {
            if (chosen.get(i).interest().disabled().isPresent()) {
                return without(this::exclusion);
            }
        }
        return chosen;
    }

    private List<Entry> without(Function<Entry, String> reasons) {
        List<Entry> rest = new ArrayList<>(chosen.size());
        for (Entry entry : chosen) {
            String reason = reasons.apply(entry);
            if (reason.isEmpty()) {
                rest.add(entry);
            } else {
                excluded.add(new Excluded(entry, reason));
            }
        }
        return rest;
    }

    /** Returns the reason to exclude an interest; empty if there is none. */
    private String exclusion(Entry entry) {
        Interest interest = entry.interest();
        Optional<String> off = interest.disabled();
        if (off.isPresent()) {
            disabled.add(interest);
            return "disabled: " + off.get();
        }
        return limit(entry, interest.reach());
    }

    String limit(Entry entry, Reach reach) {
        int hops = reach.federationHops();
        if (hops > 0 && query.passed().size() + hops > settings.maxHops()) {
            return "it would pass more than " + settings.maxHops() + " clusters";
        }
        for (String cluster : reach.federationPath()) {
            if (query.passed().contains(cluster)) {
                return "the message has passed cluster '" + cluster + "' already";
            }
        }
        String by = BY_POLICY + policy.id() + "': ";
        if (hops > policy.maxFederationHops()) {
            return by + hops + " federation hops, at most " + policy.maxFederationHops();
        }
        if (latency(entry) > policy.maxLatencyMs()) {
            return by + latency(entry) + " ms, at most " + policy.maxLatencyMs() + " ms";
        }
        if (reach.cost() > policy.maxCost()) {
            return by + "cost " + reach.cost() + ", at most " + policy.maxCost();
        }
        if (reach.reliability() < policy.minReliability()) {
            return by
                    + "reliability "
                    + reach.reliability()
                    + ", at least "
                    + policy.minReliability();
        }
        return "";
    }

    /** A message for one cluster goes there, or stays in this cluster if no route is known. */
    private void restrictToCluster(String cluster) {
        if (cluster.equals(node.cluster())) {
            chosen =
                    without(
                            entry ->
                                    entry.interest().reach().cluster().isEmpty()
                                            ? ""
                                            : "the message is for this cluster");
            return;
        }
        boolean known =
                chosen.stream().anyMatch(f -> f.interest().reach().cluster().equals(cluster));
        if (known) {
            chosen =
                    without(
                            entry ->
                                    entry.interest().reach().cluster().equals(cluster)
                                            ? ""
                                            : "the message is for cluster '" + cluster + "'");
        } else {
            fallback = "no route to cluster '" + cluster + "' is known: delivered in this one";
            chosen =
                    without(
                            entry ->
                                    entry.interest().reach().cluster().isEmpty()
                                            ? ""
                                            : "there is no route to cluster '" + cluster + "'");
        }
    }

    private void preferLocal() {
        boolean[] here = new boolean[InterestKind.values().length];
        for (Entry entry : chosen) {
            here[entry.interest().kind().ordinal()] |=
                    entry.interest().reach().isLocal()
                            && !entry.interest().isOnEveryNode()
                            && !entry.interest().isAdditional();
        }
        chosen =
                without(
                        entry ->
                                entry.interest().reach().isLocal()
                                                || !here[entry.interest().kind().ordinal()]
                                        ? ""
                                        : BY_POLICY + policy.id() + "' prefers local receivers");
    }

    private double latency(Entry entry) {
        Interest interest = entry.interest();
        return estimates.millis(TrafficClass.of(interest.kind(), query.topic()))
                + interest.reach().latencyMs();
    }

    // ---- the result

    List<Entry> chosen() {
        return chosen;
    }

    List<Excluded> excluded() {
        return excluded;
    }

    Map<Interest, String> excludedByPolicy() {
        Map<Interest, String> reasons = new LinkedHashMap<>();
        excluded.stream()
                .filter(out -> out.reason.startsWith(BY_POLICY))
                .forEach(out -> reasons.put(out.match.interest(), out.reason));
        return reasons;
    }

    /** Returns the interests that would get the message if they were enabled. */
    List<Interest> disabled() {
        return disabled;
    }

    RouteResult result(long routeId) {
        List<Target> targets = new ArrayList<>(chosen.size());
        for (Entry entry : chosen) {
            targets.add(target(entry));
        }
        List<String> path = new ArrayList<>(1 + farthest.path().size());
        path.add(node.node());
        path.addAll(farthest.path());
        List<Target> fixed = List.copyOf(targets);
        return new RouteResult(
                fixed,
                path,
                federationPath,
                latencyMs,
                routeId,
                policy.id(),
                false,
                fallback,
                new TargetIndex(fixed));
    }

    private Target target(Entry entry) {
        Interest interest = entry.interest();
        Reach reach = interest.reach();
        return new Target(
                interest,
                entry.pattern(),
                reach.node().isEmpty() ? node.node() : reach.node(),
                reach.cluster().isEmpty() ? node.cluster() : reach.cluster());
    }

    /** An entry of the topic table: an interest with one of its patterns. */
    record Entry(TopicPattern pattern, Interest interest) {}

    /**
     * The properties of a message that decide its route.
     *
     * @param targetCluster the only cluster that the message is for, if any
     * @param passed the clusters that the message has passed
     */
    record Query(
            TopicName topic,
            MessageKind kind,
            Priority priority,
            Optional<String> targetCluster,
            List<String> passed) {

        static Query of(UnifiedMessage message) {
            return new Query(
                    message.topic(),
                    message.kind(),
                    message.priority(),
                    message.targetCluster(),
                    message.provenance().path());
        }

        static Query of(TopicName topic, MessageKind kind) {
            return of(topic, kind, Priority.NORMAL);
        }

        static Query of(TopicName topic, MessageKind kind, Priority priority) {
            return new Query(topic, kind, priority, Optional.empty(), List.of());
        }

        /** Returns the priority for matching policies, which is one higher on control topics. */
        Priority effectivePriority() {
            return topic.isControl() && priority != Priority.CRITICAL
                    ? Priority.values()[priority.ordinal() - 1]
                    : priority;
        }

        /** Returns whether the route is independent of the message's target cluster and path. */
        boolean isCacheable() {
            return targetCluster.isEmpty() && passed.isEmpty();
        }
    }
}
