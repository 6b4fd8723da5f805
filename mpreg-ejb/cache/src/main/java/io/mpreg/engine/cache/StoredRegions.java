package io.mpreg.engine.cache;

import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.operation.ChangeCause;
import io.mpreg.engine.cache.operation.InvalidationCascade;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.Regions;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.wire.cache.RegionForms;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The regions whose settings are in the registry, so that they outlast the stop of all nodes. Every
 * node creates them. Only the registry's leader and the node that changes one replace a region that
 * has other settings, because any other node's copy may be a change behind.
 *
 * <p><b>Threads.</b> Thread-safe. A change blocks until it binds all nodes.
 */
public final class StoredRegions {

    private static final DefinitionKind KIND = DefinitionKind.of("cache region");

    private final Registry registry;
    private final String node;
    private final Regions regions;
    private final InvalidationCascade cascade;
    private final CacheSettings settings;

    StoredRegions(Registry registry, String node, Regions regions, InvalidationCascade cascade) {
        this.registry = registry;
        this.node = node;
        this.regions = regions;
        this.cascade = cascade;
        this.settings = regions.settings();
        registry.watch(KIND, this::changed);
    }

    private void changed(String name) {
        registry.find(KIND, name)
                .map(definition -> RegionForms.SPEC.fromBytes(definition.value()))
                .ifPresentOrElse(
                        spec -> regions.stored().put(name, spec),
                        () -> regions.stored().remove(name));
    }

    /** Returns the stored settings, by region. */
    public Map<String, RegionSpec> all() {
        return Map.copyOf(regions.stored());
    }

    public Optional<RegionSpec> find(String name) {
        return Optional.ofNullable(regions.stored().get(name));
    }

    /** Returns settings with all defaults of this node filled in, and zero for no limit. */
    public RegionSpec effective(RegionSpec spec) {
        return settings.complete(spec)
                .maxEntries(settings.entriesOf(spec))
                .maxBytes(settings.bytesOf(spec))
                .timeToLive(settings.timeToLiveOf(spec).orElse(Duration.ZERO))
                .maxIdle(spec.maxIdle().orElse(Duration.ZERO))
                .refreshAfter(spec.refreshAfter().orElse(Duration.ZERO));
    }

    /** Stores the settings of a region. A region that has others starts again, empty. */
    public void put(String name, RegionSpec spec) {
        byte[] value = RegionForms.SPEC.toBytes(settings.complete(spec));
        registry.await(registry.update(KIND, name, present -> Optional.of(value)));
        conform(name, true);
    }

    /** Removes a region with its entries. */
    public void remove(String name) {
        registry.await(registry.update(KIND, name, present -> Optional.empty()));
        cascade.removeRegion(name, ChangeCause.REQUEST);
    }

    /** Creates the missing regions, unless this node may have missed their removal. */
    void tick() {
        registry.decider()
                .map(leader -> leader.node().equals(node))
                .ifPresent(
                        leads -> regions.stored().keySet().forEach(name -> conform(name, leads)));
    }

    private synchronized void conform(String name, boolean replaces) {
        RegionSpec spec = regions.stored().get(name);
        if (spec == null || settings.regions().containsKey(name)) {
            return;
        }
        Region region = regions.find(name);
        if (region != null && replaces && !effective(region.spec()).equals(effective(spec))) {
            cascade.removeRegion(name, ChangeCause.REQUEST);
        }
        regions.obtainIfRoom(name);
    }
}
