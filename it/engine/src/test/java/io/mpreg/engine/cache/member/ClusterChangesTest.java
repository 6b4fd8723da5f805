package io.mpreg.engine.cache.member;

import static io.mpreg.api.cache.EntryChange.keep;
import static io.mpreg.api.cache.EntryChange.put;
import static io.mpreg.api.cache.EntryChange.remove;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Correlation;
import io.mpreg.api.Headers;
import io.mpreg.api.Message;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.ChangeResult;
import io.mpreg.api.cache.EntryEvent;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.cache.CacheTestSettings;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.cache.spi.CoordinationSettings;
import io.mpreg.engine.node.SimulatedNodes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Conditional changes, new lifetimes, their events and the first reads, among whole nodes. */
@Tag("slow")
class ClusterChangesTest {
    private static final List<String> NODES = List.of("a", "b", "c");
    private static final RegionSpec REPLICATED =
            RegionSpec.defaults().mode(RegionSpec.Mode.REPLICATED);
    private static final RegionSpec LASTING =
            REPLICATED
                    .policy(RegionSpec.Policy.NO_EVICTION)
                    .withoutMajority(RegionSpec.WithoutMajority.SERVE);

    private final CacheSettings settings =
            CacheTestSettings.coordination(
                    RecordCopy.of(CoordinationSettings.defaults())
                            .with("maxTombstones", 4)
                            .build());
    private final SimulatedNodes nodes =
            new SimulatedNodes(
                            1,
                            Path.of("unused"),
                            usual -> RecordCopy.of(usual).with("cache", settings).build())
                    .inMemory();

