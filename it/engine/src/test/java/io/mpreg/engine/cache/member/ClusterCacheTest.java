package io.mpreg.engine.cache.member;

import static io.mpreg.api.cache.AtomicOperation.INCREMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.cache.CacheCheck;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.CacheReservation;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cache.StructureType;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.cache.spi.ClusteredRegion;
import io.mpreg.engine.cache.spi.QueuedReservation;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.wire.cache.EntryOrigin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cache of three whole nodes on a simulated network. */
@Tag("slow")
class ClusterCacheTest {
    private static final RegionSpec REPLICATED =
            RegionSpec.defaults().mode(RegionSpec.Mode.REPLICATED);
    private static final List<String> ALL = List.of("a", "b", "c");

    @TempDir Path data;
    private SimulatedNodes nodes;

    @BeforeEach
    void start() {
        nodes = new SimulatedNodes(1, data).inMemory().start("a", "b", "c");
    }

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

    private void replicate() {
        on("a").configure(REPLICATED);
        pass(10);
    }

    private long increment(String node) {
        return on(node).atomic("n", INCREMENT, null, 1).newValue().as(Long.class);
    }

    private static CompletableFuture<Optional<Payload>> turn(CacheReservation reservation) {
        return ((QueuedReservation) reservation).turn();
    }

    private CacheReservation reserve(String node) {
        return on(node).getOrReserve("k", PutOptions.NONE).reservation().orElseThrow();
    }

    @Test
    void everyKindOfInvalidationReachesTheOtherNodes() {
        List<Consumer<CacheClient>> changes =
                List.of(
                        r -> r.put("k.1", "new"),
                        r -> r.remove("k.1"),
                        r -> r.invalidateTag("t"),
                        r -> r.invalidatePattern("k.*"),
                        r -> r.invalidateDependency("other:x"),
                        CacheClient::clear,
                        CacheClient::removeRegion);
        for (Consumer<CacheClient> change : changes) {
            ALL.forEach(
                    node ->
                            on(node).getOrLoad(
                                            "k.1",
                                            String.class,
                                            key -> "old",
                                            PutOptions.NONE.tags("t").dependsOn("other:x")));
            pass(1500);
            assertThat(ALL).allMatch(node -> on(node).contains("k.1"));
            change.accept(on("a"));
            nodes.await(((ClusteredRegion) on("a")).delivered());
            assertThat(List.of("b", "c")).noneMatch(node -> on(node).contains("k.1"));
        }
    }

