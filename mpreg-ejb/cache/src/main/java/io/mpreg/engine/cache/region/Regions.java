package io.mpreg.engine.cache.region;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.gate.UserLimits;
import io.mpreg.engine.memory.RecentMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The regions of a node, by name.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Regions {

    private final CacheSettings settings;
    private final SharedRegionState shared;
    private final Supplier<CacheCluster> cluster;
    private final ConcurrentHashMap<String, Region> regions = new ConcurrentHashMap<>();

    private final Map<String, String> owners = new ConcurrentHashMap<>();

    /** The settings that callers have declared last; the oldest go first. */
    private final Map<String, RegionSpec> declared;

    private final Map<String, RegionSpec> stored = new ConcurrentHashMap<>();

    private BiConsumer<String, Boolean> nameWatcher = (name, exists) -> {};
    private long formerUses;
    private boolean closed;

    public Regions(
            CacheSettings settings, SharedRegionState shared, Supplier<CacheCluster> cluster) {
        this.settings = settings;
        this.declared = RecentMap.lastAdded(settings.maxRegions());
        this.shared = shared;
        this.cluster = cluster;
    }

    public CacheSettings settings() {
        return settings;
    }

    public @Nullable Region find(String name) {
        return regions.get(name);
    }

    /** Returns a region, creating it with declared or default settings if necessary. */
    public Region obtain(String name) {
        Region present = regions.get(name);
        return present != null ? present : obtain(name, Optional.empty(), "");
    }

    /**
     * Sets the settings with which a write creates a region, unless the node's configuration has
     * some.
     */
    public synchronized void declare(String name, RegionSpec spec) {
        declared.remove(name);
        declared.put(name, spec);
    }

    /**
     * Returns the settings in the registry, for their keeper to change. Only the node's
     * configuration goes before them.
     */
    public Map<String, RegionSpec> stored() {
        return stored;
    }

    /** Creates a missing region, unless the node has no room for it. */
    public synchronized void obtainIfRoom(String name) {
        if (!closed && regions.size() < settings.maxRegions()) {
            obtain(name);
        }
    }

    /** Creates a peer's region if there is room, or gives an existing one its owner. */
    public synchronized void adopt(RegionDefinition definition) {
        if (regions.containsKey(definition.name())) {
            assignOwner(definition);
        } else if (!closed && regions.size() < settings.maxRegions()) {
            open(definition);
        }
    }

    /** Creates a region that belongs to a caller; returns false if it exists. */
    public synchronized boolean create(String name, Optional<RegionSpec> spec, Permissions by) {
        if (regions.containsKey(name)) {
            return false;
        }
        by.authorizeUnlessDenied(Action.ADMINISTER, name);
        by.limits()
                .checkShare(
                        UserLimits.Resource.REGIONS,
                        settings.maxRegions(),
                        owners.values(),
                        Function.identity());
        obtain(name, spec, by.caller().owner());
        return true;
    }

    /** Returns the user or application that made a region; empty for none. */
    public String owner(String name) {
        return owners.getOrDefault(name, "");
    }

    private synchronized Region obtain(String name, Optional<RegionSpec> given, String owner) {
        Region present = regions.get(name);
        if (present != null) {
            return present;
        }
        Optional<RegionSpec> chosen =
                Optional.ofNullable(stored.get(name))
                        .filter(any -> !settings.regions().containsKey(name))
                        .or(() -> given)
                        .or(() -> Optional.ofNullable(settings.regions().get(name)))
                        .or(() -> Optional.ofNullable(declared.get(name)));
        RegionSpec spec = chosen.orElseGet(RegionSpec::defaults);
        CacheSettings.check(spec);
        if (regions.size() >= settings.maxRegions()) {
            throw MpregLimitException.of(
                    "region '"
                            + name
                            + "' cannot be created: the node holds "
                            + regions.size()
                            + " regions, which is its limit (mpreg.cache.max-regions); remove those"
                            + " that are not needed",
                    settings.maxRegions());
        }
        return open(
                cluster.get()
                        .define(
                                new RegionDefinition(
                                        name, settings.complete(spec), owner, chosen.isPresent())));
    }

    private void assignOwner(RegionDefinition definition) {
        if (definition.owner().isEmpty()) {
            owners.remove(definition.name());
        } else {
            owners.put(definition.name(), definition.owner());
        }
    }

    private Region open(RegionDefinition definition) {
        String name = definition.name();
        assignOwner(definition);
        Region region =
                new Region(name, definition.spec(), settings, shared, cluster.get()::attach);
        regions.put(name, region);
        nameWatcher.accept(name, true);
        if (closed) {
            region.close();
        }
        return region;
    }

    /** Removes a region and returns it, or null if it does not exist. */
    public synchronized @Nullable Region remove(String name) {
        owners.remove(name);
        Region region = regions.remove(name);
        if (region != null) {
            nameWatcher.accept(name, false);
            region.remove();
            formerUses += uses(region);
        }
        return region;
    }

    /**
     * Evicts entries to free heap, from each region in proportion to its usage. A share too small
     * for a whole entry passes on to the larger regions.
     */
    public void reclaim(long bytes) {
        if (bytes <= 0) {
            return;
        }
        record Share(Region region, long held) {}
        List<Share> shares = new ArrayList<>();
        regions.values().stream()
                .filter(Region::evicts)
                .forEach(region -> shares.add(new Share(region, region.heap().held())));
        shares.sort(Comparator.comparingLong(Share::held));
        double all = shares.stream().mapToLong(Share::held).sum();
        long left = bytes;
        for (int i = 0; i < shares.size() && left > 0; i++) {
            Share share = shares.get(i);
            boolean last = i == shares.size() - 1;
            long part = last ? left : (long) (left * (share.held() / Math.max(1, all)));
            left -= share.region().reclaim(part, last);
            all -= share.held();
        }
    }

    public synchronized void watchNames(BiConsumer<String, Boolean> watcher) {
        nameWatcher = watcher;
        regions.keySet().forEach(name -> watcher.accept(name, true));
    }

    public Collection<Region> all() {
        return regions.values();
    }

    /** Returns the total of hits, misses and writes. */
    public synchronized long uses() {
        long sum = formerUses;
        for (Region region : regions.values()) {
            sum += uses(region);
        }
        return sum;
    }

    private static long uses(Region region) {
        AccessCounters counts = region.counters().uses;
        return counts.hits() + counts.misses() + counts.writes();
    }

    public synchronized void close() {
        closed = true;
        formerUses = uses();
        regions.values().forEach(Region::close);
        regions.clear();
    }
}
