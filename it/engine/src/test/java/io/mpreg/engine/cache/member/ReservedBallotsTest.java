package io.mpreg.engine.cache.member;

import static io.mpreg.api.cache.AtomicOperation.INCREMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.EntryChange;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.cluster.protocol.WriteRecordCodec;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Repeated atomic operations of one node, which skip the lease and the promises. */
class ReservedBallotsTest {
    private final SimulatedNodes nodes = new SimulatedNodes(1, Path.of("unused")).inMemory();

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

    private void start(String... ids) {
        nodes.start(ids);
        pass(1000);
    }

    private long increment(String node) {
        return on(node).atomic("n", INCREMENT, null, 1).newValue().as(Long.class);
    }

    /** Returns the number of batches that the nodes send during some increments. */
    private int batches(String... order) {
        AtomicInteger count = new AtomicInteger();
        nodes.network()
                .intercept(
                        (from, to, batch) -> {
                            count.incrementAndGet();
                            return batch;
                        });
        for (int i = 0; i < 120; i++) {
            increment(order[i % order.length]);
        }
        return count.get();
    }

    @Test
    void repeatedChangesNeedLessThanHalfTheMessages() {
        start("a", "b", "c");
        int inTurn = batches("a", "b", "c");
        assertThat(batches("a")).isLessThan(inTurn / 2);
        assertThat(batches("a", "a", "a", "b", "b", "b")).isLessThan(inTurn * 3 / 4);
        assertThat(increment("c")).isEqualTo(361);
    }

    @Test
    void aReadAfterARecallWritesNothing() {
        start("a", "b", "c");
        increment("a");
        increment("a");
        long version = on("c").entry("n").orElseThrow().metadata().version();
        assertThat(on("b").apply("n", EntryChange.keep()).applied()).isTrue();
        assertThat(on("c").entry("n").orElseThrow().metadata().version()).isEqualTo(version);
    }

    @ParameterizedTest
    @EnumSource(names = {"INVALIDATION", "REPLICATED"})
    void theHolderSeesAPlainChangeThatHasNotYetReachedIt(RegionSpec.Mode mode) {
        start("a", "b", "c");
        on("a").configure(RegionSpec.defaults().mode(mode));
        increment("a");
        increment("a");
        on("b").put("n", 100);
        assertThat(increment("a")).isEqualTo(101);
        increment("a");
        on("b").remove("n");
        assertThat(on("a").apply("n", EntryChange.put(7).ifAbsent()).applied()).isTrue();
        increment("a");
        on("b").put("n", 200);
        assertThat(on("a").apply("n", EntryChange.remove().ifEqual(8)).applied()).isFalse();
        assertThat(List.of("a", "b", "c"))
                .allMatch(node -> on(node).get("n", Long.class).equals(Optional.of(200L)));
    }

    @Test
    void theHolderOfAPairGoesOnWhenTheOtherDies() {
        start("a", "b");
        increment("a");
        increment("a");
        nodes.kill("b");
        assertThat(increment("a")).isEqualTo(3);
        assertThat(increment("a")).isEqualTo(4);
    }

    @Test
    void aHolderThatWasPausedBuildsOnTheChangesOfTheOther() {
        start("a", "b");
        increment("a");
        increment("a");
        nodes.network().pause("a");
        pass(8000);
        assertThat(increment("b")).isEqualTo(3);
        nodes.network().resume("a");
        assertThat(increment("a")).isEqualTo(4);
    }

    @Test
    void aWriteThatAnotherHasBuiltOnIsNotMadeAgainWhenItsRepetitionLoses() {
        start("a", "b", "c");
        on("a").atomic("s", AtomicOperation.APPEND, null, "first ");
        SimulatedNetwork network = nodes.network();
        AtomicInteger writes = new AtomicInteger();
        Set<String> unanswered = new HashSet<>();
        network.intercept(
                (from, to, batch) -> {
                    if (!from.equals("a")) {
                        return to.equals("a") && unanswered.remove(from) ? null : batch;
                    }
                    int write =
                            new String(batch, StandardCharsets.ISO_8859_1).contains("once")
                                    ? writes.incrementAndGet()
                                    : 0;
                    if (write == 1 || write == 2) {
                        unanswered.add(to);
                    }
                    if (write == 3) {
                        network.time().schedule(Duration.ZERO, () -> network.pause("a"));
                        network.time()
                                .schedule(
                                        Duration.ofSeconds(5),
                                        () -> {
                                            on("b").atomic(
                                                            "s",
                                                            AtomicOperation.APPEND,
                                                            null,
                                                            "other ");
                                            network.resume("a");
                                        });
                    }
                    return write == 3 || write == 4 ? null : batch;
                });
        Throwable failure =
                catchThrowable(() -> on("a").atomic("s", AtomicOperation.APPEND, null, "once "));
        assertThat(on("b").get("s", String.class)).contains("first once other ");
        assertThat(failure).isInstanceOf(MpregTimeoutException.class);
    }

