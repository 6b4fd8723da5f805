package io.mpreg.engine.cache.member;

import static io.mpreg.api.cache.AtomicOperation.COMPARE_AND_SET;
import static io.mpreg.api.cache.AtomicOperation.INCREMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cache.RegionSpec.WithoutMajority;
import io.mpreg.api.cache.StructureType;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.cache.CacheTestSettings;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Atomic operations of whole nodes that have a majority, or lack it. */
@Tag("slow")
class MajorityTest {
    private CacheSettings cache = CacheSettings.defaults();
    private final SimulatedNodes nodes =
            new SimulatedNodes(
                            1,
                            Path.of("unused"),
                            usual -> RecordCopy.of(usual).with("cache", cache).build())
                    .inMemory();

    @AfterEach
    void stop() {
        nodes.close();
    }

    private CacheClient on(String node) {
        return nodes.client(node).cache("r");
    }

    private void pass(long millis) {
        nodes.advance(Duration.ofMillis(millis));
    }

    private long increment(String node) {
        return on(node).atomic("n", INCREMENT, null, 1).newValue().as(Long.class);
    }

    private void assertRefuses(String node) {
        assertThatThrownBy(() -> increment(node)).isInstanceOf(MpregUnavailableException.class);
    }

    private void isolate(String node) {
        nodes.network().isolate(node);
        pass(6000);
    }

    private void heal() {
        nodes.network().heal();
        pass(5000);
    }

    private void restartAlone(String node) {
        nodes.kill(node);
        nodes.network().isolate(node);
        nodes.start(nodes.network().group(node));
    }

