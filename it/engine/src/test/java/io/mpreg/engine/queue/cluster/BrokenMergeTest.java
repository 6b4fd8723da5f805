package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.OwnerSteps.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.wire.transaction.DeliveryStamp;
import io.mpreg.wire.transaction.RelayClient;
import io.mpreg.wire.transaction.RowDelivery;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Merges from c to a, which leave their messages on both nodes. */
class BrokenMergeTest {
    private static final ConsumerSpec Q = ConsumerSpec.of("q");
    private static final SubscriptionSpec NAME =
            SubscriptionSpec.of("t").durable("n").persistent(true);
    private static final Publication KEPT = Publication.on("t").guarantee(Guarantee.AT_LEAST_ONCE);

    private final OwnerSteps lab =
            new OwnerSteps(
                    1,
                    "mpreg.cluster.without-majority",
                    "serve",
                    "mpreg.queue.replace-after",
                    "20s",
                    "mpreg.queue.dedupe-window",
                    "1s");

    @AfterEach
    void stop() {
        lab.close();
    }

    private void until(BooleanSupplier reached) {
        for (int i = 0; !reached.getAsBoolean(); i++) {
            assertThat(i).isLessThan(200_000);
            lab.advance(Duration.ofNanos(100_000));
        }
    }

    private void divide(QueueSpec home) {
        lab.isolate("c");
        lab.at("a").create(home);
        lab.send("c", "q", 0, 5);
    }

    private void loseTheGiver() {
        lab.network().heal();
        until(() -> !lab.waiting("a", "q").isEmpty());
        lab.lose("c");
        assertThat(lab.disk("c").size()).isPositive();
    }

    private void restart(String id) {
        lab.lose(id);
        lab.rejoin(id);
        lab.pass(5_000);
    }

