package io.mpreg.engine.registry;

import static io.mpreg.engine.cluster.spi.Quorum.SEAT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.replica.ReplicaClient;
import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.node.ConfigKeys;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The third voter of two nodes comes and goes, and every confirmed message stays. */
@Tag("slow")
class PairLifeCycleTest {
    private static final String QUEUE = "orders";
    private static final long MINUTE = 60_000;

    private final RegistrySteps lab = new RegistrySteps(1);
    private final List<Integer> sent = new ArrayList<>();

    @AfterEach
    void close() {
        lab.close();
    }

    @Test
    void theSeatIsListedButIsNoNode() {
        pair();
        assertVoters("a", "b", SEAT);
        assertThat(lab.status("a").nodes()).hasSize(2);
        assertThatThrownBy(() -> lab.repair("a").forget(SEAT))
                .isInstanceOf(MpregRequestException.class);
        assertThatThrownBy(() -> replicas().replace(SEAT))
                .isInstanceOf(MpregRequestException.class);
        assertThatThrownBy(() -> replicas().place(QUEUE, List.of("a", "b"), Optional.of(SEAT)))
                .hasMessageContaining("leader");
        assertThatThrownBy(() -> ConfigKeys.read(Map.of("mpreg.node.id", SEAT)))
                .hasMessageContaining("mpreg.node.id");
        for (String id : List.of("b", "a")) {
            replicas().place(QUEUE, List.of("a", "b"), Optional.of(id));
            lab.pass(3_000);
            assertThat(group().leader()).contains(id);
        }
        assertThat(lab.database().claims()).isZero();
        assertEitherMayFail();
    }

    @Test
    void aSurvivorFoundsTheFirstGroup() {
        lab.formPair();
        kill("b");
        begin();
        lab.start("b");
        assertEitherMayFail();
    }

    @Test
    void aPairLosesTheKeyAndGainsANewSeat() {
        long first = pair();
        lab.witness(false);
        lab.keys.put("mpreg.queue.replicas", "auto");
        restart("a");
        assertVoters("a", "b");
        restart("b");
        lab.witness(true);
        restart("a");
        assertVoters("a", "b");
        restart("b");
        assertNewSeat(first, "a", "b");
    }

    @Test
    void aThirdNodeTakesTheSeatsPlaceAfterTenMinutesUntilItIsForgotten() {
        long first = pair();
        lab.start("c").pass(9 * MINUTE);
        assertVoters("a", "b", SEAT);
        assertThatThrownBy(() -> replicas().place(QUEUE, List.of("a", "b", "c"), Optional.empty()))
                .hasMessageContaining("10 minutes");
        lab.pass(MINUTE + 15_000);
        assertVoters("a", "b", "c");
        kill("a");
        assertServes();
        assertThat(lab.repair("b").forget("a").incomplete()).isEmpty();
        assertNewSeat(first, "b", "c");
    }

