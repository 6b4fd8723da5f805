package io.mpreg.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregUnavailableException;
import io.mpreg.engine.session.spi.SessionClient;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cases in which a registry goes on without an operator, and those in which it must not. */
class NoRecoveryOnAGuessTest {
    private final RegistrySteps lab = new RegistrySteps(1);

    @AfterEach
    void stop() {
        lab.close();
    }

    private long count(String id) {
        return lab.application(id).counters().increment("n");
    }

    private void assertDecidesNothing(String id) {
        assertThatThrownBy(() -> count(id))
                .isInstanceOf(MpregUnavailableException.class)
                .hasMessageContaining("mpreg cluster recover");
    }

    @Test
    void newNodesBesideACutOffNodeMakeNoSecondCluster() {
        lab.network().seeds("a", "b", "c", "d", "e");
        lab.start("a", "b", "c");
        count("a");
        for (String cutOff : List.of("a", "d", "e")) {
            List.of("b", "c").forEach(other -> lab.network().cut(cutOff, other));
        }
        lab.start("d", "e").pass(60_000);

        assertThat(count("b")).isEqualTo(2);
        assertDecidesNothing("a");
        assertDecidesNothing("d");
        lab.heal();
        assertThat(count("d")).isEqualTo(3);
    }

    @Test
    void emptyFormerVotersDoNotSpeakForTheirSuccessors() {
        lab.form("a", "b", "c").start("d", "e");
        List.of("d", "e").forEach(lab::leave);
        lab.pass(130_000);
        lab.isolate("a");
        List.of("d", "e").forEach(id -> lab.network().cut("a", id));
        lab.start("d", "e");
        count("d");
        lab.cutPower("b", "c", "d", "e");
        List.of("b", "c").forEach(lab::wipe);
        lab.network().heal();
        lab.start("b", "c").pass(60_000);

        assertDecidesNothing("a");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 15})
    void aStoppedVoterKeepsItsSeat(int minutes) {
        lab.form("a", "b", "c").leave("c");
        lab.advance(Duration.ofMinutes(minutes));
        count("a");
        lab.cutPower("b");
        lab.start("c");

        assertThat(count("c")).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"cba,bc", "abc,ab", "bac,bc", "cab,ac"})
    void afterAShutdownOneByOneAnyTwoServe(String stops, String starts) {
        lab.form("a", "b", "c");
        count("a");
        List.of(stops.split("")).forEach(lab::leave);
        lab.start(starts.split(""));

        assertThat(count(starts.substring(1))).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"a,b", "b,a"})
    void twoThatHaveLongBeenWithoutTheThirdStopLikeAPair(String stopping, String last) {
        lab.form("a", "b", "c").leave("c");
        lab.advance(Duration.ofMinutes(11));
        lab.leave(stopping);

        lab.assertCanDoEverything(last);
    }

    @Test
    void aStoppingLeaderWaitsForASlowSuccessor() {
        lab.form("a", "b");
        lab.network().time().schedule(Duration.ZERO, this::pauseOnceLeaderless);
        lab.leave("a");
        lab.pass(10_000);

        assertThat(count("b")).isEqualTo(1);
    }

    private void pauseOnceLeaderless() {
        if (lab.status("a").leader().isPresent()) {
            lab.network().time().schedule(Duration.ofNanos(100_000), this::pauseOnceLeaderless);
        } else {
            lab.network().pause("b");
            lab.network()
                    .time()
                    .schedule(Duration.ofMillis(1_800), () -> lab.network().resume("b"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "abc,a,true",
        "abc,b,true",
        "abc,ab,true",
        "abc,a,false",
        "abc,abc,false",
        "ab,a,true",
        "ab,a,false",
        "a,a,false"
    })
    void aDamagedRegistryHeals(String nodes, String damaged, boolean restarts) {
        String[] victims = damaged.split("");
        lab.form(nodes.split("")).create("a", "orders");
        count("a");
        lab.pass(5);
        List.of(victims).forEach(id -> lab.registryDisk(id).damage("orders"));
        if (restarts) {
            lab.cutPower(victims);
            lab.start(victims);
        }
        lab.pass(90_000);

        lab.assertOneRegistry();
        assertThat(victims).allMatch(id -> lab.registryDisk(id).isWhole());
        assertThat(lab.status("a").voters()).hasSize(nodes.length());
        lab.cutPower(nodes.split(""));
        lab.start(nodes.split(""));
        assertThat(count("a")).isEqualTo(2);
        assertThat(lab.publish("a", "orders", 1).queues()).containsExactly("orders");
    }

    @Test
    void damagedNodesFoundNoNewRegistry() {
        lab.form("a", "b", "c");
        count("a");
        lab.cutPower("a", "b", "c");
        List.of("a", "b").forEach(id -> lab.registryDisk(id).damage("node"));
        lab.start("a", "b").cutPower("a", "b");
        lab.start("a", "b").pass(60_000);

        assertDecidesNothing("a");
        lab.start("c").pass(20_000);
        assertThat(count("a")).isEqualTo(2);
    }

    @Test
    void theSecondOfThreeIsSafeToStopOnceTheFirstIsForgotten() {
        lab.form("a", "b", "c").leave("c");
        lab.pass(1_000);
        var operator = ((SessionClient) lab.client("a")).clusterAdministration();
        assertThat(operator.reasonsToStay("b"))
                .singleElement()
                .asString()
                .contains("start [c]", "mpreg node forget");

        lab.repair("a").forget("c");
        lab.pass(1_000);
        assertThat(operator.reasonsToStay("b")).isEmpty();
        lab.leave("b");
        lab.assertCanDoEverything("a");
    }

    @Test
    void theSurvivorOfAPairSaysHowToFreeTheOthersQueues() {
        lab.form("a", "b").create("a", "orders");
        lab.cutPower("a");
        lab.pass(10_000);

        assertThatThrownBy(() -> lab.at("b").send("orders", 1))
                .hasMessageContaining("mpreg node forget a");
        lab.pass(20_000);
        assertThat(lab.application("b").monitor().alerts().items())
                .filteredOn(
                        alert -> Set.of("owner_missing", "member_missing").contains(alert.type()))
                .hasSize(2)
                .allMatch(alert -> alert.message().contains("mpreg node forget a"));
    }
}
