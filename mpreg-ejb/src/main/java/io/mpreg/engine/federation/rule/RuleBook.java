package io.mpreg.engine.federation.rule;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.federation.HopStrategy;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.core.StateLog;
import io.mpreg.engine.federation.protocol.Records;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The configured rules, and those added at run time. Every node stores the latter and lists them in
 * the catalog; the latest change of an id wins.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. It is locked before {@link
 * ClusterDirectory}.
 */
public final class RuleBook {

    private static final String KIND = "federation-rule";

    /** The limit of added rules, and of remembered removals. */
    private static final int MAX_RULES = 1_000;

    /** The last change of an id; a removal has no rule. */
    private record Change(String id, long stamp, String node, @Nullable FederationRule rule) {

        static final Comparator<Change> ORDER =
                Comparator.comparingLong(Change::stamp).thenComparing(Change::node);

        void write(BinaryWriter out) {
            out.text(id).number(stamp).text(node).octet(rule == null ? 0 : 1);
            if (rule != null) {
                RuleBook.write(out, rule);
            }
        }

        static Change read(BinaryReader in) {
            return new Change(
                    in.text(), in.number(), in.text(), in.octet() == 0 ? null : RuleBook.read(in));
        }
    }

    private final FederationHost host;
    private final ClusterDirectory directory;
    private final Map<String, CompiledRule> configured = new HashMap<>();
    private final Map<String, Change> changes = new ConcurrentHashMap<>();

    /** Guarded by itself. */
    private final StateLog log;

    public RuleBook(FederationHost host, ClusterDirectory directory) {
        this.host = host;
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
        log = new StateLog(host, "rules", () -> encode(List.copyOf(changes.values())));
        log.replay(this::adopt);
        publish();
        host.node
                .cluster()
                .ifPresent(
                        cluster ->
                                cluster.catalog()
                                        .watch(
                                                KIND,
                                                (owner, id, value) -> {
                                                    if (value != null && adopt(value)) {
                                                        host.storeLoop.execute(
                                                                () -> storeAdopted(value));
                                                    }
                                                }));
    }

    private void storeAdopted(byte[] record) {
        store(record)
                .whenComplete(
                        (stored, failure) -> {
                            if (failure != null) {
                                host.events.warn(
                                        "a rule was not stored", FederationHost.typed(failure));
                            }
                        });
    }

    /** Throws if a rule is invalid or cannot be added. */
    public void check(FederationRule rule) {
        CompiledRule.of(rule, host.self);
        checkNotConfigured(rule.id());
        if (!has(rule.id()) && directory.rules().size() - configured.size() >= MAX_RULES) {
            throw MpregLimitException.of(
                    "the cluster has " + MAX_RULES + " federation rules; remove one", MAX_RULES);
        }
    }

    /**
     * Adds or replaces a checked rule, and waits until it is stored here and known to the other
     * nodes.
     */
    public void put(FederationRule rule) {
        change(rule.id(), rule);
    }

    public boolean remove(String id) {
        checkNotConfigured(id);
        boolean known = has(id);
        if (known) {
            change(id, null);
        }
        return known;
    }

    private boolean has(String id) {
        Change last = changes.get(id);
        return last != null && last.rule != null;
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

    private void change(String id, @Nullable FederationRule rule) {
        byte[] record;
        synchronized (this) {
            long last = changes.values().stream().mapToLong(Change::stamp).max().orElse(0);
            record =
                    encode(
                            List.of(
                                    new Change(
                                            id,
                                            Math.max(last + 1, host.clock.millis()),
                                            host.node.info().node(),
                                            rule)));
            adopt(record);
        }
        try {
            store(record).join();
        } catch (CompletionException e) {
            MpregException cause = FederationHost.typed(e);
            throw MpregException.of(
                    cause.code(),
                    "the change of rule '"
                            + id
                            + "' applies, but was not stored: "
                            + cause.getMessage(),
                    Map.of(),
                    e);
        }
        host.node.cluster().ifPresent(cluster -> cluster.await(cluster.catalog().propagated()));
    }

    private CompletableFuture<?> store(byte[] record) {
        synchronized (log) {
            return log.append(record);
        }
    }

    private synchronized boolean adopt(byte[] record) {
        boolean changed = false;
        for (Change change : Records.list(Records.read(record), Change::read)) {
            Change known = changes.get(change.id);
            // A stored rule names its own cluster if the cluster was renamed.
            if ((known == null || Change.ORDER.compare(change, known) > 0)
                    && (change.rule == null || !change.rule.targets().contains(host.self))) {
                changed = true;
                changes.put(change.id, change);
                host.node
                        .cluster()
                        .ifPresent(
                                cluster ->
                                        cluster.catalog()
                                                .put(KIND, change.id, encode(List.of(change))));
            }
        }
        if (changed) {
            forgetOldRemovals();
            publish();
        }
        return changed;
    }

    private void forgetOldRemovals() {
        for (Change old :
                changes.values().stream()
                        .filter(change -> change.rule == null)
                        .sorted(Change.ORDER.reversed())
                        .skip(MAX_RULES)
                        .toList()) {
            changes.remove(old.id);
            host.node.cluster().ifPresent(cluster -> cluster.catalog().remove(KIND, old.id));
        }
    }

    private void publish() {
        Map<String, CompiledRule> all = new TreeMap<>(configured);
        for (Change change : changes.values()) {
            if (change.rule != null) {
                all.putIfAbsent(
                        change.id,
                        new CompiledRule(change.rule, TopicPattern.of(change.rule.pattern())));
            }
        }
        directory.rules(
                all.values().stream()
                        .sorted(Comparator.comparingInt(one -> one.rule().priority()))
                        .toList());
    }

    private static byte[] encode(List<Change> all) {
        return Records.write(out -> Records.list(out, all, change -> change.write(out)));
    }

    /** Writes a rule as nodes store and exchange it. */
    public static void write(BinaryWriter out, FederationRule rule) {
        Records.texts(out.text(rule.id()).text(rule.pattern()), rule.targets());
        Records.list(out, rule.kinds(), kind -> Records.constant(out, kind));
        Records.constant(
                out.number(Integer.toUnsignedLong(rule.priority())).octet(rule.enabled() ? 1 : 0),
                rule.strategy());
        out.text(rule.stripPrefix()).text(rule.addPrefix());
    }

    public static FederationRule read(BinaryReader in) {
        return new FederationRule(
                in.text(),
                in.text(),
                Set.copyOf(Records.list(in, Records::id)),
                Set.copyOf(Records.list(in, one -> Records.constant(one, FederationKind.values()))),
                (int) in.number(),
                in.octet() != 0,
                Records.constant(in, HopStrategy.values()),
                in.text(),
                in.text());
    }
}
