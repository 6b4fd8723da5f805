package io.mpreg.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.cluster.spi.Sighting.Life;
import io.mpreg.engine.node.ClusterRepair;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands that give up a node, beside one that is alive or returns. */
@Tag("slow")
class RecoveryTest {
    private static final String QUEUE = "orders";

    private final RegistrySteps lab = new RegistrySteps(1);
    private final List<String> paid = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        lab.close();
    }

    private void begin() {
        lab.create("a", QUEUE);
        lab.send("a", QUEUE, QueueMessage.of(1));
        start("a", "shared", Duration.ofMinutes(10));
        start("a", "ends-alone", Duration.ofSeconds(20));
        lab.pass(3_000);
    }

    /** Lets b win a cut, and confirm a message and two workflows, of which one ends. */
    private void cutAndServeAlone() {
        lab.formPair();
        begin();
        lab.awaitPair();
        lab.database().away("a");
        lab.isolate("a");
        lab.pass(8_000);
        lab.database().repair();
        provide("b");
        lab.send("b", QUEUE, QueueMessage.of(2));
        start("b", "open", Duration.ofMinutes(10));
        start("b", "ended", Duration.ofSeconds(1));
        lab.pass(20_000);
        assertThat(paid).containsExactlyInAnyOrder("ended", "ends-alone");
    }

    private void start(String node, String id, Duration delay) {
        lab.await(
                lab.application(node)
                        .rpc()
                        .submitAsync(
                                RpcRequest.of(Command.of("pay", "pay", id).delay(delay))
                                        .requestId(id)));
    }

    private void provide(String node) {
        lab.application(node)
                .rpc()
                .register(FunctionSpec.named("pay"), call -> paid.add(call.requestId()));
    }

    private void assertAllWorkIsThere(String node, String... workflows) {
        provide(node);
        lab.pass(11 * 60_000);
        MpregClient client = lab.application(node);
        assertThat(lab.waiting(node, QUEUE)).containsExactly(1, 2);
        assertThat(paid).containsExactlyInAnyOrder(workflows);
        for (String id : workflows) {
            assertThat(client.rpc().status(id).map(WorkflowStatus::state))
                    .as(id)
                    .contains(WorkflowState.SUCCEEDED);
        }
        assertThat(client.replicas().groups()).allMatch(ReplicaGroup::isHealthy);
    }

    @Test
    void neitherSideOfACutGivesUpTheOther() {
        cutAndServeAlone();
        ClusterRepair loser = lab.repair("a");
        assertThat(lab.node("a").whyNotServing()).contains("it has no majority of its cluster");
        assertThat(lab.node("a").isReady()).isTrue();
        assertThat(lab.node("b").whyNotServing()).isEmpty();

        assertThat(loser.losses().absent().warnings())
                .singleElement()
                .asString()
                .matches("node 'b' is alive, and has served alone for \\d\\d s");
        assertThat(lab.application("a").monitor().alerts().items())
                .extracting(Alert::message)
                .anyMatch(text -> text.contains("repair the network to b, which is alive"))
                .noneMatch(
                        text -> text.contains("cluster recover") || text.contains("node forget"));
        assertThatThrownBy(loser::recover)
                .hasMessage(loser.losses().absent().refusal().orElseThrow())
                .hasMessageContaining("Repair the network");
        assertThatThrownBy(() -> loser.forget("b")).hasMessageContaining("is alive");
        assertThatThrownBy(() -> lab.repair("b").forget("a")).hasMessageContaining("is alive");
        assertThat(lab.repair("b").effectsOfForgetting("a").warnings()).hasSize(1);

        lab.network().heal();
        lab.awaitPair();
        assertAllWorkIsThere("a", "shared", "ends-alone", "open", "ended");
        assertThat(lab.database().backUp().rows().keySet()).noneMatch(id -> id.contains("/life/"));
    }

    @Test
    void aSignOfLifeEndsWithItsNodeAndCountsOnlyWhileItCanBeRead() {
        cutAndServeAlone();
        Supplier<Life> ofB =
                () -> lab.node("a").cluster().orElseThrow().witness().sighting("b").life();
        assertThat(ofB.get()).isEqualTo(Life.ALIVE);

        lab.database().away("a");
        lab.pass(5_000);
        lab.cutPower("b");
        lab.pass(15_000);
        assertThat(ofB.get()).isEqualTo(Life.UNKNOWN);

        // The rows have changed since the last reading, but long ago.
        lab.database().repair();
        for (int second = 0; second < 30; second++) {
            lab.pass(1_000);
            assertThat(ofB.get()).isNotEqualTo(Life.ALIVE);
        }
        assertThat(ofB.get()).isEqualTo(Life.SILENT);
    }

    @Test
    void aForcedRecoveryImportsTheWorkOfTheWinner() {
        cutAndServeAlone();

        lab.repair("a").recover(true);
        lab.pass(5_000);
        lab.network().heal();
        lab.pass(60_000);

        assertAllWorkIsThere("a", "shared", "ends-alone", "open", "ended");
    }

    @Test
    void aSurvivorThatHasDiedIsNamedAndItsWorkIsImportedWhenItReturns() {
        cutAndServeAlone();
        lab.cutPower("b");
        lab.network().heal();
        lab.pass(10_000);

        assertThat(lab.repair("a").recover().absent().warnings())
                .singleElement()
                .asString()
                .contains("only its disk has that work");
        assertThat(lab.waiting("a", QUEUE)).containsExactly(1);
        lab.start("b").pass(60_000);

        assertAllWorkIsThere("b", "shared", "ends-alone", "open", "ended");
    }

    @Test
    void ofThreeNodesOneThatReturnsAloneBringsWhatItHasConfirmed() {
        lab.keys.put("mpreg.queue.replicas", "auto");
        lab.form("a", "b", "c").pass(3_000);
        begin();
        lab.isolate("a");
        lab.pass(8_000);
        lab.send("b", QUEUE, QueueMessage.of(2));
        start("b", "open", Duration.ofMinutes(10));
        lab.cutPower("b", "c");
        lab.network().heal();
        lab.pass(10_000);

        lab.repair("a").recover();
        lab.start("b", "d").pass(60_000);

        assertAllWorkIsThere("a", "shared", "ends-alone", "open");
    }

    @Test
    void aNodeThatWasBehindBringsNoOldMessagesBack() {
        lab.keys.put("mpreg.queue.replicas", "auto");
        lab.form("a", "b", "c").pass(3_000);
        begin();
        lab.cutPower("b");
        lab.pass(8_000);
        lab.at("a").purge(QUEUE);
        lab.cutPower("c");
        lab.pass(10_000);

        lab.repair("a").recover();
        lab.start("b").pass(60_000);

        assertThat(lab.waiting("a", QUEUE)).isEmpty();
    }
}
