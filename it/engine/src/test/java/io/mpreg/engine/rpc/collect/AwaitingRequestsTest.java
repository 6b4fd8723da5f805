package io.mpreg.engine.rpc.collect;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.registry.RegistrySteps;
import io.mpreg.test.TestNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Submitted requests get their events through the loss of the node that runs them. */
@Tag("slow")
class AwaitingRequestsTest {

    private static RpcRequest awaiting(String id, Duration timeout) {
        return RpcRequest.of(
                        Command.of(
                                "ship", "mpreg.echo", Ref.event("orders.17.paid").within(timeout)))
                .requestId(id);
    }

    private static int valueOf(RegistrySteps lab, String node, String id) {
        return lab.application(node)
                .rpc()
                .result(id)
                .orElseThrow()
                .result("ship")
                .as(Integer.class);
    }

    @Test
    void anEventThatCameInTimeCountsThoughItsNodeReturnsAfterTheTimeout() {
        try (RegistrySteps lab = new RegistrySteps(1).form("a", "b", "c")) {
            lab.await(
                    lab.application("a").rpc().submitAsync(awaiting("r", Duration.ofSeconds(10))));
            lab.cutPower("a");
            lab.publish("b", "orders.17.paid", 42);
            lab.pass(10_000);

            lab.start("a").pass(2_000);

            assertThat(valueOf(lab, "c", "r")).isEqualTo(42);
        }
    }

    @Test
    void theNextLeaderGetsTheEventOfTheElection() {
        try (RegistrySteps lab =
                new RegistrySteps(1, "mpreg.queue.replicas", "mpreg.rpc.#=3").form("a", "b", "c")) {
            lab.await(lab.application("c").rpc().submitAsync(awaiting("r", Duration.ofDays(3))));
            assertThat(
                            lab.at("c")
                                    .info("mpreg.durable.node.awaited-events")
                                    .orElseThrow()
                                    .settings()
                                    .replicas())
                    .isEqualTo(3);

            lab.cutPower(
                    lab.at("c")
                            .info("mpreg.rpc.replicated.calls")
                            .orElseThrow()
                            .leader()
                            .orElseThrow());
            String survivor = lab.running().iterator().next();
            lab.publish(survivor, "orders.17.paid", 42);
            lab.pass(3_000);

            assertThat(valueOf(lab, survivor, "r")).isEqualTo(42);
        }
    }

    @Test
    void inTheTestKitOnlyAPublicationAfterTheSubmissionCounts() {
        try (TestNode node = TestNode.start()) {
            MpregClient client = node.client();
            client.rpc().submit(awaiting("first", Duration.ofDays(3)));
            node.advance(Duration.ofDays(2));
            client.topics().publish(Publication.on("orders.17.paid").payload(1));
            client.rpc().submit(awaiting("second", Duration.ofDays(3)));
            client.topics().publish(Publication.on("orders.17.paid").payload(2));
            client.rpc().submit(awaiting("third", Duration.ofHours(1)));

            node.advance(Duration.ofHours(2));

            assertThat(List.of("first", "second"))
                    .map(
                            id ->
                                    client.rpc()
                                            .result(id)
                                            .orElseThrow()
                                            .result("ship")
                                            .as(Integer.class))
                    .containsExactly(1, 2);
            assertThat(client.rpc().result("third").orElseThrow().state())
                    .isEqualTo(WorkflowState.FAILED);
            assertThat(client.queues().list())
                    .noneMatch(queue -> queue.startsWith("mpreg.durable."));
        }
    }

    @Test
    void eventsOfQueuesCachesAndCommandsAreArgumentsAfterARestart() {
        try (RegistrySteps lab = new RegistrySteps(1).form("a", "b", "c")) {
            Duration day = Duration.ofDays(1);
            lab.at("b").create(QueueSpec.builder("orders.eu").build());
            lab.await(
                    lab.application("a")
                            .rpc()
                            .submitAsync(
                                    RpcRequest.of(
                                                    Command.of(
                                                            "sent",
                                                            "mpreg.echo",
                                                            Ref.queue("orders.eu", "enqueued")
                                                                    .within(day)),
                                                    Command.of(
                                                            "cached",
                                                            "mpreg.echo",
                                                            Ref.cache("prices", "book.17")
                                                                    .within(day)),
                                                    Command.of(
                                                            "ended",
                                                            "mpreg.echo",
                                                            Ref.event(
                                                                            "mpreg.rpc.command.*.completed")
                                                                    .within(day)))
                                            .requestId("r")));
            lab.cutPower("a");
            lab.start("a").pass(2_000);

            lab.await(
                    lab.application("c")
                            .rpc()
                            .executeAsync(RpcRequest.of(Command.of("x", "mpreg.echo", 3))));
            lab.at("c").send("orders.eu", 1);
            lab.application("b").cache("prices").put("book.17", 2);
            lab.pass(2_000);

            RpcResult result = lab.application("b").rpc().result("r").orElseThrow();
            assertThat(result.result("sent").as(Integer.class)).isEqualTo(1);
            assertThat(result.result("cached").as(Integer.class)).isEqualTo(2);
            assertThat(result.result("ended").as(Integer.class)).isEqualTo(3);
        }
    }
}
