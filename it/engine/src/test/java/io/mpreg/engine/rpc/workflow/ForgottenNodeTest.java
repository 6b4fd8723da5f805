package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.registry.RegistrySteps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A saga that is started again while its node is forgotten, and the return of that node. */
@Tag("slow")
class ForgottenNodeTest extends ClusterFixture {
    private static final long WAIT_MS = 80_000;
    private static final RpcRequest SAGA =
            RpcRequest.inOrder(
                            echo("reserve", 1).compensate("release"),
                            echo("paid", Ref.signal("paid").within(Duration.ofMillis(WAIT_MS))))
                    .onEnd(EndTarget.queue("ends"));

    private final List<String> released = new ArrayList<>();

    private void form(String nodes, String... keys) {
        lab = new RegistrySteps(1, keys).form(nodes.split(""));
        lab.running().forEach(this::provide);
        lab.at("c").create(QueueSpec.named("ends"));
    }

    private void provide(String node) {
        lab.application(node)
                .rpc()
                .register(FunctionSpec.named("release"), call -> released.add(call.requestId()));
    }

    private void begin(String node, String id) {
        lab.await(rpc(node).submitAsync(SAGA.requestId(id)));
        lab.pass(300);
    }

    private void pay(String node) {
        lab.blocking(() -> rpc(node).signal("w", "paid", 1));
        lab.pass(300);
    }

    private void forget(String node) {
        lab.pass(15_000);
        lab.node("c").repair().orElseThrow().forget(node);
    }

    private void lose(String node) {
        lab.cutPower(node);
        forget(node);
    }

    private List<String> ends() {
        return lab.at("c").browse("ends", 10).stream()
                .map(
                        end ->
                                end.headers().get(EndTarget.REQUEST).orElseThrow()
                                        + " "
                                        + end.headers().get(EndTarget.STATE).orElseThrow())
                .toList();
    }

    private WorkflowStatus statusAtA() {
        return lab.await(rpc("a").statusAsync("w")).orElseThrow();
    }

    private void assertSucceededOnce() {
        assertThat(ends()).containsExactly("w SUCCEEDED");
        assertThat(released).isEmpty();
    }

