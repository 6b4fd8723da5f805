package io.mpreg.engine.cache.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.rpc.Cacheability;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.session.spi.SessionClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that slept or was cut off does not take the silence for "nothing was invalidated". */
@Tag("slow")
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

    @ParameterizedTest
    @ValueSource(ints = {250, 6000})
    void everyKindOfReadNoticesAPauseBeforeTheTimerDoes(int millis) {
        CacheClient hot = on("c");
        CacheClient request =
                ((SessionClient) nodes.client("c")).cache("r", Optional.of("request"));
        List<BooleanSupplier> reads =
                List.of(
                        () -> hot.get("k").isPresent(),
                        () -> hot.get("k", String.class).isPresent(),
                        () -> hot.getOrReserve("k", PutOptions.NONE).value().isPresent(),
                        () -> hot.entry("k").isPresent(),
                        () -> request.get("k").isPresent());
        for (BooleanSupplier read : reads) {
            hot.put("k", "old");
            for (int i = 0; i < 100; i++) {
                assertThat(read.getAsBoolean()).isTrue();
            }
            nodes.network().pause("c");
            on("a").invalidate("k");
            pass(millis);

            // The node's timers and links are still at rest.
            assertThat(read.getAsBoolean()).isFalse();

            nodes.network().resume("c");
            pass(3000);
        }
    }

    @Test
    void aNodeThatSleptRunsAFunctionWhoseResultWasInvalidated() {
        AtomicInteger runs = new AtomicInteger();
        RpcClient rpc = nodes.client("c").rpc();
        rpc.register(
                FunctionSpec.named("f").cacheable(Duration.ofHours(1), "t"),
                call -> runs.incrementAndGet());
        RpcRequest request = RpcRequest.of(Command.of("x", "f")).cacheable(true);
        nodes.await(rpc.executeAsync(request));
        assertThat(nodes.await(rpc.executeAsync(request)).result("x")).hasToString("1");
        nodes.network().pause("c");
        nodes.client("a").cache(Cacheability.REGION).invalidateTag("t");
        pass(2500);

        var call = rpc.executeAsync(request);
        nodes.network().resume("c");

        assertThat(nodes.await(call).result("x")).hasToString("2");
    }

    @Test
    void aReadAfterAShortPauseWaitsForTheOthersAndFindsItsEntry() {
        fill(RegionSpec.Mode.INVALIDATION);
        CacheClient hot = on("c");
        nodes.network().pause("c");
        pass(500);
        nodes.network().time().schedule(Duration.ofMillis(1), () -> nodes.network().resume("c"));

        assertThat(hot.get("k", String.class)).contains("old");
    }

    @Test
    void aSilentPeerDoesNotKeepTheEntriesAwayAfterAShortPause() {
        fill(RegionSpec.Mode.INVALIDATION);
        List.of("a", "c").forEach(nodes.network()::pause);
        pass(300);
        nodes.network().resume("c");
        assertThat(on("c").contains("k")).isFalse();

        pass(1200);

        assertThat(on("c").contains("k")).isTrue();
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
