package io.mpreg.engine.federation.rule;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.engine.federation.protocol.FederationCodec;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.List;

/** A valid rule with its parsed pattern. */
public record CompiledRule(FederationRule rule, TopicPattern pattern) {

    /**
     * Validates a rule of a cluster.
     *
     * @throws MpregRequestException naming the wrong field
     */
    public static CompiledRule of(FederationRule rule, String self) {
        checkId("id", rule.id());
        rule.targets().forEach(target -> checkId("targets", target));
        if (rule.targets().contains(self)) {
            throw MpregRequestException.field(
                    "targets",
                    "rule "
                            + rule.id()
                            + " would loop: "
                            + self
                            + " is this cluster; name only other clusters");
        }
        TopicPattern pattern = TopicPattern.of(rule.pattern());
        checkOutside("pattern", rule.pattern());
        checkOutside("addPrefix", rule.addPrefix());
        checkPrefix("stripPrefix", rule.stripPrefix());
        checkPrefix("addPrefix", rule.addPrefix());
        if (!rule.stripPrefix().isEmpty()
                && !pattern.overlaps(TopicPattern.of(rule.stripPrefix() + ".#"))) {
            throw MpregRequestException.field(
                    "stripPrefix",
                    "no name of the pattern '"
                            + pattern
                            + "' begins with '"
                            + rule.stripPrefix()
                            + "'");
        }
        CompiledRule compiled = new CompiledRule(rule, pattern);
        compiled.mappedPatterns().forEach(mapped -> checkOutside("stripPrefix", mapped.value()));
        return compiled;
    }

    private static void checkId(String field, String id) {
        if (!FederationCodec.isId(id)) {
            throw MpregRequestException.field(
                    field, "'" + id + "' must be 1 to 64 letters, digits, '_' or '-'");
        }
    }

    private static void checkOutside(String field, String name) {
        if ((name + '.').startsWith(TopicName.CONTROL_PREFIX)) {
            throw MpregRequestException.field(field, "names below 'mpreg.' stay in their cluster");
        }
    }

    private static void checkPrefix(String field, String prefix) {
        if (!prefix.isEmpty() && !TopicPattern.of(prefix).isLiteral()) {
            throw MpregRequestException.field(
                    field, "a prefix has no wildcards, was '" + prefix + "'");
        }
    }

    public boolean targets(String cluster) {
        return rule.targets().isEmpty() || rule.targets().contains(cluster);
    }

    /** Returns patterns that cover the rule's names as its targets call them. */
    public List<TopicPattern> mappedPatterns() {
        String strip = rule.stripPrefix();
        if (strip.isEmpty() || (pattern.value() + '.').startsWith(strip + '.')) {
            return List.of(TopicPattern.of(rule.map(pattern.value())));
        }
        return List.of(pattern, TopicPattern.of(rule.map(strip + ".#")));
    }

    /** Returns the names that the rule may map to a name of its target. */
    List<String> originals(String mapped) {
        return List.of(mapped, rule.mapPrefix(rule.addPrefix(), rule.stripPrefix()).map(mapped));
    }
}
