package io.mpreg.engine.transaction;

import static io.mpreg.engine.transaction.Relay.xid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.api.transaction.Branch;
import io.mpreg.api.transaction.BranchClient;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.session.spi.SessionClient;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Node a passes messages from one queue to two others, and is lost or stops in the middle. */
class LostCoordinatorTest {
    private static final List<String> OUTPUTS = List.of("out-1", "out-2");

    private enum Fate {
        RETURNS,
        RETURNS_EMPTY,
        IS_FORGOTTEN
    }

    private CommitSteps lab = new CommitSteps(Long.getLong("mpreg.seed", 1));
    private final Relay xa = new Relay(true, "out-1", "out-2");

    @AfterEach
    void stop() {
        lab.close();
    }

    private List<Delivery<String>> receive(int replicas) {
        Stream.of("in", "out-1", "out-2").forEach(queue -> lab.create("b", queue, replicas));
        lab.await(lab.at("b").queues().sendAsync("in", QueueMessage.of("order")));
        return lab.receive("a", "in");
    }

    private BranchClient branches(String node) {
        return lab.at(node).transactions().branches();
    }

    private void meet(Fate fate) {
        if (fate == Fate.IS_FORGOTTEN) {
            ((SessionClient) lab.at("b")).clusterAdministration().forget("a");
        } else {
            if (fate == Fate.RETURNS_EMPTY) {
                lab.wipe("a");
            }
            lab.launch("a");
        }
        lab.pass(6_000);
    }

    private void assertNothingIsOpen() {
        lab.eventually(
                () ->
                        lab.running()
                                .forEach(
                                        node ->
                                                assertThat(lab.at(node).monitor().metrics())
                                                        .containsEntry("transactions.open", 0L)
                                                        .containsEntry(
                                                                "transactions.deposits", 0L)));
    }

    private void assertPassedOnce() {
        lab.pass(1_000);
        OUTPUTS.forEach(queue -> assertThat(lab.waiting("c", queue)).containsExactly("order"));
        QueueStats in = lab.at("c").queues().info("in").orElseThrow().stats();
        assertThat(in.held() + in.depth() + in.inFlight()).isZero();
    }

