package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.api.workflow.WorkflowInfo;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.registry.RegistrySteps;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Signals, conditions, and the waits for events and other workflows. */
@Tag("slow")
class SignalsTest extends ClusterFixture {
    private static final Command PAID = echo("paid", Ref.signal("paid"));

    private boolean signal(String node, String id, Object payload) {
        return lab.await(rpc(node).signalAsync(id, "paid", payload, Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void oneSignalEndsOneWait(String replicas) {
        start("mpreg.queue.replicas", replicas);
        submit(
                "a",
                "w",
                PAID,
                echo("again", Ref.signal("paid")),
                echo("last", Ref.signal("other")));
        assertThat(signal("b", "w", 1)).isTrue();
        assertThat(steps("w")).containsExactly("1", "WAITING", "PENDING");
        assertThat(signal("c", "w", Map.of("$ref", "x"))).isTrue();
        assertThat(steps("w")).containsExactly("1", "{\"$ref\":\"x\"}", "WAITING");
        assertThatThrownBy(() -> signal("c", "w", 3))
                .hasMessageContainingAll("MPREG-1409", "has had one");
        assertThatThrownBy(() -> lab.await(rpc("b").signalAsync("w", "payed", 1, Optional.empty())))
                .hasMessageContaining("[paid, other]");
        rpc("a").cancel("w");
        lab.pass(300);
        assertThatThrownBy(() -> signal("b", "w", 4))
                .hasMessageContaining("has ended as CANCELLED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void anEarlySignalOutlivesItsNode(String replicas) {
        start("mpreg.queue.replicas", replicas);
        assertThat(signal("b", "w", 1)).isFalse();
        lab.cutPower("b");
        lab.start("b");
        lab.leave("b");
        lab.pass(20_000);
        submit("a", "w", PAID);
        lab.pass(300);
        assertThat(steps("w")).containsExactly("1");
        assertThat(rpc("c").workflows(WorkflowQuery.all()).kinds()).isEmpty();
    }

    @Test
    void theStatusOfAKeptSignalHasItsWorkflowAndName() {
        start();
        assertThat(signal("b", "w", 1)).isFalse();
        lab.pass(2_000);
        String kept =
                lab.blocking(() -> rpc("b").workflows(WorkflowQuery.all().kind("mpreg.signal")))
                        .workflows()
                        .get(0)
                        .requestId();

        var call = lab.blocking(() -> rpc("b").status(kept)).orElseThrow().steps().get(0).call();

        assertThat(call.state()).hasToString("WAITING");
        assertThat(call.arguments()).contains("\"w\", \"paid\", 1");
    }

    private boolean pay(String node, String payment) {
        return lab.await(rpc(node).signalAsync("w", "paid", payment, Optional.of(payment)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void aRepetitionDoesNothingAfterARestartAMoveAndTheEnd(String replicas) {
        start("mpreg.queue.replicas", replicas);
        submit("a", "w", PAID, echo("rest", Ref.signal("paid")));
        assertThat(List.of("b", "a")).allMatch(node -> pay(node, "p1"));
        lab.cutPower("a");
        lab.start("a").pass(5_000);
        assertThat(pay("b", "p1")).isTrue();
        lab.leave("a");
        assertThat(pay("c", "p1")).isTrue();
        assertThat(steps("w")).containsExactly("\"p1\"", "WAITING");

        pay("b", "p2");

        assertThat(steps("w")).containsExactly("\"p1\"", "\"p2\"");
        assertThat(List.of("p1", "p2")).allMatch(payment -> pay("c", payment));
        assertThatThrownBy(() -> pay("c", "p3")).hasMessageContaining("has ended");
        assertThatThrownBy(
                        () -> lab.await(rpc("c").signalAsync("w", "other", 1, Optional.of("p1"))))
                .hasMessageContaining("has ended");
    }

    @Test
    void theRepetitionsOfAKeptSignalTakeNoRoomAndNoWait() {
        start("mpreg.rpc.durable-calls", "10");
        assertThat(List.of("b", "b", "b", "c")).noneMatch(node -> pay(node, "p1"));

        submit("a", "w", PAID, echo("rest", Ref.signal("paid")));
        lab.pass(5_000);

        assertThat(steps("w")).containsExactly("\"p1\"", "WAITING");
        assertThat(lab.at("c").list()).doesNotContain("unroutable");
    }

    @Test
    void aBlankOrLongIdIsRefused() {
        start();
        for (String id : List.of(" ", "x".repeat(257))) {
            assertThatThrownBy(() -> pay("a", id)).hasMessageStartingWith("signalId: it must have");
        }
    }

    @Test
    void aSignalWaitsForTheNodeOfItsWorkflow() {
        start();
        submit("a", "w", PAID);
        lab.cutPower("a");
        lab.pass(5_000);
        assertThat(signal("b", "w", 1)).isFalse();
        lab.start("a");
        lab.pass(10_000);
        assertThat(steps("w")).containsExactly("1");
    }

    @Test
    void signalsForNobodyAreBoundedAndBecomeDeadLetters() {
        start("mpreg.rpc.durable-calls", "20", "mpreg.rpc.durable-time", "5s");
        signal("a", "x", 1);
        signal("a", "y", 2);
        assertThatThrownBy(() -> signal("a", "z", 3)).hasMessageContaining("MPREG-1429");
        submit("a", "w", PAID);
        assertThat(signal("a", "w", 4)).isTrue();
        lab.pass(10_000);
        assertThat(lab.at("c").deadLetters("unroutable", 9))
                .hasSize(2)
                .allMatch(letter -> letter.toString().contains("durable-time"));
        assertThat(signal("a", "z", 3)).isFalse();
    }

    @Test
    void theTimeForASignalBeginsWithItsStep() {
        start();
        submit(
                "a",
                "w",
                echo("first", 0).delay(Duration.ofSeconds(5)),
                echo("paid", Ref.signal("paid").within(Duration.ofSeconds(2))));
        lab.pass(6_000);
        assertThat(steps("w")).containsExactly("0", "WAITING");
        lab.pass(1_000);
        assertThat(status("w").reason()).contains("the signal 'paid' did not arrive");
    }

    @Test
    void replicatedTimesPassWithoutTheNodeWhoseClockWasAhead() {
        start("mpreg.queue.replicas", "3");
        Duration time = Duration.ofSeconds(20);
        submit("c", "signal", echo("paid", Ref.signal("paid").within(time)));
        submit("c", "event", echo("paid", Ref.event("paid").within(time)));
        submit("c", "delay", echo("paid", 1).delay(time));
        List<String> all = List.of("signal", "event", "delay");
        lab.cutPower("b");
        lab.pass(15_000);
        assertThat(all).noneMatch(id -> status(id).state().isFinal());
        lab.pass(40_000);
        assertThat(all).allMatch(id -> status(id).state().isFinal());
    }

    @Test
    void aConditionSkipsItsStepAndTheUsersOfItsValue() {
        start();
        submit(
                "a",
                "w",
                echo("risk", 1),
                PAID.when(Ref.to("risk"), EventDependency.Operator.GREATER, 3),
                echo("uses", Ref.to("paid")),
                echo("quick", 2).when(Ref.to("risk"), EventDependency.Operator.LESS, 4),
                echo("joins", 3));
        assertThat(steps("w")).containsExactly("1", "SKIPPED", "SKIPPED", "2", "3");
        assertThat(status("w").state()).isEqualTo(WorkflowState.SUCCEEDED);
    }

    @Test
    void aWorkflowWaitsForAnotherWithoutBeingStuck() {
        start();
        submit("a", "child", PAID);
        submit("b", "parent", Command.awaiting("child", "child"));
        lab.pass(80_000);
        assertThat(status("parent").info().stuck()).isFalse();
        assertThat(steps("parent")).containsExactly("WAITING");
        signal("c", "child", 1);
        assertThat(steps("parent")).containsExactly("\"SUCCEEDED\"");
    }

    @ParameterizedTest
    @CsvSource({"1, false", "3, true"})
    void aLateStepFindsTheEndOfAWorkflowWhoseResultHasExpired(String replicas, boolean endsFirst) {
        start("mpreg.queue.replicas", replicas, "mpreg.rpc.durable-result-time", "1m");
        submit("a", "child", endsFirst ? echo("quick", 1) : PAID);
        submit("b", "parent", PAID, Command.awaiting("child", "child"));
        lab.pass(1_000);
        // Its node forgets that the child is watched, so that it announces nothing.
        lab.cutPower("a");
        lab.start("a").pass(10_000);
        if (!endsFirst) {
            signal("c", "child", 1);
        }
        lab.pass(130_000);
        assertThat(lab.await(rpc("c").statusAsync("child"))).isEmpty();
        lab.cutPower("b");
        lab.start("b").pass(10_000);

        signal("c", "parent", 1);

        assertThat(steps("parent")).containsExactly("1", "\"SUCCEEDED\"");
    }

    @Test
    void noSuchEndIsStoredBesideANodeThatCouldNotReadIt() {
        lab = new RegistrySteps(1, "mpreg.rpc.durable-result-time", "1m");
        lab.network().installRelease(ReleaseLevel.V0_5, "c");
        lab.form("a", "b", "c");
        submit("a", "child", echo("quick", 1));
        submit("b", "parent", PAID, Command.awaiting("child", "child"));
        lab.pass(130_000);

        signal("a", "parent", 1);

        assertThat(steps("parent")).hasSize(2).doesNotContain("\"SUCCEEDED\"");
    }

    @Test
    void consecutiveWaitsNeedAnEventEach() {
        start();
        Ref approval = Ref.event("approved").within(Duration.ofDays(1));
        submit("a", "w", echo("clerk", approval), echo("manager", approval));
        lab.publish("c", "approved", 1);
        assertThat(steps("w")).containsExactly("1", "WAITING");
        lab.publish("c", "approved", 2);
        assertThat(steps("w")).containsExactly("1", "2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void anEventCountsThatPrecedesTheRelayOfItsWorkflow(String replicas) {
        start("mpreg.queue.replicas", replicas);
        Ref paid = Ref.event("paid").within(Duration.ofDays(1));
        RpcRequest request =
                RpcRequest.inOrder(echo("first", paid), echo("second", paid)).requestId("w");
        DeferredOperation.Call row =
                new DeferredOperations(
                                Codecs.plain(),
                                Clock.fixed(
                                        Instant.ofEpochMilli(lab.network().time().millis()),
                                        ZoneOffset.UTC))
                        .call(request);
        lab.await(rpc("a").submitAsync(WorkflowFunctions.listener(request, row.id())));
        lab.publish("c", "paid", 1);
        lab.cutPower("a");
        lab.pass(20_000);
        lab.start("a");
        lab.application("c")
                .transactions()
                .execute(new Ulid(2, 1), new TransactionWork(List.of(row), List.of()));
        lab.publish("c", "paid", 2);
        lab.pass(3_000);
        assertThat(steps("w")).containsExactly("1", "2");
        assertThat(rpc("c").workflows(WorkflowQuery.all()).kinds()).isEmpty();
    }

    @Test
    void aPlainRequestIsRefusedWhatNeedsAWorkflow() {
        start();
        for (RpcRequest request :
                List.of(
                        RpcRequest.of(PAID),
                        RpcRequest.of(echo("a", 1)).kind("k"),
                        RpcRequest.of(
                                echo("a", 1),
                                echo("b", 1)
                                        .when(Ref.to("a"), EventDependency.Operator.EQUALS, 2)))) {
            assertThatThrownBy(() -> lab.await(rpc("a").executeAsync(request)))
                    .hasMessageContaining("use submit");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void theSignalsOfOneSenderKeepTheirOrder(String replicas) {
        start("mpreg.queue.replicas", replicas);
        submit(
                "a",
                "w",
                IntStream.range(0, 6)
                        .mapToObj(n -> echo("paid" + n, Ref.signal("paid")))
                        .toArray(Command[]::new));
        lab.cutPower("a");
        for (int n = 0; n < 5; n++) {
            lab.pass(7_000);
            signal("b", "w", n);
            signal("b", "later", n);
        }
        lab.cutPower("b");
        lab.start("a", "b");
        signal("b", "w", 5);
        submit(
                "a",
                "later",
                IntStream.range(0, 6)
                        .mapToObj(n -> echo("paid" + n, Ref.signal("paid")))
                        .toArray(Command[]::new));
        signal("b", "later", 5);
        // A delivery that was under way when the majority failed has to end first.
        lab.pass(10_000);

        assertThat(steps("later")).containsExactly("0", "1", "2", "3", "4", "5");
        lab.pass(60_000);
        assertThat(steps("w")).isEqualTo(steps("later"));
    }

    @Test
    void aSignalDoesNotPassOneThatWaitsOnAnotherNode() {
        start();
        submit("a", "w", PAID, echo("again", Ref.signal("paid")));
        lab.cutPower("a");
        lab.pass(5_000);
        signal("b", "w", 1);
        lab.node("b").departure().drain();
        lab.pass(90_000);
        lab.node("b").departure().resume();
        lab.start("a");
        assertThat(steps("w")).containsExactly("WAITING", "PENDING");
        assertThat(
                        lab.blocking(
                                        () ->
                                                rpc("c").workflows(
                                                                WorkflowQuery.all()
                                                                        .kind("mpreg.signal")))
                                .workflows())
                .extracting(WorkflowInfo::node)
                .containsExactly("c");

        assertThat(signal("b", "w", 2)).isFalse();
        lab.pass(60_000);
        assertThat(steps("w")).containsExactly("1", "2");
    }
}
