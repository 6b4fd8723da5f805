package io.mpreg.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A merge between journals, of which one loses its power at each operation of its disk. */
class MergeCrashTest {
    private static final Map<String, String> KEYS =
            Map.of("mpreg.node.cluster", "lab", "mpreg.cluster.without-majority", "serve");

    @ParameterizedTest
    @ValueSource(strings = {"a", "c"})
    void eachMessageComesOnce(String victim) {
        int operations = 0;
        while (crashesAfter(victim, operations)) {
            operations++;
        }
        assertThat(operations).isGreaterThan(1);
    }

    private static boolean crashesAfter(String victim, int operations) {
        try (CommitSteps lab = new CommitSteps(operations, 32 << 10, KEYS)) {
            lab.isolate("c");
            lab.create("a", "q", 1);
            for (int i = 0; i < 3; i++) {
                lab.await(lab.at("c").queues().sendAsync("q", QueueMessage.of(i)));
            }
            lab.journal(victim).crashAfter(operations);
            lab.heal();
            boolean crashed = lab.journal(victim).crashed();
            lab.crash("c");
            restartHome(lab);
            List<Integer> got = new ArrayList<>();
            lab.at("b")
                    .queues()
                    .<Integer>consume(
                            ConsumerSpec.of("q").autoAck(true),
                            Integer.class,
                            one -> got.add(one.body()));
            lab.pass(2_000);
            restartHome(lab);
            lab.launch("c");
            lab.pass(7_000);
            assertThat(got).as("after %d operations", operations).containsExactly(0, 1, 2);
            return crashed;
        }
    }

    private static void restartHome(CommitSteps lab) {
        lab.crash("a");
        lab.pass(2_000);
        // The worst case for the home is that its unconfirmed writes survive.
        lab.journal("a").disk(lab.journal("a").disk().copy());
        lab.launch("a");
        lab.pass(5_000);
    }
}
