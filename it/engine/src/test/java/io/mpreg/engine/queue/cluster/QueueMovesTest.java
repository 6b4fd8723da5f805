package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static io.mpreg.engine.queue.cluster.OwnerSteps.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.queue.FrontEnd;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hand-overs and merges. */
@Tag("slow")
class QueueMovesTest {
    private static final ConsumerSpec SPEC = ConsumerSpec.of("q");
    private final OwnerSteps lab = new OwnerSteps(1);
    private final QueueClient a = lab.at("a");
    private final QueueClient c = lab.at("c");

    @AfterEach
    void stop() {
        lab.close();
    }

    @Test
    void aHandOverKeepsAllThatARestartKeeps() {
        a.create(QueueSpec.builder("q").dedupe(Dedupe.ID).backoff(Duration.ofMinutes(1)).build());
        a.bind(QueueBinding.of("q", "t"));
        a.<Integer>consume(SPEC.group("done"), Integer.class, Delivery::ack);
        a.<Integer>consume(
                SPEC.group("failing"),
                Integer.class,
                one -> {
                    switch (one.body()) {
                        case 0 -> one.ack();
                        case 1 -> one.nack(Refusal.deadLetter("bad"));
                        default -> one.nack("again");
                    }
                });
        numbers(0, 3).forEach(n -> a.send("q", QueueMessage.of(n).dedupeId("k" + n)));
        a.send("q", QueueMessage.of(3).delay(Duration.ofSeconds(20)));
        lab.pass(20);
        a.pause("q");
        QueueSettings settings = a.info("q").orElseThrow().settings();
        lab.stop("a");
        assertThat(lab.disk("a").size()).isZero();
        assertThat(lab.owner("c", "q")).isEqualTo("b");
        lab.lose("b");
        lab.rejoin("b");
        assertThat(c.info("q").orElseThrow())
                .matches(info -> info.paused() && info.settings().equals(settings));
        assertThat(c.deadLetters("q", 9)).extracting(DeadLetter::reason).containsExactly("bad");
        assertThat(c.send("q", QueueMessage.of(0).dedupeId("k0")).duplicate()).isTrue();
        c.sendVia("t", 4);
        c.resume("q");
        List<String> failing = new ArrayList<>();
        c.<Integer>consume(
                SPEC.group("failing").autoAck(true),
                Integer.class,
                one -> failing.add(one.body() + "/" + one.attempt()));
        List<Integer> done = lab.consume("c", SPEC.group("done"));
        lab.pass(72_000);
        assertThat(failing).containsExactly("4/1", "3/1", "2/2");
        assertThat(done).containsExactly(4, 3);
    }

    @Test
    void aBroadcastStillWaitsForItsAddressee() {
        lab.create("a", "q");
        List<Integer> present = lab.consume("c", SPEC.id("present"));
        Consumer away = c.<Integer>consume(SPEC.id("away"), Integer.class, one -> {});
        a.send("q", QueueMessage.of(1).guarantee(Guarantee.BROADCAST));
        FrontEnd.lost(away);
        lab.pass(20);
        lab.stop("a");
        lab.pass(500);
        assertThat(lab.consume("c", SPEC.id("away"))).containsExactly(1);
        assertThat(present).containsExactly(1);
        assertThat(lab.disk("b").size()).isZero();
    }

    @Test
    void aRestartedNodeKnowsItsFormerQueuesBeforeItJoins() {
        lab.create("a", "q", "t");
        lab.send("a", "q", 0, 5_000);
        lab.stop("a");
        lab.launch("a");
        assertThat(
                        lab.client("a")
                                .topics()
                                .publish(
                                        Publication.on("t")
                                                .payload(5_000)
                                                .guarantee(Guarantee.AT_LEAST_ONCE))
                                .queues())
                .containsExactly("q");
        assertThat(lab.waiting("b", "q")).isEqualTo(numbers(0, 5_001));
        c.delete("q");
        lab.pass(1_500);
        lab.lose("a");
        lab.launch("a");
        assertThat(lab.at("a").list()).isEmpty();
    }

