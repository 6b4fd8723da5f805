package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.test.TestCluster;
import io.mpreg.test.TestNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A step that keeps failing, in a workflow that a transaction has started. */
@Tag("slow")
class FailingStepTest {

    @ApplicationScoped
    public static class Claims {
        @Inject MpregClient mpreg;

        @MpregConsumer(queue = "claims")
        public void file(String id) {
            mpreg.rpc()
                    .submit(
                            RpcRequest.inOrder(
                                            Command.of("reserve", "mpreg.echo", id)
                                                    .compensate("mpreg.echo", id),
                                            Command.of("pay", "claims.pay"))
                                    .requestId(id));
        }

        @MpregFunction("claims.pay")
        public void pay() {
            throw new IllegalStateException("the table is locked");
        }
    }

    @ParameterizedTest
    @CsvSource({"0.5,20,WAITING", "0.4,1,COMPENSATED"})
    void theProfileDevShortensThePausesOfEdition05(String edition, int tries, WorkflowState state) {
        try (TestNode node =
                TestNode.start(
                        Map.of("mpreg.client.compatibility", edition, "mp.config.profile", "dev"),
                        Claims.class)) {
            node.client().queues().send("claims", "c1");
            node.advance(Duration.ofMinutes(2));
            node.takeFailures();

            WorkflowStatus status = node.client().rpc().status("c1").orElseThrow();
            assertThat(status.step("pay").call().failures()).isEqualTo(tries);
            assertThat(status.state()).isEqualTo(state);
            assertThat(status.info().stuck()).isEqualTo(!state.isFinal());
        }
    }

    /* A look at the workflow would wake it, and its next try is minutes away. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theAlertComesAfterFiveMinutesWithoutATryOrALook(boolean restart) {
        try (TestCluster cluster =
                TestCluster.start(1, Map.of("mpreg.client.compatibility", "0.5"), Claims.class)) {
            cluster.client().queues().send("claims", "c1");
            cluster.advance(Duration.ofSeconds(280));
            if (restart) {
                cluster.node("a").restartWith(Claims.class);
            }
            cluster.advance(Duration.ofSeconds(15));
            cluster.takeFailures();
            assertThat(alerts(cluster)).doesNotContain("workflow_stuck");

            cluster.advance(Duration.ofSeconds(25));

            assertThat(cluster.takeFailures()).as("further tries").isEmpty();
            assertThat(alerts(cluster)).contains("workflow_stuck");
        }
    }

    private static List<String> alerts(TestCluster cluster) {
        return cluster.client().monitor().alerts().items().stream().map(Alert::type).toList();
    }
}
