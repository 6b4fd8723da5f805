package io.mpreg.engine.queue.replica;

import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueInfo;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.consensus.HeapDisk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The promises of a replicated queue, one fault at a time. */
@Tag("slow")
class ReplicatedQueueTest {
    private final ReplicaSteps lab =
            new ReplicaSteps(
                            1,
                            Map.of(
                                    "mpreg.queue.replicas",
                                    "scratch.# = 1; orders.#=3",
                                    "mpreg.cluster.lane-bytes",
                                    "64KiB",
                                    "mpreg.queue.memory",
                                    "0"))
                    .start("a", "b", "c");
    private final List<Delivery<String>> deliveries = new ArrayList<>();

    @BeforeEach
    void create() {
        assertThat(lab.queues("b").create(QueueSpec.named(QUEUE))).isTrue();
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    private QueueClient leader() {
        return lab.queues(lab.leader());
    }

    private SendReceipt send(QueueMessage message) {
        return lab.await(leader().sendAsync(QUEUE, message));
    }

    private void send(String... texts) {
        Stream.of(texts).map(QueueMessage::of).forEach(this::send);
    }

    private List<String> consume(ConsumerSpec spec) {
        deliveries.clear();
        leader().<String>consume(spec, String.class, deliveries::add);
        lab.pass(500);
        return deliveries.stream().map(Delivery::body).toList();
    }

    private List<String> consume() {
        return consume(ConsumerSpec.of(QUEUE));
    }

    private void restartAllFromSnapshots() {
        lab.pass(45_000);
        List.of("a", "b", "c").forEach(lab::cutPower);
        lab.start("a", "b", "c").awaitHealth();
    }

    private static void assertRefused(ErrorCode code, String text, Runnable action) {
        assertThatThrownBy(action::run)
                .hasMessageContaining(text)
                .extracting(failure -> ((MpregException) Futures.unwrap(failure)).code())
                .isEqualTo(code);
    }

    @Test
    void theDefaultPatternChoosesTheReplicasOfDurableQueues() {
        assertThat(lab.queues("c").create(QueueSpec.named(QUEUE))).isFalse();
        leader().create(QueueSpec.named("scratch.orders"));
        leader().create(QueueSpec.builder("orders.cached").durability(Durability.MEMORY).build());
        QueueInfo info = leader().info(QUEUE).orElseThrow();
        assertThat(info.settings().replicas()).isEqualTo(3);
        assertThat(info.replicas()).containsExactly("a", "b", "c");
        assertThat(info.leader()).contains(lab.leader());
        assertThat(lab.replicas().groups()).flatMap(ReplicaGroup::queues).containsExactly(QUEUE);
    }

    @Test
    void impossibleNumbersOfReplicasAreRefusedByName() {
        assertRefused(
                ErrorCode.BAD_REQUEST,
                "1, 3, 5 or 7",
                () -> leader().create(QueueSpec.builder("q").replicas(2).build()));
        assertRefused(
                ErrorCode.BAD_REQUEST,
                "DISK",
                () ->
                        leader().create(
                                        QueueSpec.builder("q")
                                                .replicas(3)
                                                .durability(Durability.OS)
                                                .build()));
        assertRefused(
                ErrorCode.UNAVAILABLE,
                "only the nodes [a, b, c]",
                () -> leader().create(QueueSpec.builder("q").replicas(5).build()));
        assertRefused(
                ErrorCode.UNAVAILABLE,
                "only the nodes [a, b, c]",
                () -> leader().configure(QueueSpec.builder(QUEUE).replicas(5).build()));
    }

    @Test
    void aSendDuringTheDeathOfTheLeaderIsConfirmedWithinFiveSeconds() {
        send("before");
        QueueClient other = lab.queues(lab.follower());
        lab.cutPower(lab.leader());
        CompletionStage<SendReceipt> sent = other.sendAsync(QUEUE, QueueMessage.of("during"));
        lab.pass(5_000);
        assertThat(sent).isCompleted();
        assertThat(consume()).containsExactly("before", "during");
    }

    @Test
    void anOrderlyStopNeedsNoElectionTimeout() {
        lab.awaitHealth();
        lab.stop(lab.leader());
        lab.pass(100);
        assertThat(lab.group().leader().orElseThrow()).isIn(lab.running());
    }

    @Test
    void aLeaderThatIsCutOffConfirmsNothing() {
        send("kept");
        QueueClient minority = leader();
        QueueClient majority = lab.queues(lab.follower());
        lab.network().isolate(lab.leader());
        CompletionStage<SendReceipt> sent = minority.sendAsync(QUEUE, QueueMessage.of("refused"));
        assertThatThrownBy(() -> minority.purge(QUEUE))
                .isInstanceOfSatisfying(
                        MpregUnavailableException.class,
                        refusal -> assertThat(refusal.details()).containsKey("uncertain"));
        assertRefused(ErrorCode.UNAVAILABLE, "", () -> lab.await(sent));
        lab.await(majority.sendAsync(QUEUE, QueueMessage.of("taken")));
        lab.network().heal();
        lab.awaitHealth();
        assertThat(consume()).containsExactly("kept", "taken");
    }

    @Test
    void attemptsDeadLettersKeysAndSettingsSurviveInSnapshots() {
        QueueMessage once = QueueMessage.of("once").guarantee(Guarantee.EXACTLY_ONCE).dedupeId("7");
        send(once);
        send("dead", "failed");
        consume();
        leader().pause(QUEUE);
        lab.await(deliveries.get(0).ack());
        lab.await(deliveries.get(1).nack(Refusal.deadLetter("poison")));
        lab.await(deliveries.get(2).nack("later"));
        leader().configure(QueueSpec.builder(QUEUE).maxDepth(77).build());
        leader().bind(QueueBinding.of(QUEUE, "shop.#"));
        restartAllFromSnapshots();
        assertThat(leader().info(QUEUE).orElseThrow())
                .matches(QueueInfo::paused)
                .matches(info -> info.settings().maxDepth() == 77);
        assertThat(send(once).duplicate()).isTrue();
        assertThat(
                        lab.await(
                                leader().redriveAsync(
                                                QUEUE,
                                                RedriveSpec.of(
                                                        List.of(deliveries.get(1).messageId())))))
                .isEqualTo(1);
        lab.await(
                leader().sendViaAsync(
                                "shop.new", QueueMessage.of("routed"), SendStrategy.FANOUT_ALL));
        leader().resume(QUEUE);
        lab.cutPower(lab.leader());
        assertThat(consume()).containsExactly("failed", "dead", "routed");
        assertThat(deliveries.get(0).attempt()).isEqualTo(2);
        assertThat(leader().deadLetters(QUEUE, 10)).isEmpty();
    }

    @Test
    void eachConsumerGroupKeepsItsOwnProgress() {
        ConsumerSpec billing = ConsumerSpec.of(QUEUE).group("billing").id("one").autoAck(true);
        ConsumerSpec shipping = ConsumerSpec.of(QUEUE).group("shipping").id("two");
        consume(billing);
        consume(shipping);
        send("order");
        send(QueueMessage.of("news").guarantee(Guarantee.BROADCAST));
        lab.pass(100);
        lab.cutPower(lab.leader());
        assertThat(consume(billing)).isEmpty();
        assertThat(consume(shipping)).containsExactlyInAnyOrder("order", "news");
    }

    @Test
    void aDelayOutlastsALeaderWithAnotherClock() {
        String ahead = lab.follower();
        lab.stop(ahead);
        lab.launch(ahead, Duration.ofHours(1));
        lab.awaitHealth();
        send(
                QueueMessage.of("later")
                        .delay(Duration.ofSeconds(20))
                        .timeToLive(Duration.ofMinutes(5)));
        lab.replicas().place(QUEUE, List.of("a", "b", "c"), Optional.of(ahead));
        lab.awaitHealth();
        assertThat(lab.leader()).isEqualTo(ahead);
        assertThat(consume()).isEmpty();
        lab.pass(20_000);
        assertThat(deliveries).hasSize(1);
    }

    @Test
    void aDeletedQueueDoesNotComeBackWithANodeThatWasAway() {
        send("old");
        String away = lab.follower();
        lab.cutPower(away);
        assertThat(leader().delete(QUEUE)).isTrue();
        lab.start(away).awaitHealth();
        assertThat(lab.replicas().groups()).flatMap(ReplicaGroup::queues).isEmpty();
        assertThat(lab.queues(away).create(QueueSpec.named(QUEUE))).isTrue();
        assertThat(consume()).isEmpty();
    }

    @Test
    void queuesCanBeCreatedWhileANodeIsAway() {
        lab.stop("c");
        lab.pass(200);
        assertThat(lab.queues("a").create(QueueSpec.named("orders.b"))).isTrue();
        assertThat(lab.group().queues()).containsExactly(QUEUE, "orders.b");
    }

    @Test
    void fullDisksOfAMajorityRefuseSendsUntilConsumersHaveMadeRoom() {
        String small = lab.leader();
        IntStream.range(0, 10).forEach(i -> send("x".repeat(10_000)));
        List.of(small, lab.follower()).forEach(id -> lab.disks().replicas.get(id).capacity(50_000));
        lab.pass(1_000);
        assertRefused(ErrorCode.STORAGE_FULL, "is full", () -> send("more"));
        assertThat(consume(ConsumerSpec.of(QUEUE).autoAck(true))).hasSize(10);
        lab.pass(3_000);
        send("more");
        lab.pass(45_000);
        assertThat(lab.disks().replicas.values()).allMatch(disk -> disk.liveBytes() < 2_000);
        assertRefused(ErrorCode.PAYLOAD_TOO_LARGE, "segment-size", () -> send("x".repeat(20_000)));
    }

    @Test
    void aLeaderWhoseDiskFailsGivesWayAndReturns() {
        String first = lab.leader();
        lab.disks().replicas.get(first).failing(true);
        send("order");
        assertThat(lab.leader()).isNotEqualTo(first);
        lab.disks().replicas.get(first).failing(false);
        lab.awaitHealth();
        assertThat(consume()).containsExactly("order");
        assertThat(lab.log.errors).anyMatch(line -> line.contains("MPREG-3001"));
        lab.log.errors.clear();
    }

    @Test
    void manyMessagesShareALogEntry() {
        HeapDisk disk = lab.disks().replicas.get(lab.follower());
        long before = disk.flushes();
        IntStream.range(0, 300)
                .mapToObj(i -> leader().sendAsync(QUEUE, QueueMessage.of(i)))
                .toList()
                .forEach(lab::await);
        assertThat(disk.flushes() - before).isLessThan(10);
    }

    @Test
    void groupsThatFillALinkWaitForRoomAndNotForATimeout() {
        List<String> names = IntStream.range(0, 4).mapToObj(i -> "orders." + i).toList();
        for (String name : names) {
            lab.queues("a").create(QueueSpec.named(name));
            lab.replicas().place(name, List.of("a", "b", "c"), Optional.of("a"));
        }
        lab.awaitHealth();
        QueueMessage large = QueueMessage.of("x".repeat(10_000));
        List<CompletionStage<SendReceipt>> sent =
                IntStream.range(0, 200)
                        .mapToObj(
                                i -> lab.queues("a").sendAsync(names.get(i % names.size()), large))
                        .toList();
        lab.pass(500);
        assertThat(sent).allSatisfy(one -> assertThat(one).isCompleted());
    }
}