    private static Stream<Arguments> moments() {
        return IntStream.iterate(
                        0,
                        millis -> millis < 60,
                        millis -> millis + Integer.getInteger("mpreg.step", 6))
                .boxed()
                .flatMap(
                        millis ->
                                Stream.of(Fate.values())
                                        .flatMap(
                                                fate ->
                                                        Stream.of(true, false)
                                                                .map(
                                                                        branch ->
                                                                                Arguments.of(
                                                                                        millis,
                                                                                        fate,
                                                                                        branch))));
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("moments")
    void nothingIsLostOrDoubled(int millis, Fate fate, boolean branch) {
        Relay relay = new Relay(branch, "out-1", "out-2");
        List<Delivery<String>> got = receive(3);
        lab.network()
                .time()
                .schedule(
                        Duration.ofMillis(millis),
                        () -> {
                            lab.network().isolate("a");
                            lab.journal("a").crashAfter(0);
                        });
        Throwable failure =
                catchThrowableOfType(
                        MpregException.class, () -> relay.pass(lab.at("a").transactions(), got));
        lab.pass(100);
        lab.crash("a");
        lab.pass(8_000);
        meet(fate);

        lab.eventually(() -> relay.recover(lab.at("c").transactions()));
        assertNothingIsOpen();
        List<Delivery<String>> again = lab.receive("c", "in");
        assertThat(failure != null || again.isEmpty()).as("a confirmed commit stands").isTrue();
        relay.pass(lab.at("c").transactions(), again);
        assertPassedOnce();
    }

    @ParameterizedTest
    @CsvSource({"3,RETURNS", "3,IS_FORGOTTEN", "1,RETURNS", "1,IS_FORGOTTEN"})
    void anotherNodeCommitsAfterACrashWithReplicasOrAStopWithout(int replicas, Fate fate) {
        branches("a").prepare(xid(1), xa.work(receive(replicas)));
        if (replicas == 1) {
            lab.node("a").prepareToLeave();
        }
        lab.crash("a");
        lab.pass(8_000);

        assertThat(branches("c").commit(xid(1))).isEqualTo(BranchState.COMMITTED);
        assertPassedOnce();
        assertThat(branches("b").rollback(xid(1))).isEqualTo(BranchState.COMMITTED);
        meet(fate);
        assertNothingIsOpen();
        assertPassedOnce();
    }

    @Test
    void aNodeThatCommitsAloneAfterTheOthersSendsNothing() {
        branches("a").prepare(xid(1), xa.work(receive(3)));
        lab.isolate("a");
        lab.eventually(() -> branches("c").commit(xid(1)));

        assertThat(branches("a").commit(xid(1))).isEqualTo(BranchState.COMMITTED);
        lab.heal();
        assertNothingIsOpen();
        assertPassedOnce();
    }

    @Test
    void theBranchOfAForgottenNodeIsListedAtOnceButForNoOtherServer() {
        branches("a").prepare(xid(1), xa.work(receive(3)));
        lab.crash("a");
        lab.pass(8_000);
        ((SessionClient) lab.at("b")).clusterAdministration().forget("a");

        for (int seconds = 0; seconds < 4; seconds++) {
            assertThat(branches("c").recover()).extracting(Branch::xid).containsExactly(xid(1));
            assertThat(List.of("b", "c")).allMatch(node -> branches(node).recoverLocal().isEmpty());
            lab.pass(1_000);
        }
        assertThat(branches("c").rollback(xid(1))).isEqualTo(BranchState.ROLLED_BACK);
        assertNothingIsOpen();
        assertThat(lab.waiting("c", "in")).containsExactly("order");
    }

    @Test
    void aLargeBranchIsDepositedInParts() {
        lab.close();
        lab = new CommitSteps(1, 4 << 20);
        lab.create("b", "out", 3);
        DeferredOperations deferred = new DeferredOperations(Codecs.plain(), Clock.systemUTC());
        List<String> texts = IntStream.range(0, 600).mapToObj(n -> n + "x".repeat(1_000)).toList();
        branches("a")
                .prepare(
                        xid(1),
                        new TransactionWork(
                                texts.stream()
                                        .<DeferredOperation>map(
                                                text -> deferred.send("out", QueueMessage.of(text)))
                                        .toList(),
                                List.of()));
        lab.crash("a");
        lab.pass(8_000);

        branches("c").commit(xid(1));
        assertThat(lab.waiting("b", "out")).isEqualTo(texts);
    }

    @Test
    void aDrainDoesNotWaitForTheTransactionManager() {
        branches("a").prepare(xid(1), xa.work(receive(1)));
        lab.node("a").departure().drain();
        assertThat(lab.node("a").departure().remains().transactions()).isOne();
        lab.pass(15_000);
        assertThat(lab.node("a").departure().remains().transactions()).isZero();
    }

    @ParameterizedTest
    @EnumSource(Fate.class)
    void aCommitThatIsParkedForAFullQueueArrivesOnce(Fate fate) {
        lab.at("b").queues().create(QueueSpec.builder("out").replicas(3).maxDepth(1).build());
        DeferredOperations deferred = new DeferredOperations(Codecs.plain(), Clock.systemUTC());
        Ulid id = deferred.nextId();
        lab.at("a")
                .transactions()
                .prepare(
                        id,
                        Stream.of("1", "2", "3")
                                .map(text -> deferred.send("out", QueueMessage.of(text)))
                                .toList());
        lab.at("a").transactions().commit(id);
        lab.pass(5_000);
        assertThat(lab.waiting("b", "out")).containsExactly("1");
        lab.crash("a");
        lab.pass(8_000);
        meet(fate);

        List<String> got = new ArrayList<>();
        lab.at("c")
                .queues()
                .<String>consume(
                        ConsumerSpec.of("out").autoAck(true),
                        String.class,
                        one -> got.add(one.body()));
        lab.pass(5_000);
        assertThat(got).containsExactly("1", "2", "3");
        assertNothingIsOpen();
    }

    @Test
    void aNodeThatReturnsEmptyNeverDeniesItsBranch() {
        branches("a").prepare(xid(1), xa.work(receive(3)));
        lab.crash("a");
        lab.pass(8_000);
        lab.wipe("a");
        lab.launch("a");

        AtomicReference<List<Branch>> first = new AtomicReference<>();
        lab.eventually(() -> first.set(branches("a").recoverLocal()));
        assertThat(first.get()).extracting(Branch::xid).containsExactly(xid(1));
        assertThat(branches("a").commit(xid(1))).isEqualTo(BranchState.COMMITTED);
        assertPassedOnce();
    }
}
