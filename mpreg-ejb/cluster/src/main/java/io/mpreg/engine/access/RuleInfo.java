package io.mpreg.engine.access;

import io.mpreg.engine.gate.AccessSettings;
import io.mpreg.engine.gate.PermissionRule;
import io.mpreg.engine.gate.Subject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A rule as administrators see it.
 *
 * @param parsed its meaning; empty if this node cannot read it
 * @param entry its entry in the registry; empty for a rule of this node's configuration
 * @param warnings what keeps a stored rule, or a part of it, from acting on this node
 */
public record RuleInfo(
        String rule,
        String text,
        Optional<PermissionRule> parsed,
        Optional<AccessEntry> entry,
        List<String> warnings) {

    static RuleInfo configured(PermissionRule rule) {
        return new RuleInfo(
                rule.name(), rule.text(), Optional.of(rule), Optional.empty(), List.of());
    }

    /** Describes a rule that was just put, without its author. */
    public static RuleInfo stored(String rule, String text, AccessSettings configured) {
        return stored(AccessEntry.of(AccessEntry.Kind.RULE, rule, text, 0), configured);
    }

    static RuleInfo stored(AccessEntry entry, AccessSettings configured) {
        Optional<PermissionRule> parsed = AccessBook.rule(entry, configured.roles());
        List<String> warnings = new ArrayList<>();
        // Another node, with other roles or of another release, has accepted it.
        new RuleParser(
                        entry.text(),
                        configured.roles(),
                        problem ->
                                warnings.add(
                                        (parsed.isEmpty()
                                                        ? "cannot be read by this node, and so denies everything here: "
                                                        : "does not fit this node: ")
                                                + problem))
                .rule(entry.name());
        parsed.filter(PermissionRule::allows).stream()
                .flatMap(rule -> configured.rules().stream().filter(other -> confines(other, rule)))
                .forEach(
                        other ->
                                warnings.add(
                                        "adds nothing for the callers and actions of the configured rule '"
                                                + other.name()
                                                + "', which confines them"));
        return new RuleInfo(entry.name(), entry.text(), parsed, Optional.of(entry), warnings);
    }

    private static boolean confines(PermissionRule configured, PermissionRule stored) {
        return configured.allows()
                && !Collections.disjoint(configured.actions(), stored.actions())
                && (isForEveryone(configured)
                        || isForEveryone(stored)
                        || !Collections.disjoint(configured.subjects(), stored.subjects()));
    }

    private static boolean isForEveryone(PermissionRule rule) {
        return rule.subjects().stream()
                .anyMatch(subject -> subject.kind() == Subject.Kind.EVERYONE);
    }

    /** Returns whether the rule is in the registry. */
    public boolean stored() {
        return entry.isPresent();
    }
}
