package io.mpreg.engine.transaction;

import static io.mpreg.engine.transaction.Relay.xid;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.EarlyOperations;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.session.spi.SessionClient;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node a restarts or is forgotten while it has parked a commit for a full, replicated queue. */
@Tag("slow")
class InheritedCommitsTest {
    /** After each restart one batch of 256 enters the full queue, so some of these stay parked. */
    private static final List<String> TEXTS =
            IntStream.range(0, 600).mapToObj(Integer::toString).toList();

    private final DeferredOperations deferred =
            new DeferredOperations(Codecs.plain(), Clock.systemUTC());
    private final CommitSteps lab = new CommitSteps(Long.getLong("mpreg.seed", 1), 1 << 20);
    private final List<DeferredOperation> sends = new ArrayList<>();
    private final List<String> got = new ArrayList<>();

    @BeforeEach
    void createTheQueue() {
        lab.at("b").queues().create(QueueSpec.builder("out").replicas(3).maxDepth(50).build());
        TEXTS.forEach(text -> sends.add(deferred.send("out", QueueMessage.of(text))));
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    private TransactionClient transactions() {
        return lab.at("a").transactions();
    }

    private void execute() {
        transactions().execute(deferred.nextId(), new TransactionWork(sends, List.of()));
    }

    private void restart() {
        lab.crash("a");
        lab.launch("a");
        lab.pass(12_000);
    }

    /* The queue keeps two of its three replicas, and the registry two of its five voters. */
    private void commitWithoutACopyAndRestart(Runnable commit) {
        lab.start("d", "e").pass(20_000);
        List.of("c", "d", "e").forEach(lab::crash);
        lab.pass(8_000);
        commit.run();
        lab.crash("a");
        lab.start("a", "c", "d", "e").pass(10_000);
    }

    private void forget() {
        lab.pass(8_000);
        ((SessionClient) lab.at("b")).clusterAdministration().forget("a");
        lab.pass(5_000);
    }

    private void consume() {
        lab.at("b")
                .queues()
                .<String>consume(
                        ConsumerSpec.of("out").autoAck(true),
                        String.class,
                        one -> got.add(one.body()));
    }

    private void loseTheNode() {
        lab.crash("a");
        forget();
        consume();
    }

    private void assertMetric(String node, String name, long value) {
        lab.eventually(
                () ->
                        assertThat(lab.at(node).monitor().metrics().get(name))
                                .as(name)
                                .isEqualTo(value));
    }

    private void assertAllArrivedOnce() {
        for (String node : lab.running()) {
            assertMetric(node, "queue.cluster.parked", 0);
            assertMetric(node, "transactions.deposits", 0);
            assertMetric(node, "transactions.open", 0);
        }
        lab.pass(2_000);
        assertThat(got.size()).isEqualTo(TEXTS.size());
        assertThat(got).isEqualTo(TEXTS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCommitWithoutACopyGetsOneAfterARestart(boolean atomic) {
        var id = deferred.nextId();
        commitWithoutACopyAndRestart(
                atomic
                        ? this::execute
                        : () -> {
                            transactions().prepare(id, sends);
                            transactions().commit(id);
                        });

        loseTheNode();
        assertAllArrivedOnce();

        lab.start("a");
        assertAllArrivedOnce();
    }

    @Test
    void aBranchKeepsACopyWithTheTimesOfItsMessages() {
        sends.add(
                deferred.send(
                        "out", QueueMessage.of("expired").timeToLive(Duration.ofSeconds(18))));
        sends.add(
                deferred.send(
                        "out",
                        QueueMessage.of("delayed")
                                .delay(Duration.ofSeconds(45))
                                .timeToLive(Duration.ofSeconds(60))));
        transactions().branches().prepare(xid(1), new TransactionWork(sends, List.of()));
        transactions().branches().commit(xid(1));
        restart();

        loseTheNode();

        assertAllArrivedOnce();
        lab.pass(20_000);
        assertThat(got).endsWith("599", "delayed");
    }

    @Test
    void aCommitToSeveralQueuesKeepsACopyOfWhatHasNotArrived() {
        lab.create("b", "single", 1);
        sends.add(deferred.send("single", QueueMessage.of("arrived")));
        execute();
        lab.at("b").queues().purge("single");
        restart();

        loseTheNode();

        assertAllArrivedOnce();
        assertThat(lab.waiting("b", "single")).isEmpty();
    }

    @Test
    void workFromBeforeTheJoinKeepsItsCopyAndGetsNoSecondOne() {
        lab.pass(200);
        lab.close();
        lab.launch("a");
        sends.replaceAll(send -> EarlyOperations.mark(send, Optional.empty()));
        execute();
        lab.start("b", "c");
        assertMetric("b", "transactions.deposits", 1);
        lab.pass(1_000);

        restart();

        assertMetric("b", "transactions.deposits", 1);
        loseTheNode();
        assertAllArrivedOnce();
    }

    @Test
    void theRowsOfAnOutboxGetNoCopyBecauseTheyStayInTheirTable() {
        lab.start("d", "e").pass(20_000);
        transactions().deliver(sends.subList(0, 60));
        // The queue loses its majority, and the registry keeps it.
        List.of("b", "c").forEach(lab::crash);

        restart();

        assertThat(transactions().isJoining()).isFalse();
        assertMetric("a", "queue.cluster.parked", 10);
        assertMetric("d", "transactions.deposits", 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aForgottenNodeThatReturnsDoublesNothing(boolean restarts) {
        execute();
        lab.pass(1_000);
        assertThat(lab.waiting("b", "out")).hasSize(50);
        lab.isolate("a");
        forget();
        consume();

        if (restarts) {
            restart();
        } else {
            lab.heal();
        }

        assertAllArrivedOnce();
    }
}
