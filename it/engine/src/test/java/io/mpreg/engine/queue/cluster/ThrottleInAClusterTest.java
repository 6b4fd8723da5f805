package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.ThrottleTest.busiestSecond;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The limits of a queue's deliveries over several nodes, and through changes of its owner. */
class ThrottleInAClusterTest {
    private static final ConsumerSpec Q = ConsumerSpec.of("q").prefetch(100);

    private final OwnerSteps lab = new OwnerSteps(1);
    private final List<Long> times = new ArrayList<>();

    @AfterEach
    void stop() {
        lab.close();
    }

    private void consume(QueueClient queues, boolean acks) {
        queues.<Integer>consume(
                Q,
                Integer.class,
                delivery -> {
                    times.add(lab.network().time().nanos());
                    if (acks) {
                        delivery.ack();
                    }
                });
    }

    private void assertSpacedBy(long millis) {
        for (int i = 1; i < times.size(); i++) {
            assertThat(times.get(i) - times.get(i - 1)).isGreaterThan((millis - 20) * 1_000_000);
        }
    }

    @Test
    void consumersOfAllNodesShareTheRateAndThePlaces() {
        lab.create("a", "q");
        lab.at("b").configure(QueueSpec.builder("q").ratePerSecond(10).maxInFlight(25).build());
        lab.send("c", "q", 0, 40);
        OwnerSteps.IDS.forEach(id -> consume(lab.at(id), false));
        lab.pass(4_000);
        assertThat(times).hasSize(25);
        assertSpacedBy(100);
    }

    @Test
    void theRateHoldsThroughAHandOverAndARestart() {
        lab.at("a").create(QueueSpec.builder("q").ratePerSecond(0.2).build());
        lab.send("a", "q", 0, 9);
        consume(lab.at("b"), true);
        consume(lab.at("c"), true);
        lab.pass(200);
        lab.stop("a");
        lab.pass(6_000);
        assertThat(times).hasSize(2);
        lab.rejoin("a");
        String owner = lab.owner("a", "q");
        lab.kill(owner);
        lab.rejoin(owner);
        lab.pass(12_000);
        assertThat(times).hasSizeGreaterThan(2);
        assertSpacedBy(5_000);
    }

    @Test
    void aNewLeaderKeepsTheRate() {
        lab.at("a").create(QueueSpec.builder("q").replicas(3).build());
        lab.at("a").configure(QueueSpec.builder("q").ratePerSecond(0.1).build());
        lab.send("a", "q", 0, 9);
        String leader = lab.owner("a", "q");
        consume(lab.at(leader.equals("a") ? "b" : "a"), true);
        lab.pass(200);
        lab.lose(leader);
        lab.pass(15_000);
        assertThat(times).hasSize(2);
        assertSpacedBy(10_000);
    }

    @Test
    void aListenerThatStallsOnAnotherNodeGetsNoBurstFromItsBuffer() {
        lab.at("a").create(QueueSpec.builder("q").ratePerSecond(10).build());
        lab.send("a", "q", 0, 100);
        List<Runnable> stalled = new ArrayList<>();
        AtomicBoolean stalls = new AtomicBoolean(true);
        Executor threads =
                task -> {
                    if (stalls.get()) {
                        stalled.add(task);
                    } else {
                        task.run();
                    }
                };
        consume(lab.node("b").client("test", Codecs.plain(), threads).queues(), false);
        lab.pass(5_000);
        stalls.set(false);
        stalled.forEach(Runnable::run);
        lab.pass(5_000);
        assertThat(times).hasSizeGreaterThan(15);
        assertThat(busiestSecond(times)).isLessThanOrEqualTo(11);
    }
}