    @Test
    void theSeatTakesThePlaceOfAThirdNodeThatStaysAway() {
        three("auto");
        lab.witness(true);
        List.of("a", "b").forEach(this::restart);
        lab.leave("c");
        lab.pass(9 * MINUTE);
        assertThat(lab.status("a").voters()).containsExactly("a", "b", "c");
        lab.pass(MINUTE);
        assertNewSeat(0, "a", "b");
        lab.start("c").pass(10_000);
        assertVoters("a", "b", SEAT);
        kill("a");
        assertEitherMayFail();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "c"})
    void anEmptyNodeReplacesALostOne(String name) {
        pair();
        kill("a");
        lab.wipe("a");
        assertServes();
        lab.start(name);
        assertThat(lab.repair(name).losses().groups()).isEmpty();
        assertEitherMayFail();
    }

    @Test
    void newPodsReplaceBothNodesOneByOne() {
        pair();
        for (List<String> step : List.of(List.of("c", "a"), List.of("d", "b"))) {
            lab.start(step.get(0)).pass(3_000);
            lab.leave(step.get(1));
            assertServes();
            lab.awaitPair();
        }
        assertVoters("c", "d", SEAT);
        assertEitherMayFail();
    }

    @Test
    void aDrainedAndForgottenNodeLeavesTheSeatToItsPartner() {
        pair();
        lab.node("a").departure().drain();
        lab.pass(5_000);
        assertThat(group().leader()).contains("b");
        assertVoters("a", "b", SEAT);
        lab.leave("a");
        assertServes();
        lab.repair("b").forget("a");
        lab.pass(3_000);
        assertThat(lab.status("b").voters()).containsExactly("b", SEAT);
        kill("b");
        lab.start("b").pass(10_000);
        assertServes();
        lab.start("c");
        assertEitherMayFail();
    }

    @Test
    void onlyAnOperatorGivesUpWhatTheSurvivorHasConfirmedAlone() {
        long first = pair();
        kill("a");
        lab.create("b", "alone");
        kill("b");
        lab.wipe("b");
        lab.start("a", "b").pass(30_000);

        assertThat(lab.status("a").leader()).isEmpty();
        assertThat(lab.status("a").obstacle()).contains("mpreg cluster recover");
        lab.repair("a").recover();
        assertNewSeat(first, "a", "b");
    }

    @Test
    void aPartnerWhoseLogLacksAConfirmedMessageCannotTakeOver() {
        pair();
        Runnable restore = lab.copyFolder("b");
        lab.send("a", QUEUE, QueueMessage.of("withheld"));
        // Without the database, a keeps its shared turn, and offers that.
        lab.database().away("a");
        kill("b");
        restore.run();
        lab.network()
                .intercept(
                        (from, to, batch) ->
                                new String(batch, StandardCharsets.ISO_8859_1).contains("withheld")
                                        ? null
                                        : batch);
        lab.start("b").pass(20_000);

        kill("a");

        assertThat(lab.node("b").cluster().orElseThrow().witness().casts()).isFalse();
    }

    @Test
    void theHolderThatReturnsAfterARecoveryJoinsTheNewSeat() {
        long first = pair();
        kill("a");
        kill("b");
        lab.start("a").pass(10_000);
        lab.repair("a").recover();
        assertServes();
        lab.start("b");
        assertNewSeat(first, "a", "b");
    }

    @Test
    void aSeatWhoseLatestTurnIsLostIsReplaced() {
        long first = pair();
        kill("a");
        assertServes();
        List.of(1, 2).forEach(copy -> lab.registryDisk("b").turn(copy, new byte[] {1}));
        kill("b");
        lab.start("a", "b");
        assertNewSeat(first, "a", "b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aChangeWithTheSeatWaitsForThePartnersLease(String loser) {
        pair();
        lab.database().away(loser);
        lab.network().isolate(loser);
        lab.at(loser.equals("a") ? "b" : "a").bind(QueueBinding.of(QUEUE, "more"));
        assertThat(lab.status(loser).current()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "serve"})
    void aNodeWithoutTheSeatChangesNothing(String rule) {
        lab.keys.put("mpreg.cluster.without-majority", rule);
        pair();
        lab.database().away("a");
        lab.isolate("a");
        lab.pass(30_000);
        lab.assertCanDoEverything("b");
        assertThatThrownBy(() -> lab.at("a").bind(QueueBinding.of(QUEUE, "more")))
                .isInstanceOf(MpregUnavailableException.class);
        assertThat(lab.status("a").current()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void twoThatRemainOfThreeMayStopInTurnWithoutAWitness(boolean forgotten) {
        three("auto");
        lab.collect("a", "audit", "news");
        submit("first");
        lab.leave("c");
        lab.pass(100);
        if (forgotten) {
            lab.repair("a").forget("c");
        }
        lab.pass(forgotten ? 3_000 : 10 * MINUTE);
        for (String id : List.of("a", "b")) {
            lab.leave(id);
            assertServes();
            lab.publish(any(), "news", 7);
            submit(id);
            assertThat(lab.repair(any()).losses().groups()).isEmpty();

            lab.start(id).pass(10_000);
        }
        assertThat(lab.collect("a", "audit", "news")).containsExactly(7, 7);
        lab.start("d").pass(10_000);
        assertVoters("a", "b", "d");
    }

    @ParameterizedTest
    @ValueSource(strings = {"in the key", "at the creation", "later", "by a second creation"})
    void aNumberOfReplicasStillNeedsItsMajority(String asked) {
        three(asked.equals("in the key") ? "orders=3, #=auto" : "auto");
        if (asked.equals("at the creation")) {
            lab.at("a").delete(QUEUE);
            lab.at("a").create(numbered(QUEUE));
        } else if (asked.equals("by a second creation")) {
            assertThat(lab.at("a").create(numbered(QUEUE))).isFalse();
        } else if (asked.equals("later")) {
            lab.at("a").configure(numbered(QUEUE));
        }
        removeThird();
        lab.pass(3_000);
        lab.leave("b");
        lab.pass(5_000);
        assertThat(group().leader()).isEmpty();
    }

    @Test
    void aNodeAloneRefusesANumberOfReplicasAndGoesOn() {
        lab.keys.put("mpreg.queue.replicas", "auto");
        lab.form("a", "b");
        begin();
        lab.start("c").pass(15_000);
        removeThird();
        lab.leave("b");
        lab.pass(100);
        assertThatThrownBy(() -> lab.at("a").create(numbered("other")))
                .hasMessageContaining("one disk");
        assertThatThrownBy(() -> lab.at("a").configure(numbered(QUEUE)))
                .hasMessageContaining("one disk");
        assertServes();
    }

    @Test
    void aNumberOfReplicasSilencesTheProxyOfADrain() {
        three("auto");
        removeThird();
        lab.node("b").departure().drain();
        lab.pass(8_000);
        lab.at("a").configure(numbered(QUEUE));
        assertServes();
        kill("b");
        assertThat(group().leader()).isEmpty();
    }

    private static QueueSpec numbered(String queue) {
        return QueueSpec.builder(queue).replicas(3).build();
    }

    @Test
    void aProxyEndsWhenThePartnerIsBack() {
        three("auto");
        removeThird();
        restart("b");
        kill("b");
        assertThat(group().leader()).isEmpty();
    }

    @Test
    void theProxyInAnOldCopyElectsNobody() {
        three("auto");
        removeThird();
        lab.leave("b");
        Runnable restore = lab.copyFolder("a");
        lab.start("b").pass(10_000);
        assertServes();
        lab.pass(3_000);
        lab.cutPower("a", "b");
        restore.run();
        lab.start("a").pass(20_000);
        assertThat(group().leader()).isEmpty();
        lab.start("b").pass(20_000);
        assertServes();
    }

    /** Forms a pair with a message in its queue, and returns the seat's token. */
    private long pair() {
        lab.formPair();
        begin();
        return token();
    }

    private void three(String replicas) {
        lab.keys.put("mpreg.queue.replicas", replicas);
        lab.form("a", "b", "c").pass(3_000);
        begin();
    }

    private void removeThird() {
        lab.leave("c");
        lab.pass(100);
        lab.repair("a").forget("c");
    }

    private void begin() {
        lab.create("a", QUEUE);
        assertServes();
        lab.pass(2_000);
    }

    private void submit(String id) {
        lab.await(
                lab.application(any())
                        .rpc()
                        .submitAsync(
                                RpcRequest.of(Command.of("one", "mpreg.echo", id)).requestId(id)));
    }

    private void kill(String id) {
        lab.cutPower(id);
        lab.pass(8_000);
    }

    private void restart(String id) {
        lab.leave(id);
        assertServes();
        lab.start(id).pass(15_000);
    }

    private void assertServes() {
        lab.send(any(), QUEUE, QueueMessage.of(sent.size()));
        sent.add(sent.size());
        assertThat(lab.waiting(any(), QUEUE)).isEqualTo(sent);
    }

    private void assertEitherMayFail() {
        for (String id : List.copyOf(lab.running())) {
            lab.awaitPair();
            kill(id);
            assertServes();
            lab.assertCanDoEverything(any());
            lab.start(id);
        }
    }

    private void assertNewSeat(long former, String one, String other) {
        lab.awaitPair();
        assertThat(token()).isNotEqualTo(former);
        assertVoters(one, other, SEAT);
        assertEitherMayFail();
        lab.awaitPair();
    }

    private void assertVoters(String... names) {
        assertThat(lab.status(any()).voters()).containsExactly(names);
        assertThat(group().nodes()).containsExactly(names);
        assertThat(group().behind()).isEmpty();
    }

    private long token() {
        return lab.node(any()).cluster().orElseThrow().standing().quorum().seat();
    }

    private ReplicaGroup group() {
        return replicas().groups().stream()
                .filter(group -> group.queues().contains(QUEUE))
                .findAny()
                .orElseThrow();
    }

    private ReplicaClient replicas() {
        return lab.application(any()).replicas();
    }

    private String any() {
        return lab.running().iterator().next();
    }
}
