package io.mpreg.engine.federation.rule;

import io.mpreg.api.federation.FederationRule;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A rule that was put, as the registry holds it.
 *
 * @param imported true if it comes from the {@link EarlierRules}
 * @param stamp the time of the change
 * @param node the node that has made the change
 * @param rule null for an imported removal, which stays to outrank older rules that other nodes
 *     import later
 */
record StoredRule(
        boolean imported, String id, long stamp, String node, @Nullable FederationRule rule) {

    /** The order of the changes of one id, oldest first. */
    static final Comparator<StoredRule> ORDER =
            Comparator.comparing(StoredRule::imported, Comparator.reverseOrder())
                    .thenComparingLong(StoredRule::stamp)
                    .thenComparing(StoredRule::node);

    /** The kind of these definitions. Of two that were made apart, the later one stays. */
    static final DefinitionKind KIND =
            new DefinitionKind(
                    "federation rule",
                    (present, arriving) ->
                            (ORDER.compare(of(arriving), of(present)) > 0 ? arriving : present)
                                    .value());

    boolean isRemoval() {
        return rule == null;
    }

    byte[] toBytes() {
        return BinaryWriter.record(
                out -> {
                    out.flag(imported).text(id).number(stamp).text(node).flag(rule != null);
                    if (rule != null) {
                        RuleFormat.write(out, rule);
                    }
                });
    }

    static StoredRule of(Definition definition) {
        BinaryReader in = BinaryReader.record(definition.value());
        return read(in.flag(), in);
    }

    /** Reads the fields that a definition and a record of the {@link EarlierRules} share. */
    static StoredRule read(boolean imported, BinaryReader in) {
        return new StoredRule(
                imported,
                in.text(),
                in.number(),
                in.text(),
                in.octet() == 0 ? null : RuleFormat.read(in));
    }

    /** Returns whether the rule names its own cluster, as it may after the cluster was renamed. */
    boolean loopsIn(String cluster) {
        return rule != null && rule.targets().contains(cluster);
    }
}
