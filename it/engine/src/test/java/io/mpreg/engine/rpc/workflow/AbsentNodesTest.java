package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.FlowHost;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.registry.RegistrySteps;
import io.mpreg.wire.rpc.WorkflowPositions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The ids and signals of workflows with one copy, while nodes are away. */
@Tag("slow")
class AbsentNodesTest extends ClusterFixture {
    private static final Command PAID =
            echo("paid", Ref.signal("paid").within(Duration.ofSeconds(60)));

    /** Starts some nodes; the last is c, which the fixture asks. */
    private void form(String nodes, String... keys) {
        lab = new RegistrySteps(1, keys).form(nodes.split(""));
    }

    private void pay(String node, int amount) {
        assertThat(lab.blocking(() -> rpc(node).signal("w", "paid", amount))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ac", "abc"})
    void aSignalCountsThatCameWhileItsWorkflowWasAway(String nodes) {
        form(nodes);
        submit("a", "w", PAID);
        lab.cutPower("a");
        lab.pass(15_000);
        pay("c", 1);
        lab.pass(70_000);

        lab.start("a").pass(10_000);

        assertThat(steps("w")).containsExactly("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bc", "abc"})
    void aTimeOutWaitsForTheNodeThatKeepsItsSignal(String nodes) {
        form(nodes);
        submit("c", "w", PAID);
        lab.cutPower("c");
        lab.pass(15_000);
        pay("b", 1);
        lab.cutPower("b");
        lab.launch("c");
        lab.pass(200_000);
        assertThat(status("w").info().stuck()).isTrue();
        assertThat(status("w").reason()).contains("its wait for 'paid' is over, but cannot end");

        lab.start("b").pass(70_000);

        assertThat(steps("w")).containsExactly("1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anIdThatAnAbsentNodeLacksIsUnknown(boolean pair) {
        lab = new RegistrySteps(1, "mpreg.queue.replicas", "1");
        if (pair) {
            lab.formPair();
        } else {
            lab.form("a", "b", "c");
        }
        submit("a", "w", PAID);
        lab.cutPower("a");
        lab.pass(15_000);

        assertThat(lab.await(rpc("b").statusAsync("other"))).isEmpty();
        assertThat(lab.blocking(() -> rpc("b").cancel("other"))).isFalse();
        assertThatThrownBy(() -> lab.await(rpc("b").statusAsync("w")))
                .hasMessageContaining("may be on node 'a'");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thePositionOfAnAbsentWorkflowFailsAlone(boolean besideAnOlderNode) {
        lab = new RegistrySteps(1, "mpreg.queue.replicas", "1");
        if (besideAnOlderNode) {
            lab.network().installRelease(ReleaseLevel.V0_5, "c");
        }
        lab.form("a", "b", "c");
        submit("a", "away", PAID);
        submit("b", "here", PAID);
        submit("c", "there", PAID);
        submit("c", "done", echo("one", 1));
        lab.cutPower("a");
        lab.pass(15_000);
        List<String> ids = List.of("away", "here", "there", "done", "none");

        assertThat(lab.blocking(() -> FlowHost.of(rpc("b")).positions(ids)))
                .isEqualTo(
                        new WorkflowPositions(
                                Map.of("here", 0, "there", 0),
                                List.of("done", "none"),
                                Map.of("away", "MPREG-1503")));
    }

    @Test
    void aTimeOutWaitsForTheNodeThatKeepsItsEvent() {
        edition = "0.5";
        start();
        submit("c", "w", echo("paid", Ref.event("paid").within(Duration.ofSeconds(30))));
        lab.cutPower("c");
        lab.pass(15_000);
        lab.publish("a", "paid", 1);
        lab.pass(2_000);
        lab.cutPower("b");
        lab.launch("c");
        lab.pass(100_000);
        assertThat(status("w").reason()).contains("node 'b' is away, and may keep an event");

        lab.start("b").pass(70_000);
        assertThat(steps("w")).containsExactly("1");
    }

    @Test
    void aSignalCountsThatANodeConfirmedWhileItWasCutOff() {
        edition = "0.5";
        start();
        submit("c", "w", PAID);
        lab.isolate("b");
        pay("b", 1);
        lab.pass(150_000);
        assertThat(status("w").reason()).contains("mpreg node forget b");

        lab.heal();
        lab.pass(70_000);

        assertThat(steps("w")).containsExactly("1");
    }

    @ParameterizedTest
    @CsvSource({"0.4, ac, 1", "0.4, abc, 1", "0.5, abc, 3"})
    void aWaitTimesOutBesideACrashedNodeWithoutItsSignal(
            String release, String nodes, String replicas) {
        edition = release;
        form(nodes, "mpreg.queue.replicas", replicas);
        submit("c", "w", PAID);
        lab.cutPower("a");

        lab.pass(65_000);

        assertThat(status("w").reason()).contains("did not arrive");
    }

    @Test
    void aWorkflowThatOnlyHasTheKindOfASignalHoldsUpNoTimeOut() {
        start();
        submit("c", "w", PAID);
        lab.await(
                rpc("b").submitAsync(
                                RpcRequest.of(
                                                Command.of(
                                                                "deliver",
                                                                WorkflowFunctions.SIGNAL,
                                                                "w",
                                                                "paid")
                                                        .delay(Duration.ofDays(1)))
                                        .kind(WorkflowFunctions.CARRIER)));

        lab.pass(65_000);

        assertThat(status("w").reason()).contains("did not arrive");
    }

    @Test
    void noSignalExpiresWhileItsWorkflowIsAway() {
        start("mpreg.rpc.durable-time", "5s");
        submit("a", "w", PAID, echo("rest", Ref.signal("paid")));
        lab.cutPower("a");
        lab.pass(5_000);
        pay("b", 1);
        pay("b", 2);
        lab.pass(20_000);

        lab.start("a").pass(40_000);

        assertThat(steps("w")).containsExactly("1", "2");
    }

    @Test
    void theSurvivorOfAPairTakesTheSignalsOfTransactions() {
        form("ac");
        submit("c", "w", PAID);
        lab.cutPower("a");
        lab.pass(15_000);

        lab.await(rpc("c").submitAsync(WorkflowFunctions.carrier("w", "paid", 1).requestId("row")));

        assertThat(steps("w")).containsExactly("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cd", "abcd"})
    void aNodeThatStopsDuringAStepIsNotForgotten(String nodes) {
        form(nodes);
        lab.application("d")
                .rpc()
                .register(FunctionSpec.named("charge"), call -> new CompletableFuture<>());
        Command charge = Command.of("charge", "charge");
        submit("d", "w", charge);
        lab.pass(500);
        lab.leave("d");

        lab.advance(Duration.ofMinutes(12));

        assertThatThrownBy(() -> submit("c", "w", charge))
                .hasMessageContaining("may be on node 'd'");
        assertThatThrownBy(() -> status("w")).hasMessageContaining("may be on node 'd'");
        assertThat(lab.node("c").monitor().alerts().active())
                .anyMatch(alert -> alert.message().contains("The workflows of node 'd'"));
        submit("c", "other", PAID);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ac", "abc"})
    void aForgottenNodeThatReturnsLeavesARepeatedIdToTheOthers(String nodes) {
        form(nodes, "mpreg.rpc.key-time", "1s");
        List<String> paid = new ArrayList<>();
        Command pay = Command.of("pay", "pay");
        List.of("repeated", "single").forEach(id -> submit("a", id, pay));
        lab.cutPower("a");
        lab.pass(15_000);
        lab.node("c").repair().orElseThrow().forget("a");
        lab.application("c")
                .rpc()
                .register(FunctionSpec.named("pay"), call -> paid.add(call.requestId()));
        submit("c", "repeated", pay);
        lab.pass(30_000);

        lab.start("a").pass(70_000);

        assertThat(paid).containsExactly("repeated", "single");
    }

    @Test
    void aNodeThatHasHandedAllOverIsForgotten() {
        form("cd");
        submit("d", "w", echo("one", 1));
        lab.leave("d");

        lab.advance(Duration.ofMinutes(12));

        assertThat(lab.await(rpc("c").statusAsync("unknown"))).isEmpty();
        assertThat(steps("w")).containsExactly("1");
    }

    @Test
    void aNodeWhoseWorkflowsHaveGotReplicasHoldsUpNoId() {
        form("ab", "mpreg.queue.replicas", "auto");
        submit("a", "w", echo("one", 1));
        lab.start("c").pass(30_000);
        lab.cutPower("a", "b", "c");
        lab.start("b", "c").pass(20_000);

        submit("c", "new", echo("one", 2));

        assertThat(steps("new")).containsExactly("2");
    }

    /* "-a" is a crash, "~a" an orderly stop, and "+a" an orderly restart. */
    @ParameterizedTest
    @CsvSource({
        "~a ~b, true, true",
        "-a -b, true, false",
        "-a -b, false, true",
        "~a +b +c, true, true",
        "+a +b +c -a, true, true",
        "-a +b +c, true, false",
        "-a +b +c, false, true"
    })
    void aWaitTimesOutUnlessAnAbsentNodeCanHaveItsSignal(
            String events, String awaits, boolean timesOut) {
        start("mpreg.rpc.await-absent-nodes", awaits);
        for (String event : events.split(" ")) {
            String node = event.substring(1);
            switch (event.charAt(0)) {
                case '-' -> lab.cutPower(node);
                case '~' -> lab.leave(node);
                default -> {
                    lab.leave(node);
                    lab.launch(node);
                }
            }
            lab.pass(10_000);
        }
        String id = lab.await(rpc("c").submitAsync(RpcRequest.of(PAID)));
        lab.pass(130_000);

        assertThat(status(id).reason()).contains(timesOut ? "did not arrive" : "cannot end");
    }

    @Test
    void aNodeThatHasRestartedAloneDoesNotTrustTheOrderlyStopsThatItRemembers() {
        start();
        submit("c", "w", PAID);
        List.of("a", "b", "c").forEach(lab::leave);
        lab.launch("c");
        lab.pass(200_000);

        assertThat(status("w").reason()).contains("cannot end");
    }

    @Test
    void aSignalWithMarksInItsNameWaitsForTheUpgrade() {
        lab = new RegistrySteps(1);
        lab.network().installRelease(ReleaseLevel.V0_5, "b");
        lab.form("a", "b", "c");

        submit("a", "plain", PAID);
        assertThatThrownBy(() -> submit("a", "w", echo("paid", Ref.signal("भुगतान"))))
                .hasMessageContaining("needs the release level 0.6");
    }
}
