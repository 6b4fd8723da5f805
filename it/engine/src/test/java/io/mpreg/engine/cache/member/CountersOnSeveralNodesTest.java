package io.mpreg.engine.cache.member;

import static io.mpreg.api.cache.AtomicOperation.INCREMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cache.StructureType;
import io.mpreg.engine.cluster.FixedStanding;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.node.SimulatedNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A cluster has one counter and one lock for a key, as a single node has. */
@Tag("slow")
class CountersOnSeveralNodesTest {
    private static final List<String> ALL = List.of("a", "b", "c");

    private final SimulatedNodes nodes = new SimulatedNodes(1, Path.of("unused")).inMemory();

    @BeforeEach
    void start() {
        nodes.start("a", "b", "c");
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private void pass(long millis) {
        nodes.advance(Duration.ofMillis(millis));
    }

    private CacheClient on(String node) {
        return nodes.client(node).cache("r");
    }

    private long increment(String node) {
        return on(node).atomic("n", INCREMENT, null, 1).newValue().as(Long.class);
    }

    private boolean lock(String node, String key) {
        return on(node).put(key, node, PutOptions.NONE.ifAbsent(true).tags("locks")).stored();
    }

    private void standing(String node, boolean current) {
        FixedStanding.install(nodes.node(node).cluster().orElseThrow(), current, "a", "b", "c");
    }

    /** Restarts c where it finds nobody, with the standing of a node that serves all the same. */
    private void restartAlone(RegionSpec spec) {
        nodes.kill("c");
        nodes.network().isolate("c");
        nodes.start("c");
        standing("c", true);
        on("c").configure(spec);
    }

    @Test
    void aDefaultRegionHasOneCounterOneLockAndOneSet() {
        assertThat(Stream.of("a", "b", "c", "a", "b", "c").map(this::increment))
                .containsExactly(1L, 2L, 3L, 4L, 5L, 6L);
        assertThat(ALL).filteredOn(node -> lock(node, "lock")).containsExactly("a");
        ALL.forEach(
                node -> on(node).structure("s", StructureType.SET, "add", Map.of("value", node)));

        for (String node : ALL) {
            assertThat(on(node).get("n", Long.class)).contains(6L);
            assertThat(on(node).structure("s", StructureType.SET, "size", Map.of()).size())
                    .isEqualTo(3);
        }
    }

    @Test
    void anAtomicOperationSeesThePlainPutOfAnotherNodeAndNoOlderCopy() {
        on("b").getOrLoad("n", Integer.class, key -> 7, PutOptions.NONE);
        pass(10);
        nodes.network().cutOneWay("a", "b");
        nodes.network().time().schedule(Duration.ofMillis(100), nodes.network()::heal);
        on("a").put("n", 10);
        on("a").put("taken", "a");

        assertThat(increment("c")).isEqualTo(11);
        assertThat(lock("c", "taken")).isFalse();
        assertThat(on("c").get("taken", String.class)).contains("a");

        on("b").put("n", 20);
        assertThat(increment("a")).isEqualTo(21);
    }

    @ParameterizedTest
    @EnumSource(names = {"INVALIDATION", "REPLICATED"})
    void anInvalidationThatArrivesLateLeavesTheNextLock(RegionSpec.Mode mode) {
        on("a").configure(RegionSpec.defaults().mode(mode));
        for (int round = 0; round < 6; round++) {
            String key = "lock" + round;
            assertThat(lock("a", key)).isTrue();
            nodes.network().cutOneWay("a", "b");
            nodes.network().time().schedule(Duration.ofMillis(100), nodes.network()::heal);
            on("a").invalidateTag("locks");

            assertThat(lock("c", key)).isTrue();
            pass(1500);
            assertThat(ALL).noneMatch(node -> lock(node, key));
        }
    }

    @Test
    void aPutAfterTheExpiryOfASharedEntryCounts() {
        on("a").put("n", 0, PutOptions.NONE.ifAbsent(true).timeToLive(Duration.ofMillis(100)));
        pass(200);
        assertThat(on("a").stats().size()).isZero();
        on("a").put("n", 10);
        pass(10);

        assertThat(increment("b")).isEqualTo(11);
    }

    @Test
    void aRemovedKeyIsAnOrdinaryCopyAgain() {
        lock("a", "k");
        on("b").remove("k");
        pass(10);
        on("c").put("k", "plain");
        pass(1500);

        assertThat(ALL).filteredOn(node -> on(node).contains("k")).containsExactly("c");
        assertThat(lock("a", "k")).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"INVALIDATION", "REPLICATED"})
    void missedInvalidationsOfOtherKeysLeaveACounter(RegionSpec.Mode mode) {
        on("a").configure(RegionSpec.defaults().mode(mode));
        increment("a");
        pass(1500);
        nodes.network().isolate("c");
        nodes.advance(SimulatedNetwork.DETECTION);
        CacheClient apart = on("c");
        for (int i = 0; i < 1100; i++) {
            apart.invalidate("other" + i);
        }
        nodes.network().heal();
        pass(4000);

        assertThat(increment("b")).isEqualTo(2);
    }

    @Test
    void aCounterOutlivesARestartOfEachNode() {
        long count = increment("a");
        for (String node : ALL) {
            on(node).put("plain", node);
            nodes.stop(node);
            nodes.start(node);
            pass(3000);
            assertThat(on(node).get("n", Long.class)).contains(count);
            assertThat(increment(node)).isEqualTo(++count);
        }
    }

    @Test
    void aNodeThatIsNotCurrentReadsButRefusesAtomicOperations() {
        on("c").structure("s", StructureType.SET, "add", Map.of("value", 1));
        standing("c", false);

        assertThatThrownBy(() -> increment("c")).isInstanceOf(MpregUnavailableException.class);
        assertThatThrownBy(() -> lock("c", "lock")).hasMessageContaining("it waits for");
        assertThat(on("c").structure("s", StructureType.SET, "size", Map.of()).size()).isOne();
        assertThat(on("c").put("plain", 1).stored()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"INVALIDATION", "REPLICATED"})
    void theValuesOfALoneNodeLoseTheMerge(RegionSpec.Mode mode) {
        RegionSpec spec =
                RegionSpec.defaults().mode(mode).withoutMajority(RegionSpec.WithoutMajority.SERVE);
        on("a").configure(spec);
        on("a").atomic("n", INCREMENT, null, 100);
        List.of("held", "released", "free").forEach(key -> lock("a", key));
        on("a").remove("free");

        restartAlone(spec);
        assertThat(increment("c")).isEqualTo(1);
        assertThat(List.of("held", "released", "free")).allMatch(key -> lock("c", key));
        on("c").remove("released");
        nodes.network().heal();
        pass(4000);

        for (String node : ALL) {
            assertThat(on(node).get("held", String.class)).contains("a");
            assertThat(on(node).get("released", String.class)).contains("a");
            assertThat(on(node).get("free", String.class)).contains("c");
        }
        assertThat(increment("c")).isEqualTo(101);
    }

    @Test
    void theLastNodeServesAfterOneCrashAndOneOrderlyStop() {
        increment("a");
        nodes.kill("a");
        nodes.advance(SimulatedNetwork.DETECTION);
        nodes.stop("b");
        pass(100);

        assertThat(increment("c")).isEqualTo(2);
    }
}
