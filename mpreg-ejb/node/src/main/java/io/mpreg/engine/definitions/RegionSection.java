package io.mpreg.engine.definitions;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.cache.GuardedRegions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.rpc.Cacheability;
import io.mpreg.engine.cache.CacheEngine;
import io.mpreg.engine.cache.StoredRegions;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.definitions.spi.DefinitionsFile;
import io.mpreg.engine.definitions.spi.Entry;
import io.mpreg.engine.definitions.spi.Section;
import io.mpreg.engine.definitions.spi.Shapes;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.session.spi.ClusterForms;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The cache regions of a file. An import stores them in the registry; the regions that clients make
 * last only while a node runs.
 */
final class RegionSection implements SectionHandler {

    private static final String REGION = Section.REGIONS.kind();

    private final CacheEngine cache;
    private final StoredRegions stored;
    private final CacheSettings settings;
    private final Permissions permissions;

    RegionSection(LocalNode node, Permissions permissions) {
        this.cache = node.cache();
        this.stored = cache.stored();
        this.settings = node.settings().cache();
        this.permissions = permissions;
    }

    private Map<String, Object> effective(RegionSpec spec) {
        return Shapes.REGION.settings(stored.effective(spec));
    }

    private Map<String, Object> chosen(RegionSpec spec) {
        // The default mode depends on the policy.
        RegionSpec.Mode mode =
                settings.complete(RegionSpec.defaults().policy(settings.complete(spec).policy()))
                        .mode();
        return SectionHandler.withoutDefaults(
                effective(spec), effective(RegionSpec.defaults().mode(mode)));
    }

    /** Returns the stored regions, and those to which a client has given settings. */
    private SortedMap<String, RegionSpec> present() {
        permissions.authorize(Action.MONITOR, ClusterForms.CATALOG.name());
        SortedMap<String, RegionSpec> all = new TreeMap<>();
        for (String name : cache.regions()) {
            if (!GuardedRegions.isGuarded(name) && !name.equals(Cacheability.REGION)) {
                cache.spec(name)
                        .filter(spec -> !chosen(spec).isEmpty())
                        .ifPresent(spec -> all.put(name, spec));
            }
        }
        all.putAll(stored.all());
        all.keySet().removeAll(settings.regions().keySet());
        all.keySet().removeIf(name -> !permissions.seesRegion(name));
        return all;
    }

    @Override
    public boolean mayList() {
        return permissions.allows(Action.MONITOR, ClusterForms.CATALOG.name());
    }

    @Override
    public SortedMap<String, Object> export() {
        SortedMap<String, Object> all = new TreeMap<>();
        present().forEach((name, spec) -> all.put(name, chosen(spec)));
        return all;
    }

    @Override
    public Stream<String> configured() {
        return settings.regions().keySet().stream().map(name -> REGION + " " + name);
    }

    @Override
    public void plan(DefinitionsFile file, Planning planning) {
        SortedMap<String, RegionSpec> surplus = present();
        Map<String, RegionSpec> kept = stored.all();
        Set<String> names = new HashSet<>(cache.regions());
        names.addAll(kept.keySet());
        file.regions()
                .forEach(
                        (name, region) -> {
                            boolean listed = surplus.remove(name) != null;
                            planning.at(
                                    region.place(),
                                    () -> {
                                        checkRoom(names, name);
                                        plan(region, listed, kept.containsKey(name), planning);
                                    });
                        });
        for (String name : surplus.keySet()) {
            planning.surplus(
                    REGION,
                    name,
                    Optional.of("an application has made it")
                            .filter(any -> !kept.containsKey(name)),
                    () -> {
                        planning.authorize(() -> permissions.authorize(Action.ADMINISTER, name));
                        planning.add(
                                Change.removal(REGION, name).losing("its entries are lost"),
                                () -> stored.remove(name));
                    });
        }
    }

    private void checkRoom(Set<String> names, String name) {
        if (names.add(name) && names.size() > settings.maxRegions()) {
            throw MpregLimitException.of(
                    "it would exceed the limit of "
                            + settings.maxRegions()
                            + " regions (mpreg.cache.max-regions)",
                    settings.maxRegions());
        }
    }

    private void plan(Entry<RegionSpec> region, boolean listed, boolean kept, Planning planning) {
        String name = region.place().name();
        RegionSpec wanted = region.value();
        if (!permissions.seesRegion(name)) {
            permissions.authorize(Action.ADMINISTER, name);
        }
        RegionSpec configured = settings.regions().get(name);
        if (configured != null) {
            Optional<Change> other = change(name, configured, wanted);
            if (other.isPresent()) {
                throw Planning.declaredElsewhere("mpreg.cache.regions", other.get());
            }
            return;
        }
        Optional<RegionSpec> has = kept ? stored.find(name) : cache.spec(name);
        Optional<Change> change =
                has.flatMap(spec -> change(name, spec, wanted))
                        .map(one -> one.losing("it starts again, empty"));
        if (change.isEmpty() && !listed) {
            change = Optional.of(Change.creation(REGION, name, chosen(wanted)));
        }
        Runnable store = () -> stored.put(name, wanted);
        if (change.isPresent() || !kept) {
            planning.authorize(() -> permissions.authorize(Action.ADMINISTER, name));
            change.ifPresentOrElse(
                    one -> planning.add(one, store), () -> planning.addUpkeep(store));
        }
    }

    private Optional<Change> change(String name, RegionSpec has, RegionSpec wanted) {
        return Change.between(REGION, name, effective(has), effective(wanted));
    }
}
