package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.queue.cluster.OwnerSteps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A stream in which every other message is for a partner that is down. */
@Tag("slow")
class OneBadPartnerTest extends BackupFixture {

    private static final int COUNT = 18_000;

    private final List<Integer> done = new ArrayList<>();
    private boolean down = true;

    private void create(int replicas) {
        queues("a")
                .create(
                        QueueSpec.builder("q")
                                .retainTime(Duration.ofDays(7))
                                .replicas(replicas)
                                .build());
    }

    private Consumer consume() {
        return queues(at)
                .<Integer>consume(
                        ConsumerSpec.of("q").prefetch(500).keyAffinity(!down),
                        Integer.class,
                        one -> {
                            if (down && one.body() % 2 == 0) {
                                one.nack(Refusal.postpone(Duration.ofHours(1), "breaker open"));
                            } else {
                                done.add(one.body());
                                one.ack();
                            }
                        });
    }

    private void sendAll(int from, int to, boolean keyed) {
        QueueClient client = queues(at);
        for (int i = from; i < to; i++) {
            QueueMessage message = QueueMessage.of(i);
            var sent =
                    client.sendAsync(
                            "q", keyed && i % 2 == 0 ? message.orderingKey("bad") : message);
            if (i % 500 == 0) {
                nodes.await(sent);
            }
        }
        pass(5_000);
    }

    private void assertDoneOnlyEveryOther(int from, int to) {
        int count = (to - from + 1) / 2;
        for (int second = 0; second < 300 && done.size() < count; second++) {
            pass(1_000);
        }
        pass(1_000);
        assertThat(done.size()).isEqualTo(count);
        assertThat(done)
                .isEqualTo(IntStream.iterate(from, i -> i < to, i -> i + 2).boxed().toList());
        done.clear();
    }

    private void assertAllOfThePartnerArrive(int count) {
        down = false;
        consume();
        assertDoneOnlyEveryOther(0, count);
    }

    @ParameterizedTest
    @CsvSource({"1,true", "3,false"})
    void theOthersPassAlsoAfterAMoveOrAFailover(int replicas, boolean keyed) {
        nodes = new OwnerSteps(1);
        create(replicas);
        pass(1_000);
        String owner =
                nodes.running().stream()
                        .filter(id -> nodes.node(id).queues().gauges().containsKey("q"))
                        .findAny()
                        .orElseThrow();
        at = owner.equals("b") ? "c" : "b";
        Consumer first = consume();
        sendAll(0, COUNT, keyed);
        assertDoneOnlyEveryOther(1, COUNT);

        if (replicas == 1) {
            nodes.leave(owner);
        } else {
            nodes.kill(owner);
        }
        pass(10_000);
        sendAll(COUNT, COUNT + 10, keyed);
        assertDoneOnlyEveryOther(COUNT + 1, COUNT + 10);

        // A group without consumers gives up its window, which ends the postponements.
        first.close();
        pass(5_000);
        assertAllOfThePartnerArrive(COUNT + 10);
    }

    @Test
    void itsMessagesOutliveARestore() {
        begin("a");
        create(1);
        consume();
        sendAll(0, COUNT, true);
        assertDoneOnlyEveryOther(1, COUNT);

        send(200, "GET /backup");
        wipe("x");
        restore("{}");
        assertAllOfThePartnerArrive(COUNT);
    }
}
