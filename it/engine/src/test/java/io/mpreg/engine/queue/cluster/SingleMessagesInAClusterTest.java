package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.OwnerSteps.numbers;
import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.MessageAdministration;
import io.mpreg.engine.queue.replica.ReplicaSteps;
import io.mpreg.engine.queue.spi.client.MessageState;
import io.mpreg.engine.session.PayloadCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Repairs of a replicated queue outlast its leader, and a move between nodes doubles nothing. */
class SingleMessagesInAClusterTest {
    private final ReplicaSteps lab = new ReplicaSteps(1, Map.of()).start("a", "b", "c");

    @BeforeEach
    void create() {
        lab.queues("a").create(QueueSpec.builder(QUEUE).replicas(3).build());
        lab.awaitHealth();
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    private MessageAdministration atLeader() {
        LocalNode node = lab.node(lab.leader());
        return node.queues()
                .administration(
                        new ClientContext(
                                Caller.local("test"),
                                new PayloadCodec(),
                                node.gate(),
                                Runnable::run))
                .messages();
    }

    private List<Ulid> send(int count, Duration delay) {
        QueueClient leader = lab.queues(lab.leader());
        List<CompletionStage<SendReceipt>> sends =
                numbers(0, count).stream()
                        .map(
                                n ->
                                        leader.sendAsync(
                                                QUEUE,
                                                QueueMessage.of(n).orderingKey("k").delay(delay)))
                        .toList();
        return sends.stream().map(sent -> lab.await(sent).messageId()).toList();
    }

    private List<Integer> consume(String node, String queue) {
        List<Integer> got = new ArrayList<>();
        lab.queues(node)
                .<Integer>consume(
                        ConsumerSpec.of(queue),
                        Integer.class,
                        one -> {
                            got.add(one.body());
                            one.ack();
                        });
        return got;
    }

    @Test
    void aRemovalThroughAFollowerAnEditAndAReleaseOutlastAllReplicas() {
        List<Ulid> ids = send(3, Duration.ofDays(1));
        String follower = lab.follower();
        assertThat(lab.queues(follower).remove(QUEUE, ids.subList(0, 1)))
                .isEqualTo(ids.subList(0, 1));
        atLeader().edit(QUEUE, ids.get(1), same -> same, Optional.of(Payload.json("11")));
        assertThat(atLeader().release(QUEUE, ids)).isEqualTo(ids.subList(1, 3));
        // The replicas take snapshots, and start from them.
        for (int i = 0; i < 20; i++) {
            Ulid filler = lab.queues(follower).send(QUEUE, "x".repeat(4_000)).messageId();
            lab.queues(follower).remove(QUEUE, List.of(filler));
        }
        List.of("a", "b", "c").forEach(lab::cutPower);
        lab.start("a", "b", "c").awaitHealth();

        List<Integer> got = consume(follower, QUEUE);
        lab.pass(2_000);
        assertThat(got).containsExactly(11, 2);
    }

    @Test
    void aMoveWhoseLeaderDiesBeforeTheReceiptsIsFinishedByTheNextOne() {
        String leader = lab.leader();
        String other = lab.follower();
        lab.queues(other).create(QueueSpec.builder("to").replicas(1).build());
        assertThat(lab.queues(other).info("to").orElseThrow().leader()).contains(other);
        send(100, Duration.ZERO);
        List<Integer> moved = consume(other, "to");
        lab.pass(500);

        lab.network().cutOneWay(other, leader);
        atLeader().move(QUEUE, MessageState.READY, RedriveSpec.all().to("to"), false).begin();
        lab.until("the first batch arrives", 5, () -> !moved.isEmpty());
        lab.cutPower(leader);
        lab.pass(5_000);
        List<Integer> stayed = consume(other, QUEUE);
        lab.pass(20_000);

        assertThat(moved).isEqualTo(numbers(0, 64));
        assertThat(stayed).isEqualTo(numbers(64, 100));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aMoveBetweenReplicatedQueuesDoublesNothingWhenTheLeaderOfBothDies(int millis) {
        lab.queues("a").create(QueueSpec.builder("to").replicas(3).build());
        lab.awaitHealth();
        lab.lead(lab.queues("a").info("to").orElseThrow().leader().orElseThrow());
        String other = lab.follower();
        send(3, Duration.ZERO);
        atLeader().move(QUEUE, MessageState.READY, RedriveSpec.all().to("to"), false).begin();
        lab.pass(millis);
        lab.cutPower(lab.leader());
        lab.pass(10_000);

        List<Integer> found = consume(other, "to");
        List<Integer> stayed = consume(other, QUEUE);
        lab.pass(500);
        found.addAll(stayed);
        assertThat(found).containsExactly(0, 1, 2);
    }
}
