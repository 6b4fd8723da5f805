package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.queue.QueueFixture.Inbox;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** The messages that a consumer with a selector gets. A body begins with the message's colour. */
class ConsumerSelectorTest {

    private static final ConsumerSpec ALL = ConsumerSpec.of("q");
    private static final ConsumerSpec RED = ALL.selector("colour = 'r'");
    private static final ConsumerSpec BLUE = ALL.selector("colour = 'b'");

    private final WatchedStore store = new WatchedStore();
    private final QueueFixture world = new QueueFixture(QueueTestSettings.cache(0), 1, store.port);

    private Consumer consumer;

    private void create(UnaryOperator<QueueSpec.Builder> settings) {
        world.client.create(settings.apply(QueueSpec.builder("q")).build());
    }

    private void send(UnaryOperator<QueueMessage> options, String... bodies) {
        for (String body : bodies) {
            world.client.send(
                    "q",
                    options.apply(QueueMessage.of(body).header("colour", body.substring(0, 1))));
        }
        world.settle();
    }

    private void send(String... bodies) {
        send(plain -> plain, bodies);
    }

    private Inbox consume(Inbox inbox, ConsumerSpec spec) {
        consumer = inbox.on(world.client, spec);
        world.settle();
        return inbox;
    }

    private Inbox acking(ConsumerSpec spec) {
        return consume(Inbox.acking(), spec);
    }

    private Inbox holding(ConsumerSpec spec) {
        return consume(new Inbox(), spec);
    }

    @Test
    void skippedMessagesKeepTheirPlace() {
        send("b1", "r2", "b3", "r4");
        Inbox red = acking(RED);
        send("b5", "r6");

        assertThat(red.bodies()).containsExactly("r2", "r4", "r6");
        assertThat(acking(ALL).bodies()).containsExactly("b1", "b3", "b5");
    }

    @Test
    void aConsumerThatSkipsAMessageDoesNotKeepItFromAnIdleOne() {
        create(plain -> plain);
        Inbox red = acking(RED);
        Inbox blue = acking(BLUE);
        send("b1", "r2");
        Inbox all = acking(ALL);
        send("g3");

        assertThat(List.of(red.bodies(), blue.bodies(), all.bodies()))
                .containsExactly(List.of("r2"), List.of("b1"), List.of("g3"));
    }

    @Test
    void aSkippedMessageHoldsBackTheLaterOnesOfItsKey() {
        send(message -> message.orderingKey("k"), "b1", "r2");
        Inbox red = acking(RED);
        assertThat(red.all).isEmpty();

        acking(BLUE);
        assertThat(red.bodies()).containsExactly("r2");
    }

    @Test
    void aMessageThatAnotherConsumerReturnsIsFoundBehindTheScan() {
        send("r1", "b2", "r3");
        Inbox other = holding(ALL.prefetch(1));
        consumer.close();
        Inbox red = acking(RED);

        other.last().nack(Refusal.release());
        world.settle();

        assertThat(red.bodies()).containsExactly("r3", "r1");
    }

    @Test
    void delayedRepeatedAndRedrivenMessagesAreFound() {
        create(spec -> spec.maxRetries(1));
        send(message -> message.delay(Duration.ofSeconds(1)), "r1", "b2");
        Inbox red = holding(RED);
        world.passMillis(1_000);
        red.last().nack(Refusal.delay(Duration.ofSeconds(1), "later"));
        world.passMillis(1_000);
        red.last().nack(Refusal.deadLetter("no"));
        world.client.redrive("q", List.of(), Optional.empty());
        world.settle();

        assertThat(red.bodies()).containsExactly("r1", "r1", "r1");
    }

    @Test
    void aLaterMessageOfHigherPriorityPassesTheKnownMatches() {
        create(spec -> spec.type(QueueType.PRIORITY));
        send("r1", "r2");
        Inbox red = holding(RED.prefetch(1));
        send(message -> message.priority(5), "b3", "r4");

        red.acks = true;
        red.last().ack();
        world.settle();

        assertThat(red.bodies()).containsExactly("r1", "r4", "r2");
    }

