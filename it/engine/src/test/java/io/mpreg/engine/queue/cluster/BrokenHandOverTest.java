package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.OwnerSteps.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.Refusal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Hand-overs to nodes that stop or crash. */
class BrokenHandOverTest {
    private final OwnerSteps lab = new OwnerSteps(1);

    @AfterEach
    void stop() {
        lab.close();
    }

    @Test
    void nodesThatStopTogetherLeaveTheirQueuesAlone() {
        lab.create("a", "q");
        lab.send("a", "q", 0, 1);
        List<Delivery<Integer>> open = new ArrayList<>();
        lab.at("a").<Integer>consume(ConsumerSpec.of("q"), Integer.class, open::add);
        lab.pass(100);
        lab.node("b").queues().ownership().announceLeaving();
        lab.node("c").queues().ownership().announceLeaving();
        lab.node("a").queues().ownership().handOver();
        assertThat(lab.holders("q")).containsExactly("a");
        assertThat(lab.await(open.get(0).ack())).isTrue();
    }

    @Test
    void aBatchWhoseReceiverCrashesBeforeItsAnswerIsKeptOnce() {
        lab.create("a", "q");
        lab.send("a", "q", 0, 10);
        crashTheReceiver();
        assertThat(lab.holders("q")).hasSize(1);
        assertThat(lab.waiting("c", "q")).isEqualTo(numbers(0, 10));
    }

    @Test
    void suchABatchIsKeptOnceForEachGroupAndWithItsDeadLetters() {
        lab.create("a", "q");
        ConsumerSpec idle = ConsumerSpec.of("q").group("idle");
        lab.at("a").consume(idle, Integer.class, one -> {}).close();
        lab.at("a")
                .<Integer>consume(
                        idle.group("failing"),
                        Integer.class,
                        one -> one.nack(Refusal.deadLetter("bad")));
        lab.send("a", "q", 0, 10);
        lab.pass(100);

        crashTheReceiver();

        assertThat(lab.consume("c", idle)).isEqualTo(numbers(0, 10));
        assertThat(lab.at("c").deadLetters("q", 99)).hasSize(10);
    }

    private void crashTheReceiver() {
        silenceOnArrival();
        lab.stop("a");
        assertThat(lab.node("b").queues().gauges()).containsKey("q");
        lab.lose("b");
        lab.heal();
        lab.rejoin("b");
        lab.rejoin("a");
        lab.pass(7_000);
    }

    private void silenceOnArrival() {
        if (lab.node("b").queues().gauges().containsKey("q")) {
            lab.network().isolate("b");
        } else {
            lab.network().time().schedule(Duration.ofNanos(200_000), this::silenceOnArrival);
        }
    }

    @Test
    void aMergeKeepsDifferentMessagesWithOneId() {
        try (OwnerSteps apart = OwnerSteps.serving()) {
            apart.isolate("c");
            apart.at("a").send("q", QueueMessage.of(1).messageId(new Ulid(1, 1)));
            apart.at("c").send("q", QueueMessage.of(2).messageId(new Ulid(1, 1)));
            apart.heal();
            assertThat(apart.waiting("b", "q")).containsExactlyInAnyOrder(1, 2);
        }
    }

    @ParameterizedTest
    @CsvSource({"AT_LEAST_ONCE,true", "AT_LEAST_ONCE,false", "BROADCAST,true"})
    void aBrokenMergeDeliversOnce(Guarantee guarantee, boolean homeCrashes) {
        try (OwnerSteps apart = new OwnerSteps(1, "mpreg.cluster.without-majority", "serve")) {
            apart.isolate("c");
            apart.create("a", "q");
            Ulid id = apart.at("c").send("q", QueueMessage.of(0).guarantee(guarantee)).messageId();
            apart.network().heal();
            for (int i = 0; i < 100_000 && apart.waiting("a", "q").isEmpty(); i++) {
                apart.advance(Duration.ofNanos(100_000));
            }
            apart.kill("c");
            if (homeCrashes) {
                apart.lose("a");
                apart.rejoin("a");
            }
            List<List<Object>> got = new ArrayList<>();
            apart.at("b")
                    .<Integer>consume(
                            ConsumerSpec.of("q").autoAck(true),
                            Integer.class,
                            one -> got.add(List.of(one.queue(), one.epoch(), one.messageId())));
            apart.pass(5_000);
            apart.rejoin("c");
            apart.pass(5_000);
            assertThat(got).containsExactly(List.of("q", 0L, id));
            assertThat(apart.disk("a").hasReceipts()).isTrue();
        }
    }
}
