package io.mpreg.engine.transaction;

import static io.mpreg.engine.transaction.CrashableNode.assertFails;
import static io.mpreg.engine.transaction.Relay.xid;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.api.transaction.Branch;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.session.spi.SessionClient;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client comes back at another node than the one that has its transaction. */
class ClusterBranchesTest {
    private final CommitSteps lab = new CommitSteps(1);
    private final DeferredOperations deferred =
            new DeferredOperations(Codecs.plain(), Clock.systemUTC());

    @BeforeEach
    void start() {
        lab.create("b", "out", 1);
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    private LocalTransactions at(String node) {
        return ((SessionClient) lab.at(node)).transactions();
    }

    private TransactionWork sending(String text) {
        return new TransactionWork(List.of(deferred.send("out", QueueMessage.of(text))), List.of());
    }

    @Test
    void anyNodeListsDecidesAndForgetsABranch() {
        at("a").branches().prepare(xid(1), sending("one"));
        at("b").branches().prepare(xid(2), sending("two"));
        LocalBranches branches = at("c").branches();
        assertThat(branches.recover()).extracting(Branch::node).containsExactlyInAnyOrder("a", "b");
        assertThat(branches.commit(xid(1))).isEqualTo(BranchState.COMMITTED);
        assertThat(branches.rollback(xid(1))).isEqualTo(BranchState.COMMITTED);
        assertFails(ErrorCode.CONFLICT, () -> branches.forget(xid(2)));
        at("b").rollback(branches.recover().get(0).transaction());
        assertThat(branches.commit(xid(2))).isEqualTo(BranchState.HEURISTIC_ROLLBACK);
        assertThat(branches.forget(xid(2))).isTrue();
        assertThat(branches.recover()).isEmpty();
        assertThat(branches.commit(xid(3))).isEqualTo(BranchState.UNKNOWN);
        assertThat(lab.waiting("c", "out")).containsExactly("one");
    }

    @Test
    void nothingIsUnknownWhileANodeIsAwayUntilItIsForgotten() {
        at("a").branches().prepare(xid(1), sending("one"));
        at("b").branches().prepare(xid(2), sending("two"));
        lab.crash("a");
        lab.pass(8_000);
        LocalBranches branches = at("c").branches();
        assertFails(ErrorCode.UNAVAILABLE, () -> branches.commit(xid(1)));
        assertFails(ErrorCode.UNAVAILABLE, branches::recover);
        assertThat(branches.commit(xid(2))).isEqualTo(BranchState.COMMITTED);
        ((SessionClient) lab.at("c")).clusterAdministration().forget("a");
        lab.pass(1_000);
        assertThat(branches.commit(xid(1))).isEqualTo(BranchState.UNKNOWN);
        assertThat(branches.recover()).isEmpty();
    }

    @Test
    void aNodeListsAndEndsItsOwnBranchesAloneAndRightAfterItsStart() {
        lab.create("c", "in", 1);
        lab.await(lab.at("a").queues().sendAsync("in", QueueMessage.of("order")));
        at("a").branches().prepare(xid(1), new Relay(true, "out").work(lab.receive("a", "in")));
        at("a").branches().prepare(xid(2), sending("rolled back"));
        at("a").branches().prepare(xid(3), sending("by hand"));
        at("b").branches().prepare(xid(4), sending("of b"));
        assertThat(at("b").branches().recoverLocal())
                .extracting(Branch::xid)
                .containsExactly(BranchId.of(xid(4)));
        List.of("a", "b", "c").forEach(lab::crash);
        lab.launch("a");
        LocalBranches branches = at("a").branches();
        assertThat(branches.recoverLocal()).extracting(Branch::node).containsExactly("a", "a", "a");
        assertThat(branches.commit(xid(1))).isEqualTo(BranchState.COMMITTED);
        assertThat(branches.rollback(xid(2))).isEqualTo(BranchState.ROLLED_BACK);
        at("a").rollback(branches.recoverLocal().get(0).transaction());
        assertThat(branches.forget(xid(3))).isTrue();
        assertThat(branches.recoverLocal()).isEmpty();
        lab.launch("b");
        lab.launch("c");
        lab.pass(15_000);
        assertThat(lab.waiting("a", "out")).containsExactly("order");
        assertThat(lab.waiting("a", "in")).isEmpty();
    }

    @Test
    void aRepetitionAtAnotherNodeTakesEffectOnce() {
        Ulid first = deferred.nextId();
        TransactionWork work = sending("first");
        at("a").execute(first, work);
        at("c").execute(first, work, true);
        lab.crash("a");
        assertFails(ErrorCode.UNAVAILABLE, () -> at("c").execute(first, work, true));
        lab.launch("a");
        lab.pass(6_000);
        at("c").execute(first, work, true);

        Ulid overtaken = deferred.nextId();
        TransactionWork late = sending("overtaken");
        at("c").execute(overtaken, late, true);
        assertFails(ErrorCode.CONFLICT, () -> at("a").execute(overtaken, late));
        at("a").execute(overtaken, late, true);
        assertThat(lab.waiting("c", "out")).containsExactly("first", "overtaken");

        at("a").branches().prepare(xid(1), work);
        at("c").branches().prepare(xid(1), work, true);
        assertThat(at("b").branches().recover()).extracting(Branch::node).containsExactly("a");
    }

    @Test
    void aDeliveryOfNoQueueIsRefusedAndLeavesNothing() {
        for (String queue : List.of("absent", "a*b..#", "")) {
            Acknowledgement none = new Acknowledgement(queue, "1", deferred.nextId());
            TransactionWork work = new TransactionWork(sending("x").operations(), List.of(none));
            assertFails(ErrorCode.CONFLICT, () -> at("a").execute(deferred.nextId(), work));
        }
        lab.pass(100);
        assertThat(lab.at("a").monitor().metrics()).containsEntry("transactions.open", 0L);
        assertThat(lab.waiting("a", "out")).isEmpty();
    }

    @Test
    void aCommitStandsWhileTheQueueOfItsDeliveryIsAway() {
        lab.create("c", "in", 1);
        lab.await(lab.at("a").queues().sendAsync("in", QueueMessage.of("order")));
        at("a").branches().prepare(xid(1), new Relay(true, "out").work(lab.receive("a", "in")));
        lab.crash("c");
        lab.pass(2_000);
        assertThat(at("a").branches().commit(xid(1))).isEqualTo(BranchState.COMMITTED);
        assertThat(lab.waiting("a", "out")).containsExactly("order");
        lab.pass(15_000);
        assertThat(lab.at("a").monitor().metrics()).containsEntry("transactions.delayed", 1L);
        lab.launch("c");
        lab.pass(10_000);
        assertThat(lab.at("a").monitor().metrics()).containsEntry("transactions.open", 0L);
        assertThat(lab.at("a").queues().info("in").orElseThrow().stats().held()).isZero();
        assertThat(lab.waiting("a", "in")).isEmpty();
    }
}
