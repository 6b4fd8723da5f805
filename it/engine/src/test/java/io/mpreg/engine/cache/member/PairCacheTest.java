package io.mpreg.engine.cache.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cluster.spi.Witness;
import io.mpreg.engine.registry.RegistrySteps;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Atomic operations in a pair with a witness. */
@Tag("slow")
class PairCacheTest {

    private static final RegionSpec REPLICATED =
            RegionSpec.defaults().mode(RegionSpec.Mode.REPLICATED);

    private final RegistrySteps lab = new RegistrySteps(1);

    private String winner;
    private String loser;

    @BeforeEach
    void start() {
        lab.formPair();
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    private CacheClient on(String node) {
        return lab.application(node).cache("r");
    }

    private long increment(String node, String key) {
        return on(node).atomic(key, AtomicOperation.INCREMENT, null, 1).newValue().as(Long.class);
    }

    private void assertRefuses(String node, String key) {
        assertThatThrownBy(() -> increment(node, key))
                .isInstanceOf(MpregUnavailableException.class);
    }

    private void cut() {
        lab.isolate("a");
        winner = lab.node("a").cluster().orElseThrow().witness().casts() ? "a" : "b";
        loser = winner.equals("a") ? "b" : "a";
    }

    @ParameterizedTest
    @CsvSource({"a, b", "b, a"})
    void aCounterGoesOnWithoutAFailureWhileBothNodesDieInTurn(String first, String second) {
        increment(first, "count");
        increment(first, "untouched");
        lab.database().slow(Duration.ofMillis(500));
        lab.cutPower(first);
        assertThat(increment(second, "count")).isEqualTo(2);

        lab.launch(first);
        lab.awaitPair();
        lab.cutPower(second);

        assertThat(increment(first, "count")).isEqualTo(3);
        assertThat(increment(first, "untouched")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void theLoserOfACutConfirmsNothing(String loses) {
        String wins = loses.equals("a") ? "b" : "a";
        increment(loses, "count");
        increment(wins, "count");
        lab.database().away(loses);
        lab.network().isolate(loses);

        assertRefuses(loses, "count");
        assertThat(increment(wins, "count")).isEqualTo(3);
        lab.heal();
        assertThat(increment(loses, "count")).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aPartnerThatLacksAnEntryCannotTakeOver(String writer) {
        increment(writer, "withheld");
        lab.cutPower("b");
        lab.pass(6_000);
        lab.network()
                .intercept(
                        (from, to, batch) ->
                                new String(batch, StandardCharsets.ISO_8859_1).contains("withheld")
                                        ? null
                                        : batch);
        lab.start("b").pass(20_000);
        assertThat(lab.database().turn()).as("the survivor has released the vote").isEven();

        lab.cutPower("a");
        lab.pass(6_000);

        assertRefuses("b", "withheld");
    }

    @Test
    void aWriteIsNotConfirmedIfTheCastingEndsMeanwhile() {
        increment("a", "count");
        lab.cutPower("b");
        lab.pass(6_000);
        CacheClient cache = on("a");
        lab.node("a")
                .cluster()
                .orElseThrow()
                .witness(
                        new Witness() {
                            @Override
                            public boolean casts(long seat) {
                                return cache.get("late", Long.class).isEmpty();
                            }
                        });

        assertThatThrownBy(() -> increment("a", "late")).hasMessageContaining("was not confirmed");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPartnerYieldsItsRegionsToASurvivorThatHasRestarted(boolean recreated) {
        on("a").configure(REPLICATED);
        increment("a", "removed");
        cut();
        on(winner).remove("removed");
        lab.cutPower(winner);
        lab.start(winner).pass(6_000);
        if (recreated) {
            increment(winner, "count");
        }

        lab.heal();
        lab.awaitPair();
        lab.cutPower(winner);

        assertThat(increment(loser, "count")).isEqualTo(recreated ? 2 : 1);
        assertThat(on(loser).get("removed", Long.class)).isEmpty();
        lab.start(winner);
        on(loser).put("plain", 1);
        lab.pass(1_000);
        assertThat(on(winner).get("plain", Long.class).isPresent())
                .as("the region is still replicated")
                .isEqualTo(!recreated);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oldEntriesDoNotReturnToASurvivorThatDoesNotCastYet(boolean databaseAway) {
        on("a").configure(REPLICATED);
        increment("a", "count");
        on("a").put("removed", 1L);
        on("a").put("changed", 1L);
        cut();
        increment(winner, "count");
        on(winner).remove("removed");
        on(winner).put("changed", 2L);
        lab.cutPower(winner);
        if (databaseAway) {
            lab.database().away(winner);
        }

        lab.network().heal();
        lab.start(winner).pass(10_000);

        for (String key : List.of("count", "removed", "changed")) {
            assertThat(on(winner).get(key, Long.class)).as(key).isEmpty();
            assertThat(on(loser).get(key, Long.class)).as(key).isEmpty();
        }
    }

    @Test
    void aSurvivorThatRestartsAfterItsPartnerHasCaughtUpGetsItsEntriesBack() {
        cut();
        increment(winner, "count");
        lab.heal();
        lab.awaitPair().cutPower(winner);
        lab.start(winner).pass(10_000);

        assertThat(increment(winner, "count")).isEqualTo(2);
    }

    @Test
    void aNodeThatTakesOverAfterItsPauseServesItsEntries() {
        increment("a", "count");
        lab.network().pause("a");
        lab.cutPower("b");
        lab.pass(5_000);
        lab.network().resume("a");
        lab.pass(10_000);

        assertThat(on("a").get("count", Long.class)).contains(1L);
    }
}
