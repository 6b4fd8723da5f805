package io.mpreg.engine.cache.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregAccessException;
import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.EntryChange;
import io.mpreg.api.cache.GuardedRegions;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cache.StructureType;
import io.mpreg.engine.cache.CacheFixture;
import io.mpreg.engine.cache.CacheTestSettings;
import io.mpreg.engine.cache.spi.CacheEvent;
import io.mpreg.engine.cache.spi.RegionChange;
import io.mpreg.engine.gate.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Only the application in a guarded region's name can use it, also on a node without security. */
class GuardedRegionTest {
    private static final String REGION = GuardedRegions.prefix("test") + "tokens";
    private static final String KEY = "secret";

    static final List<Caller> OTHERS =
            List.of(
                    Caller.local("other"),
                    Caller.local("tes"),
                    Caller.local("test.tokens"),
                    new Caller("test", "", Set.of(), Caller.Origin.REMOTE),
                    new Caller("test", "root", Set.of("mpreg-admin"), Caller.Origin.REMOTE));

    private static final List<Consumer<CacheClient>> USES =
            List.of(
                    region -> region.get(KEY),
                    region -> region.get(KEY, Long.class),
                    region -> region.getAll(List.of(KEY)),
                    region -> region.entry(KEY),
                    region -> region.contains(KEY),
                    region -> region.getOrLoad(KEY, Long.class, key -> 2L, PutOptions.NONE),
                    region -> region.getOrReserve(KEY, PutOptions.NONE),
                    region -> region.scan("#", 10, Optional.empty()),
                    region -> region.check(false),
                    region -> region.put(KEY, 2),
                    region -> region.putAll(Map.of(KEY, 2), PutOptions.NONE),
                    region -> region.atomic(KEY, AtomicOperation.INCREMENT, null, 1),
                    region -> region.structure(KEY, StructureType.COUNTER, "get", Map.of()),
                    region -> region.apply(KEY, EntryChange.keep()),
                    region -> region.touch(KEY, Duration.ZERO),
                    region -> region.remove(KEY),
                    region -> region.invalidate(KEY),
                    region -> region.invalidatePattern("#"),
                    region -> region.invalidateTag("t"),
                    region -> region.invalidateDependency(KEY),
                    region -> region.configure(RegionSpec.defaults()),
                    region -> region.declare(RegionSpec.defaults()),
                    CacheClient::warmFromPeers,
                    CacheClient::clear,
                    CacheClient::removeRegion);

    private final CacheFixture cache =
            new CacheFixture(CacheTestSettings.events(EnumSet.allOf(CacheEvent.class)));
    private final CacheClient own = cache.client(REGION);

    private CacheClient client(Caller caller, String region) {
        return cache.engine.client(cache.context.forCaller(caller), region);
    }

    private static void assertShutOut(CacheClient region) {
        assertThat(USES)
                .allSatisfy(
                        use ->
                                assertThatThrownBy(() -> use.accept(region))
                                        .isInstanceOf(MpregAccessException.class)
                                        .hasMessageContaining("the region is guarded"));
    }

    @ParameterizedTest
    @FieldSource("OTHERS")
    void othersCanNeitherCreateNorUseItButSeeItsStatistics(Caller other) {
        assertShutOut(client(other, REGION));
        assertThat(cache.engine.regions()).isEmpty();

        own.put(KEY, 1);
        assertShutOut(client(other, REGION));
        assertThat(client(other, REGION).stats().size()).isEqualTo(1);
        assertThat(own.get(KEY, Long.class)).contains(1L);
    }

    @Test
    void nothingOfItsUseReachesTopicsTheMonitorOrOtherClusters() {
        var messages = cache.listen("mpreg.#");
        List<RegionChange> exported = new ArrayList<>();
        cache.engine.watchChanges(any -> true, exported::add);
        USES.forEach(use -> use.accept(own));
        assertThat(messages).isEmpty();
        assertThat(cache.events).isEmpty();
        assertThat(exported).isEmpty();

        cache.client("open").put(KEY, 1);
        assertThat(List.of(messages, cache.events, exported)).noneMatch(List::isEmpty);
    }

    @Test
    void aDependencyInAnotherRegionNeitherWatchesNorDropsItsEntries() {
        own.put(KEY, 1, PutOptions.NONE.dependsOn("input"));
        CacheClient open = client(Caller.local("other"), "open");
        assertThatThrownBy(() -> open.put("k", 1, PutOptions.NONE.dependsOn(REGION + ":" + KEY)))
                .hasMessageContaining("guarded");
        assertThat(open.invalidateDependency(REGION + ":input")).isZero();
        assertThat(own.invalidateDependency("input")).isEqualTo(1);
    }

    @Test
    void errorsDoNotShowItsKeys() {
        own.configure(RegionSpec.defaults().maxBytes(1));
        assertThatThrownBy(() -> own.put(KEY, "too large"))
                .hasMessageContaining(REGION)
                .hasMessageNotContaining(KEY);
    }
}