    private void bringBack(String id) {
        lab.rejoin(id);
        lab.pass(7_000);
        assertThat(lab.disk(id).size()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void receiptsOutlastTheirMessagesAndTheDedupeWindow(int replicas) {
        lab.start("d");
        divide(QueueSpec.builder("q").replicas(replicas).build());
        loseTheGiver();
        List<Integer> got = lab.consume("b", Q);
        restart("a");
        bringBack("c");
        assertThat(got).isEqualTo(numbers(0, 5));
    }

    @Test
    void receiptsMoveWithTheirQueue() {
        divide(QueueSpec.named("q"));
        loseTheGiver();
        List<Integer> got = lab.consume("b", Q);
        lab.stop("a");
        bringBack("c");
        assertThat(got).isEqualTo(numbers(0, 5));
    }

    @Test
    void aPurgedDeadLetterStaysAway() {
        divide(QueueSpec.named("q"));
        lab.at("c").<Integer>consume(Q, Integer.class, one -> one.nack(Refusal.deadLetter("bad")));
        lab.pass(100);
        lab.network().heal();
        until(() -> !lab.at("a").deadLetters("q", 9).isEmpty());
        lab.lose("c");
        lab.at("a").purgeDeadLetters("q");
        restart("a");
        bringBack("c");
        assertThat(lab.at("a").deadLetters("q", 9)).isEmpty();
    }

    @Test
    void aStreamKnowsABatchThatIsFarFromItsEnd() {
        QueueSpec stream = QueueSpec.builder("q").retainTime(Duration.ofDays(1)).build();
        lab.isolate("c");
        lab.at("a").create(stream);
        lab.at("c").create(stream);
        lab.send("c", "q", 0, 5);
        lab.network().heal();
        until(() -> !lab.waiting("a", "q").isEmpty());
        lab.lose("c");
        lab.send("a", "q", 5, 1_100);
        restart("a");
        bringBack("c");
        assertThat(lab.send("a", "q", 0, 1).get(0).offset()).hasValue(1_100);
    }

    @Test
    void aFullHomeKeepsWhatItHasStoredAndTheRestFollows() {
        divide(QueueSpec.named("q"));
        lab.disk("a").refusesAfter = 2;
        lab.heal();
        List<Integer> got = lab.consume("b", Q);
        assertThat(got).containsExactly(0, 1);
        restart("a");
        lab.disk("a").refusesAfter = Integer.MAX_VALUE;
        lab.pass(7_000);
        assertThat(got).isEqualTo(numbers(0, 5));
    }

    /** The nodes d and e keep the majority, and the queue starts anew while a and c are away. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aThirdHomeTakesTheMessagesOfBothOnce(boolean consumedBefore) {
        lab.start("d", "e").pass(20_000);
        divide(QueueSpec.named("q"));
        loseTheGiver();
        List<Integer> early = consumedBefore ? lab.consume("b", Q) : List.of();
        lab.lose("a");
        lab.pass(30_000);
        List<Integer> got = consumedBefore ? early : lab.consume("b", Q);
        bringBack("a");
        bringBack("c");
        assertThat(got).isEqualTo(numbers(0, 5));
    }

    @Test
    void aDueTimeThatWasSentToTwoHomesRunsOnce() {
        lab.create("c", "q");
        lab.application("b")
                .schedules()
                .put(ScheduleSpec.of("tick").every(Duration.ofSeconds(10)).queue("q"));
        until(() -> lab.disk("c").size() > 0);
        lab.network().isolate("c");
        lab.lose("c");
        lab.pass(30_000);
        List<Object> got = new ArrayList<>();
        String home = lab.owner("b", "q");
        lab.at(home.equals("a") ? "b" : "a")
                .<Object>consume(Q.autoAck(true), Object.class, one -> got.add(one.messageId()));
        lab.pass(1_000);

        restart(home);
        lab.network().heal();
        bringBack("c");
        assertThat(got).hasSizeGreaterThan(2).doesNotHaveDuplicates();
    }

    /** Lets c store a publication, and be lost before it confirms that. */
    private String sendToTwoHomes(Publication publication) {
        int before = lab.disk("c").size();
        var sent = lab.application("b").topics().publishAsync(publication);
        until(() -> lab.disk("c").size() > before);
        lab.network().isolate("c");
        lab.lose("c");
        lab.await(sent);
        until(() -> lab.disk("a").size() + lab.disk("b").size() > 0);
        lab.pass(1_000);
        return lab.disk("a").size() > 0 ? "a" : "b";
    }

    private List<Integer> subscribe(String id) {
        List<Integer> got = new ArrayList<>();
        lab.application(id)
                .topics()
                .<Integer>subscribe(NAME, Integer.class, one -> got.add(one.body()));
        lab.pass(1_000);
        return got;
    }

    private void createName() {
        lab.application("c").topics().subscribe(NAME, Integer.class, one -> {}).close();
        lab.pass(1_000);
    }

    @ParameterizedTest
    @EnumSource(names = {"AT_LEAST_ONCE", "FIRE_AND_FORGET"})
    void aPublicationThatWasSentToTwoHomesOfANameComesOnce(Guarantee guarantee) {
        createName();
        String home = sendToTwoHomes(KEPT.payload(1).guarantee(guarantee));
        List<Integer> got = subscribe(home.equals("a") ? "b" : "a");
        restart(home);
        lab.heal();
        bringBack("c");
        assertThat(got).containsExactly(1);
    }

    @Test
    void suchAPublicationHidesNoOtherWithItsId() {
        Publication sameId = KEPT.messageId(new Ulid(1, 1));
        createName();
        lab.await(lab.application("b").topics().publishAsync(sameId.payload(0)));
        sendToTwoHomes(sameId.payload(1));
        List<Integer> got = subscribe("a");
        lab.heal();
        bringBack("c");
        assertThat(got).containsExactly(1, 0);
    }

    private boolean relay(String node, DeferredOperation row, DeliveryStamp stamp) {
        RelayClient client = (RelayClient) lab.client(node).transactions();
        RowDelivery delivery = new RowDelivery(stamp, List.of(row), Map.of(), false);
        return lab.blocking(() -> client.relay(delivery)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"b, 0", "a, 2000"})
    void anOutboxRowThatWasRelayedToTwoHomesOfANameComesOnce(String repeater, int pause) {
        createName();
        DeferredOperation row =
                new DeferredOperations(Codecs.plain(), Clock.systemUTC()).publish(KEPT.payload(1));
        lab.network().cutOneWay("c", "b");
        assertThat(relay("b", row, new DeliveryStamp(17, 1, 0, 0, 0))).isFalse();
        assertThat(lab.disk("c").size()).isOne();
        lab.network().isolate("c");
        lab.kill("c");
        until(() -> lab.node("b").cluster().orElseThrow().member("c").isEmpty());
        // Without a pause the name has no new home yet, so the repeat is parked.
        lab.pass(pause);

        assertThat(relay(repeater, row, new DeliveryStamp(17, 2, 1, 1, 1))).isTrue();
        lab.pass(2_000);
        List<Integer> got = subscribe("a");
        lab.heal();
        bringBack("c");

        assertThat(got).containsExactly(1);
    }

    @Test
    void aFormerHomeTakesBackTheMessagesThatItHasGivenAway() {
        divide(QueueSpec.named("q"));
        lab.heal();
        lab.send("a", "q", 5, 2_100);
        lab.lose("a");
        lab.pass(30_000);
        String second = lab.owner("b", "q");
        lab.launch("a");
        until(() -> lab.disk("a").size() < 100);
        lab.kill(second);
        restart("a");
        lab.node(second.equals("b") ? "c" : "b").queues().ownership().announceLeaving();
        lab.pass(30_000);
        assertThat(lab.owner("a", "q")).isEqualTo("a");
        bringBack(second);
        List<Integer> got = lab.consume("a", Q);
        lab.pass(5_000);
        assertThat(got.stream().sorted().toList()).isEqualTo(numbers(0, 2_100));
    }
}
