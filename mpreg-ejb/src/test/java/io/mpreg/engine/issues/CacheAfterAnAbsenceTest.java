package io.mpreg.engine.issues;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.session.spi.SessionClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node that slept or was cut off does not take the silence for "nothing was invalidated". */
class CacheAfterAnAbsenceTest {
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

    private void fill(RegionSpec.Mode mode) {
        on("c").configure(RegionSpec.defaults().mode(mode));
        on("c").getOrLoad("k", String.class, key -> "old", PutOptions.NONE);
        pass(1500);
    }

    @ParameterizedTest
    @EnumSource(names = {"INVALIDATION", "REPLICATED"})
    void aNodeThatSleptServesNoInvalidatedValue(RegionSpec.Mode mode) {
        fill(mode);
        CacheClient hot = on("c");
        for (int read = 0; read < 100; read++) {
            hot.get("k");
        }
        nodes.network().pause("c");
        pass(6000);
        on("a").invalidate("k");
        nodes.network().resume("c");

        for (int millis = 0; millis < 3000; millis++) {
            assertThat(hot.get("k")).isEmpty();
            pass(1);
        }
        assertThat(hot.getOrLoad("k", String.class, key -> "new", PutOptions.NONE))
                .isEqualTo("new");
        assertThat(hot.contains("k")).isTrue();
    }

    @Test
    void aRequestNoticesTheSleepBeforeTheTimerDoes() {
        fill(RegionSpec.Mode.INVALIDATION);
        CacheClient request =
                ((SessionClient) nodes.client("c")).cache("r", Optional.of("request"));
        nodes.network().pause("c");
        pass(6000);

        assertThat(request.get("k")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(RegionSpec.Mode.class)
    void aSleepWithoutInvalidationsCostsNoEntry(RegionSpec.Mode mode) {
        fill(mode);
        List.of("a", "b", "c").forEach(nodes.network()::pause);
        pass(2500);
        List.of("a", "b", "c").forEach(nodes.network()::resume);
        assertThat(on("c").contains("k")).isEqualTo(mode == RegionSpec.Mode.LOCAL);
        pass(100);

        assertThat(on("c").contains("k")).isTrue();
    }

    @Test
    void aNodeThatWakesAloneStartsAgainWithoutItsCopies() {
        fill(RegionSpec.Mode.INVALIDATION);
        nodes.network().pause("c");
        pass(6000);
        nodes.network().isolate("c");
        nodes.network().resume("c");
        pass(31_000);

        assertThat(on("c").contains("k")).isFalse();
        on("c").put("k", "new");
        assertThat(on("c").contains("k")).isTrue();
    }

    @Test
    void anInvalidationCountsThoughItsNodeEndedDuringTheCut() {
        fill(RegionSpec.Mode.INVALIDATION);
        nodes.network().isolate("c");
        nodes.advance(SimulatedNetwork.DETECTION);
        on("a").invalidate("k");
        nodes.stop("a");
        nodes.network().heal();
        pass(2000);

        assertThat(on("c").contains("k")).isFalse();
    }
}
