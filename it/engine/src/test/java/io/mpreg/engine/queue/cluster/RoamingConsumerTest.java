package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static io.mpreg.engine.queue.cluster.OwnerSteps.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.queue.FrontEnd;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Consumers on node b of a queue on node a. */
class RoamingConsumerTest {
    private static final ConsumerSpec SPEC = ConsumerSpec.of("q");
    private final OwnerSteps lab =
            new OwnerSteps(
                    1,
                    "mpreg.queue.ack-timeout",
                    "1s",
                    "mpreg.queue.backoff",
                    "0",
                    "mpreg.queue.unreadable-wait",
                    "0");
    private final List<Delivery<Integer>> held = new ArrayList<>();

    @BeforeEach
    void create() {
        lab.create("a", "q");
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    private Consumer hold(ConsumerSpec spec) {
        Consumer consumer = lab.at("b").<Integer>consume(spec, Integer.class, held::add);
        lab.pass(20);
        return consumer;
    }

    private QueueStats stats() {
        return lab.at("a").info("q").orElseThrow().stats();
    }

    @Test
    void creditAndSettlementsWorkAsAtTheOwner() {
        lab.send("c", "q", 0, 4);
        Consumer consumer = hold(SPEC.prefetch(2));
        assertThat(held).hasSize(2);
        consumer.request(2);
        lab.pass(20);
        assertThat(lab.await(FrontEnd.ackAll(List.of(held.get(0), held.get(0)))).stream())
                .containsExactly(0);
        fails(
                ErrorCode.BAD_REQUEST,
                () ->
                        held.get(1)
                                .nack(new Refusal(Refusal.Action.RELEASE, Duration.ofDays(2), "")));
        assertThat(lab.await(held.get(1).nack(Refusal.delay(Duration.ofDays(1), "later"))))
                .isTrue();
        assertThat(lab.await(held.get(2).extend(Duration.ofDays(1)))).isTrue();
        lab.pass(1_200);
        assertThat(held)
                .extracting(one -> one.body() + "/" + one.attempt())
                .containsExactly("0/1", "1/1", "2/1", "3/1", "3/2");
        assertThat(held).extracting(Delivery::id).doesNotHaveDuplicates();
        assertThat(lab.await(held.get(3).keepAlive(Duration.ofDays(1)))).isFalse();
        consumer.close();
        assertThat(lab.await(held.get(2).ack())).isTrue();
        FrontEnd.lost(consumer);
        lab.pass(20);
        assertThat(lab.waiting("a", "q")).containsExactly(3, 1);
    }

    @Test
    void aBatchMayMixDeliveriesOfThisNodeAndOfAnother() {
        lab.create("b", "near");
        lab.send("b", "near", 0, 2);
        hold(ConsumerSpec.of("near"));
        lab.send("c", "q", 2, 3);
        hold(SPEC);
        assertThat(held).extracting(Delivery::queue).containsExactly("near", "near", "q");
        assertThat(lab.await(held.get(1).ack())).isTrue();
        assertThat(lab.await(FrontEnd.ackAll(held)).stream()).containsExactly(0, 2);
        assertThat(stats().acknowledged()).isEqualTo(1);
        assertThat(lab.at("b").info("near").orElseThrow().stats().acknowledged()).isEqualTo(2);
    }

    @Test
    void aDeliveryThatWaitsForItsListenerNeitherTimesOutNorOutlivesTheConsumer() {
        lab.send("a", "q", 0, 3);
        Consumer busy =
                lab.node("b")
                        .client("busy", Codecs.plain(), task -> {})
                        .queues()
                        .consume("q", Integer.class, held::add);
        lab.pass(5_000);
        assertThat(stats().inFlight()).isEqualTo(3);
        busy.close();
        assertThat(stats().failed()).isZero();
        assertThat(lab.waiting("a", "q")).containsExactly(0, 1, 2);
    }

    @Test
    void failuresOfTheListenerAndOfTheConversionEndAsDeadLetters() {
        lab.at("b")
                .consume(
                        "q",
                        Integer.class,
                        delivery -> {
                            throw new IllegalStateException("no ink");
                        });
        lab.at("a").send("q", "text");
        lab.at("a").send("q", 1);
        lab.pass(100);
        List<DeadLetter> dead = lab.at("c").deadLetters("q", 9);
        assertThat(dead).extracting(DeadLetter::attempts).containsExactly(1, 4);
        assertThat(dead.get(0).reason()).startsWith("not readable: MPREG-2002");
        assertThat(dead.get(1).lastError()).isEqualTo("no ink");
    }

    @Test
    void anExclusiveConsumerExcludesThoseOfAllNodes() {
        Consumer first = hold(SPEC.id("k").exclusive(true));
        fails(ErrorCode.CONFLICT, () -> lab.consume("c", SPEC));
        Consumer second = hold(SPEC.id("k"));
        assertThat(first.ended()).isCompleted();
        Consumer other = lab.at("c").consume("q", Integer.class, Delivery::ack);
        fails(ErrorCode.CONFLICT, () -> hold(SPEC.id("k").exclusive(true)));
        other.close();
        lab.at("c")
                .send(
                        "q",
                        QueueMessage.of(1)
                                .guarantee(Guarantee.FIRE_AND_FORGET)
                                .topic("t")
                                .header("h", "v"));
        lab.pass(20);
        assertThat(held)
                .singleElement()
                .matches(
                        one ->
                                one.topic().equals(Optional.of("t"))
                                        && one.headers().get("h").equals(Optional.of("v")));
        lab.at("c").delete("q");
        fails(ErrorCode.NOT_FOUND, () -> lab.await(second.ended()));
        fails(ErrorCode.NOT_FOUND, () -> hold(SPEC));
    }

    @Test
    void theDeliveriesOfALostNodeGoToOthers() {
        lab.at("a").configure(QueueSpec.builder("q").ackTimeout(Duration.ofDays(1)).build());
        lab.send("a", "q", 0, 5);
        hold(SPEC);
        lab.lose("b");
        assertThat(lab.consume("c", SPEC)).isEqualTo(numbers(0, 5));
    }

    @Test
    void consumersWaitForTheOwnersReturn() {
        lab.send("a", "q", 0, 1);
        hold(SPEC);
        lab.lose("a");
        assertThat(lab.await(held.get(0).ack())).isFalse();
        List<Integer> late = lab.consume("c", SPEC.group("late"));
        fails(ErrorCode.UNAVAILABLE, () -> hold(SPEC.exclusive(true)));
        lab.rejoin("a");
        lab.send("a", "q", 1, 2);
        lab.pass(20);
        assertThat(held).extracting(Delivery::body).containsExactly(0, 0, 1);
        assertThat(late).containsExactly(1);
    }

    @Test
    void largeMessagesAreLimitedByBytes() {
        Payload large = new Payload("x/y", new byte[1 << 20]);
        numbers(0, 40).forEach(n -> lab.at("a").send("q", large));
        List<Delivery<Payload>> got = new ArrayList<>();
        lab.at("b").consume("q", Payload.class, got::add);
        lab.pass(500);
        int window = got.size();
        assertThat(window).isBetween(1, 32);
        got.get(0).ack();
        lab.pass(100);
        assertThat(got).hasSize(window + 1);
    }
}
