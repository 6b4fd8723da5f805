package io.mpreg.api.cdi.node;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Registration;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.RegionSpec;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The regions that an application has declared. Each is declared to every node of the application:
 * in the background, or by its first use if that comes earlier.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class TrackedRegions {

    private final NodeTracker node;
    private final Map<String, TrackedRegistration<Registration>> byName = new ConcurrentHashMap<>();

    TrackedRegions(NodeTracker node) {
        this.node = node;
    }

    /** Adds a declaration of the application's beans; it needs no node yet. */
    public void add(String region, RegionSpec spec) {
        replace(region, tracked(region, spec));
    }

    /** Returns the names of the declared regions. */
    public List<String> names() {
        return List.copyOf(byName.keySet());
    }

    /** Starts to declare the added regions in the background. */
    public void start() {
        if (!byName.isEmpty()) {
            node.registerLater(List.copyOf(byName.values()));
        }
    }

    /** Declares a region now, waiting a bounded time for a node. */
    public void declare(String region, RegionSpec spec) {
        replace(region, node.register(tracked(region, spec)));
    }

    private static TrackedRegistration<Registration> tracked(String region, RegionSpec spec) {
        return TrackedRegistration.ofDeclaration(
                "region '" + region + "'", client -> client.cache(region).declare(spec));
    }

    private void replace(String region, TrackedRegistration<Registration> next) {
        TrackedRegistration<Registration> former = byName.put(region, next);
        if (former != null) {
            node.forget(former);
        }
    }

    /**
     * Returns a client's region, after the application's node has got its declaration.
     *
     * @throws io.mpreg.api.MpregException if the node refuses the declaration, because a write
     *     would create the region with other settings
     */
    public CacheClient open(MpregClient client, String region) {
        TrackedRegistration<Registration> declaration = byName.get(region);
        if (declaration != null) {
            node.tryAttach()
                    .filter(at -> !declaration.isAt(at))
                    .ifPresent(at -> declaration.registerWith(at, node::isCurrent));
        }
        return client.cache(region);
    }
}
