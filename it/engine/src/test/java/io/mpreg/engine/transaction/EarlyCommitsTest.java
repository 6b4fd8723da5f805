package io.mpreg.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.transaction.BranchClient;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.EarlyOperations;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.TransactionWork;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All nodes have lost their power, and node a is back alone while an application there sends. */
@Tag("slow")
class EarlyCommitsTest {
    private final CommitSteps lab = new CommitSteps(Long.getLong("mpreg.seed", 2));
    private final DeferredOperations operations =
            new DeferredOperations(Codecs.plain(), Clock.systemUTC());

    @BeforeEach
    void restartOneNode() {
        lab.create("b", "replicated", 3);
        lab.at("b").queues().create(QueueSpec.builder("small").maxDepth(1).build());
        lab.create("b", "audit", 1);
        lab.at("b").queues().bind(QueueBinding.of("audit", "shop.#"));
        lab.pass(200);
        lab.close();
        lab.launch("a");
        lab.pass(100);
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    private TransactionClient transactions() {
        return lab.at("a").transactions();
    }

    private TransactionWork send(String queue, String text) {
        QueueMessage message = QueueMessage.of(text).guarantee(Guarantee.EXACTLY_ONCE);
        return early(operations.send(queue, message));
    }

    private TransactionWork publish(String text) {
        return early(
                operations.publish(
                        Publication.on("shop.opened")
                                .payload(text)
                                .guarantee(Guarantee.EXACTLY_ONCE)));
    }

    private static TransactionWork early(DeferredOperation operation) {
        return new TransactionWork(
                List.of(EarlyOperations.mark(operation, Optional.of(QueueType.PRIORITY))),
                List.of());
    }

    private void commit(TransactionWork work) {
        transactions().execute(operations.nextId(), work);
    }

    private void join() {
        lab.launch("b");
        lab.launch("c");
        lab.eventually(
                () ->
                        assertThat(lab.at("a").monitor().metrics())
                                .containsEntry("transactions.delayed", 0L));
    }

    private void assertWaiting(String queue, String... texts) {
        lab.eventually(() -> assertThat(lab.waiting("c", queue)).containsExactly(texts));
    }

    @Test
    void anUnmarkedSendIsRefused() {
        DeferredOperation plain = operations.send("new", QueueMessage.of("1"));
        assertThatThrownBy(() -> commit(new TransactionWork(List.of(plain), List.of())))
                .isInstanceOf(MpregUnavailableException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void messagesArriveInOrderAfterTheJoin(boolean crashes) {
        for (String text : List.of("1", "2", "3")) {
            List.of("new", "replicated", "small").forEach(queue -> commit(send(queue, text)));
            commit(publish(text));
        }
        if (crashes) {
            lab.crash("a");
            lab.launch("a");
        }
        lab.pass(30_000);
        assertThat(transactions().isJoining()).isTrue();
        assertThat(lab.at("a").monitor().metrics()).containsEntry("transactions.delayed", 12L);

        join();

        assertThat(transactions().isJoining()).isFalse();
        List.of("new", "replicated", "audit").forEach(queue -> assertWaiting(queue, "1", "2", "3"));
        assertThat(lab.at("c").queues().info("new").orElseThrow().settings().type())
                .isEqualTo(QueueType.PRIORITY);
        assertThat(lab.at("c").queues().browse("audit", 1).get(0).headers().values())
                .doesNotContainKey(EarlyOperations.HEADER);
        // The full queue has kept nothing else back, and its own messages are parked.
        assertWaiting("small", "1");
        assertThat(lab.waiting("a", "audit")).hasSize(3);
        assertThat(lab.at("a").monitor().metrics()).containsEntry("queue.cluster.parked", 2L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSendByTopicFindsItsQueuesAfterTheJoin(boolean crashes) {
        for (String topic : List.of("shop.opened", "unbound", "shop.closed")) {
            commit(
                    early(
                            operations.sendVia(
                                    topic, QueueMessage.of(topic), SendStrategy.FANOUT_ALL)));
        }
        if (crashes) {
            lab.crash("a");
            lab.launch("a");
        }
        lab.pass(5_000);

        join();

        assertWaiting("audit", "shop.opened", "shop.closed");
        assertThat(lab.at("c").queues().list()).doesNotContain("unbound");
    }

    @Test
    void aBranchTakesEffectOnlyWithItsCommit() {
        List<BranchId> xids = List.of(xid(1), xid(2), xid(3));
        BranchClient branches = transactions().branches();
        xids.forEach(xid -> branches.prepare(xid, send("new", "branch " + xids.indexOf(xid))));
        branches.commit(xids.get(0));
        branches.rollback(xids.get(1));
        join();
        assertWaiting("new", "branch 0");

        branches.commit(xids.get(2));
        assertThat(transactions().isJoining()).isFalse();
        commit(send("new", "later"));

        assertThat(lab.waiting("c", "new")).containsExactly("branch 0", "branch 2", "later");
    }

    private static BranchId xid(int number) {
        return new BranchId(1, new byte[] {(byte) number}, new byte[] {1});
    }

    @Test
    void aCrashAtAnyWriteOfTheDeliveryLosesAndRepeatsNothing() {
        List<String> sent = new ArrayList<>();
        boolean crashed = true;
        for (int writes = 0; crashed; writes++) {
            sent.add("before write " + writes);
            commit(send("replicated", sent.get(writes)));
            lab.journal("a").crashAfter(writes);
            lab.launch("b");
            lab.launch("c");
            lab.pass(15_000);
            crashed = lab.journal("a").crashed();
            lab.close();
            lab.launch("a");
        }
        join();
        assertThat(sent).hasSizeGreaterThan(2);
        assertWaiting("replicated", sent.toArray(String[]::new));
    }

    @Test
    void aWrongMessageIsRefusedAtOnce() {
        assertThatThrownBy(() -> commit(send("mpreg.parked.x", "1")))
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.FORBIDDEN));
        QueueMessage odd = QueueMessage.of("1").header(EarlyOperations.HEADER, "HEAP");
        assertThatThrownBy(() -> transactions().check(operations.send("new", odd)))
                .hasMessageContaining("mpreg.early must be true or one of");
    }
}
