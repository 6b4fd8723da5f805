package io.mpreg.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionWork;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A consumer at node a receives from a queue of b and from a replicated one, and sends to two such
 * queues in the same commit, while a node loses its power.
 */
@Tag("slow")
class ClusterCommitCrashTest {
    private static final List<String> INPUTS = List.of("in-b", "in-replicated");

    private final CommitSteps lab = new CommitSteps(Long.getLong("mpreg.seed", 2));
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
            lab.await(lab.at("a").queues().sendAsync(queue, QueueMessage.of(text)));
        }
        List<Delivery<String>> got = receive();
        assertThat(got).hasSize(2);
        fault.run();
        try {
            relay.pass(lab.at("a").transactions(), got);
            return true;
        } catch (MpregException e) {
            got.forEach(one -> one.nack(Refusal.release()));
            return false;
        } finally {
            lab.pass(100);
        }
    }

    /** Restarts a node, lets the consumer do what is left, and counts the outputs. */
    private void recover(String victim, boolean confirmed) {
        lab.crash(victim);
        lab.launch(victim);
        lab.eventually(() -> relay.recover(lab.at("c").transactions()));
        lab.eventually(
                () ->
                        assertThat(lab.at("a").monitor().metrics())
                                .containsEntry("transactions.open", 0L)
                                .containsEntry("transactions.deposits", 0L));
        // The deliveries of a consumer that has crashed return when the others notice that.
        lab.eventually(() -> INPUTS.forEach(queue -> assertThat(stats(queue).inFlight()).isZero()));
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

    @Test
    void anOutputThatIsSentExactlyOnceDoesNotComeAgainAfterItsAcknowledgement() {
        lab.create("b", "out", 1);
        DeferredOperations deferred = new DeferredOperations(Codecs.plain(), Clock.systemUTC());
        QueueMessage once = QueueMessage.of("once").guarantee(Guarantee.EXACTLY_ONCE);
        TransactionWork work = new TransactionWork(List.of(deferred.send("out", once)), List.of());
        List<String> got = new ArrayList<>();
        lab.at("b")
                .queues()
                .<String>consume(
                        ConsumerSpec.of("out").autoAck(true),
                        String.class,
                        one -> {
                            got.add(one.body());
                            // Node a will not learn for good that its parked message has arrived.
                            lab.journal("a").crashAfter(0);
                        });
        lab.at("a").transactions().execute(deferred.nextId(), work);
        lab.pass(100);
        assertThat(got).hasSize(1);
        for (String node : List.of("b", "a")) {
            lab.crash(node);
            lab.launch(node);
        }
        lab.pass(10_000);
        assertThat(lab.waiting("c", "out")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachOutputComesOnceWheneverTheLeaderIsLost(boolean branches) {
        start(branches);
        for (int millis = 0; millis < 20; millis += 5) {
            String leader =
                    lab.at("a").queues().info("in-replicated").orElseThrow().leader().orElseThrow();
            Duration delay = Duration.ofMillis(millis);
            Runnable cut = () -> lab.network().isolate(leader);
            recover(leader, passWith(() -> lab.network().time().schedule(delay, cut)));
        }
    }
}
