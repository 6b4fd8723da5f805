package io.mpreg.engine.federation.rule;

import io.mpreg.api.federation.FederationRule;
import io.mpreg.engine.federation.protocol.RemoteCluster;
import io.mpreg.engine.federation.spi.FederationSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The holder of a node's current {@link ExportTable}.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Listeners run under its lock, and must
 * not wait.
 */
public final class ClusterDirectory {

    private static final int MAX_CLUSTERS = 2_000;

    private final FederationSettings settings;
    private final Map<String, RemoteCluster> clusters = new HashMap<>();
    private final List<Runnable> listeners = new ArrayList<>();
    private volatile List<CompiledRule> rules = List.of();
    private volatile ExportTable table;

    public ClusterDirectory(FederationSettings settings) {
        this.settings = settings;
        table = new ExportTable(settings, List.of(), List.of());
    }

    public ExportTable table() {
        return table;
    }

    /** Runs a listener now and after each change. */
    public synchronized void onChange(Runnable listener) {
        listeners.add(listener);
        listener.run();
    }

    /** Returns all rules in their order, the disabled ones too. */
    public List<FederationRule> rules() {
        return rules.stream().map(CompiledRule::rule).toList();
    }

    synchronized void rules(List<CompiledRule> all) {
        rules = all;
        rebuild();
    }

    /** Adds or replaces the descriptions of some clusters. */
    public synchronized void update(Collection<RemoteCluster> changed) {
        if (clusters.size() > MAX_CLUSTERS) {
            clusters.values().removeIf(cluster -> !cluster.isReachable());
        }
        boolean differs = false;
        for (RemoteCluster cluster : changed) {
            differs |= !cluster.equals(clusters.put(cluster.name(), cluster));
        }
        if (differs) {
            rebuild();
        }
    }

    /** Marks all clusters as unreachable. */
    public synchronized void loseAll() {
        update(clusters.values().stream().map(RemoteCluster::lost).toList());
    }

    /** Forgets an unreachable cluster, so that rules for all clusters no longer include it. */
    public synchronized void forget(String name) {
        clusters.computeIfPresent(name, (same, cluster) -> cluster.isReachable() ? cluster : null);
        rebuild();
    }

    private void rebuild() {
        table = new ExportTable(settings, rules, clusters.values());
        listeners.forEach(Runnable::run);
    }
}
