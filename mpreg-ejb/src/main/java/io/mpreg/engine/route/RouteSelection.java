package io.mpreg.engine.route;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.Priority;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds out who receives a message: everyone whose pattern matches, without those for whom there is
 * a reason. The one place where this is decided, for messages and for explanations.
 *
 * <p><b>Threads.</b> One at a time; for one question.
 */
final class RouteSelection implements Consumer<RouteSelection.Entry> {

    /** Someone who was left out. */
    record Excluded(Entry match, String reason) {}

    private static final int MAX_LINEAR_SEARCH = 16;

    private final NodeInfo node;
    private final RouterSettings settings;
    private final LatencyEstimates estimates;
    private final Query question;
    private final RoutingPolicy policy;
    private final List<Excluded> excluded = new ArrayList<>(0);
    private final List<AccessRule> rules = new ArrayList<>(0);
    private final List<Interest> disabled = new ArrayList<>(0);
    private List<Entry> chosen = new ArrayList<>(4);
    private Map<Interest, Integer> positions = Map.of();
    private boolean anyRemote;
    private double latencyMs;
    private double cost;
    private Reach farthest = Reach.LOCAL;
    private String fallback = "";

    RouteSelection(
            NodeInfo node,
            RouterSettings settings,
            LatencyEstimates estimates,
            Query question,
            RoutingPolicy policy) {
        this.node = node;
        this.settings = settings;
        this.estimates = estimates;
        this.question = question;
        this.policy = policy;
    }

    /** Someone whose pattern matches. */
    @Override
    public void accept(Entry filed) {
        Interest interest = filed.interest();
        if (interest instanceof AccessRule rule) {
            rules.add(rule);
            return;
        }
        String reason = mismatch(filed);
        if (!reason.isEmpty()) {
            excluded.add(new Excluded(filed, reason));
        } else if (addOnce(filed)) {
            anyRemote |= !interest.reach().isLocal();
        }
    }

    /** Why a pattern does not lead anywhere, whatever else may be; empty if it does. */
    private String mismatch(Entry filed) {
        InterestKind kind = filed.interest().kind();
        if (!question.kind().reaches(kind)) {
            if (question.kind() == MessageKind.PUBSUB && kind == InterestKind.QUEUE_BINDING) {
                return question.topic().isControl()
                        ? "control events do not reach queues"
                        : "a publication reaches queues with a guarantee only; sendVia always does";
            }
            if (question.kind() == MessageKind.PUBSUB && kind == InterestKind.PROVIDER) {
                return "the function is called by its name, not by messages on that topic";
            }
            return "messages of kind " + question.kind() + " do not reach parties of kind " + kind;
        }
        if (!settings.queueTopics() && kind == InterestKind.QUEUE_BINDING) {
            return "topics lead to no queues here (mpreg.router.queue-topics)";
        }
        if (!settings.topicRpc()
                && kind == InterestKind.PROVIDER
                && question.kind() != MessageKind.RPC) {
            return "topics lead to no functions here (mpreg.router.topic-rpc)";
        }
        if (kind == InterestKind.SUBSCRIPTION
                && question.topic().isControl()
                && !filed.pattern().value().startsWith(TopicName.CONTROL_PREFIX)) {
            return "only patterns that begin with 'mpreg' see the control plane";
        }
        return "";
    }

