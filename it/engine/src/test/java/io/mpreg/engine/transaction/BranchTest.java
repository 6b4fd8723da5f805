package io.mpreg.engine.transaction;

import static io.mpreg.engine.transaction.CrashableNode.assertFails;
import static io.mpreg.engine.transaction.Relay.xid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.api.transaction.Branch;
import io.mpreg.api.transaction.BranchClient;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.wire.transaction.BranchForms.Part;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Branches and atomic commits on one node. */
class BranchTest {
    private final CrashableNode node = new CrashableNode();
    private final Relay relay = new Relay(true, "out");

    private BranchClient branches() {
        return node.transactions.branches();
    }

    private List<Delivery<String>> received(String... texts) {
        List.of(texts).forEach(text -> node.client.queues().send("in", text));
        return node.receive("in");
    }

    private TransactionWork sending(String text) {
        return new TransactionWork(List.of(node.send("out", text)), List.of());
    }

    private static void assertRolledBack(ErrorCode code, Runnable action) {
        MpregException e = catchThrowableOfType(MpregException.class, action::run);
        assertThat(e.code()).as(e.getMessage()).isEqualTo(code);
        assertThat(TransactionClient.isRolledBack(e)).isTrue();
    }

    @Test
    void aBranchWaitsForItsManagerAndIsNeverUndecided() {
        List<Delivery<String>> got = received("order");
        branches().prepare(xid(1), relay.work(got));
        node.node.left("shop");
        node.advance(310);
        assertThat(got).hasSize(1);
        assertThat(node.transactions.undecided(10)).isEmpty();
        node.restart();
        node.advance(2);
        assertThat(node.transactions.undecided(10)).isEmpty();
        assertThat(node.metric("transactions.undecided")).isZero();
        assertThat(node.metric("transactions.branches")).isOne();
        Branch branch = branches().recover().get(0);
        assertThat(branch)
                .extracting(Branch::xid, Branch::state, Branch::node, Branch::targets)
                .containsExactly(xid(1), BranchState.PREPARED, "n", List.of("in", "out"));
        assertThat(node.waiting("in")).isEmpty();
        assertThat(node.waiting("out")).isEmpty();
        assertFails(ErrorCode.CONFLICT, () -> branches().forget(xid(1)));

        assertThat(branches().commit(xid(1))).isEqualTo(BranchState.COMMITTED);
        node.settle();
        assertThat(branches().commit(xid(1))).isEqualTo(BranchState.COMMITTED);
        assertThat(branches().rollback(xid(1))).isEqualTo(BranchState.COMMITTED);
        assertThat(node.waiting("out")).containsExactly("order");
        node.restart();
        node.advance(2);
        assertThat(node.disk.status().liveRecords()).isEqualTo(3);
    }

    @Test
    void aRollbackBringsTheMessageBackAtOnceAndCountsTheAttempt() {
        List<Delivery<String>> got = received("order");
        TransactionWork work = relay.work(got);
        branches().prepare(xid(1), work);
        assertThat(branches().rollback(xid(1))).isEqualTo(BranchState.ROLLED_BACK);
        node.settle();
        assertThat(got).extracting(Delivery::attempt).containsExactly(1, 2);
        assertThat(branches().commit(xid(1))).isEqualTo(BranchState.ROLLED_BACK);
        assertRolledBack(ErrorCode.CONFLICT, () -> branches().prepare(xid(1), work));
        assertThat(node.waiting("out")).isEmpty();
    }

    @Test
    void aDeliveryThatIsGoneRollsEverythingBack() {
        Delivery<String> gone = received("gone").get(0);
        node.client.queues().send("other", "held");
        List<Delivery<String>> other = node.receive("other");
        gone.ack();
        node.settle();
        TransactionWork work = relay.work(List.of(other.get(0), gone));
        assertRolledBack(
                ErrorCode.CONFLICT, () -> node.transactions.execute(node.deferred.nextId(), work));
        node.settle();
        assertThat(other).hasSize(2);
        assertThat(node.waiting("out")).isEmpty();
        assertThat(node.metric("transactions.open")).isZero();
    }

    @Test
    void aRefusedSendRollsEverythingBackAndFreesItsRoom() {
        node.client.queues().create(QueueSpec.builder("out").maxDepth(1).build());
        List<Delivery<String>> got = received("one", "two");
        assertRolledBack(
                ErrorCode.LIMIT_REACHED, () -> branches().prepare(xid(1), relay.work(got)));
        assertThat(branches().recover()).isEmpty();
        node.transactions.execute(node.deferred.nextId(), relay.work(got.subList(0, 1)));
        assertThat(node.waiting("out")).containsExactly("one");
    }

    @Test
    void anXidTakesOneWork() {
        TransactionWork work = sending("one");
        branches().prepare(xid(1), work);
        branches().prepare(xid(1), work);
        assertFails(ErrorCode.CONFLICT, () -> branches().prepare(xid(1), sending("two")));
        Ulid id = branches().recover().get(0).transaction();
        assertFails(ErrorCode.CONFLICT, () -> node.transactions.execute(id, work));
        assertFails(ErrorCode.CONFLICT, () -> node.transactions.prepare(id, work.operations()));
        branches().commit(xid(1));
        assertFails(ErrorCode.CONFLICT, () -> branches().prepare(xid(1), work));
        assertThat(node.waiting("out")).containsExactly("one");
    }