    /* The clock of b is ahead, so its copy looks like the later one. */
    @ParameterizedTest
    @CsvSource({
        "0.4,bc,crash",
        "0.4,bc,pause",
        "0.4,abc,pause",
        "0.5,abc,cut",
        "0.5,bc,crash and cut"
    })
    void aNodeThatReturnsUndoesOnlyWhatNobodyHasFinished(
            String release, String nodes, String fault) {
        edition = release;
        form(nodes);
        begin("b", "w");
        begin("b", "single");
        switch (fault) {
            case "pause" -> lab.network().pause("b");
            case "cut" -> lab.isolate("b");
            default -> lab.cutPower("b");
        }
        forget("b");
        begin("c", "w");
        pay("c");
        if (fault.equals("crash and cut")) {
            lab.network().cut("b", "c");
            lab.launch("b");
            provide("b");
        }
        lab.pass(WAIT_MS);

        switch (fault) {
            case "pause" -> lab.network().resume("b");
            case "crash" -> lab.start("b");
            default -> lab.heal();
        }
        lab.pass(40_000);

        assertThat(ends()).containsExactly("w SUCCEEDED", "single COMPENSATED");
        assertThat(released).containsExactly("single");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRepeatOfAWorkflowThatHadEndedIsDropped(boolean replicated) {
        form("ac", "mpreg.queue.replicas", "mpreg.rpc.#=auto", "mpreg.rpc.durable-results", "1");
        begin("a", "w");
        pay("a");
        List.of("x", "y").forEach(id -> submit("a", id, echo("pushesItIntoTheArchive", 1)));
        lose("a");
        if (replicated) {
            lab.start("d", "e").pass(5_000);
        }
        begin("c", "w");

        lab.start("a").pass(WAIT_MS + 5_000);

        assertSucceededOnce();
        assertThat(steps("w")).isEmpty();
    }

    @Test
    void theHalfOfAPairThatHasGoneOnAloneDropsItsCopyWhenTheNetworkHeals() {
        form("ac");
        begin("a", "w");
        lab.isolate("a");
        forget("a");
        begin("c", "w");
        pay("c");

        lab.heal();
        lab.pass(WAIT_MS);

        assertSucceededOnce();
    }

    @Test
    void aRepeatInTheReplicatedStoreCounts() {
        form("ac", "mpreg.queue.replicas", "mpreg.rpc.#=auto");
        begin("a", "w");
        lose("a");
        lab.start("d", "e").pass(5_000);
        begin("c", "w");
        pay("c");

        lab.start("a").pass(WAIT_MS);

        assertSucceededOnce();
    }

    @Test
    void anEndThatWasNotSentYetIsNotSentAfterThatOfTheRepeat() {
        form("ac");
        begin("a", "w");
        lab.isolate("a");
        pay("a");
        lose("a");
        lab.heal();
        begin("c", "w");
        pay("c");

        lab.start("a").pass(10_000);

        assertSucceededOnce();
    }

    @Test
    void theCopyThatHasTakenASignalStays() {
        form("ac");
        Command[] steps = {echo("paid", Ref.signal("paid")), echo("rest", Ref.signal("paid"))};
        submit("a", "w", steps);
        pay("a");
        lose("a");
        submit("c", "w", steps);

        lab.start("a").pass(5_000);
        pay("c");

        assertThat(steps("w")).containsExactly("1", "1");
    }

    @Test
    void oneCopyStaysOfThoseOfTwoForgottenNodes() {
        form("acd");
        for (String node : List.of("a", "d")) {
            begin(node, "w");
            lose(node);
        }

        lab.start("a", "d").pass(WAIT_MS);

        assertThat(ends()).containsExactly("w COMPENSATED");
    }

    @Test
    void aCopyWaitsForAnAbsentNodeThatHasItsIdAlsoAfterAFurtherRestart() {
        form("abcd");
        begin("a", "w");
        lose("a");
        begin("d", "w");
        pay("d");
        lab.cutPower("d");
        lab.start("a").pass(5_000);
        lab.cutPower("a");
        lab.start("a").pass(WAIT_MS + 45_000);
        assertThat(statusAtA().info().stuck()).isTrue();
        assertThat(statusAtA().reason()).contains("may be on node 'd'");

        lab.start("d").pass(10_000);

        assertSucceededOnce();
        assertThat(statusAtA().info().node()).isEqualTo("d");
    }

    @Test
    void aNodeThatHasMissedTheReturnDropsItsRepeatLater() {
        form("abcd");
        begin("a", "w");
        pay("a");
        lose("a");
        begin("d", "w");
        lab.cutPower("d");
        lab.start("a").pass(WAIT_MS);

        lab.start("d").pass(10_000);

        assertSucceededOnce();
    }

    @Test
    void aWorkflowWhoseIdAnotherHasTakenWaitsForAPerson() {
        form("ac");
        begin("a", "w");
        lose("a");
        submit("c", "w", echo("other", 1));
        lab.start("a").pass(WAIT_MS);
        assertThat(statusAtA().reason()).contains("another workflow with its id");
        assertThat(ends()).isEmpty();
        submit("a", "new", echo("one", 1));
        assertThat(steps("new")).containsExactly("1");

        assertThat(lab.blocking(() -> rpc("a").retry("w"))).isTrue();
        lab.pass(5_000);

        assertThat(ends()).containsExactly("w COMPENSATED");
    }

    @ParameterizedTest
    @CsvSource({"0.5, ac", "0.4, abc"})
    void theSurvivorOfAPairAndAMinorityOfAnOlderEditionGoOn(String release, String nodes) {
        edition = release;
        form(nodes);
        submit("c", "w", echo("late", 1).delay(Duration.ofSeconds(15)));

        lab.cutPower(nodes.replace("c", "").split(""));
        lab.pass(16_000);

        assertThat(steps("w")).containsExactly("1");
    }
}
