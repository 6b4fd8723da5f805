package io.mpreg.engine.cache.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.CacheTestSettings;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.cache.spi.CoordinationSettings;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.cache.spi.InvalidationTrigger;
import io.mpreg.engine.cache.spi.RegionChange;
import io.mpreg.engine.topic.TopicPattern;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Defaults, rules, causes and clocks among the members of a cluster. */
class MemberCacheTest {
    private static final CacheSettings BASE = CacheSettings.defaults();

    @Test
    void theNodesDefaultsApplyUnlessASettingIsChosen() {
        SimulatedCaches caches =
                new SimulatedCaches(
                        1,
                        new CacheSettings(
                                9,
                                9,
                                999,
                                BASE.timeToLive(),
                                BASE.loadTimeout(),
                                BASE.events(),
                                List.of(),
                                List.of(),
                                BASE.coordination(),
                                RegionSpec.Mode.REPLICATED,
                                RegionSpec.Policy.LRU,
                                RegionSpec.Conflict.MANUAL,
                                Map.of()));
        caches.on("a").configure(RegionSpec.defaults().policy(RegionSpec.Policy.W_TINY_LFU));
        caches.pass(10);
        assertThat(caches.engine("b").spec("r"))
                .contains(
                        RegionSpec.defaults()
                                .mode(RegionSpec.Mode.REPLICATED)
                                .policy(RegionSpec.Policy.W_TINY_LFU)
                                .conflict(RegionSpec.Conflict.MANUAL));
        assertThat(caches.engine("b").owner("r")).isEqualTo("app shop");
    }

    @Test
    void aRuleOnItsOwnEventsDoesNotEchoBetweenNodes() {
        SimulatedCaches caches =
                new SimulatedCaches(
                        1,
                        CacheTestSettings.triggers(
                                new InvalidationTrigger(
                                        TopicPattern.of("mpreg.cache.invalidation.#"),
                                        "r",
                                        Invalidation.key("sum"))));
        caches.on("b").put("sum", 1);
        caches.pass(10);
        caches.on("a").invalidate("part");
        caches.pass(20);
        assertThat(caches.on("b").contains("sum")).isFalse();
        caches.on("b").put("sum", 2);
        caches.pass(20);
        assertThat(caches.on("b").contains("sum")).isTrue();
    }

    @Test
    void theLastInvalidationNamesItsCauseUntilManyOthersFollow() {
        SimulatedCaches caches = new SimulatedCaches(1, BASE);
        for (String node : List.of("a", "b")) {
            caches.on(node).getOrLoad("k", String.class, key -> "v", PutOptions.NONE.tags("t"));
        }
        caches.on("a").invalidateTag("t");
        caches.pass(10);
        assertThat(caches.engine("a").lastInvalidation("r", "k").orElseThrow())
                .extracting("by", "selector", "source", "actor")
                .containsExactly("TAG", "t", "REQUEST", "app shop");
        assertThat(caches.engine("b").lastInvalidation("r", "k").orElseThrow())
                .extracting("by", "source", "actor")
                .containsExactly("TAG", "NODE", "a");
        CacheClient region = caches.on("a");
        for (int i = 0; i < 4096; i++) {
            region.invalidate("other" + i);
        }
        assertThat(caches.engine("a").lastInvalidation("r", "k")).isEmpty();
    }

    @Test
    void aChangeLeavesItsClusterOnceAndDoesNotReturn() {
        SimulatedCaches east = new SimulatedCaches(1, BASE);
        SimulatedCaches west = new SimulatedCaches(2, BASE);
        List<RegionChange> changes = new ArrayList<>();
        for (SimulatedCaches caches : List.of(east, west)) {
            caches.replicate();
            List.of("a", "b")
                    .forEach(node -> caches.engine(node).watchChanges("r"::equals, changes::add));
        }
        east.on("a").put("kept", 1, PutOptions.NONE.dependsOn("x:y"));
        east.on("a").put("tagged", 2, PutOptions.NONE.tags("t"));
        east.on("a").invalidateTag("t");
        east.pass(10);
        List.copyOf(changes)
                .forEach(
                        change ->
                                west.engine("a")
                                        .applyForeign(SimulatedCaches.CALLER, "east", change));
        west.pass(10);
        assertThat(changes).hasSize(3);
        assertThat(west.on("b").getAll(List.of("kept", "tagged"))).containsOnlyKeys("kept");
        assertThat(west.engine("b").dependsOn("r", "kept")).containsExactly("x:y");
    }

    @Test
    void clocksForgetFormerRunsOfANodeButTheirEntriesStay() {
        CoordinationSettings usual = BASE.coordination();
        SimulatedCaches caches =
                new SimulatedCaches(
                        1,
                        CacheTestSettings.coordination(
                                new CoordinationSettings(
                                        usual.resolver(),
                                        100,
                                        Duration.ofSeconds(5),
                                        usual.gossipInterval(),
                                        usual.analyticsInterval(),
                                        usual.checkTimeout(),
                                        usual.quorumTime())));
        caches.replicate();
        caches.on("c").put("first", 0);
        for (int run = 0; run < 10; run++) {
            caches.on("c").put("k", run);
            caches.on("c").remove("gone" + run);
            caches.pass(10);
            caches.kill("c");
            caches.start("c");
            caches.pass(200);
        }
        assertThat(runsOnTheWire(caches)).hasSize(10);
        caches.pass(60_000);
        assertThat(runsOnTheWire(caches)).hasSize(1);
        assertThat(caches.on("c").contains("first")).isTrue();
    }

    private static Set<String> runsOnTheWire(SimulatedCaches caches) {
        Set<String> runs = new HashSet<>();
        caches.network.intercept(
                (from, to, bytes) -> {
                    Pattern.compile("c/[0-9a-f]{10}")
                            .matcher(new String(bytes, StandardCharsets.ISO_8859_1))
                            .results()
                            .forEach(id -> runs.add(id.group()));
                    return bytes;
                });
        caches.on("a").put("k", -1);
        caches.on("a").put("new", 1);
        caches.pass(2000);
        return runs;
    }
}