    @Test
    void aPreparationThatComesAfterItsRollbackIsRefused() {
        assertThat(branches().rollback(xid(1))).isEqualTo(BranchState.UNKNOWN);
        assertFails(ErrorCode.CONFLICT, () -> branches().prepare(xid(1), sending("late")));
        assertThat(branches().recover()).isEmpty();
    }

    @Test
    void aDecisionByHandIsReportedUntilItIsForgotten() {
        branches().prepare(xid(1), relay.work(received("order")));
        node.transactions.rollback(branches().recover().get(0).transaction());
        node.settle();
        node.restart();
        node.advance(2);
        assertThat(node.metric("transactions.heuristic")).isOne();
        assertThat(branches().commit(xid(1))).isEqualTo(BranchState.HEURISTIC_ROLLBACK);
        assertThat(branches().rollback(xid(1))).isEqualTo(BranchState.HEURISTIC_ROLLBACK);
        assertThat(branches().forget(xid(1))).isTrue();
        assertThat(branches().forget(xid(1))).isFalse();
        node.restart();
        assertThat(branches().recover()).isEmpty();
        assertThat(node.waiting("in")).containsExactly("order");
        assertThat(node.waiting("out")).isEmpty();
    }

    @Test
    void anotherUserNeitherDecidesABranchNorTakesADelivery() {
        List<Delivery<String>> got = received("order");
        branches().prepare(xid(1), sending("one"));
        TransactionClient other =
                node.node
                        .sessions()
                        .detached(new Caller("ws", "eve", Set.of(), Caller.Origin.REMOTE))
                        .client()
                        .transactions();
        assertThat(other.branches().recover()).isEmpty();
        assertFails(ErrorCode.FORBIDDEN, () -> other.branches().commit(xid(1)));
        assertFails(ErrorCode.FORBIDDEN, () -> other.branches().rollback(xid(1)));
        assertFails(ErrorCode.FORBIDDEN, () -> other.branches().prepare(xid(1), sending("two")));
        TransactionWork theft =
                new TransactionWork(List.of(), List.of(Acknowledgement.of(got.get(0))));
        assertRolledBack(ErrorCode.CONFLICT, () -> other.execute(node.deferred.nextId(), theft));
        node.settle();
        assertThat(got).hasSize(1);
        node.transactions.execute(node.deferred.nextId(), theft);
    }

    @Test
    void manyDeliveriesAndManyBranchesTakeSeveralNotesAndPages() {
        node.client.queues().create(QueueSpec.named("in"));
        for (int i = 0; i < 250; i++) {
            node.client.queues().send("in", "m");
            node.settle();
        }
        List<Acknowledgement> all = node.receive("in").stream().map(Acknowledgement::of).toList();
        branches().prepare(xid(0), new TransactionWork(List.of(), all));
        for (int i = 1; i <= 100; i++) {
            node.settle();
            branches().prepare(xid(i), new TransactionWork(List.of(), List.of()));
        }
        node.restart();
        assertThat(branches().recover())
                .extracting(Branch::xid)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.rangeClosed(0, 100).mapToObj(Relay::xid).toList());
        branches().rollback(xid(0));
        node.settle();
        assertThat(node.waiting("in")).hasSize(250);
    }

    @Test
    void partsThatAreNeverCompletedGiveTheirMemoryBack() {
        CrashableNode small = new CrashableNode(Map.of("mpreg.node.memory", "16MiB"));
        List<DeferredOperation> megabyte = List.of(small.send("out", "x".repeat(900_000)));
        LocalTransactions first = ((SessionClient) small.client).transactions();
        LocalTransactions second =
                ((SessionClient) small.node.client("shop", Codecs.plain())).transactions();
        BiConsumer<LocalTransactions, Integer> fill =
                (client, stage) ->
                        IntStream.range(0, 4)
                                .forEach(
                                        i ->
                                                client.staged()
                                                        .add(new Part(stage, megabyte, List.of())));
        fill.accept(first, 1);
        assertFails(ErrorCode.LIMIT_REACHED, () -> fill.accept(second, 1));
        first.disconnected();
        fill.accept(second, 2);
        small.advance(61);
        fill.accept(second, 3);
        assertFails(
                ErrorCode.UNAVAILABLE,
                () -> second.staged().complete(new Part(2, List.of(), List.of()), 4));
    }

    @Test
    void aCommitWithoutSendsIsForcedToo() {
        for (int i = 0; i < 4; i++) {
            TransactionWork work = new Relay(false).work(received("order"));
            node.transactions.execute(node.deferred.nextId(), work);
            node.restart();
            node.advance(2);
            assertThat(node.waiting("in")).isEmpty();
        }
    }

    @Test
    void anAtomicCommitIsRecognisedAfterARestart() {
        Ulid id = node.deferred.nextId();
        TransactionWork work = relay.work(received("order"));
        for (int i = 0; i < 3; i++) {
            node.transactions.execute(id, work);
            node.advance(2);
            node.restart();
        }
        assertThat(node.waiting("out")).containsExactly("order");
    }
}
