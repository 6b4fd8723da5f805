package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.MovingQueue.SPEC;
import static io.mpreg.engine.queue.cluster.OwnerSteps.IDS;
import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static io.mpreg.engine.queue.cluster.OwnerSteps.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.queue.cluster.MovingQueue.Holder;
import io.mpreg.engine.queue.cluster.MovingQueue.Move;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A redrive that a move had cut short reported success, and the next one made duplicates. */
class RedriveAcrossMovesTest {

    private static final RedriveSpec ALL = RedriveSpec.all().to("target");

    /** Makes 40 dead letters, and returns what the target's consumer gets. */
    private static List<Integer> prepare(MovingQueue lab) {
        Holder holder = lab.hold("a", SPEC.prefetch(40));
        lab.send("a", "q", 0, 40);
        lab.pass(50);
        holder.deliveries().forEach(one -> one.nack(Refusal.deadLetter("bad")));
        lab.create("c", "target");
        return lab.consume("c", ConsumerSpec.of("target"));
    }

    @ParameterizedTest
    @EnumSource
    void aRedriveSaysWhereAMoveHasStoppedIt(Move move) {
        try (MovingQueue lab = new MovingQueue(move)) {
            List<Integer> got = prepare(lab);
            CompletionStage<Integer> first = lab.at("b").redriveAsync("q", ALL.ratePerSecond(10));
            lab.pass(1_000);
            lab.move();
            MpregException stop = fails(ErrorCode.UNAVAILABLE, () -> lab.await(first));
            int done = got.size();
            assertThat(done).isBetween(10, 39);
            assertThat(stop.details().get("redriven")).hasToString("" + done);
            assertThat(stop.details().get("remaining")).hasToString("" + (40 - done));
            assertThat(lab.at("b").redrive("q", ALL)).isEqualTo(40 - done);
            lab.pass(100);
            assertThat(got).isEqualTo(numbers(0, 40));
        }
    }

    @Test
    void deadLettersWhoseRemovalWasLostArriveOnce() {
        try (MovingQueue lab = new MovingQueue(Move.NEW_LEADER)) {
            List<Integer> got = prepare(lab);
            CompletionStage<Integer> first = lab.at("a").redriveAsync("q", ALL);
            // The sends reach the target, but their receipts do not come back.
            lab.network().cutOneWay("c", "a");
            lab.pass(100);
            assertThat(got).isNotEmpty();
            lab.lose("a");
            lab.network().heal();
            lab.pass(6_000);
            assertThat(first).isNotCompleted();
            lab.at("b").redrive("q", ALL);
            lab.pass(100);
            assertThat(got).isEqualTo(numbers(0, 40));
            assertThat(lab.at("b").deadLetters("q", 9)).isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void aPurgeDuringAChangeOfTheLeaderEndsWhole() {
        try (MovingQueue lab = new MovingQueue(Move.NEW_LEADER)) {
            lab.client("b").replicas().place("q", IDS, Optional.of("b"));
            for (int i = 0; i < 2_000; i++) {
                assertThat(lab.at("c").purge("q")).isZero();
            }
            assertThat(lab.owner("c", "q")).isEqualTo("b");
        }
    }
}
