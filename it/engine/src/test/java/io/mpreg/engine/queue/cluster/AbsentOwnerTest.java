package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static io.mpreg.engine.queue.cluster.OwnerSteps.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Refusals, parking and transactions for the queues of node a. */
@Tag("slow")
class AbsentOwnerTest {
    private static final Publication KEPT =
            Publication.on("t").payload(7).guarantee(Guarantee.AT_LEAST_ONCE);
    private final OwnerSteps lab =
            new OwnerSteps(
                    1, "mpreg.queue.park", "parks.#, other", "mpreg.queue.replace-after", "30s");
    private final DeferredOperations deferred =
            new DeferredOperations(Codecs.plain(), Clock.systemUTC());

    @AfterEach
    void stop() {
        lab.close();
    }

    @Test
    void requestsAreRefusedAlsoByANodeThatJoinsLater() {
        lab.create("a", "q", "t");
        lab.lose("c");
        lab.lose("a");
        lab.rejoin("c");
        for (String id : List.of("b", "c")) {
            assertThat(fails(ErrorCode.UNAVAILABLE, () -> lab.at(id).send("q", 1)).details())
                    .containsEntry("node", "a")
                    .containsEntry("uncertain", false)
                    .containsKey("retryAfterMs");
            fails(ErrorCode.UNAVAILABLE, () -> lab.at(id).sendVia("t", 1));
            fails(ErrorCode.UNAVAILABLE, () -> lab.client(id).topics().publish(KEPT));
            fails(ErrorCode.UNAVAILABLE, () -> lab.at(id).purge("q"));
            assertThat(lab.at(id).create(QueueSpec.named("q"))).isFalse();
            assertThat(lab.client(id).explain("t").excluded())
                    .singleElement()
                    .matches(one -> one.reason().contains("away"));
        }
        lab.rejoin("a");
        assertThat(lab.client("c").topics().publish(KEPT).queues()).containsExactly("q");
        assertThat(lab.waiting("b", "q")).containsExactly(7);
    }

    @Test
    void aRequestWithoutAnAnswerIsReportedAsUncertain() {
        lab.create("a", "q");
        lab.network().cutOneWay("a", "b");
        CompletionStage<SendReceipt> sent = lab.at("b").sendAsync("q", QueueMessage.of(1));
        assertThat(fails(ErrorCode.UNAVAILABLE, () -> lab.at("b").purge("q")))
                .hasMessageContaining("may or may not");
        assertThat(fails(ErrorCode.UNAVAILABLE, () -> lab.await(sent)).details())
                .containsEntry("uncertain", true);
    }

    @Test
    void parkedMessagesSurviveTheirNodeAndKeepTheirOrder() {
        lab.create("a", "parks");
        lab.create("a", "q");
        lab.lose("a");
        assertThat(lab.send("b", "parks", 0, 600)).allMatch(SendReceipt::parked);
        assertThat(lab.at("b").send("q", QueueMessage.of(1).park(true)).parked()).isTrue();
        lab.lose("b");
        lab.rejoin("b");
        lab.launch("a");
        List<SendReceipt> later =
                numbers(600, 700).stream().map(n -> lab.at("b").send("parks", n)).toList();
        assertThat(later.get(99).parked()).isFalse();
        assertThat(lab.waiting("c", "parks")).isEqualTo(numbers(0, 700));
        assertThat(lab.waiting("c", "q")).containsExactly(1);
        lab.pass(62_000);
        assertThat(lab.at("b").list()).containsExactly("parks", "q");
    }

    @Test
    void aParkedMessageThatIsTooLargeForItsQueueBecomesUnroutableAndHoldsUpNoOther() {
        lab.at("a").create(QueueSpec.builder("q").replicas(3).build());
        lab.client("b")
                .transactions()
                .deliver(
                        Stream.of(0, "x".repeat(2 << 20), 1)
                                .map(body -> deferred.send("q", QueueMessage.of(body)))
                                .toList());
        lab.pass(2_000);
        assertThat(lab.waiting("c", "q")).containsExactly(0, 1);
        assertThat(lab.at("c").deadLetters(QueueEngineSettings.UNROUTABLE, 10))
                .singleElement()
                .matches(
                        dead ->
                                (dead.reason() + dead.lastError())
                                        .contains("queue 'q' has refused it"));
    }

