package io.mpreg.engine.federation.graph;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.engine.topic.TopicPattern;
import java.util.List;

/**
 * The part of a rule that other clusters learn, so that their planners can follow a message.
 *
 * @param id the rule's name
 * @param pattern the names that it applies to
 * @param kinds the names of its kinds; all if empty
 * @param targets its target clusters; all others if empty
 * @param fromPrefix the prefix that it removes
 * @param toPrefix the prefix that it adds
 */
record RuleOutline(
        String id,
        TopicPattern pattern,
        List<String> kinds,
        List<String> targets,
        String fromPrefix,
        String toPrefix) {

    static RuleOutline of(FederationRule rule) {
        return new RuleOutline(
                rule.id(),
                TopicPattern.of(rule.pattern()),
                rule.kinds().stream().map(Enum::name).sorted().toList(),
                rule.targets().stream().sorted().toList(),
                rule.stripPrefix(),
                rule.addPrefix());
    }

    /** Returns whether the rule sends on some publications that match a pattern. */
    boolean forwards(TopicPattern topics) {
        return (kinds.isEmpty() || kinds.contains(FederationKind.PUBSUB.name()))
                && pattern.overlaps(topics);
    }

    /** Returns patterns that cover the topics under which such publications arrive. */
    List<TopicPattern> forwarded(TopicPattern topics) {
        TopicPattern matched = pattern.covers(topics) ? topics : pattern;
        FederationRule mapping =
                FederationRule.of(id, pattern.value()).mapPrefix(fromPrefix, toPrefix);
        try {
            TopicPattern renamed = TopicPattern.of(mapping.map(matched.value()));
            TopicPattern prefixed = TopicPattern.of(fromPrefix.isEmpty() ? "#" : fromPrefix + ".#");
            return prefixed.overlaps(matched) && !prefixed.covers(matched)
                    ? List.of(renamed, TopicPattern.of(mapping.map(prefixed.value())))
                    : List.of(renamed);
        } catch (MpregRequestException e) {
            // A topic that is invalid after the mapping does not leave.
            return List.of();
        }
    }

    /** Returns the rule in the form of its configuration. */
    @Override
    public String toString() {
        return pattern
                + " to="
                + (targets.isEmpty() ? "ALL" : String.join(",", targets))
                + (kinds.isEmpty() ? "" : " kinds=" + String.join(",", kinds))
                + (fromPrefix.isEmpty() ? "" : " strip-prefix=" + fromPrefix)
                + (toPrefix.isEmpty() ? "" : " add-prefix=" + toPrefix);
    }
}
