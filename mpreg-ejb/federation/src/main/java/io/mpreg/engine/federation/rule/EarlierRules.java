package io.mpreg.engine.federation.rule;

import io.mpreg.api.Ulid;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.core.StateLog;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.wire.bin.BinaryReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BinaryOperator;

/** The import of the rules and removals that a release without a registry has stored on a node. */
final class EarlierRules {

    /**
     * The nodes that have imported theirs. It counts when the ids of deleted rules are forgotten.
     */
    private static final DefinitionKind DONE = DefinitionKind.of("federation rule import");

    private EarlierRules() {}

    /** Introduces this node's rules to the registry, unless it has done so before. */
    static void introduce(FederationHost host) {
        Registry registry = host.node.registry();
        String node = host.node.info().node();
        if (registry.find(DONE, node).isPresent()) {
            return;
        }
        Map<String, Definition> found = new TreeMap<>();
        lastChanges(host)
                .forEach(
                        (id, last) ->
                                found.put(id, definition(StoredRule.KIND, id, last.toBytes())));
        if (!found.isEmpty()) {
            registry.introduce(StoredRule.KIND, found);
            registry.introduce(DONE, Map.of(node, definition(DONE, node, new byte[0])));
        }
    }

    private static Map<String, StoredRule> lastChanges(FederationHost host) {
        Map<String, StoredRule> last = new HashMap<>();
        StateLog.replayEarlier(
                host.ownQueues(host.storeLoop),
                "rules",
                record ->
                        BinaryReader.record(record).list(in -> StoredRule.read(true, in)).stream()
                                .filter(change -> !change.loopsIn(host.self))
                                .forEach(
                                        change ->
                                                last.merge(
                                                        change.id(),
                                                        change,
                                                        BinaryOperator.maxBy(StoredRule.ORDER))));
        return last;
    }

    /* The id depends on the key alone, so a deletion covers every version that any node has stored. */
    private static Definition definition(DefinitionKind kind, String key, byte[] value) {
        UUID hash =
                UUID.nameUUIDFromBytes((kind.name() + '\n' + key).getBytes(StandardCharsets.UTF_8));
        return Definition.provisional(
                Definition.idOf(
                        new Ulid(hash.getMostSignificantBits(), hash.getLeastSignificantBits())),
                value);
    }
}