    @Test
    void aQueueWhoseHandOverBreaksOffStaysWhole() {
        lab.create("a", "q");
        lab.send("a", "q", 0, 3_000);
        lab.disk("b").capacity = 1;
        lab.stop("a");
        assertThat(lab.disk("a").size()).isEqualTo(3_000);
        lab.rejoin("a");
        lab.disk("b").capacity = Integer.MAX_VALUE;
        lab.pass(6_000);
        assertThat(lab.waiting("b", "q")).isEqualTo(numbers(0, 3_000));
        assertThat(lab.holders("q")).containsExactly("a");
    }

    @Test
    void withoutTimeForAHandOverTheQueueWaitsForItsNode() {
        try (OwnerSteps staying = new OwnerSteps(1, "mpreg.queue.hand-over-time", "0")) {
            staying.create("a", "q");
            staying.stop("a");
            assertThat(fails(ErrorCode.UNAVAILABLE, () -> staying.at("b").send("q", 1)))
                    .hasMessageContaining("node 'a', is away");
        }
    }

    @Test
    void aProvisionalQueueMergesIntoThatOfTheMajority() {
        try (OwnerSteps apart = OwnerSteps.serving()) {
            apart.isolate("c");
            apart.create("c", "q", "left");
            apart.send("c", "q", 4, 7);
            apart.create("a", "q", "right");
            apart.send("b", "q", 0, 3);
            QueueMessage both =
                    QueueMessage.of(3).guarantee(Guarantee.EXACTLY_ONCE).dedupeId("once");
            apart.at("a").send("q", both);
            apart.at("c").send("q", both);
            apart.heal();
            assertThat(apart.holders("q")).containsExactly("a");
            apart.route("c", "left", SendStrategy.FANOUT_ALL);
            apart.route("b", "right", SendStrategy.FANOUT_ALL);
            assertThat(apart.waiting("c", "q")).containsExactly(0, 1, 2, 3, 4, 5, 6, 0, 0);
        }
    }

    @Test
    void theQueuesThatEachNodeOfThePreviousReleaseHadBecomeOne() {
        OwnerSteps.IDS.forEach(lab::kill);
        for (String id : OwnerSteps.IDS) {
            QueueStore store = lab.disk(id).open(lab.network().time());
            store.save(
                    new StoredQueue(
                            1,
                            "q",
                            QueueEngineSettings.defaults().queue(),
                            false,
                            List.of(new StoredQueue.StoredGroup(0, Optional.of(""))),
                            List.of(),
                            ""));
            int n = OwnerSteps.IDS.indexOf(id);
            store.putAndDrive(
                    new StoredMessage(
                            new StoredHead(
                                    1,
                                    new Ulid(1, n),
                                    lab.network().time().millis(),
                                    DeliveryTerms.PLAIN,
                                    1),
                            new MessageContent(
                                    Optional.empty(), Headers.NONE, Codecs.plain().encode(n))),
                    Durability.DISK,
                    QueueStore.Progress.IGNORED);
            lab.launch(id);
        }
        lab.pass(7_000);
        assertThat(lab.holders("q")).hasSize(1);
        assertThat(lab.consume("c", SPEC)).containsExactlyInAnyOrder(0, 1, 2);
    }

    @Test
    void aQueueWithoutReplicasMergesIntoAReplicatedOne() {
        try (OwnerSteps apart = OwnerSteps.serving()) {
            apart.rejoin("d");
            apart.isolate("d");
            apart.send("d", "q", 0, 3);
            apart.at("a").create(QueueSpec.builder("q").replicas(3).build());
            apart.heal();
            assertThat(apart.waiting("d", "q")).containsExactly(0, 1, 2);
            assertThat(apart.disk("d").size()).isZero();
        }
    }

    @Test
    void afterAFullStopTheNodesKnowWhichOneHasTheQueue() {
        lab.create("a", "q");
        lab.send("a", "q", 0, 3);
        for (String id : OwnerSteps.IDS) {
            lab.stop(id);
            lab.pass(100);
        }
        lab.rejoin("a");
        lab.rejoin("b");
        assertThat(fails(ErrorCode.UNAVAILABLE, () -> lab.at("a").send("q", 9)))
                .hasMessageContaining("mpreg node forget c");
        lab.rejoin("c");
        assertThat(lab.waiting("a", "q")).containsExactly(0, 1, 2);
    }

    @Test
    void aSuccessorThatStopsTooIsPassedOver() {
        lab.create("a", "q");
        lab.node("b").queues().ownership().handOver();
        lab.stop("a");
        assertThat(lab.owner("b", "q")).isEqualTo("c");
    }
}
