package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static io.mpreg.engine.queue.cluster.OwnerSteps.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A temporary queue of node a, as the members of its cluster see it. */
class TemporaryQueuesTest {
    private final OwnerSteps lab = new OwnerSteps(1);
    private final TemporaryQueue queue = lab.at("a").createTemporary(QueueType.PRIORITY);
    private final String name = queue.name();

    @AfterEach
    void stop() {
        lab.close();
    }

    private PublishReceipt publish(String node, int number) {
        return lab.await(
                lab.client(node)
                        .topics()
                        .publishAsync(
                                Publication.on("t.a")
                                        .payload(number)
                                        .guarantee(Guarantee.AT_LEAST_ONCE)));
    }

    private void hasEndedFor(String... nodes) {
        for (String node : nodes) {
            fails(ErrorCode.NOT_FOUND, () -> lab.send(node, name, 0, 1));
            assertThat(lab.at(node).info(name)).isEmpty();
            assertThat(lab.at(node).list()).isEmpty();
        }
    }

    @Test
    void everyMemberSendsToItAtOnceAndOnlyItsClientUsesIt() {
        lab.send("b", name, 0, 3);
        lab.send("c", name, 3, 5);
        lab.client("a").queues().send(name, 5);
        lab.rejoin("d");
        lab.send("d", name, 6, 7);
        assertThat(lab.at("c").info(name).orElseThrow().settings().durability())
                .isEqualTo(Durability.MEMORY);

        QueueClient neighbour = lab.client("a").queues();
        fails(ErrorCode.FORBIDDEN, () -> neighbour.consume(name, Integer.class, any -> {}));
        fails(ErrorCode.FORBIDDEN, () -> neighbour.bind(QueueBinding.of(name, "t.#")));
        fails(ErrorCode.FORBIDDEN, () -> neighbour.unbind(name, List.of()));
        fails(ErrorCode.FORBIDDEN, () -> neighbour.configure(QueueSpec.named(name)));
        fails(ErrorCode.NOT_FOUND, () -> lab.consume("b", ConsumerSpec.of(name)));
        assertThat(lab.consume("a", ConsumerSpec.of(name))).isEqualTo(numbers(0, 7));
    }

    @Test
    void closingEndsItsConsumersAndBindingsAndNoSendCreatesItAgain() {
        lab.at("a").bind(QueueBinding.of(name, "t.#"));
        assertThat(publish("b", 0).queues()).containsExactly(name);
        Consumer consumer = lab.at("a").consume(name, Integer.class, any -> {});

        queue.close();

        assertThat(publish("b", 1).queues()).isEmpty();
        assertThat(queue.ended()).isCompleted();
        fails(ErrorCode.NOT_FOUND, () -> lab.await(consumer.ended()));
        hasEndedFor("a", "b");
        fails(ErrorCode.FORBIDDEN, () -> lab.at("a").create(QueueSpec.named(name)));
        assertThat(lab.at("a").delete(name)).isFalse();
        assertThat(lab.disk("a").size()).isZero();
    }

    @Test
    void anOperatorDeletesItFromAnotherMember() {
        assertThat(lab.at("b").delete(name)).isTrue();
        fails(ErrorCode.NOT_FOUND, () -> lab.await(queue.ended()));
        hasEndedFor("a", "c");
    }

    @Test
    void aKilledNodeLeavesNothingBehind() {
        lab.at("a").bind(QueueBinding.of(name, "t.#"));
        publish("c", 0);
        lab.crash("a");
        assertThat(publish("c", 1).queues()).isEmpty();
        lab.lose("a");
        lab.settle();
        hasEndedFor("b");

        lab.network().heal();
        lab.rejoin("a");
        lab.settle();
        hasEndedFor("a", "b");
        assertThat(lab.disk("a").size()).isZero();
    }

    @Test
    void itEndsWithAnOrderlyStopInsteadOfMoving() {
        lab.send("b", name, 0, 1);
        lab.stop("a");
        lab.pass(3_000);
        assertThat(queue.ended()).isCompletedExceptionally();
        hasEndedFor("b", "c");
    }

    @Test
    void aNodeWithoutAMajorityServesItsOwnAndCannotTellOfOthers() {
        String other = lab.at("b").createTemporary(QueueType.FIFO).name();
        lab.isolate("a");
        String own = lab.at("a").createTemporary(QueueType.FIFO).name();
        lab.send("a", own, 0, 1);
        fails(ErrorCode.UNAVAILABLE, () -> lab.send("a", other, 0, 1));

        lab.heal();
        lab.send("b", own, 1, 2);
        assertThat(lab.consume("a", ConsumerSpec.of(own))).containsExactly(0, 1);
    }

    @Test
    void aClientHasALimitAndItsQueuesEndWithItsApplication() {
        for (int i = 1; i < 1_000; i++) {
            lab.at("a").createTemporary(QueueType.FIFO);
        }
        fails(ErrorCode.LIMIT_REACHED, () -> lab.at("a").createTemporary(QueueType.FIFO));
        assertThat(lab.at("a").delete(name)).isTrue();
        assertThat(queue.ended()).isCompleted();
        lab.at("a").createTemporary(QueueType.FIFO);

        lab.node("a").left("another");
        assertThat(lab.at("a").list()).hasSize(1_000);
        lab.node("a").left("test");
        assertThat(lab.at("a").list()).isEmpty();
    }
}
