package io.mpreg.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueStats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A consumer at node a receives from a queue of b and from a replicated one, and sends to two such
 * queues in the same commit, while a node loses its power.
 */
class ClusterCommitCrashTest {
    private static final List<String> INPUTS = List.of("in-b", "in-replicated");

    private final JournalCluster lab = new JournalCluster(Long.getLong("mpreg.seed", 1));
    private final List<String> sent = new ArrayList<>();
    private Relay relay;

    @AfterEach
    void stop() {
        lab.close();
    }

    private void start(boolean branches) {
        relay = new Relay(branches, "out-b", "out-replicated");
        lab.create("b", "in-b", 1);
        lab.create("b", "out-b", 1);
        lab.create("c", "in-replicated", 3);
        lab.create("c", "out-replicated", 3);
    }

    private List<Delivery<String>> receive() {
        return INPUTS.stream().flatMap(queue -> lab.receive("a", queue).stream()).toList();
    }

    private QueueStats stats(String queue) {
        return lab.at("a").queues().info(queue).orElseThrow().stats();
    }

    /** Passes two new messages on while a fault comes, and returns whether that was confirmed. */
    private boolean passWith(Runnable fault) {
        for (String queue : INPUTS) {
            String text = queue + sent.size();
            sent.add(text);
            lab.nodes.await(lab.at("a").queues().sendAsync(queue, QueueMessage.of(text)));
        }
        List<Delivery<String>> got = receive();
        assertThat(got).hasSize(2);
        fault.run();
        try {
            relay.pass(lab.at("a").transactions(), got);
            return true;
        } catch (MpregException e) {
            got.forEach(one -> one.nack("failed"));
            return false;
        } finally {
            lab.pass(100);
        }
    }

    /** Restarts a node, lets the consumer do what is left, and counts the outputs. */
    private void recover(String victim, boolean confirmed) {
        lab.kill(victim);
        lab.start(victim);
        lab.await(() -> relay.recover(lab.at("c").transactions()));
        lab.await(
                () ->
                        assertThat(lab.at("a").monitor().metrics())
                                .containsEntry("transactions.open", 0L));
        // The deliveries of a consumer that has crashed return when the others notice that.
        lab.await(
                () -> INPUTS.forEach(queue -> assertThat(stats(queue).unacknowledged()).isZero()));
        List<Delivery<String>> again = receive();
        assertThat(again.size()).isIn(0, confirmed ? 0 : 2);
        relay.pass(lab.at("a").transactions(), again);
        lab.pass(200);
        assertThat(lab.waiting("a", "out-b")).containsExactlyInAnyOrderElementsOf(sent);
        assertThat(lab.waiting("a", "out-replicated")).containsExactlyInAnyOrderElementsOf(sent);
        for (String queue : INPUTS) {
            assertThat(stats(queue).held()).isZero();
        }
        assertThat(lab.at("a").monitor().metrics()).containsEntry("transactions.open", 0L);
    }

    @ParameterizedTest
    @CsvSource({"false, a", "true, a", "false, b", "true, b"})
    void eachOutputComesOnceWhateverOperationOfADiskIsTheLast(boolean branches, String victim) {
        start(branches);
        boolean crashed = true;
        for (int operations = 0; crashed; operations++) {
            int after = operations;
            boolean confirmed = passWith(() -> lab.journal(victim).crashAfter(after));
            crashed = lab.journal(victim).crashed();
            assertThat(crashed || (confirmed && after > 2)).isTrue();
            recover(victim, confirmed);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachOutputComesOnceWheneverTheLeaderIsLost(boolean branches) {
        start(branches);
        for (int millis = 0; millis < 20; millis += 5) {
            String leader =
                    lab.at("a").queues().info("in-replicated").orElseThrow().leader().orElseThrow();
            Duration delay = Duration.ofMillis(millis);
            Runnable cut = () -> lab.nodes.network().isolate(leader);
            recover(leader, passWith(() -> lab.nodes.network().time().schedule(delay, cut)));
        }
    }
}