    @Test
    void theMessagesOfEarlierReleasesReserveNothing() {
        KeyRef id = new KeyRef("r", "k");
        byte[] confirm =
                BinaryWriter.record(out -> WriteRecordCodec.write(out, id).fixed(7).flag(true));
        assertThat(KeyPromises.Confirm.read(BinaryReader.record(confirm)))
                .isEqualTo(new KeyPromises.Confirm(id, 7, true, 0, 0));
        assertThat(KeyPromises.Confirmation.CODEC.read(new byte[0]))
                .isEqualTo(KeyPromises.Confirmation.PLAIN);

        byte[] reply =
                BinaryWriter.record(
                        out -> out.text("a").number(3).flag(false).flag(true).number(0));
        KeyPromises.Promise promise = KeyPromises.Promise.read(BinaryReader.record(reply), 0);
        assertThat(promise.isUnfinished(0)).isTrue();
        assertThat(promise.lacksKey()).isFalse();
    }

    /** Returns the round trips of an action at a distance, counted on virtual time. */
    private long roundTrips(Runnable action) {
        nodes.network().distance(Duration.ofMillis(20));
        long began = nodes.network().time().nanos();
        action.run();
        return Math.round((nodes.network().time().nanos() - began) / 41e6);
    }

    private void applyAll(Map<String, EntryChange> changes) {
        on("a").applyAll(
                        changes,
                        (key, failure) -> {
                            throw failure;
                        });
    }

    private static Map<String, EntryChange> puts(int keys) {
        Map<String, EntryChange> all = new LinkedHashMap<>();
        IntStream.range(0, keys).forEach(i -> all.put("k" + i, EntryChange.put(keys)));
        return all;
    }

    @Test
    void aBatchTakesTheRoundTripsOfOneChange() {
        start("a", "b", "c");
        increment("a");

        assertThat(roundTrips(() -> applyAll(puts(100)))).isBetween(2L, 3L);
        assertThat(roundTrips(() -> applyAll(puts(99)))).isEqualTo(1);
        assertThat(on("c").get("k98", Integer.class)).contains(99);
    }

    @Test
    void anInvalidKeyOfABatchFailsAlone() {
        start("a", "b", "c");
        Map<String, EntryChange> changes = puts(2);
        changes.put("", EntryChange.put(1));
        changes.put("later", EntryChange.put(1));

        Map<String, MpregException> failed = new HashMap<>();
        assertThat(on("a").applyAll(changes, failed::put)).containsOnlyKeys("k0", "k1", "later");
        assertThat(failed).containsOnlyKeys("");
        assertThat(on("b").getAll(List.of("k0", "k1", "later"))).hasSize(3);
    }

    @Test
    @Tag("slow")
    void anOldReservationIsUsedOnlyIfAllMembersAnnounceRoomForIt() {
        start("a", "b");
        applyAll(puts(4_200));
        assertThat(roundTrips(() -> on("a").apply("k0", EntryChange.put(0)))).isEqualTo(1);

        // As a member whose catalog has not arrived.
        nodes.node("b").cluster().orElseThrow().catalog().remove("cache-reservations", "");
        pass(200);
        assertThat(roundTrips(() -> on("a").apply("k1", EntryChange.put(0)))).isGreaterThan(1);
    }

    @Test
    void longKeysCountAsSeveralReservations() {
        start("a");
        ReservedBallots ballots =
                new ReservedBallots(
                        nodes.platform("a").clock(),
                        new ReservationLimit(nodes.node("a").cluster().orElseThrow(), 64 << 20));
        IntFunction<Boolean> keepsTheOldest =
                length -> {
                    String prefix = "k".repeat(length);
                    IntStream.range(0, 10_000)
                            .forEach(
                                    i ->
                                            ballots.reserve(
                                                    new KeyRef("r", prefix + i),
                                                    new ReservedBallots.Reserved("a", 1)));
                    return ballots.of(new KeyRef("r", prefix + 0)).isPresent();
                };

        assertThat(keepsTheOldest.apply(10)).isTrue();
        assertThat(keepsTheOldest.apply(500)).isFalse();
    }
}
