package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.cluster.spi.VoteStatus.Condition;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.replica.ReplicaSteps;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes of a pair whose turn is wrong or lost, and the ways out that their messages name. */
@Tag("slow")
class ContainedNodeTest {
    private final ReplicaSteps lab = new ReplicaSteps(1, Map.of());

    @BeforeEach
    void start() {
        lab.formPair();
        lab.queues("a").create(QueueSpec.builder("orders").build());
        send("a", 1);
        lab.awaitHealth();
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    private void send(String node, int messages) {
        for (int i = 0; i < messages; i++) {
            lab.await(lab.queues(node).sendAsync("orders", QueueMessage.of(i)));
        }
    }

    private void restart(String node) {
        lab.launch(node);
        lab.pass(10_000);
    }

    private Condition condition(String of, String seenBy) {
        return lab.vote(seenBy).of(of).orElseThrow().condition();
    }

    private void letAServeAlone() {
        lab.cutPower("b");
        lab.pass(6_000);
        send("a", 2);
    }

    /** Leaves a overruled with three messages, and b with five. */
    private void split() {
        lab.database().away("b");
        lab.network().cut("a", "b");
        lab.pass(8_000);
        lab.database().repair();
        lab.database().empty();
        lab.database().away("a");
        lab.pass(12_000);
        send("a", 2);
        send("b", 4);
        lab.network().heal();
        lab.pass(5_000);
        lab.database().repair();
    }

    private void expectFailoverTo(String survivor, int messages) {
        lab.awaitPair();
        lab.awaitHealth();
        lab.cutPower(survivor.equals("a") ? "b" : "a");
        lab.pass(8_000);
        assertThat(lab.queues(survivor).info("orders").orElseThrow().stats().depth())
                .isEqualTo(messages);
        send(survivor, 1);
    }

    private void connect(AtomicBoolean closed) {
        lab.node("a")
                .sessions()
                .open(
                        new Caller("test", "", Set.of(), Caller.Origin.REMOTE),
                        new BridgeChannel(frame -> closed.set(frame.length == 0)));
    }

    private void expectRefusals() {
        MpregClient client = lab.application("a");
        List<ThrowingCallable> requests =
                List.of(
                        () -> send("a", 1),
                        () -> client.topics().publish("news", 1),
                        () -> lab.await(client.rpc().callAsync("mpreg.echo", 1)),
                        () -> client.cache("prices").get("tea"),
                        () -> connect(new AtomicBoolean()));
        assertThat(requests)
                .allSatisfy(
                        request ->
                                assertThatThrownBy(request)
                                        .hasMessageContaining("node 'a' is overruled"));
        assertThat(lab.node("a").isReady()).isFalse();
        assertThat(condition("a", "b")).isEqualTo(Condition.OVERRULED);
        assertThat(lab.node("b").cluster().orElseThrow().members()).hasSize(1);
    }

    @Test
    void anOverruledNodeRefusesServiceUntilItHasAnEmptyFolder() {
        AtomicBoolean closed = new AtomicBoolean();
        connect(closed);
        split();
        assertThat(closed).isTrue();
        expectRefusals();
        lab.cutPower("a");
        restart("a");
        expectRefusals();

        lab.cutPower("a");
        lab.wipe("a");
        restart("a");

        expectFailoverTo("a", 5);
    }

    @Test
    void aRecoveryOnTheOverruledNodeGoesOnWithItsData() {
        split();
        lab.cutPower("b");
        lab.wipe("b");
        restart("b");

        lab.node("a").repair().orElseThrow().recover();

        expectFailoverTo("b", 3);
    }

    @ParameterizedTest
    @CsvSource({"a, 3", "b, 1"})
    void aRestoredSurvivorWaitsForARecovery(String recovering, int messages) {
        letAServeAlone();
        Runnable restore = lab.copyFolder("a");
        send("a", 4);
        lab.pass(2_000);
        lab.cutPower("a");
        restore.run();
        restart("a");
        restart("b");
        assertThat(condition("a", "b")).isEqualTo(Condition.OUTDATED);
        assertThat(lab.node("a").isReady()).isFalse();

        lab.node(recovering).repair().orElseThrow().recover();

        expectFailoverTo("b", messages);
    }

    @Test
    void aRecoveryIsRefusedUntilTheDatabaseCanStopTheHolder() {
        lab.database().away("b");
        lab.network().cut("a", "b");
        lab.pass(8_000);
        ClusterRepair repair = lab.node("b").repair().orElseThrow();
        assertThatThrownBy(repair::recover)
                .isInstanceOf(MpregUnavailableException.class)
                .hasMessageContaining("without mpreg.cluster.witness");
        assertThat(repair.losses().registry()).isPresent();

        lab.database().repair();
        repair.recover();
        lab.pass(1_500);

        assertThat(condition("a", "a")).isEqualTo(Condition.NO_SEAT);
    }

    /* Without its partner, nothing tells the survivor that its folder is old. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCopyWhoseAgeTheDatabaseMissedErasesNothingThatThePartnerHas(boolean partnerRuns) {
        letAServeAlone();
        lab.database().away("a", "b");
        lab.pass(1_000);
        Runnable restore = lab.copyFolder("a");
        send("a", 4);
        lab.queues("a").create(QueueSpec.builder("later").build());
        restart("b");
        lab.cutPower("a", "b");
        restore.run();
        lab.database().repair();
        if (partnerRuns) {
            restart("b");
        }
        restart("a");
        send("a", 8);
        if (!partnerRuns) {
            restart("b");
        }
        lab.pass(20_000);

        expectFailoverTo("b", 15);
        assertThat(lab.queues("b").info("later")).isPresent();
    }

    @Test
    void aCopyThatLacksOnlyTheLastMessageDoesNotEraseIt() {
        letAServeAlone();
        lab.database().away("a", "b");
        lab.pass(1_000);
        Runnable restore = lab.copyFolder("a");
        restart("b");
        send("a", 1);
        lab.pass(3_000);
        lab.cutPower("a", "b");
        restore.run();
        lab.database().repair();
        restart("a");
        restart("b");
        lab.pass(20_000);

        expectFailoverTo("b", 4);
    }

    @Test
    void anOldCopyOfAFormerHolderNeedsNoOperator() {
        letAServeAlone();
        Runnable restore = lab.copyFolder("a");
        restart("b");
        lab.awaitPair();
        lab.cutPower("a");
        lab.pass(6_000);
        send("b", 4);

        restore.run();
        restart("a");

        expectFailoverTo("a", 7);
    }

    @Test
    void aHolderThatHasLostOnlyItsTurnGetsANewSeatWithItsPartner() {
        letAServeAlone();
        lab.cutPower("a");
        lab.registryDisk("a").turn(1, new byte[20]);
        lab.registryDisk("a").turn(2, new byte[20]);

        restart("a");
        restart("b");

        expectFailoverTo("b", 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPartnerWithoutARegistryArmsTheWholeNodeAfterBothHaveCrashed(boolean wiped) {
        lab.cutPower("a", "b");
        if (wiped) {
            lab.wipe("b");
        } else {
            lab.registryDisk("b").damage(lab.random);
        }

        restart("a");
        restart("b");

        expectFailoverTo("b", 1);
    }

    @Test
    void aHolderThatSetsItsReplicasAsideNoLongerCasts() {
        letAServeAlone();
        lab.cutPower("a");
        lab.disks().replicas.get("a").damage(lab.random);

        restart("a");

        assertThat(lab.vote("a").of("a").orElseThrow().turn()).isZero();
    }
}