    @Test
    void aSendWhoseAnswerWasLostIsStoredOnce() {
        lab.create("a", "parks");
        List<Integer> got = lab.consume("a", ConsumerSpec.of("parks"));
        lab.network().cutOneWay("a", "b");
        assertThat(lab.send("b", "parks", 0, 20)).allMatch(SendReceipt::parked);
        assertThat(got).hasSize(20);
        lab.heal();
        assertThat(got).isEqualTo(numbers(0, 20));
        assertThat(lab.disk("b").size()).isZero();
    }

    @Test
    void aCommitReachesTheOwnerOrWaitsForRoomAndForItsReturn() {
        lab.at("a").create(QueueSpec.builder("q").maxDepth(2).build());
        TransactionClient transactions = lab.client("b").transactions();
        Ulid id = deferred.nextId();
        transactions.prepare(
                id,
                numbers(0, 4).stream().map(n -> deferred.send("q", QueueMessage.of(n))).toList());
        assertThat(lab.waiting("a", "q")).isEmpty();
        transactions.commit(id);
        assertThat(lab.waiting("a", "q")).containsExactly(0, 1);
        fails(
                ErrorCode.LIMIT_REACHED,
                () ->
                        transactions.prepare(
                                deferred.nextId(),
                                List.of(deferred.send("q", QueueMessage.of(9)))));
        lab.lose("a");
        assertThat(transactions.deliver(List.of(deferred.send("q", QueueMessage.of(4))))).isEmpty();
        lab.rejoin("a");
        List<Integer> got = lab.consume("c", ConsumerSpec.of("q"));
        lab.pass(2_000);
        assertThat(got).isEqualTo(numbers(0, 5));
    }

    @Test
    void theQueueOfANodeThatStaysAwayStartsEmptyAndIsMergedLater() {
        lab.create("a", "q", "t");
        lab.send("a", "q", 0, 1);
        lab.lose("a");
        lab.pass(31_000);
        lab.await(lab.at("c").sendViaAsync("t", QueueMessage.of(1), SendStrategy.FANOUT_ALL));
        lab.rejoin("a");
        assertThat(lab.waiting("c", "q")).containsExactly(1, 0);
    }

    @Test
    void theQueueOfAScheduledMethodGetsReplicasIfThreeNodesRun() {
        String early = MpregSchedule.QUEUES + "early";
        String late = MpregSchedule.QUEUES + "late";
        lab.create("a", early);
        lab.lose("c");
        lab.create("a", late);
        assertThat(lab.at("b").info(early).orElseThrow().settings().replicas()).isEqualTo(3);
        assertThat(lab.at("b").info(late).orElseThrow().settings().replicas()).isEqualTo(1);
    }

    @Test
    void theQueueOfAScheduledMethodGoesOnWithoutItsNodeAndItsRunFollows() {
        String queue = MpregSchedule.QUEUES + "nightly";
        lab.at("a").create(QueueSpec.builder(queue).replicas(1).build());
        lab.send("a", queue, 0, 1);
        lab.at("a").pause(queue);
        List<Integer> runs = lab.consume("b", ConsumerSpec.of(queue));
        lab.lose("a");
        lab.pass(5_000);
        lab.at("c").resume(queue);
        lab.send("c", queue, 1, 2);
        lab.pass(1_000);
        assertThat(runs).containsExactly(1);
        lab.rejoin("a");
        lab.pass(5_000);
        assertThat(runs).containsExactly(1, 0);
    }

    @Test
    void aMinorityRefusesWhileTheMajorityServes() {
        lab.at("a").create(QueueSpec.builder("q").replicas(3).build());
        lab.at("b").bind(QueueBinding.of("q", "t"));
        String cut = lab.owner("a", "q");
        String other = cut.equals("a") ? "b" : "a";
        lab.isolate(cut);
        assertThat(fails(ErrorCode.UNAVAILABLE, () -> lab.client(cut).topics().publish(KEPT)))
                .hasMessageContaining("majority");
        fails(ErrorCode.UNAVAILABLE, () -> lab.at(cut).info("q"));
        lab.client(other).transactions().deliver(List.of(deferred.send("q", QueueMessage.of(1))));
        assertThat(lab.waiting(other, "q")).containsExactly(1);
    }
}
