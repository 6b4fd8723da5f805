package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static io.mpreg.engine.queue.cluster.OwnerSteps.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.session.PayloadCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An existing queue gains and loses replicas. */
@Tag("slow")
class ReplicaChangeTest {

    @AutoClose private final OwnerSteps lab = new OwnerSteps(1);

    private int replicas(String id, int wanted) {
        return lab.at(id).configure(QueueSpec.builder("q").replicas(wanted).build()).replicas();
    }

    @Test
    void messagesKeepTheirStatesAndKeys() {
        lab.at("b").create(QueueSpec.builder("q").maxRetries(0).dedupe(Dedupe.ID).build());
        lab.at("b").send("q", QueueMessage.of(-1).dedupeId("done"));
        lab.at("b").send("q", QueueMessage.of(-2));
        List<Integer> got = new ArrayList<>();
        lab.at("c")
                .<Integer>consume(
                        ConsumerSpec.of("q").autoAck(true),
                        Integer.class,
                        delivery -> {
                            if (delivery.body() == -2) {
                                throw new IllegalStateException("poison");
                            }
                            got.add(delivery.body());
                        });
        lab.pass(200);
        lab.at("a").pause("q");
        lab.at("a").send("q", QueueMessage.of(-3).delay(Duration.ofSeconds(20)));
        lab.send("a", "q", 0, 2_100);

        for (int wanted : List.of(3, 1)) {
            assertThat(replicas("a", wanted)).isEqualTo(wanted);
            lab.pass(1_000);
            assertThat(lab.at("c").send("q", QueueMessage.of(-1).dedupeId("done")).duplicate())
                    .isTrue();
            assertThat(lab.at("c").deadLetters("q", 10))
                    .singleElement()
                    .matches(dead -> dead.lastError().contains("poison"));
            assertThat(got).containsExactly(-1);
        }

        lab.at("a").resume("q");
        lab.pass(5_000);
        assertThat(got.subList(1, got.size())).isEqualTo(numbers(0, 2_100));
        lab.pass(20_000);
        assertThat(got).endsWith(-3);
    }

    @Test
    void aTrimmedStreamKeepsItsOffsetsAlsoAtAnotherLeader() {
        lab.at("a").create(QueueSpec.builder("q").retainTime(Duration.ofDays(1)).build());
        lab.send("a", "q", 0, 10);
        lab.at("a").purge("q");
        lab.send("a", "q", 10, 15);

        assertThat(replicas("b", 3)).isEqualTo(3);
        lab.pass(500);
        String leader = lab.owner("a", "q");
        lab.lose(leader);
        lab.rejoin(leader);
        lab.pass(3_000);
        assertThat(lab.send("c", "q", 15, 16).get(0).offset()).hasValue(15);

        assertThat(replicas("c", 1)).isEqualTo(1);
        assertThat(lab.send("c", "q", 16, 17).get(0).offset()).hasValue(16);
        assertThat(lab.consume("b", ConsumerSpec.of("q").group("g").from(StreamPosition.FIRST)))
                .isEqualTo(numbers(10, 17));
    }

    @Test
    void aChangeThatCannotBeMadeIsRefusedWithItsOtherSettings() {
        lab.create("a", "q");
        lab.at("a").create(QueueSpec.builder("light").durability(Durability.OS).build());

        assertThat(
                        fails(
                                ErrorCode.UNAVAILABLE,
                                () ->
                                        lab.at("b")
                                                .configure(
                                                        QueueSpec.builder("q")
                                                                .replicas(5)
                                                                .maxRetries(77)
                                                                .build())))
                .hasMessageContaining("only the nodes");
        fails(ErrorCode.BAD_REQUEST, () -> replicas("b", 2));
        assertThat(
                        fails(
                                ErrorCode.BAD_REQUEST,
                                () ->
                                        lab.at("b")
                                                .configure(
                                                        QueueSpec.builder("light")
                                                                .replicas(3)
                                                                .build())))
                .hasMessageContaining("DISK");

        assertThat(lab.at("a").info("q").orElseThrow().settings().maxRetries()).isNotEqualTo(77);
        assertThat(lab.node("a").queues().ownership().replicaChange("q")).isEmpty();
    }