    @Test
    void aMessageWithoutAGuaranteeGoesToAConsumerThatItMatches() {
        create(plain -> plain);
        Inbox red = holding(RED);
        Inbox blue = holding(BLUE);
        send(message -> message.guarantee(Guarantee.FIRE_AND_FORGET), "b1", "b2", "g3", "r4");

        assertThat(red.bodies()).containsExactly("r4");
        assertThat(blue.bodies()).containsExactly("b1", "b2");
    }

    @Test
    void aBroadcastDoesNotWaitForAConsumerThatSkipsIt() {
        create(plain -> plain);
        Inbox red = acking(RED.id("red"));
        Inbox all = acking(ALL.id("all"));
        send(message -> message.guarantee(Guarantee.BROADCAST), "b1", "r2");

        assertThat(red.bodies()).containsExactly("r2");
        assertThat(all.bodies()).containsExactly("b1", "r2");
        assertThat(world.stats("q").depth()).isZero();
    }

    @Test
    void aBroadcastThatAllSkipWaitsForTheNextConsumer() {
        create(plain -> plain);
        acking(RED.id("red"));
        send(message -> message.guarantee(Guarantee.BROADCAST), "b1");

        assertThat(store.reads).isOne();
        assertThat(acking(BLUE).bodies()).containsExactly("b1");
    }

    @Test
    void skippedMessagesSpendNoPermitOfTheRate() {
        create(spec -> spec.ratePerSecond(1));
        send("b1", "b2", "r3", "b4", "r5");
        Inbox red = acking(RED);
        assertThat(red.bodies()).containsExactly("r3");

        world.passMillis(1_000);
        assertThat(red.bodies()).containsExactly("r3", "r5");
    }

    @Test
    void aGroupThatSkipsItsMessagesLeavesItsPlacesInFlightToTheOthers() {
        create(spec -> spec.maxInFlight(4));
        holding(RED.group("red"));
        Inbox other = holding(ALL.group("other").prefetch(1));
        send("b1", "b2", "b3", "b4", "b5");
        consumer.request(10);
        world.settle();

        assertThat(other.all).hasSize(4);
    }

    @Test
    void messagesThatTheSingleActiveConsumerSkipsWaitForItsSuccessor() {
        create(spec -> spec.singleActive(true));
        Inbox red = acking(RED);
        Consumer active = consumer;
        Inbox blue = acking(BLUE);
        send("b1", "r2");
        assertThat(red.bodies()).containsExactly("r2");
        assertThat(blue.all).isEmpty();

        active.close();
        world.settle();
        assertThat(blue.bodies()).containsExactly("b1");
    }

    @Test
    void aMessageThatTheScanCouldNotReadIsNeitherLostNorDeliveredUnchecked() {
        send("b1", "r2");
        store.failing(2, ErrorCode.STORAGE);

        assertThat(acking(RED).bodies()).containsExactly("r2");
        assertThat(acking(ALL).bodies()).containsExactly("b1");
    }

    @Test
    void aDamagedMessageBecomesADeadLetter() {
        send("r1");
        store.failing(Integer.MAX_VALUE, ErrorCode.STORAGE_CORRUPT);
        assertThat(acking(RED).all).isEmpty();

        store.failing(0, ErrorCode.STORAGE);
        assertThat(world.client.deadLetters("q", 10))
                .extracting(DeadLetter::reason)
                .singleElement()
                .asString()
                .startsWith("not readable");
    }

    @Test
    void aWrongSelectorIsRefusedBeforeItsGroupIsMade() {
        create(plain -> plain);
        Inbox first = acking(ALL);

        assertThatThrownBy(() -> holding(ALL.group("g").selector("colour = ")))
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.BAD_SELECTOR));
        send("r1");
        assertThat(first.all).hasSize(1);
        assertThat(world.stats("q").depth()).isZero();
    }

    @Test
    void aStreamRefusesSelectorsAndEndsThoseOfTheQueueThatItWas() {
        create(plain -> plain);
        holding(RED);
        world.client.configure(QueueSpec.builder("q").retainTime(Duration.ofDays(1)).build());
        world.settle();

        assertThat(consumer.ended().toCompletableFuture()).isCompletedExceptionally();
        assertThatThrownBy(() -> holding(RED))
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.details()).containsEntry("field", "selector"));
    }
}
