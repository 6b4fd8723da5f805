package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.queue.cluster.OwnerSteps;
import io.mpreg.engine.queue.replica.ReplicaSteps;
import io.mpreg.wire.rpc.UnreadableArguments;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A message or call that only the new version of an application could read failed for good. */
@Tag("slow")
class RollingDeploymentTest {

    public enum OldFormat {
        PAPER
    }

    public enum NewFormat {
        PAPER,
        AUDIO
    }

    private static final SubscriptionSpec SHARED =
            SubscriptionSpec.of("books").durable("print").persistent(true).shared(true);

    private static <T> List<T> consume(QueueClient queues, Class<T> version) {
        List<T> got = new ArrayList<>();
        queues.consume(
                "orders",
                version,
                delivery -> {
                    got.add(delivery.body());
                    delivery.ack();
                });
        return got;
    }

    private static void publish(MpregClient client, NewFormat format) {
        client.topics()
                .publish(
                        Publication.on("books").payload(format).guarantee(Guarantee.AT_LEAST_ONCE));
    }

    /** Binds the argument as an annotated method does. */
    private static void provide(MpregClient client, Class<?> version) {
        client.rpc()
                .register(
                        FunctionSpec.named("print"),
                        call -> {
                            try {
                                return call.arg(0, version);
                            } catch (MpregException e) {
                                throw UnreadableArguments.of(e);
                            }
                        });
    }

    @Test
    void theNewVersionOnAnotherNodeGetsTheMessages() {
        try (OwnerSteps lab = new OwnerSteps(1)) {
            lab.create("a", "orders");
            consume(lab.at("a"), OldFormat.class);
            consume(lab.at("b"), OldFormat.class);
            List<NewFormat> fresh = consume(lab.at("c"), NewFormat.class);
            for (int i = 0; i < 30; i++) {
                lab.at("c").send("orders", NewFormat.AUDIO);
            }
            lab.pass(100);
            assertThat(fresh).hasSize(30);
        }
    }

    @Test
    void aNewLeaderGoesOnWithTheWait() {
        try (ReplicaSteps lab =
                new ReplicaSteps(
                                1,
                                Map.of(
                                        "mpreg.queue.replicas",
                                        "3",
                                        "mpreg.queue.unreadable-wait",
                                        "60s"))
                        .start("a", "b", "c")) {
            lab.queues("a").create(QueueSpec.named("orders"));
            QueueClient survivor = lab.queues(lab.follower());
            consume(survivor, OldFormat.class);
            survivor.send("orders", NewFormat.AUDIO);
            lab.pass(25_000);
            lab.cutPower(lab.leader());
            lab.pass(30_000);
            assertThat(survivor.deadLetters("orders", 9)).isEmpty();
            lab.pass(10_000);
            assertThat(survivor.deadLetters("orders", 9)).hasSize(1);
        }
    }

    @Test
    void aSharedSubscriptionPassesToTheNewVersionOnAnotherNode() {
        try (OwnerSteps lab = new OwnerSteps(1)) {
            List<Object> got = new ArrayList<>();
            for (String id : OwnerSteps.IDS) {
                lab.client(id)
                        .topics()
                        .subscribe(
                                SHARED,
                                id.equals("c") ? NewFormat.class : OldFormat.class,
                                message -> got.add(message.body()));
            }
            for (NewFormat format : List.of(NewFormat.PAPER, NewFormat.AUDIO, NewFormat.PAPER)) {
                publish(lab.client("c"), format);
                lab.pass(100);
            }
            assertThat(got).containsExactly(OldFormat.PAPER, NewFormat.AUDIO, NewFormat.PAPER);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void queuesAndPersistentNamesKeepItForTheNextVersion(boolean remote, @TempDir Path data)
            throws InterruptedException {
        try (ThreadedNode node = ThreadedNode.withClients(data)) {
            MpregClient client = remote ? node.bridged : node.direct;
            BlockingQueue<Object> got = new LinkedBlockingQueue<>();
            client.queues().create(QueueSpec.named("orders"));
            client.queues().consume("orders", OldFormat.class, one -> got.add(one.body()));
            client.topics().subscribe(SHARED, OldFormat.class, one -> got.add(one.body()));
            for (NewFormat format : List.of(NewFormat.AUDIO, NewFormat.PAPER)) {
                client.queues().send("orders", format);
                publish(client, format);
            }
            assertThat(nextTwo(got)).containsOnly(OldFormat.PAPER);

            client.queues().consume("orders", NewFormat.class, one -> got.add(one.body()));
            client.topics().subscribe(SHARED, NewFormat.class, one -> got.add(one.body()));
            assertThat(nextTwo(got)).containsOnly(NewFormat.AUDIO);
        }
    }

    private static Object[] nextTwo(BlockingQueue<Object> from) throws InterruptedException {
        return new Object[] {from.poll(20, TimeUnit.SECONDS), from.poll(20, TimeUnit.SECONDS)};
    }

    @Test
    void aReplacementUnderTheSameIdGetsIt() {
        try (OwnerSteps lab = new OwnerSteps(1)) {
            MpregClient client = lab.client("a");
            SubscriptionSpec spec = SHARED.shared(false).id("same");
            List<Object> got = new ArrayList<>();
            client.topics().subscribe(spec, OldFormat.class, one -> got.add(one.body()));
            publish(client, NewFormat.AUDIO);
            lab.pass(100);
            client.topics().subscribe(spec, NewFormat.class, one -> got.add(one.body()));
            lab.pass(100);
            assertThat(got).containsExactly(NewFormat.AUDIO);
        }
    }

    @Test
    void aCallFailsOverAndAWorkflowWaits() {
        try (OwnerSteps lab = new OwnerSteps(1)) {
            RpcClient caller = lab.client("a").rpc();
            // As many near ones as mpreg.rpc.max-attempts.
            for (int i = 0; i < 3; i++) {
                provide(lab.client("a"), OldFormat.class);
            }
            provide(lab.client("b"), OldFormat.class);
            lab.pass(1_000);
            assertThatThrownBy(() -> lab.await(caller.callAsync("print", NewFormat.AUDIO)))
                    .hasMessageContaining("AUDIO");
            String id =
                    lab.await(
                            caller.submitAsync(
                                    RpcRequest.of(Command.of("step", "print", NewFormat.AUDIO))));
            lab.pass(2_000);
            assertThat(lab.blocking(() -> caller.result(id))).isEmpty();

            provide(lab.client("c"), NewFormat.class);
            lab.pass(10_000);
            assertThat(
                            lab.blocking(() -> caller.result(id))
                                    .orElseThrow()
                                    .result("step")
                                    .as(NewFormat.class))
                    .isEqualTo(NewFormat.AUDIO);
            assertThat(lab.await(caller.callAsync("print", NewFormat.AUDIO)).as(NewFormat.class))
                    .isEqualTo(NewFormat.AUDIO);
        }
    }
}
