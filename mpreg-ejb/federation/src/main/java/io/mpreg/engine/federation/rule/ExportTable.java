package io.mpreg.engine.federation.rule;

import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.FederationMode;
import io.mpreg.engine.federation.protocol.InterestSummary;
import io.mpreg.engine.federation.protocol.Question;
import io.mpreg.engine.federation.protocol.RemoteCluster;
import io.mpreg.engine.federation.spi.FederationSettings;
import io.mpreg.engine.federation.spi.NeighbourSettings;
import io.mpreg.engine.topic.NamePatterns;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The rules and the known clusters at one moment, with a cache of the decisions. Any change makes a
 * new table.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class ExportTable {

    /** The cached decisions of one kind; a full cache starts again. */
    private static final int MAX_CACHED = 20_000;

    private record Indexed(
            RemoteCluster cluster,
            Question question,
            boolean current,
            NamePatterns topics,
            NamePatterns bindings,
            Set<String> queues) {}

    private final FederationSettings settings;
    private final List<CompiledRule> rules;
    private final NamePatterns anyRule;
    private final Map<String, Indexed> clusters = new TreeMap<>();
    private final Map<FederationKind, Map<String, List<Export>>> cache = new ConcurrentHashMap<>();

    ExportTable(
            FederationSettings settings, List<CompiledRule> all, Collection<RemoteCluster> known) {
        this.settings = settings;
        rules =
                all.stream()
                        .filter(
                                one ->
                                        one.rule().enabled()
                                                && settings.mode()
                                                        != FederationMode.STRICT_ISOLATION)
                        .toList();
        anyRule = new NamePatterns(rules.stream().map(CompiledRule::pattern).toList());
        known.forEach(cluster -> clusters.put(cluster.name(), index(cluster)));
        Stream.concat(
                        settings.links().keySet().stream(),
                        rules.stream().flatMap(one -> one.rule().targets().stream()))
                .forEach(
                        name ->
                                clusters.computeIfAbsent(
                                        name, absent -> index(RemoteCluster.unknown(name))));
    }

    private Indexed index(RemoteCluster cluster) {
        List<Question.Item> items = new ArrayList<>();
        for (FederationKind kind : FederationKind.values()) {
            for (CompiledRule one : rules(kind, cluster.name())) {
                one.mappedPatterns()
                        .forEach(
                                pattern ->
                                        items.add(
                                                new Question.Item(
                                                        kind,
                                                        pattern,
                                                        one.rule().targets().stream()
                                                                .sorted()
                                                                .toList())));
            }
        }
        Question question = new Question(items);
        InterestSummary summary = cluster.summary();
        return new Indexed(
                cluster,
                question,
                items.isEmpty() || summary.question() == question.digest(),
                new NamePatterns(summary.topics()),
                new NamePatterns(summary.bindings()),
                Set.copyOf(summary.queues()));
    }

    /** Returns the rules for a kind and a target, in their order. */
    public List<CompiledRule> rules(FederationKind kind, String cluster) {
        return rules.stream()
                .filter(one -> one.rule().appliesTo(kind) && one.targets(cluster))
                .toList();
    }

    /** Returns the clusters that are configured, named by a rule or met, sorted. */
    public List<RemoteCluster> clusters() {
        return clusters.values().stream().map(Indexed::cluster).toList();
    }

    public RemoteCluster cluster(String name) {
        Indexed known = clusters.get(name);
        return known == null ? RemoteCluster.unknown(name) : known.cluster;
    }

    public Question question(String cluster) {
        Indexed known = clusters.get(cluster);
        return known == null ? new Question(List.of()) : known.question;
    }

    /** Returns whether a cluster's summary answers the present rules. */
    public boolean isCurrent(String cluster) {
        Indexed known = clusters.get(cluster);
        return known != null && known.current;
    }

    /** Returns the targets of a name, in the order of their rules. */
    public List<Export> exports(FederationKind kind, String name) {
        Map<String, List<Export>> decided =
                cache.computeIfAbsent(kind, absent -> new ConcurrentHashMap<>());
        List<Export> found = decided.get(name);
        if (found != null) {
            return found;
        }
        if (!anyRule.matches(name)) {
            return List.of();
        }
        if (decided.size() * clusters.size() >= MAX_CACHED || decided.size() >= MAX_CACHED) {
            decided.clear();
        }
        return decided.computeIfAbsent(name, absent -> decide(kind, name));
    }

    private List<Export> decide(FederationKind kind, String name) {
        Map<String, Export> found = new LinkedHashMap<>();
        for (CompiledRule one : rules) {
            if (one.rule().appliesTo(kind) && one.pattern().matchesName(name)) {
                String mapped = one.rule().map(name);
                clusters.forEach(
                        (cluster, known) -> {
                            NeighbourSettings terms = settings.terms(cluster);
                            if (one.targets(cluster)
                                    && !NameFilter.blocks(terms, kind, name)
                                    && !NameFilter.blocks(terms, kind, mapped)) {
                                found.putIfAbsent(
                                        cluster,
                                        new Export(
                                                one.rule(),
                                                known.cluster,
                                                mapped,
                                                known.current,
                                                known.topics.matches(mapped),
                                                known.bindings.matches(mapped),
                                                known.queues.contains(mapped)));
                            }
                        });
            }
        }
        return List.copyOf(found.values());
    }

    public Optional<Export> export(FederationKind kind, String name, String cluster) {
        return exports(kind, name).stream()
                .filter(one -> one.cluster().equals(cluster))
                .findFirst();
    }

    /** Returns the local names that the rules map to a name of another cluster. */
    public List<String> originals(FederationKind kind, String cluster, String mapped) {
        return rules(kind, cluster).stream()
                .flatMap(one -> one.originals(mapped).stream())
                .distinct()
                .filter(
                        name ->
                                export(kind, name, cluster)
                                        .filter(one -> one.name().equals(mapped))
                                        .isPresent())
                .toList();
    }
}
