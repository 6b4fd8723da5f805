package io.mpreg.it.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.MpregClient;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.spi.PlanningCall;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Stage;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.it.probe.stages.Deliveries;
import io.mpreg.wire.rpc.StagePlan;
import io.mpreg.wire.rpc.StepHandler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Workflows in stages, planned by a bean in the server and by a client over WebSocket. */
@ExtendWith(ArquillianExtension.class)
@RunsOn(SharedNode.PLAIN)
public class StagesIT {

    @Deployment(name = "stages", order = 2, testable = false)
    public static WebArchive stages() {
        return Artefacts.shared("stages.war")
                .addPackage(Deliveries.class.getPackage())
                .addAsResource(
                        new StringAsset("mpreg.client.compatibility=0.6"),
                        "META-INF/microprofile-config.properties");
    }

    private static RemoteMpregClient connect() {
        return MpregClients.connect(RemoteOptions.to(Node.webSocket()));
    }

    private static WorkflowStages succeeded(MpregClient client, String id) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        () ->
                                assertThat(client.rpc().status(id))
                                        .hasValueSatisfying(
                                                status ->
                                                        assertThat(status.state())
                                                                .as("%s", status)
                                                                .isEqualTo(
                                                                        WorkflowState.SUCCEEDED)));
        return client.workflows().stages(id).orElseThrow();
    }

    @Test
    void aBeanLoopsFansOutAndStartsAChild() throws Exception {
        String order = "order-" + UUID.randomUUID();
        try (RemoteMpregClient client = connect()) {
            Node.get("/stages/deliveries?order=" + order);

            WorkflowStages stages = succeeded(client, order);

            assertThat(stages.trail())
                    .map(WorkflowStages.Summary::stepCount)
                    .containsExactly(1, 1, 1, 4);
            assertThat(stages.present().round()).isEqualTo(3);
            assertThat(stages.children())
                    .containsExactly(new WorkflowStages.Child("s5-parcel", order + "-parcel"));
            assertThat(succeeded(client, order + "-parcel").parent()).contains(order);
            assertThat(Node.get("/stages/deliveries"))
                    .isEqualTo("left 2, left 1, left 0, label ABC");
        }
    }

    @Test
    void aRemoteClientPlansTheSecondStage() throws Exception {
        try (RemoteMpregClient client = connect();
                Protocol starter = Protocol.connect()) {
            Callable<Stage> planner =
                    () -> {
                        Flow next = client.workflows().next();
                        var unused = next.sleep(Duration.ofMillis(1));
                        return next.last();
                    };
            client.rpc()
                    .register(
                            FunctionSpec.named("remote.plan"),
                            StepHandler.of(
                                    call -> null,
                                    terms ->
                                            call ->
                                                    PlanningCall.run(
                                                            terms.plans().orElseThrow(), planner)));
            Map<String, Object> plan =
                    Map.of(
                            "name",
                            "plan",
                            "function",
                            "remote.plan",
                            "resources",
                            List.of(StagePlan.THEN));
            Object id =
                    starter.ok(
                                    "rpc.submit",
                                    Map.of(
                                            "kind",
                                            "remote",
                                            "undoOnPurpose",
                                            true,
                                            "commands",
                                            List.of(plan)))
                            .get("requestId");

            WorkflowStages stages = succeeded(client, String.valueOf(id));

            assertThat(stages.trail())
                    .map(WorkflowStages.Summary::steps)
                    .containsExactly(List.of("plan"));
            assertThat(stages.present().steps()).containsExactly("s2-sleep");
        }
    }
}
