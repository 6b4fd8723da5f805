package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.spi.Rollbacks;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.QueueFixture.Inbox;
import io.mpreg.engine.queue.repair.MessageRepair;
import io.mpreg.engine.queue.spi.HoldId;
import io.mpreg.engine.queue.spi.client.FailingMessages;
import io.mpreg.engine.queue.spi.client.HoldOutcome;
import io.mpreg.engine.queue.spi.client.HoldPart;
import io.mpreg.engine.queue.spi.client.MessageState;
import io.mpreg.engine.queue.spi.client.QueueHolds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Long retries, postponements and dead letters at one queue or stream. */
class FailingMessagesTest {

    private StreamSteps node = new StreamSteps();

    private void create(boolean stream, UnaryOperator<QueueSpec.Builder> more) {
        if (stream) {
            node.create(more);
        } else {
            node.client.create(more.apply(QueueSpec.builder("s")).build());
        }
    }

    private void limit(String setting, Object value) {
        node = new StreamSteps(RecordCopy.of(node.settings).with(setting, value).build(), 1);
    }

    /** Starts a consumer that throws for "bad", and returns the bodies that it gets. */
    private List<String> consume(QueueClient client, String group) {
        List<String> got = new ArrayList<>();
        client.<String>consume(
                StreamSteps.group(group).autoAck(true),
                String.class,
                delivery -> {
                    got.add(delivery.body());
                    if (delivery.body().equals("bad")) {
                        throw new IllegalStateException("no VAT number");
                    }
                });
        node.settle();
        return got;
    }

    private void send(String body) {
        node.send(1, any -> QueueMessage.of(body));
    }

    private void pass(int times, Duration each) {
        IntStream.range(0, times).forEach(any -> node.pass(each));
    }

    private List<DeadLetter> dead() {
        return node.client.deadLetters("s", 10_000);
    }