    @Test
    void aChangeWaitsForTheOwnerUntilItIsCalledOff() {
        lab.at("a").create(QueueSpec.builder("q").replicas(3).build());
        assertThat(replicas("a", 1)).isEqualTo(1);
        assertThat(lab.at("b").create(QueueSpec.builder("q").replicas(3).build())).isFalse();
        String owner = lab.owner("a", "q");
        String other = owner.equals("a") ? "b" : "a";
        lab.lose(owner);
        lab.pass(4_000);

        assertThat(replicas(other, 3)).isEqualTo(1);
        assertThat(lab.node(other).queues().ownership().replicaChange("q")).isPresent();
        assertThat(replicas(other, 1)).isEqualTo(1);
        lab.rejoin(owner);
        lab.pass(4_000);

        assertThat(lab.at(other).info("q").orElseThrow().settings().replicas()).isEqualTo(1);
    }

    @Test
    void aSlowConsumerFinishesItsDeliveryWhileSendsGoOn() {
        lab.create("a", "q");
        lab.send("a", "q", 0, 1);
        List<Delivery<Integer>> got = new ArrayList<>();
        lab.at("b").consume("q", Integer.class, got::add);
        lab.pass(100);

        assertThat(replicas("c", 3)).as("after the wait of the request").isOne();
        lab.send("c", "q", 1, 2);
        assertThat(lab.await(got.get(0).ack())).isTrue();
        lab.pass(1_000);

        assertThat(lab.at("c").info("q").orElseThrow().settings().replicas()).isEqualTo(3);
        assertThat(got).extracting(Delivery::body).containsExactly(0, 1);
    }

    /** Leaves a change after its first round, where it waits for the returned delivery. */
    private Delivery<Integer> copyUpToADelivery() {
        List<Delivery<Integer>> got = new ArrayList<>();
        lab.at("b").<Integer>consume(ConsumerSpec.of("q").prefetch(1), Integer.class, got::add);
        lab.pass(100);
        lab.at("b").pause("q");
        assertThat(replicas("c", 3)).isOne();
        return got.get(0);
    }

    @Test
    void aQueueThatIsDeletedDuringItsCopyLeavesNothingBehind() {
        lab.send("a", "q", 0, 5);
        copyUpToADelivery();

        lab.at("c").delete("q");
        lab.at("c").create(QueueSpec.builder("q").replicas(3).build());
        lab.send("c", "q", 7, 8);
        lab.pass(3_000);

        assertThat(lab.waiting("b", "q")).containsExactly(7);
        assertThat(lab.disk("a").size()).isZero();
    }

    @Test
    void aDrainDuringAChangeLeavesItToTheNextOwner() {
        lab.send("a", "q", 0, 5);
        Delivery<Integer> open = copyUpToADelivery();

        lab.node("a").departure().drain();
        lab.pass(100);
        lab.await(open.ack());
        lab.pass(8_000);

        assertThat(lab.at("c").info("q").orElseThrow().settings().replicas()).isEqualTo(3);
        assertThat(lab.waiting("b", "q")).isEqualTo(numbers(1, 5));
        assertThat(lab.disk("a").size()).isZero();
    }

    @Test
    void aCopyWaitsForMemory() {
        try (OwnerSteps small = new OwnerSteps(1, "mpreg.node.memory", "4MiB")) {
            for (int i = 0; i < 9; i++) {
                small.send("a", "q", 0, 1_000);
            }
            QueueSpec three = QueueSpec.builder("q").replicas(3).build();

            assertThat(small.at("b").configure(three).replicas()).isOne();
            assertThat(
                            small.node("b")
                                    .queues()
                                    .ownership()
                                    .replicaChange("q")
                                    .orElseThrow()
                                    .obstacle())
                    .contains("the copy", "mpreg.node.memory");
            small.at("b").purge("q");
            small.pass(10_000);

            assertThat(small.at("c").info("q").orElseThrow().settings().replicas()).isEqualTo(3);
        }
    }

    @Test
    void anEditDuringTheCopyIsKept() {
        Ulid id = lab.send("a", "q", 0, 2).get(1).messageId();
        Delivery<Integer> open = copyUpToADelivery();
        LocalNode node = lab.node("a");
        ClientContext operator =
                new ClientContext(
                        Caller.local("test"), new PayloadCodec(), node.gate(), Runnable::run);

        node.queues()
                .administration(operator)
                .messages()
                .edit("q", id, same -> same, Optional.of(Payload.json("11")));
        lab.await(open.ack());
        lab.pass(5_000);

        assertThat(lab.at("c").info("q").orElseThrow().settings().replicas()).isEqualTo(3);
        assertThat(lab.waiting("c", "q")).containsExactly(11);
    }
}
