package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.codec.Codecs;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.Ref;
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
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cancellations of transactions, which may reach any node before their workflows. */
@Tag("slow")
class KeptCancellationsTest extends ClusterFixture {
    private static final Command PAID = echo("paid", Ref.signal("paid"));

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
        start("mpreg.rpc.durable-calls", "20", "mpreg.rpc.durable-time", "5s");
        cancel("a", "x");
        cancel("a", "y");
        assertThatThrownBy(() -> cancel("a", "z")).hasMessageContaining("MPREG-1429");

        lab.pass(10_000);

        assertThat(kept()).isEmpty();
        assertThat(lab.at("c").list()).doesNotContain("unroutable");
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
