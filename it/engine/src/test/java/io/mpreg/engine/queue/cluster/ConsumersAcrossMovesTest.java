package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.MovingQueue.SPEC;
import static io.mpreg.engine.queue.cluster.OwnerSteps.IDS;
import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static io.mpreg.engine.queue.cluster.OwnerSteps.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.queue.FrontEnd;
import io.mpreg.engine.queue.cluster.MovingQueue.Holder;
import io.mpreg.engine.queue.cluster.MovingQueue.Move;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A queue's new owner took the consumers that had attached so far for all of them. */
@Tag("slow")
class ConsumersAcrossMovesTest {

    private static QueueMessage broadcast(int number) {
        return QueueMessage.of(number).guarantee(Guarantee.BROADCAST);
    }

    @ParameterizedTest
    @EnumSource
    void attachedConsumersGetEveryBroadcast(Move move) {
        try (MovingQueue lab = new MovingQueue(move)) {
            List<List<Integer>> got = new ArrayList<>();
            IDS.forEach(id -> got.add(lab.consume(id, SPEC.id("at-" + id))));
            got.add(lab.consume("b", SPEC));
            AtomicInteger sent = new AtomicInteger();
            lab.repeat(
                    1_200, 15, () -> lab.at("c").sendAsync("q", broadcast(sent.getAndIncrement())));
            lab.network().loss(0.2);
            for (int i = 0; i < 6; i++) {
                lab.move();
            }
            lab.pass(20_000);
            assertThat(got).allSatisfy(one -> assertThat(one).containsAll(numbers(0, 1_200)));
            assertThat(lab.waiting("a", "q")).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void anUnfinishedBroadcastStaysWithTheConsumersOfItsTime(Move move) {
        try (MovingQueue lab = new MovingQueue(move)) {
            Holder away = lab.hold("c", SPEC.id("away"));
            Holder nameless = lab.hold("c", SPEC);
            lab.at("a").send("q", broadcast(0));
            lab.pass(500);
            FrontEnd.lost(away.consumer());
            Holder late = lab.hold("b", SPEC.id("late"));
            lab.move();
            assertThat(late.attempts()).isEmpty();
            assertThat(lab.await(nameless.last().ack())).isTrue();
            assertThat(lab.consume("b", SPEC.id("away"))).containsExactly(0);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aBroadcastWaitsForAConsumerThatIsSlowToFollow(Move move) {
        try (MovingQueue lab = new MovingQueue(move)) {
            List<Integer> near = lab.consume("b", SPEC.id("near"));
            List<Integer> slow = lab.consume("c", SPEC.id("slow"));
            lab.moveBehindTheBackOfC();
            lab.at("b").send("q", broadcast(0));
            lab.pass(3_000);
            assertThat(List.of(near, slow)).containsOnly(List.of(0));
        }
    }

    @Test
    void theWaitForAConsumerIsBoundedAndCounted() {
        try (MovingQueue lab =
                new MovingQueue(
                        Move.NEW_LEADER, QueueSpec.builder("q"), "mpreg.queue.owner-wait", "1s")) {
            List<Integer> near = lab.consume("b", SPEC.id("near"));
            lab.consume("c", SPEC.id("slow"));
            lab.moveBehindTheBackOfC();
            lab.at("b").send("q", broadcast(0));
            lab.pass(1_200);
            assertThat(near).containsExactly(0);
            assertThat(lab.client("b").monitor().metrics().get("queue.cluster.unanswered"))
                    .hasToString("1");
        }
    }

    @Test
    void consumersKeepTheirPlacesWhenTheLeaderDies() {
        try (MovingQueue lab =
                new MovingQueue(Move.NEW_LEADER, QueueSpec.builder("q").singleActive(true))) {
            Holder doomed = lab.hold("a", SPEC);
            Holder next = lab.hold("c", SPEC);
            Holder last = lab.hold("b", SPEC);
            lab.kill("a");
            lab.send("b", "q", 0, 1);
            lab.at("b").send("q", broadcast(1));
            lab.pass(1_000);
            assertThat(doomed.attempts()).isEmpty();
            assertThat(next.attempts()).containsExactlyInAnyOrder("0/1", "1/1");
            assertThat(last.attempts()).containsExactly("1/1");
        }
    }

    @Test
    void aRestartedOwnerAsksTheNodesThatItMeets() {
        try (MovingQueue lab = new MovingQueue(Move.HAND_OVER)) {
            List<Integer> atB = lab.consume("b", SPEC.id("b"));
            List<Integer> atC = lab.consume("c", SPEC.id("c"));
            lab.lose("a");
            lab.await(lab.at("b").sendAsync("q", broadcast(0).park(true)));
            lab.launch("a");
            while (lab.node("a").cluster().orElseThrow().members().size() < 3) {
                lab.pass(1);
            }
            lab.delay("c", "a", 1_000);
            lab.pass(6_000);
            assertThat(List.of(atB, atC)).containsOnly(List.of(0));
        }
    }

    @ParameterizedTest
    @EnumSource
    void theExclusiveConsumerStaysTheOne(Move move) {
        try (MovingQueue lab = new MovingQueue(move)) {
            Holder first = lab.hold("c", SPEC.exclusive(true));
            lab.moveBehindTheBackOfC();
            fails(ErrorCode.CONFLICT, () -> lab.hold("b", SPEC.exclusive(true)));
            lab.send("b", "q", 0, 1);
            lab.pass(50);
            assertThat(first.attempts()).containsExactly("0/1");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aConsumerThatWasDisplacedWhileCutOffIsTold(Move move) {
        try (MovingQueue lab = new MovingQueue(move)) {
            Holder first = lab.hold("c", SPEC.exclusive(true));
            lab.isolate("c");
            Holder second = lab.hold("b", SPEC.exclusive(true));
            lab.heal();
            assertThat(first.consumer().ended()).isCompletedExceptionally();
            fails(ErrorCode.CONFLICT, () -> lab.await(first.consumer().ended()));
            assertThat(second.consumer().ended()).isNotDone();
        }
    }

    @ParameterizedTest
    @EnumSource
    void theActiveConsumerAndTheOrderOfItsStandbysStay(Move move) {
        try (MovingQueue lab = new MovingQueue(move, QueueSpec.builder("q").singleActive(true))) {
            Holder active = lab.hold("c", SPEC);
            Holder next = lab.hold("a", SPEC);
            Holder last = lab.hold("b", SPEC);
            lab.send("a", "q", 0, 1);
            for (int i = 0; i < 3; i++) {
                lab.move();
                assertThat(next.attempts()).isEmpty();
                assertThat(last.attempts()).isEmpty();
            }
            assertThat(active.attempts()).containsOnly("0/1");
            FrontEnd.lost(active.consumer());
            lab.pass(50);
            assertThat(next.attempts()).containsExactly("0/1");
            assertThat(last.attempts()).isEmpty();
        }
    }
}
