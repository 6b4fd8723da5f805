package io.mpreg.engine.federation.graph;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.federation.FederationPlan;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.federation.HopStrategy;
import io.mpreg.engine.topic.TopicPattern;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The check of rules against those of all known clusters, and the source of the plan.
 *
 * <p>A rule circles if it names its own cluster, or if the rules of other clusters pass its
 * publications on until a cluster that got them only second-hand names their origin as a target.
 * Two clusters that send to each other are no circle, nor is a mesh of them, nor is a rule for all
 * clusters: none of these asks for a message to return. Only publications are passed on by rules.
 *
 * <p><b>Threads.</b> Immutable.
 */
public final class RulePlanner {

    /** The limit of one search. The path check on each message stops any circle beyond it. */
    private static final int MAX_ARRIVALS = 5_000;

    private final String self;
    private final Map<String, List<RuleOutline>> rules;
    private final PathFinder finder;

    /** Publications at a cluster, with the clusters and the rules that they have passed. */
    private record Arrival(String cluster, TopicPattern topics, Set<String> passed, String trail) {}

    RulePlanner(String self, Map<String, List<RuleOutline>> rules, PathFinder finder) {
        this.self = self;
        this.rules = rules;
        this.finder = finder;
    }

    /**
     * Checks a new rule, or the replacement of the rule with its id.
     *
     * @throws MpregRequestException if the rule could circle; the message shows the circle
     */
    public void check(FederationRule rule) {
        if (rule.targets().contains(self)) {
            throw MpregRequestException.field(
                    "targets",
                    "rule "
                            + rule.id()
                            + " would loop: "
                            + self
                            + " is this cluster; name only other clusters");
        }
        Optional<String> circle = rule.enabled() ? circle(RuleOutline.of(rule)) : Optional.empty();
        if (circle.isPresent()) {
            throw MpregRequestException.field("targets", circle.get());
        }
    }

    private Optional<String> circle(RuleOutline first) {
        Set<String> firstHand = new HashSet<>(targets(first));
        for (RuleOutline other : rulesOf(self)) {
            if (!other.id().equals(first.id()) && other.forwards(first.pattern())) {
                firstHand.addAll(targets(other));
            }
        }
        Set<String> seen = new HashSet<>();
        ArrayDeque<Arrival> open =
                new ArrayDeque<>(
                        follow(new Arrival(self, first.pattern(), Set.of(self), ""), first, seen));
        while (!open.isEmpty()) {
            Arrival at = open.remove();
            for (RuleOutline rule : rulesOf(at.cluster())) {
                if (!firstHand.contains(at.cluster())
                        && rule.targets().contains(self)
                        && rule.forwards(at.topics())) {
                    return Optional.of(
                            "rule "
                                    + first.id()
                                    + " closes a loop: "
                                    + trail(at, rule)
                                    + self
                                    + "; narrow a pattern, or send to "
                                    + at.cluster()
                                    + " directly as well");
                }
                open.addAll(follow(at, rule, seen));
            }
        }
        return Optional.empty();
    }

    private List<Arrival> follow(Arrival from, RuleOutline rule, Set<String> seen) {
        List<Arrival> next = new ArrayList<>();
        if (seen.size() < MAX_ARRIVALS && rule.forwards(from.topics())) {
            for (TopicPattern topics : rule.forwarded(from.topics())) {
                for (String target : targets(rule)) {
                    if (!from.passed().contains(target) && seen.add(target + " " + topics)) {
                        Set<String> passed = new HashSet<>(from.passed());
                        passed.add(target);
                        next.add(new Arrival(target, topics, passed, trail(from, rule)));
                    }
                }
            }
        }
        return next;
    }

    private static String trail(Arrival at, RuleOutline rule) {
        return at.trail() + at.cluster() + " (" + rule.id() + ") -> ";
    }

    private Collection<String> targets(RuleOutline rule) {
        return rule.targets().isEmpty() ? rules.keySet() : rule.targets();
    }

    private List<RuleOutline> rulesOf(String cluster) {
        return rules.getOrDefault(cluster, List.of());
    }

    /** Returns a sentence for each of this cluster's rules that is part of a circle. */
    public List<String> circles() {
        return rulesOf(self).stream().flatMap(rule -> circle(rule).stream()).toList();
    }

    public FederationPlan plan() {
        List<FederationPlan.Route> routes = new ArrayList<>();
        for (String target : finder.reachable()) {
            for (HopStrategy strategy : HopStrategy.values()) {
                finder.allPaths(target, strategy)
                        .forEach(
                                path ->
                                        routes.add(
                                                new FederationPlan.Route(target, strategy, path)));
            }
        }
        List<String> warnings = new ArrayList<>(circles());
        for (RuleOutline rule : rulesOf(self)) {
            rule.targets().stream()
                    .filter(target -> !finder.reachable().contains(target))
                    .forEach(
                            target ->
                                    warnings.add(
                                            "rule "
                                                    + rule.id()
                                                    + " names cluster "
                                                    + target
                                                    + ", to which there is no path now"));
        }
        PlanDrawing drawing = new PlanDrawing(self, finder.edges(), rules);
        return new FederationPlan(
                self,
                List.copyOf(rules.keySet()),
                finder.edges(),
                routes,
                warnings,
                drawing.text(routes, warnings),
                drawing.dot());
    }
}