    /** Everyone once, with the first of the matching patterns in their order. */
    private boolean addOnce(Entry filed) {
        Integer at = positionOf(filed.interest());
        if (at == null) {
            chosen.add(filed);
            if (chosen.size() > MAX_LINEAR_SEARCH) {
                index();
            }
            return true;
        }
        if (filed.pattern().compareTo(chosen.get(at).pattern()) < 0) {
            chosen.set(at, filed);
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

    /** Decides, when everyone is known. */
    void decide() {
        if (!rules.isEmpty() || !isUnrestricted()) {
            chosen = without(this::exclusion);
        } else {
            chosen = enabled();
        }
        if (question.targetCluster().isPresent()) {
            restrictToCluster(question.targetCluster().get());
        }
        if (policy.preferLocal() && anyRemote) {
            preferLocal();
        }
        for (Entry filed : chosen) {
            Reach reach = filed.interest().reach();
            double way = latency(filed);
            if (way > latencyMs || farthest.isLocal() && !reach.isLocal()) {
                farthest = reach.isLocal() ? farthest : reach;
            }
            latencyMs = Math.max(latencyMs, way);
            cost += reach.cost();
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
        for (Entry filed : chosen) {
            String reason = reasons.apply(filed);
            if (reason.isEmpty()) {
                rest.add(filed);
            } else {
                excluded.add(new Excluded(filed, reason));
            }
        }
        return rest;
    }

    /** Why someone may not or shall not get it; empty if there is no reason. */
    private String exclusion(Entry filed) {
        Interest interest = filed.interest();
        for (AccessRule rule : rules) {
            Optional<String> denied = rule.denies(question.topic(), interest);
            if (denied.isPresent()) {
                return "access rule '" + rule.id() + "': " + denied.get();
            }
        }
        Optional<String> off = interest.disabled();
        if (off.isPresent()) {
            disabled.add(interest);
            return "disabled: " + off.get();
        }
        return limit(filed, interest.reach());
    }

    private String limit(Entry filed, Reach reach) {
        int hops = reach.federationHops();
        if (hops > 0 && question.passed().size() + hops > settings.maxHops()) {
            return "it would pass more than " + settings.maxHops() + " clusters";
        }
        for (String cluster : reach.federationPath()) {
            if (question.passed().contains(cluster)) {
                return "the message has passed cluster '" + cluster + "' already";
            }
        }
        String by = "policy '" + policy.id() + "': ";
        if (hops > policy.maxFederationHops()) {
            return by + hops + " federation hops, at most " + policy.maxFederationHops();
        }
        if (latency(filed) > policy.maxLatencyMs()) {
            return by + latency(filed) + " ms, at most " + policy.maxLatencyMs() + " ms";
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

    /** A message for one cluster goes there; if there is no way, to everyone here. */
    private void restrictToCluster(String cluster) {
        if (cluster.equals(node.cluster())) {
            chosen =
                    without(
                            filed ->
                                    filed.interest().reach().cluster().isEmpty()
                                            ? ""
                                            : "the message is for this cluster");
            return;
        }
        boolean known =
                chosen.stream().anyMatch(f -> f.interest().reach().cluster().equals(cluster));
        if (known) {
            chosen =
                    without(
                            filed ->
                                    filed.interest().reach().cluster().equals(cluster)
                                            ? ""
                                            : "the message is for cluster '" + cluster + "'");
        } else {
            fallback = "no way to cluster '" + cluster + "' is known: delivered in this one";
            chosen =
                    without(
                            filed ->
                                    filed.interest().reach().cluster().isEmpty()
                                            ? ""
                                            : "there is no way to cluster '" + cluster + "'");
        }
    }

    private void preferLocal() {
        boolean[] here = new boolean[InterestKind.values().length];
        for (Entry filed : chosen) {
            here[filed.interest().kind().ordinal()] |= filed.interest().reach().isLocal();
        }
        chosen =
                without(
                        filed ->
                                filed.interest().reach().isLocal()
                                                || !here[filed.interest().kind().ordinal()]
                                        ? ""
                                        : "policy '" + policy.id() + "' prefers parties here");
    }

    private double latency(Entry filed) {
        Interest interest = filed.interest();
        return estimates.millis(TrafficClass.of(interest.kind(), question.topic()))
                + interest.reach().latencyMs();
    }

    // ---- the answer

    List<Entry> chosen() {
        return chosen;
    }

    List<Excluded> excluded() {
        return excluded;
    }

    /** Those who would get it if they were not disabled. */
    List<Interest> disabled() {
        return disabled;
    }

    RouteResult result(long routeId) {
        List<Target> targets = new ArrayList<>(chosen.size());
        for (Entry filed : chosen) {
            targets.add(target(filed));
        }
        List<String> path = new ArrayList<>(1 + farthest.path().size());
        path.add(node.node());
        path.addAll(farthest.path());
        return new RouteResult(
                targets,
                path,
                farthest.federationPath(),
                cost,
                latencyMs,
                routeId,
                policy.id(),
                false,
                fallback);
    }

    private Target target(Entry filed) {
        Interest interest = filed.interest();
        Reach reach = interest.reach();
        return new Target(
                interest,
                filed.pattern(),
                reach.node().isEmpty() ? node.node() : reach.node(),
                reach.cluster().isEmpty() ? node.cluster() : reach.cluster(),
                TrafficClass.of(interest.kind(), question.topic()).weight());
    }

    /**
     * A party under one of its patterns: what the table holds.
     *
     * @param pattern the pattern
     * @param interest who
     */
    record Entry(TopicPattern pattern, Interest interest) {}

    /**
     * What a route is asked for.
     *
     * @param topic the topic
     * @param kind what kind of message
     * @param priority how urgent it is
     * @param targetCluster the cluster that it is for, if it is not for all
     * @param passed the clusters that it has passed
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
            return new Query(topic, kind, Priority.NORMAL, Optional.empty(), List.of());
        }

        /** The priority by which policies are chosen: the control plane goes before the others. */
        Priority effectivePriority() {
            return topic.isControl() && priority != Priority.CRITICAL
                    ? Priority.values()[priority.ordinal() - 1]
                    : priority;
        }

        /** Whether everyone who asks with this topic and kind gets the same answer. */
        boolean isCacheable() {
            return targetCluster.isEmpty() && passed.isEmpty();
        }
    }
}