    @Test
    void aDefaultRegionHasOneCounterAndOneLock() {
        nodes.start("a", "b", "c");

        assertThat(Stream.of("a", "b", "c", "a").map(this::increment))
                .containsExactly(1L, 2L, 3L, 4L);
        assertThat(List.of("a", "b", "c"))
                .filteredOn(
                        node -> on(node).put("lock", node, PutOptions.NONE.ifAbsent(true)).stored())
                .containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void theSurvivorOfTwoGoesOnAndKeepsItsCount(String victim) {
        String survivor = victim.equals("a") ? "b" : "a";
        nodes.start("a", "b");
        increment(victim);

        nodes.kill(victim);

        assertThat(increment(survivor)).isEqualTo(2);
        pass(60_000);
        assertThat(increment(survivor)).isEqualTo(3);
        nodes.start(victim);
        assertThat(increment(victim)).isEqualTo(4);
    }

    @Test
    void theSurvivorOfTwoWaitsForTheOtherIfTheRegionSaysSo() {
        nodes.start("a", "b");
        on("a").configure(RegionSpec.defaults().withoutMajority(WithoutMajority.REFUSE));
        increment("a");

        nodes.kill("b");
        assertRefuses("a");

        nodes.start("b");
        assertThat(increment("b")).isEqualTo(2);
    }

    @Test
    void oneOfTwoThatWasPausedDoesNotCountBesideTheOther() {
        nodes.start("a").start("b");
        increment("a");
        nodes.network().pause("a");
        pass(6000);
        assertThat(increment("b")).isEqualTo(2);

        nodes.network().isolate("a");
        nodes.network().resume("a");
        pass(5000);
        assertRefuses("a");
        pass(30_000);
        assertThat(increment("a")).isEqualTo(2);
        assertThat(increment("b")).isEqualTo(3);
        heal();

        assertThat(increment("a")).isEqualTo(4);
    }

    @Test
    void aMinorityNeverServesNorAfterARestart() {
        nodes.start("a", "b", "c");
        increment("a");
        isolate("a");
        pass(360_000);
        assertRefuses("a");

        restartAlone("a");
        pass(70_000);

        assertRefuses("a");
        assertThat(increment("b")).isEqualTo(2);
    }

    @Test
    void aMinorityServesAfterAQuorumTimeThatIsSet() {
        cache =
                CacheTestSettings.coordination(
                        RecordCopy.of(cache.coordination())
                                .with("quorumTime", Optional.of(Duration.ofSeconds(30)))
                                .build());
        nodes.start("a", "b", "c");
        increment("a");
        pass(40_000);
        isolate("c");
        assertRefuses("c");

        pass(30_000);

        assertThat(increment("c")).isEqualTo(2);
    }

    @Test
    void nodesThatWereReplacedDoNotCountAgainstTheMajority() {
        nodes.start("a", "b", "c");
        long count = increment("a");
        for (List<String> pair :
                List.of(
                        List.of("a", "d"),
                        List.of("b", "e"),
                        List.of("c", "f"),
                        List.of("d", "g"))) {
            nodes.kill(pair.get(0));
            nodes.start(pair.get(1));
            pass(10_000);
            assertThat(increment(pair.get(1))).isEqualTo(++count);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aCounterSurvivesARollingRestartWithoutPauses(int size) {
        List<String> all = List.of("a", "b", "c").subList(0, size);
        nodes.start(all.toArray(String[]::new));
        increment("a");

        for (String node : all) {
            nodes.stop(node);
            nodes.start(node);
        }

        assertThat(increment("a")).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"INVALIDATION", "REPLICATED"})
    void theCounterAndLockOfANodeThatStartedAloneLose(RegionSpec.Mode mode) {
        RegionSpec serving =
                RegionSpec.defaults().mode(mode).withoutMajority(WithoutMajority.SERVE);
        nodes.start("a", "b", "c");
        on("a").configure(serving);
        on("a").atomic("n", INCREMENT, null, 100);
        on("a").put("lock", "a", PutOptions.NONE.ifAbsent(true));

        restartAlone("c");
        on("c").configure(serving);
        assertThat(increment("c")).isEqualTo(1);
        assertThat(on("c").put("lock", "c", PutOptions.NONE.ifAbsent(true)).stored()).isTrue();
        heal();

        assertThat(increment("c")).isEqualTo(101);
        assertThat(on("c").get("lock", String.class)).contains("a");
    }

    @ParameterizedTest
    @EnumSource(names = {"INVALIDATION", "REPLICATED"})
    void plainWritesOfAMinorityLoseAgainstAtomicOnesOfTheMajority(RegionSpec.Mode mode) {
        nodes.start("a", "b", "c");
        on("a").configure(RegionSpec.defaults().mode(mode));
        increment("a");
        on("c").put("lock", "c", PutOptions.NONE.ifAbsent(true));
        isolate("c");
        increment("a");
        on("a").atomic("lock", COMPARE_AND_SET, "c", "a");
        pass(1000);

        on("c").put("n", 0);
        on("c").remove("lock");
        heal();

        assertThat(increment("c")).isEqualTo(3);
        assertThat(List.of("a", "b", "c"))
                .allMatch(node -> on(node).get("lock", String.class).equals(Optional.of("a")));
    }

    @Test
    void aRegionThatARestartDeclaresKeepsItsEntriesAndChangesAfterItsRemoval() {
        RegionSpec declared = RegionSpec.defaults().timeToLive(Duration.ofHours(1));
        nodes.start("a", "b", "c");
        increment("a");
        cache =
                RecordCopy.of(cache)
                        .with("regions", Map.of("r", declared, "new", declared))
                        .build();

        nodes.stop("c");
        nodes.start("c");

        assertThat(increment("c")).isEqualTo(2);
        assertThat(nodes.node("c").cache().spec("r").orElseThrow().timeToLive()).isEmpty();
        assertThat(nodes.node("a").cache().spec("new").orElseThrow().timeToLive()).isPresent();
        on("c").removeRegion();
        assertThat(increment("c")).isEqualTo(1);
        assertThat(nodes.node("a").cache().spec("r").orElseThrow().timeToLive()).isPresent();
    }

    @Test
    void aRegionThatALoneNodeConfiguresDoesNotEmptyThatOfTheMajority() {
        nodes.start("a", "b", "c");
        increment("a");

        restartAlone("c");
        on("c").configure(RegionSpec.defaults().mode(RegionSpec.Mode.REPLICATED));
        pass(5000);
        heal();

        assertThat(increment("c")).isEqualTo(2);
        assertThat(nodes.node("c").cache().spec("r")).isEqualTo(nodes.node("a").cache().spec("r"));
    }

    @ParameterizedTest
    @EnumSource(names = {"INVALIDATION", "REPLICATED"})
    void aLifetimeEndsOnAllNodesHoweverOftenTheEntryChanges(RegionSpec.Mode mode) {
        List<String> all = List.of("a", "b", "c");
        nodes.start("a", "b", "c");
        on("a").configure(RegionSpec.defaults().mode(mode));
        Clock clock = nodes.network().time();
        on("a").atomic("n", INCREMENT, null, 1, Duration.ofSeconds(10));
        on("b").structure("s", StructureType.SET, "add", Map.of("value", 1), Duration.ofSeconds(5));
        long created = clock.millis();

        for (int i = 0; i < 300; i++) {
            on(all.get(i % 3)).atomic("n", INCREMENT, null, 1, Duration.ofHours(1));
        }
        assertThat(on("c").get("n", Long.class)).contains(301L);
        pass(created + 10_020 - clock.millis());

        assertThat(all).noneMatch(node -> on(node).contains("n") || on(node).contains("s"));
        assertThat(increment("b")).isEqualTo(1);
    }
}
