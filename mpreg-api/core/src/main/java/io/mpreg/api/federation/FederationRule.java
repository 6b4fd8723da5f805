package io.mpreg.api.federation;

import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A rule that lets traffic leave for other clusters. For each target, the first matching rule by
 * priority applies.
 *
 * <pre>{@code
 * FederationRule.of("strong", "quakes.strong.#").to("us").mapPrefix("quakes", "eu.quakes");
 * }</pre>
 *
 * @param id the rule's name
 * @param pattern the topics, functions, queues or regions that it applies to
 * @param targets the target clusters; all others if empty
 * @param kinds the kinds that it applies to; all if empty
 * @param priority its rank, lowest first; 100 unless set
 * @param enabled whether it applies
 * @param strategy the choice among several paths
 * @param stripPrefix the leading segments that a name loses as it leaves; empty for none
 * @param addPrefix the leading segments that it gets instead; empty for none
 * @since 0.2
 */
public record FederationRule(
        String id,
        String pattern,
        Set<String> targets,
        Set<FederationKind> kinds,
        int priority,
        boolean enabled,
        HopStrategy strategy,
        String stripPrefix,
        String addPrefix) {

    public FederationRule {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(pattern, "pattern");
        targets = Set.copyOf(targets);
        kinds = Set.copyOf(kinds);
        Objects.requireNonNull(strategy, "strategy");
        stripPrefix = segments(stripPrefix);
        addPrefix = segments(addPrefix);
    }

    private static String segments(String prefix) {
        String text = prefix.strip();
        return text.endsWith(".") ? text.substring(0, text.length() - 1) : text;
    }

    /** Creates a rule for all kinds and all other clusters. */
    public static FederationRule of(String id, String pattern) {
        return new FederationRule(
                id, pattern, Set.of(), Set.of(), 100, true, HopStrategy.SHORTEST_PATH, "", "");
    }

    /** Returns a copy for these target clusters. */
    public FederationRule to(String... clusters) {
        return with(next -> next.targets = Set.copyOf(List.of(clusters)));
    }

    public FederationRule kinds(FederationKind first, FederationKind... more) {
        return with(next -> next.kinds = EnumSet.of(first, more));
    }

    public FederationRule priority(int rank) {
        return with(next -> next.priority = rank);
    }

    public FederationRule enabled(boolean applies) {
        return with(next -> next.enabled = applies);
    }

    public FederationRule strategy(HopStrategy choice) {
        return with(next -> next.strategy = choice);
    }

    /** Returns a copy that replaces the leading segments of names; either prefix may be empty. */
    public FederationRule mapPrefix(String strip, String add) {
        return with(
                next -> {
                    next.stripPrefix = strip;
                    next.addPrefix = add;
                });
    }

    /** Returns whether the rule is enabled and includes a kind. */
    public boolean appliesTo(FederationKind kind) {
        return enabled && (kinds.isEmpty() || kinds.contains(kind));
    }

    /** Returns a name as the target sees it. A name without {@link #stripPrefix} stays as it is. */
    public String map(String name) {
        if (name.equals(stripPrefix)) {
            return addPrefix.isEmpty() ? name : addPrefix;
        }
        if (!stripPrefix.isEmpty() && !name.startsWith(stripPrefix + '.')) {
            return name;
        }
        String rest = stripPrefix.isEmpty() ? name : name.substring(stripPrefix.length() + 1);
        return addPrefix.isEmpty() ? rest : addPrefix + '.' + rest;
    }

    private FederationRule with(Consumer<Draft> change) {
        Draft next = new Draft();
        change.accept(next);
        return new FederationRule(
                id,
                pattern,
                next.targets,
                next.kinds,
                next.priority,
                next.enabled,
                next.strategy,
                next.stripPrefix,
                next.addPrefix);
    }

    /** A mutable copy of the components that the copy methods change. */
    private final class Draft {
        Set<String> targets = targets();
        Set<FederationKind> kinds = kinds();
        int priority = priority();
        boolean enabled = enabled();
        HopStrategy strategy = strategy();
        String stripPrefix = stripPrefix();
        String addPrefix = addPrefix();
    }
}
