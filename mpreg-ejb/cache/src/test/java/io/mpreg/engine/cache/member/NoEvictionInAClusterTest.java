package io.mpreg.engine.cache.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregLimitException;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.cluster.SimulatedNetwork;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each node of a cluster keeps what any node has admitted to a region that never evicts. */
class NoEvictionInAClusterTest {
    private static final List<String> NODES = List.of("a", "b", "c");

    private final SimulatedCaches caches = new SimulatedCaches(1, CacheSettings.defaults());

    @BeforeEach
    void configure() {
        caches.on("a").configure(RegionSpec.defaults().with("policy=NO_EVICTION max-entries=10"));
        caches.pass(1500);
    }

    private void write(String node, int count) {
        for (int i = 0; i < count; i++) {
            caches.on(node).put(node + i, i);
        }
    }

    private void assertAllHold(int entries) {
        assertThat(NODES)
                .allSatisfy(node -> assertThat(caches.on(node).stats().size()).isEqualTo(entries));
    }

    @Test
    void writesThatPassTheLimitTogetherAreKeptEverywhereAndReachANodeThatJoins() {
        NODES.forEach(node -> write(node, 10));
        caches.pass(100);
        assertAllHold(30);
        assertThatThrownBy(() -> caches.on("b").put("more", 1))
                .isInstanceOf(MpregLimitException.class);

        caches.kill("c");
        caches.network.advance(SimulatedNetwork.DETECTION);
        caches.start("c");
        caches.pass(3000);
        assertAllHold(30);
    }

    @Test
    void aGapHidesNoEntryWhileItIsRepaired() {
        write("a", 5);
        caches.pass(100);
        caches.network.isolate("c");
        caches.network.advance(SimulatedNetwork.DETECTION.multipliedBy(2));
        caches.on("a").remove("a0");
        caches.on("a").put("a1", "new");
        caches.network.heal();
        for (int millis = 0; millis < 5000; millis++) {
            assertThat(caches.on("c").contains("a2")).isTrue();
            caches.pass(1);
        }
        assertAllHold(4);
        assertThat(caches.on("c").get("a1", String.class)).contains("new");
    }

    @Test
    void aReadAfterAPauseWaitsForTheChangesThatTheNodeHasMissed() {
        write("c", 2);
        caches.pass(100);
        caches.network.pause("c");
        caches.pass(6000);
        caches.on("a").remove("c0");
        caches.network.resume("c");
        assertThat(caches.on("c").contains("c0")).isFalse();
        assertThat(caches.on("c").contains("c1")).isTrue();
    }

    @Test
    void aPauseMakesNoReadMiss() {
        write("c", 1);
        caches.pass(100);
        caches.network.pause("c");
        caches.pass(2500);
        caches.kill("a");
        caches.network.resume("c");
        assertThat(caches.on("c").get("c0", Integer.class)).contains(0);
    }
}
