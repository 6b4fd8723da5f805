package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.registry.RegistrySteps;
import io.mpreg.wire.rpc.WorkflowOptions;
import io.mpreg.wire.transaction.DeferredCall;
import io.mpreg.wire.transaction.OutboxOrder;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cancellations of transactions, which may reach any node before their workflows. */
@Tag("slow")
class KeptCancellationsTest extends ClusterFixture {
    private static final Command PAID = echo("paid", Ref.signal("paid"));
    private static final Command SHIP = Command.of("ship", "ship", "w");

    private final List<String> shipped = new ArrayList<>();

    private void cancel(String node, String id) {
        lab.await(rpc(node).submitAsync(WorkflowFunctions.cancellation(id)));
    }

    private List<?> kept() {
        return lab
                .blocking(
                        () ->
                                rpc("c").workflows(
                                                WorkflowQuery.all()
                                                        .kind(WorkflowFunctions.CANCELLATION)))
                .workflows()
                .stream()
                .filter(one -> !one.state().isFinal())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void oneThatIsEarlyOutlivesItsNodeAndMeetsAStartElsewhere(String replicas) {
        start("mpreg.queue.replicas", replicas);
        cancel("b", "w");
        cancel("b", "w");
        lab.cutPower("b");
        lab.start("b").pass(40_000);
        assertThat(kept()).hasSize(1);

        submit("a", "w", echo("ship", 1).delay(Duration.ofMillis(500)));
        lab.pass(1_000);

        assertThat(status("w").state()).isEqualTo(WorkflowState.CANCELLED);
        assertThat(kept()).isEmpty();
    }

    private void provideShip() {
        rpc("c").register(
                        FunctionSpec.named("ship"), call -> shipped.add(call.arg(0, String.class)));
    }

    private void assertCancelledBeforeItsFirstStep() {
        lab.pass(10_000);
        assertThat(shipped).isEmpty();
        assertThat(status("w").state()).isEqualTo(WorkflowState.CANCELLED);
    }

    @ParameterizedTest
    @CsvSource({"1, b, b", "1, b, c", "3, b, c", "3, a, b"})
    void onePrecedesTheFirstStepOfAStartAtAnyNode(String replicas, String first, String second) {
        start("mpreg.queue.replicas", replicas);
        provideShip();

        cancel(first, "w");
        submit(second, "w", SHIP);

        assertCancelledBeforeItsFirstStep();
    }

    @Test
    void onePrecedesTheFirstStepAfterACrashAtTheStart() {
        edition = "0.6";
        start();
        provideShip();
        cancel("a", "w");
        lab.pass(500);

        submit("a", "w", SHIP);
        lab.cutPower("a");
        lab.start("a");

        assertCancelledBeforeItsFirstStep();
    }

    @Test
    void aStartGoesToItsCancellationAndNotToItsListener() {
        start();
        provideShip();
        RpcRequest request = RpcRequest.of(SHIP, echo("paid", Ref.event("paid"))).requestId("w");
        DeferredOperation.Call row =
                new DeferredOperations(Codecs.plain(), Clock.systemUTC()).call(request);
        lab.await(rpc("c").submitAsync(WorkflowFunctions.listener(request, row.id())));

        cancel("a", "w");
        lab.blocking(
                () -> {
                    rpc("a").submit(request, row.id());
                    return true;
                });

        assertCancelledBeforeItsFirstStep();
    }

    @ParameterizedTest
    @CsvSource({"0.4, false", "0.6, false", "0.6, true"})
    void aStartWaitsForTheNodeOfItsCancellation(String edition, boolean restarts) {
        this.edition = edition;
        start();
        provideShip();
        cancel("b", "w");
        lab.cutPower("b");
        lab.pass(10_000);
        if (restarts) {
            lab.cutPower("a");
            lab.start("a").pass(10_000);
        }

        assertThatThrownBy(() -> submit("a", "w", SHIP))
                .hasMessageContainingAll("MPREG-1503", "node 'b'");
        submit("a", "other", PAID);
        lab.start("b").pass(10_000);
        submit("a", "w", SHIP);

        assertCancelledBeforeItsFirstStep();
    }

    @Test
    void aStartWaitsForNoNodeIfItsCancellationIsRepeated() {
        edition = "0.6";
        start();
        provideShip();
        cancel("b", "w");
        lab.cutPower("b");
        lab.pass(10_000);

        cancel("c", "w");
        submit("a", "w", SHIP);

        assertCancelledBeforeItsFirstStep();
    }

    @Test
    void oneThatIsDisplacedStillWaitsForTheNodeOfItsWorkflow() {
        start("mpreg.rpc.durable-calls", "80");
        submit("a", "w", PAID);
        lab.cutPower("a");
        lab.pass(5_000);

        cancel("b", "w");
        for (int n = 0; n < 20; n++) {
            cancel("b", "x" + n);
            lab.pass(100);
        }
        lab.start("a").pass(20_000);

        assertThat(status("w").state()).isEqualTo(WorkflowState.CANCELLED);
    }

    @Test
    void oneWaitsForTheNodeOfItsWorkflow() {
        start();
        submit("a", "w", PAID);
        lab.cutPower("a");
        lab.pass(5_000);

        cancel("b", "w");
        lab.start("a").pass(20_000);

        assertThat(status("w").state()).isEqualTo(WorkflowState.CANCELLED);
    }

    @Test
    void thoseForNobodyAreBoundedAndExpireQuietly() {
        start("mpreg.rpc.durable-calls", "80", "mpreg.rpc.durable-time", "5s");
        for (int n = 0; n < 20; n++) {
            cancel("a", "x" + n);
            lab.pass(100);
        }
        assertThat(kept()).hasSizeBetween(6, 7);
        assertThat(lab.application("a").monitor().metrics().get("rpc.cancellations.displaced"))
                .isEqualTo(20L - kept().size());

        lab.pass(10_000);

        assertThat(kept()).isEmpty();
        assertThat(lab.at("c").list()).doesNotContain("unroutable");
    }

    @Test
    void thoseThatCannotExpireAreRefusedAtTheLimit() {
        start("mpreg.rpc.durable-calls", "20");
        List.of("x", "y", "z").forEach(id -> submit("a", id, PAID));
        lab.cutPower("a");
        lab.pass(5_000);

        cancel("b", "x");
        cancel("b", "y");

        assertThatThrownBy(() -> cancel("b", "z")).hasMessageContaining("MPREG-1429");
    }

    @Test
    void besideAnOlderNodeOneActsAtOnceOrStaysWithItsSender() {
        lab = new RegistrySteps(1);
        lab.network().installRelease(ReleaseLevel.V0_5, "b");
        lab.form("a", "b", "c");
        submit("b", "w", PAID);

        cancel("a", "w");

        assertThat(steps("w")).containsExactly("CANCELLED");
        assertThatThrownBy(() -> cancel("a", "later"))
                .hasMessageContainingAll("MPREG-1503", "needs the release level 0.6");
    }

    @Test
    void itsRowFollowsThoseOfItsWorkflowAndNeverExpiresAtAnOlderNode() {
        start();
        DeferredOperation.Call row =
                new DeferredOperations(Codecs.plain(), Clock.systemUTC())
                        .call(WorkflowFunctions.cancellation("w"));

        assertThat(OutboxOrder.destination(row)).isEqualTo("CALL w");
        assertThat(DeferredCall.fields(row).orElseThrow().flag(WorkflowOptions.UNDO_ON_PURPOSE))
                .isTrue();
    }
}