    private String call(String node, String method, String result) {
        PutOptions options =
                EntryOrigin.mark(PutOptions.NONE, EntryOrigin.ofMethod(method, String.class));
        String got = on(node).getOrLoad("k.1", String.class, key -> result, options);
        pass(10);
        return got;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void twoMethodsOfOneKeyKeepTheirResultsUntilAnyNodeInvalidatesIt(boolean replicated) {
        if (replicated) {
            replicate();
        }
        List<Consumer<CacheClient>> changes =
                List.of(
                        r -> r.invalidate("k.1"),
                        r -> r.invalidatePattern("*.1"),
                        CacheClient::clear);
        int round = 0;
        for (Consumer<CacheClient> change : changes) {
            round++;
            assertThat(call("a", "name", "name" + round)).isEqualTo("name" + round);
            assertThat(call("b", "email", "email" + round)).isEqualTo("email" + round);
            assertThat(call("a", "email", "email" + round)).isEqualTo("email" + round);
            assertThat(call("a", "name", "again")).isEqualTo("name" + round);
            assertThat(call("a", "email", "again")).isEqualTo("email" + round);
            assertThat(call("b", "email", "again")).isEqualTo("email" + round);
            change.accept(on("c"));
            pass(10);
            assertThat(ALL)
                    .allMatch(node -> on(node).scan("#", 9, Optional.empty()).keys().isEmpty());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLoadTakesNoValueOfAnotherShapeFromTheNodeBeforeIt(boolean replicated) {
        if (replicated) {
            replicate();
        }
        PutOptions old = EntryOrigin.mark(PutOptions.NONE, EntryOrigin.ofMethod("m", int.class));
        PutOptions next = EntryOrigin.mark(PutOptions.NONE, EntryOrigin.ofMethod("m", long.class));
        CacheReservation first = on("a").getOrReserve("k", old).reservation().orElseThrow();
        assertThat(nodes.await(turn(first))).isEmpty();
        CacheReservation second = on("b").getOrReserve("k", next).reservation().orElseThrow();
        CompletableFuture<Optional<Payload>> waiting = turn(second);
        pass(10);
        first.keep(1);
        assertThat(nodes.await(waiting)).isEmpty();
        second.close();
        assertThat(on("b").getOrLoad("k", long.class, key -> 2L, next)).isEqualTo(2);
        pass(10);
        assertThat(on("b").getOrLoad("k", long.class, key -> 3L, next)).isEqualTo(2);
        assertThat(on("a").getOrLoad("k", int.class, key -> 1, old)).isEqualTo(1);
    }

    @Test
    void aSilentNodeDelaysOneReplyOnly() {
        ClusteredRegion region = (ClusteredRegion) on("a");
        nodes.network().pause("c");
        var first = CompletableFuture.allOf(region.delivered(), region.delivered());
        pass(100);
        assertThat(first).isNotDone();
        pass(200);
        assertThat(first).isDone();
        var second = region.delivered();
        pass(5);
        assertThat(second).isDone();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNodeThatMissedAnInvalidationDropsItsCopies(boolean regionIsKnown) {
        on("c").put("k", "old");
        pass(regionIsKnown ? 10 : 0);
        nodes.network().isolate("c");
        nodes.advance(SimulatedNetwork.DETECTION);
        on("a").invalidate("k");
        nodes.network().heal();
        pass(1200);
        assertThat(on("c").contains("k")).isFalse();
    }

    @Test
    void aConfiguredRegionReplacesOneThatAWriteMade() {
        on("b").put("k", 1);
        on("a").configure(REPLICATED.timeToLive(Duration.ofSeconds(9)));
        pass(10);
        assertThat(on("c").configure(REPLICATED)).isFalse();
        on("b").put("k", 2);
        pass(10);
        assertThat(on("c").entry("k").orElseThrow().metadata().timeLeft()).isPresent();
    }

    @Test
    void aRegionThatWasRemovedDuringACutStaysRemoved() {
        replicate();
        on("c").put("k", 1);
        nodes.network().isolate("c");
        pass(5000);
        on("a").removeRegion();
        pass(10_000);
        nodes.network().heal();
        pass(3000);
        assertThat(ALL).noneMatch(node -> on(node).removeRegion());
    }

    @Test
    void aReplicatedWriteIsOneEvent() {
        replicate();
        List<String> topics = new ArrayList<>();
        nodes.client("c")
                .topics()
                .subscribe(
                        SubscriptionSpec.of("mpreg.cache.events.#"),
                        Value.class,
                        message -> topics.add(message.topic()));
        on("a").put("k", 1);
        pass(10);
        on("b").remove("k");
        pass(10);
        assertThat(topics)
                .containsExactly("mpreg.cache.events.r.put", "mpreg.cache.events.r.remove");
    }

    @Test
    void writesBeyondTheLinksAreRepairedAndWarmANewNode() {
        replicate();
        Payload large = new Payload("application/octet-stream", new byte[900_000]);
        for (int i = 0; i < 45; i++) {
            on("a").put("k" + i % 8, large);
        }
        on("a").put("last", 1);
        pass(3000);
        assertThat(on("b").stats().size()).isEqualTo(9);
        nodes.stop("a");
        nodes.start("d");
        pass(500);
        CacheCheck check = nodes.await(on("d").check(false));
        assertThat(check.nodes()).isEqualTo(Map.of("b", 9L, "c", 9L, "d", 9L));
        assertThat(check.agrees()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"INVALIDATION", "REPLICATED"})
    void oneLoadServesAllNodes(RegionSpec.Mode mode) {
        on("a").configure(RegionSpec.defaults().mode(mode));
        CacheReservation first = reserve("a");
        assertThat(nodes.await(turn(first))).isEmpty();
        pass(10);
        var remote = turn(reserve("b"));
        nodes.network().time().schedule(Duration.ofSeconds(2), () -> first.keep("first"));
        assertThat(on("c").getOrLoad("k", String.class, key -> "second", PutOptions.NONE))
                .isEqualTo("first");
        assertThat(nodes.await(remote).orElseThrow().text()).contains("first");
        assertThat(ALL).allMatch(node -> on(node).contains("k"));
    }

    @Test
    void aLoadFromBeforeAnInvalidationIsNotHandedOn() {
        for (int round = 0; round < 12; round++) {
            String key = "k" + round;
            CacheReservation stale =
                    on("a").getOrReserve(key, PutOptions.NONE).reservation().orElseThrow();
            nodes.await(turn(stale));
            nodes.network().cutOneWay("c", "a");
            on("c").invalidate(key);
            pass(5);
            nodes.network().time().schedule(Duration.ofMillis(10), () -> stale.keep("old"));
            nodes.network().time().schedule(Duration.ofMillis(50), nodes.network()::heal);
            assertThat(on("b").getOrLoad(key, String.class, missing -> "new", PutOptions.NONE))
                    .isEqualTo("new");
        }
    }

    @Test
    void aLoaderThatHangsOrDiesIsReplaced() {
        nodes.await(turn(reserve("a")));
        assertThat(on("b").getOrLoad("k", String.class, key -> "own", PutOptions.NONE))
                .isEqualTo("own");
        pass(20);
        var second = turn(reserve("a"));
        pass(20);
        assertThat(second).isDone();
        var third = turn(reserve("c"));
        pass(20);
        assertThat(third).isNotDone();
        nodes.kill("a");
        pass(2000);
        assertThat(third).isCompletedWithValue(Optional.empty());
    }

    @Test
    void atomicOperationsSeeTheWritesOfAllNodes() {
        replicate();
        on("a").put("n", 10);
        assertThat(ALL.stream().map(this::increment)).containsExactly(11L, 12L, 13L);
        assertThat(on("a").get("n", Long.class)).contains(13L);
        assertThat(ALL)
                .filteredOn(
                        node -> on(node).put("lock", node, PutOptions.NONE.ifAbsent(true)).stored())
                .containsExactly("a");
        ALL.forEach(
                node -> on(node).structure("s", StructureType.SET, "add", Map.of("value", node)));
        assertThat(on("a").structure("s", StructureType.SET, "size", Map.of()).size()).isEqualTo(3);
        assertThatThrownBy(() -> on("b").atomic("n", INCREMENT, null, "x"))
                .isInstanceOf(MpregRequestException.class);
        assertThat(increment("c")).isEqualTo(14);
    }

    @Test
    void aMinorityRefusesUntilTheRegistryIsRecovered() {
        replicate();
        nodes.node("c").prepareToLeave();
        nodes.node("c").stay();
        pass(10);
        nodes.network().isolate("c");
        assertThat(increment("a")).isEqualTo(1);
        assertThatThrownBy(() -> increment("c"))
                .isInstanceOf(MpregUnavailableException.class)
                .hasMessageContaining("[c] are no majority of [a, b, c]");
        nodes.network().heal();
        pass(1500);
        assertThat(increment("c")).isEqualTo(2);
        nodes.kill("a");
        nodes.kill("b");
        pass(302_000);
        assertThatThrownBy(() -> increment("c")).hasMessageContaining("is not current");
        nodes.node("c").repair().orElseThrow().recover();
        assertThat(increment("c")).isEqualTo(3);
    }

    @Test
    void nodesThatStopInOrderLeaveAMajorityAndAStartingOneWaitsForIt() {
        replicate();
        increment("a");
        nodes.stop("a");
        pass(100);
        nodes.node("c").repair().orElseThrow().forget("a");
        nodes.stop("b");
        pass(100);
        assertThat(increment("c")).isEqualTo(2);
        nodes.start(nodes.network().group("a"));
        assertThat(increment("a")).isEqualTo(3);
    }
}