    private ExceptionText exceptionOf(DeadLetter letter) {
        return node.client.deadLetterException("s", letter.messageId()).orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachGroupHasTheRetriesOfItsEdition(boolean stream) {
        create(stream, spec -> spec);
        List<String> older = consume(node.client, "older");
        List<String> newer = consume(node.newestClient(), "newer");
        send("bad");

        pass(24 * 12, Duration.ofMinutes(5));
        assertThat(dead()).extracting(DeadLetter::attempts).containsExactly(4);
        pass(8 * 12, Duration.ofMinutes(5));

        assertThat(older).hasSize(4);
        assertThat(newer).hasSize(20);
        assertThat(dead().get(1).reason())
                .isEqualTo("not processed in 20 deliveries: no VAT number");
    }

    @ParameterizedTest
    @CsvSource({"5,1,6", "3,1,4", ",0,20", ",3600,1"})
    void aSettingBeatsTheEditionAlsoAfterACrash(Integer retries, int backoff, int tries) {
        create(false, spec -> retries == null ? spec : spec.maxRetries(retries));
        node.client.configure(QueueSpec.builder("s").backoff(Duration.ofSeconds(backoff)).build());
        node.crash();
        List<String> got = consume(node.newestClient(), "");
        send("bad");
        pass(30, Duration.ofMinutes(1));
        assertThat(got).hasSize(tries);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOperatorsRejectionEndsOnlyTheFailingCopy(boolean stream) {
        create(stream, spec -> spec);
        consume(node.newestClient(), "failing");
        Inbox slow = node.holding(StreamSteps.group("slow"));
        send("bad");

        var rejected = new MessageRepair(node.queue()).reject(List.of(slow.last().messageId()));
        node.settle();
        assertThat(rejected).isCompleted();
        node.crash();

        assertThat(dead())
                .extracting(DeadLetter::reason)
                .containsExactly("rejected by an operator: no VAT number");
        assertThat(node.acking(StreamSteps.group("slow")).bodies()).containsExactly("bad");
    }

    @Test
    void aQueueWithoutDeadLettersRefusesAnOperatorsRejection() {
        create(false, spec -> spec.deadLetter(false));
        assertThatThrownBy(() -> node.messages().reject("s", List.of()))
                .hasMessageContaining("keeps no dead letters");
    }

    @Test
    void rollbacksPauseAfterTheOrdinaryRetries() {
        create(false, spec -> spec);
        List<Integer> attempts = new ArrayList<>();
        node.newestClient()
                .<String>consume(
                        ConsumerSpec.of("s"),
                        String.class,
                        delivery -> {
                            attempts.add(delivery.attempt());
                            delivery.nack(Rollbacks.refusal("no"));
                        });
        send("bad");
        assertThat(attempts).containsExactly(1, 2, 3, 4);
        node.pass(Duration.ofSeconds(10));
        assertThat(attempts).hasSize(5);
    }

    @Test
    void aRolledBackHoldPausesAfterTheOrdinaryRetries() {
        create(false, spec -> spec);
        Inbox inbox = new Inbox();
        inbox.on(node.newestClient(), "s");
        send("bad");
        QueueHolds holds = node.engine.holds();
        for (int i = 0; i < 4; i++) {
            HoldId id = new HoldId(node.ulids.next(), "n1");
            HoldPart part = holds.locate(List.of(Acknowledgement.of(inbox.last()))).get(0);
            var ended =
                    holds.hold(Caller.local("test"), id, part)
                            .thenCompose(
                                    held ->
                                            holds.settle(
                                                    Caller.local("test"),
                                                    id,
                                                    part,
                                                    HoldOutcome.ROLLBACK));
            node.settle();
            assertThat(ended).isCompleted();
        }
        assertThat(inbox.all).hasSize(4);
        node.pass(Duration.ofSeconds(10));
        assertThat(inbox.last().attempt()).isEqualTo(5);
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void aPostponedMessageKeepsItsKeyAndFreesItsPlace(boolean stream, boolean affinity) {
        create(stream, spec -> spec.maxInFlight(1).maxRetries(0));
        Inbox inbox = node.holding(ConsumerSpec.of("s").prefetch(1).keyAffinity(affinity));
        node.send(3, i -> QueueMessage.of("m" + i).orderingKey(i < 2 ? "slow" : "healthy"));
        assertThatThrownBy(() -> inbox.last().nack(Refusal.postpone(Duration.ofDays(2), "")))
                .hasMessageContaining("1 ms to 1 day");

        inbox.acks = true;
        inbox.last().nack(Refusal.postpone(Duration.ofMinutes(1), "breaker open"));
        node.pass(Duration.ofSeconds(59));
        assertThat(inbox.bodies()).containsExactly("m0", "m2");
        FailingMessages failing = node.engine.failing("s").orElseThrow();
        assertThat(failing.describe("s", true)).contains("is postponed (breaker open)", "[slow]");
        node.tick();

        assertThat(inbox.bodies()).containsExactly("m0", "m2", "m0", "m1");
        assertThat(inbox.all).extracting(Delivery::attempt).containsOnly(1);
    }

    @Test
    void oneFaultLeavesRoomForTheStacksOfOthers() {
        create(false, spec -> spec);
        Inbox inbox = node.holding(ConsumerSpec.of("s").prefetch(600));
        node.send(600);
        for (int i = 0; i < 600; i++) {
            inbox.all
                    .get(i)
                    .nack(
                            Refusal.deadLetter("no"),
                            new ExceptionText("Bad", "at " + Math.max(i, 300)));
        }
        node.settle();

        List<DeadLetter> all = dead();
        assertThat(exceptionOf(all.get(300)).stack()).contains(all.get(0).messageId().toString());
        assertThat(exceptionOf(all.get(301)).stack()).isEqualTo("at 301");
        assertThat(all.stream().map(this::exceptionOf))
                .allMatch(one -> one.type().equals("Bad"))
                .filteredOn(one -> one.stack().startsWith("at "))
                .hasSize(256);
    }

    @Test
    void aDeepStackStillShowsItsRootCause() {
        Throwable outer = new IllegalStateException("secret", new ArithmeticException());
        outer.setStackTrace(
                Stream.generate(() -> new StackTraceElement("a.B", "c", "B.java", 1))
                        .limit(1_000)
                        .toArray(StackTraceElement[]::new));
        assertThat(ExceptionText.of(outer).stack())
                .contains("Caused by: java.lang.ArithmeticException", "aDeepStack")
                .doesNotContain("secret");
    }

    @Test
    void deadLettersStopOnlyTheirOwnGroupOfAStream() {
        limit("maxDeadLetters", 5);
        node.create(spec -> spec.maxRetries(0));
        List<String> trial = consume(node.client, "trial");
        Inbox billing = node.acking(StreamSteps.group("billing"));
        node.send(10, any -> QueueMessage.of("bad"));
        send("good");
        assertThat(billing.bodies()).contains("good");
        assertThat(trial).doesNotContain("good");
    }

    @Test
    void aLimitDropsTheDeadLettersOfTheGroupThatFillsIt() {
        limit("maxDeadLetters", 5);
        limit("dropsDeadLetters", true);
        create(false, spec -> spec.maxRetries(0));
        consume(node.client, "trial");
        Inbox billing = node.holding(StreamSteps.group("billing"));
        send("good");
        billing.last().nack(Refusal.deadLetter("precious"));
        node.send(10, any -> QueueMessage.of("bad"));
        assertThat(dead()).hasSize(5).extracting(DeadLetter::reason).contains("precious");
    }

    @Tag("slow")
    @Test
    void aStreamsHealthyMessagesPassMoreFailingOnesThanItsWindowHolds() {
        node.create();
        List<String> got = consume(node.newestClient(), "");
        node.send(3_600, i -> QueueMessage.of(i % 2 == 0 ? "bad" : "good"));
        pass(10, Duration.ofSeconds(3));
        assertThat(got.stream().filter("good"::equals).count()).isEqualTo(1_800);
        assertThat(dead()).isEmpty();
    }

    @Tag("slow")
    @Test
    void aStreamWhoseMessagesAllFailWaitsWithoutDeadLetters() {
        node.create();
        consume(node.newestClient(), "");
        node.send(2_000, any -> QueueMessage.of("bad"));
        pass(6, Duration.ofSeconds(3));
        assertThat(dead()).isEmpty();
    }

    @Test
    void oneGroupLeavesRoomForTheStacksOfAnother() {
        create(false, spec -> spec);
        Inbox trial = node.holding(StreamSteps.group("trial").prefetch(300));
        Inbox billing = node.holding(StreamSteps.group("billing"));
        node.send(300);
        trial.all.stream()
                .skip(1)
                .forEach(
                        one ->
                                one.nack(
                                        Refusal.deadLetter("no"),
                                        new ExceptionText("Bad", "at " + one.body())));
        billing.all.get(0).nack(Refusal.deadLetter("no"), new ExceptionText("Bad", "precious"));
        node.settle();

        assertThat(exceptionOf(dead().get(299)).stack()).isEqualTo("precious");
    }

    @Test
    void aMoveToAFullQueueOfOrphansLeavesTheMessageWhereItIs() {
        create(false, spec -> spec.maxDepth(1));
        node.queue().join("gone");
        node.queue().run(state -> state.markGroups(any -> false, any -> true));
        node.send(2);
        node.client.sendAsync("other", QueueMessage.of("moved"));
        node.settle();
        node.messages().move("other", MessageState.READY, RedriveSpec.all().to("s"), false).begin();
        node.settle();

        assertThat(node.acking(StreamSteps.group("gone")).bodies()).containsExactly("m0");
        assertThat(node.client.browse("other", 9)).hasSize(1);
    }
}