    @BeforeEach
    void start() {
        nodes.start("a", "b", "c");
        pass(1000);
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

    private void configure(RegionSpec spec) {
        on("a").configure(spec);
        pass(100);
    }

    private List<String> holders(String key) {
        return NODES.stream().filter(node -> on(node).contains(key)).toList();
    }

    private List<String> watch(MpregClient client) {
        List<String> events = new ArrayList<>();
        client.topics()
                .subscribe(
                        EntryEvent.subscription("r"),
                        Payload.class,
                        (Message<Payload> message) -> {
                            EntryEvent event = EntryEvent.of(message);
                            events.add(
                                    event.kind()
                                            + " "
                                            + event.oldValue().map(Payload::text).orElse("")
                                            + ">"
                                            + event.value().map(Payload::text).orElse("")
                                            + message.headers()
                                                    .get(Headers.CORRELATION_ID)
                                                    .map(id -> " " + id)
                                                    .orElse(""));
                        });
        return events;
    }

    @ParameterizedTest
    @EnumSource(names = {"INVALIDATION", "REPLICATED"})
    void aSubscriberOnAnyNodeGetsEachChangeOnceAndInOrder(RegionSpec.Mode mode) {
        configure(RegionSpec.defaults().mode(mode));
        List<List<String>> seen =
                NODES.stream().map(node -> watch(nodes.remoteClient(node))).toList();
        on("a").apply("k", put(1));
        Object outer = Correlation.enter("mine");
        on("b").apply("k", put(2));
        Correlation.leave(outer);
        on("c").apply("k", keep().updatedLifetime(Duration.ofHours(1)));
        on("a").apply("k", put(9).ifAbsent());
        on("c").apply("k", remove());
        on("b").apply("k", put(3));
        on("a").clear();
        on("a").awaitPeers();
        on("c").apply("k", put(4).createdLifetime(Duration.ofSeconds(1)));
        pass(10_000);
        assertThat(seen)
                .allSatisfy(
                        events ->
                                assertThat(events)
                                        .containsExactly(
                                                "CREATED >1",
                                                "UPDATED 1>2 mine",
                                                "REMOVED 2>",
                                                "CREATED >3",
                                                "INVALIDATED 3>",
                                                "CREATED >4",
                                                "EXPIRED 4>"));
    }

    @Test
    void aRemovalTakesTheCopyOfAnotherNodeAndItsDependents() {
        on("a").put("k", 1);
        on("b").put("sum", 1, PutOptions.NONE.dependsOn("k"));
        pass(100);
        assertThat(on("c").apply("k", remove().ifEqual(1)).applied()).isTrue();
        assertThat(holders("k")).isEmpty();
        on("c").awaitPeers();
        assertThat(holders("sum")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"a,false", "c,false", "a,true", "c,true"})
    void aNodeThatMissedAForgottenRemovalDoesNotBringTheEntryBack(String asking, boolean expiries) {
        configure(REPLICATED);
        on("a").apply("k", put(1));
        nodes.network().isolate("c");
        pass(6000);
        assertThat(on("a").apply("k", remove()).applied()).isTrue();
        for (int i = 0; i < 20; i++) {
            on("a").put("other" + i, i, PutOptions.NONE.timeToLive(Duration.ofMillis(1)));
            if (!expiries) {
                on("a").remove("other" + i);
            }
            pass(5);
        }
        // No repair completes, as if the region were large.
        nodes.network()
                .intercept(
                        (from, to, message) ->
                                new String(message, StandardCharsets.ISO_8859_1).contains("other")
                                        ? null
                                        : message);
        nodes.network().heal();
        pass(3000);
        assertThat(holders("k")).containsExactly("c");
        assertThat(on(asking).apply("k", remove().ifEqual(1)))
                .isEqualTo(new ChangeResult(false, Optional.empty()));
    }

    @Test
    void anOldTombstoneDoesNotEndALaterOneOfItsKey() {
        configure(REPLICATED);
        on("a").apply("k", put(1));
        on("a").apply("k", remove());
        List.of("x", "y", "z").forEach(on("a")::remove);
        on("a").apply("k", put(2));
        assertThat(on("a").apply("k", remove().ifEqual(2)).applied()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"INVALIDATION", "REPLICATED"})
    void aNewLifetimeReachesAllNodes(RegionSpec.Mode mode) {
        configure(RegionSpec.defaults().mode(mode));
        List<String> events = watch(nodes.client("c"));
        on("a").apply("k", put(1).createdLifetime(Duration.ofSeconds(5)));
        for (int i = 0; i < 6; i++) {
            pass(3000);
            assertThat(on(i % 2 == 0 ? "a" : "b").touch("k", Duration.ofSeconds(5))).isTrue();
        }
        pass(4900);
        assertThat(holders("k")).isEqualTo(NODES);
        pass(300);
        assertThat(holders("k")).isEmpty();
        pass(2000);
        assertThat(events).containsExactly("CREATED >1", "EXPIRED 1>");
    }

    @Test
    void touchesWithinTheMarginSendNothing() {
        configure(REPLICATED);
        on("a").put("k", 1);
        CacheClient cache = on("a");
        long before = nodes.network().bytes();
        for (int i = 0; i < 10_000; i++) {
            cache.touch("k", Duration.ofMinutes(1));
        }
        cache.awaitPeers();
        assertThat(nodes.network().bytes() - before).isLessThan(10_000);
    }

    @Test
    void aTouchAtTheLastMomentRestoresTheEntryOnTheOthers() {
        configure(REPLICATED);
        on("a").put("k", 1, PutOptions.NONE.timeToLive(Duration.ofSeconds(1)));
        pass(900);
        nodes.network().pause("b");
        on("a").touch("k", Duration.ofMinutes(1));
        pass(150);
        nodes.network().resume("b");
        pass(10);
        assertThat(holders("k")).isEqualTo(NODES);
    }

    @Test
    void aTouchDoesNotUndoAWriteOrRemovalThatCrossesIt() {
        configure(REPLICATED);
        on("a").putAll(
                        Map.of("k", 1, "gone", 1),
                        PutOptions.NONE.timeToLive(Duration.ofSeconds(1)));
        pass(100);
        on("a").put("k", 2);
        on("a").remove("gone");
        on("b").touch("k", Duration.ofSeconds(2));
        on("b").touch("gone", Duration.ofMinutes(1));
        pass(5000);
        assertThat(NODES).allMatch(node -> on(node).get("k", Long.class).equals(Optional.of(2L)));
        assertThat(holders("gone")).isEmpty();
    }

    @Test
    void aNodeThatWasCutOffLearnsTheNewLifetimes() {
        configure(REPLICATED);
        on("a").put("shorter", 1);
        on("a").put("longer", 1, PutOptions.NONE.timeToLive(Duration.ofSeconds(20)));
        pass(100);
        nodes.network().isolate("c");
        pass(6000);
        on("a").touch("shorter", Duration.ofSeconds(20));
        on("b").touch("longer", Duration.ZERO);
        nodes.network().heal();
        pass(5000);
        assertThat(on("c").entry("shorter").orElseThrow().metadata().timeLeft()).isPresent();
        assertThat(on("c").entry("longer").orElseThrow().metadata().timeLeft()).isEmpty();
    }

    /** Kills a node, and starts it behind a cut that ends after a time. */
    private void restart(String node, int apartMillis) {
        nodes.kill(node);
        pass(6000);
        nodes.network().isolate(node);
        nodes.start(nodes.network().group(node));
        nodes.network().time().schedule(Duration.ofMillis(apartMillis), nodes.network()::heal);
    }

    @ParameterizedTest
    @ValueSource(strings = {"get", "contains", "scan", "putIfAbsent", "remote"})
    void theFirstUseOfARestartedNodeWaitsForTheEntries(String use) {
        configure(LASTING);
        on("c").put("k", 1);
        on("c").awaitPeers();
        restart("c", use.equals("remote") ? 1000 : 6000);
        if (!use.equals("remote")) {
            on("c").declare(LASTING);
        }
        boolean found =
                switch (use) {
                    case "get" -> on("c").get("k").isPresent();
                    case "contains" -> on("c").contains("k");
                    case "scan" -> !on("c").scan("#", 1, Optional.empty()).keys().isEmpty();
                    case "putIfAbsent" -> !on("c").apply("k", put(2).ifAbsent()).applied();
                    default -> nodes.remoteClient("c").cache("r").get("k").isPresent();
                };
        assertThat(found).isTrue();
    }

    @Test
    void anEarlyReadDoesNotUseUpTheWaitOfLaterOnes() {
        configure(LASTING);
        on("a").put("k", 1);
        restart("c", 14_000);
        on("c").declare(LASTING);
        assertThat(on("c").get("k")).isEmpty();
        assertThat(on("c").get("k")).isPresent();
    }

    @Test
    void oneOfTwoThatHasServedAloneWaitsAgainWhenItMeetsTheOther() {
        try (SimulatedNodes pair = new SimulatedNodes(2, Path.of("unused")).inMemory()) {
            pair.start("a", "b");
            pair.client("a").cache("r").declare(LASTING);
            pair.kill("b");
            pair.advance(Duration.ofSeconds(6));
            pair.client("a").cache("r").put("k", 1);
            pair.network().isolate("b");
            pair.start(pair.network().group("b"));
            CacheClient late = pair.client("b").cache("r");
            late.declare(LASTING);
            pair.advance(Duration.ofSeconds(30));
            assertThat(late.get("k")).isEmpty();
            pair.network().heal();
            for (int i = 0;
                    i < 100_000 && pair.node("b").cluster().orElseThrow().members().size() < 2;
                    i++) {
                pair.advance(Duration.ofNanos(100_000));
            }
            assertThat(late.get("k")).isPresent();
        }
    }

    @Test
    void aRegionThatNeverEvictsFailsRatherThanMisses() {
        RegionSpec strict = LASTING.withoutMajority(RegionSpec.WithoutMajority.AUTO);
        configure(strict);
        restart("c", 30_000);
        on("c").declare(strict);
        assertThatThrownBy(() -> on("c").get("k"))
                .isInstanceOf(MpregUnavailableException.class)
                .hasMessageContaining("not yet fetched");
    }

    @Test
    void aStartingApplicationDoesNotWaitForARegionThatEvicts() {
        configure(REPLICATED);
        on("a").put("k", 1);
        restart("c", 1000);
        on("c").declare(REPLICATED);
        assertThat(on("c").get("k")).isEmpty();
    }
}
