package io.mpreg.engine.federation.rule;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.topic.TopicPattern;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The rules that apply on a node: the configured ones, and those in the registry.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. It is locked after the registry and
 * before {@link ClusterDirectory}.
 */
public final class ClusterRules {

    /** The limit of added rules. */
    private static final int MAX_RULES = 1_000;

    private final FederationHost host;
    private final Registry registry;
    private final ClusterDirectory directory;
    private final Map<String, CompiledRule> configured = new HashMap<>();

    /** Guarded by this. */
    private final Map<String, CompiledRule> added = new HashMap<>();

    /** Activates the configured and the stored rules, before the cluster starts. */
    public ClusterRules(FederationHost host, ClusterDirectory directory) {
        this.host = host;
        this.registry = host.node.registry();
        this.directory = directory;
        for (FederationRule rule : host.settings.rules()) {
            try {
                configured.put(rule.id(), CompiledRule.of(rule, host.self));
            } catch (MpregRequestException e) {
                throw MpregException.of(
                        ErrorCode.BAD_CONFIGURATION,
                        "mpreg.federation.rule." + rule.id() + ": " + e.getMessage(),
                        e.details(),
                        e);
            }
        }
        activate();
        registry.watch(StoredRule.KIND, this::changed);
        EarlierRules.introduce(host);
    }

    /** Throws if a rule is invalid or cannot be added. */
    public void check(FederationRule rule) {
        CompiledRule.of(rule, host.self);
        checkNotConfigured(rule.id());
        checkRoomFor(rule.id());
    }

    /**
     * Adds or replaces a checked rule on all nodes, and returns whether its id is new. It blocks.
     */
    public boolean put(FederationRule rule) {
        long after =
                registry.find(StoredRule.KIND, rule.id())
                        .map(one -> StoredRule.of(one).stamp() + 1)
                        .orElse(0L);
        byte[] value =
                new StoredRule(
                                false,
                                rule.id(),
                                Math.max(after, host.clock.millis()),
                                host.node.info().node(),
                                rule)
                        .toBytes();
        Registry.Edit edit =
                present -> {
                    checkRoomFor(rule.id());
                    return Optional.of(value);
                };
        return change(rule.id(), edit).before().filter(one -> !isRemoval(one)).isEmpty();
    }

    /** Removes an added rule from all nodes, and returns whether there was one. It blocks. */
    public boolean remove(String id) {
        checkNotConfigured(id);
        return change(id, present -> present.filter(ClusterRules::isRemoval).map(Definition::value))
                .changed();
    }

    private Registry.Update change(String id, Registry.Edit edit) {
        return registry.await(registry.update(StoredRule.KIND, id, edit));
    }

    private static boolean isRemoval(Definition definition) {
        return StoredRule.of(definition).isRemoval();
    }

    private synchronized void checkRoomFor(String id) {
        if (!added.containsKey(id) && added.size() >= MAX_RULES) {
            throw MpregLimitException.of(
                    "the cluster has " + MAX_RULES + " federation rules; remove one", MAX_RULES);
        }
    }

    private void checkNotConfigured(String id) {
        if (configured.containsKey(id)) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "rule '"
                            + id
                            + "' is configured; change mpreg.federation.rule."
                            + id
                            + ".*, or choose another id");
        }
    }

    private synchronized void changed(String id) {
        FederationRule rule =
                registry.find(StoredRule.KIND, id)
                        .map(StoredRule::of)
                        .filter(stored -> !stored.loopsIn(host.self))
                        .map(StoredRule::rule)
                        .orElse(null);
        CompiledRule before =
                rule == null
                        ? added.remove(id)
                        : added.put(id, new CompiledRule(rule, TopicPattern.of(rule.pattern())));
        if (!Objects.equals(rule, before == null ? null : before.rule())) {
            activate();
        }
    }

    private synchronized void activate() {
        Map<String, CompiledRule> all = new TreeMap<>(added);
        all.putAll(configured);
        directory.rules(
                all.values().stream()
                        .sorted(Comparator.comparingInt(one -> one.rule().priority()))
                        .toList());
    }
}
