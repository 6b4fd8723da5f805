package io.mpreg.engine.transaction;

import static io.mpreg.engine.transaction.CrashableNode.assertFails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.api.transaction.BranchState;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.api.transaction.UndecidedTransaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Crashes at each operation of the disk, a full disk, and compaction. */
@Tag("slow")
class TransactionCrashTest {
    private static final int MESSAGES = 12;

    /** Long enough that a batch spans segments and sectors. */
    private static final String PADDING = "x".repeat(1_800);

    private static List<DeferredOperation> orders(CrashableNode node) {
        node.client.queues().create(QueueSpec.named("a"));
        node.client.queues().create(QueueSpec.named("b"));
        node.settle();
        return IntStream.range(0, MESSAGES)
                .mapToObj(i -> node.send(i % 2 == 0 ? "a" : "b", i + PADDING))
                .toList();
    }

    private static List<Ulid> stored(CrashableNode node) {
        return Stream.of("a", "b")
                .flatMap(queue -> node.client.queues().browse(queue, 100).stream())
                .map(WaitingMessage::messageId)
                .toList();
    }

    private static List<Ulid> expected(List<DeferredOperation> orders) {
        return orders.stream()
                .sorted(Comparator.comparing(DeferredOperation::target))
                .map(DeferredOperation::id)
                .toList();
    }

    /**
     * Runs the steps until the disk crashes, restarts the node, and returns the number of confirmed
     * steps.
     */
    static int crash(CrashableNode node, int after, int seed, Runnable... steps) {
        node.disk.crashAfter(after);
        int confirmed = 0;
        try {
            for (Runnable step : steps) {
                step.run();
                confirmed++;
                node.settle();
            }
        } catch (MpregException e) {
            assertThat(node.disk.crashed()).as("%s", e).isTrue();
        }
        boolean survived = !node.disk.crashed();
        if (seed == 0) {
            node.disk.kill();
        } else {
            node.disk.losePower(new Random(31L * after + seed));
        }
        node.start();
        // The cleanup of the first start is interrupted too.
        node.disk.crashAfter(seed);
        node.settle();
        node.restart();
        return survived ? Integer.MAX_VALUE : confirmed;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aCommitStoresAllMessagesOnceOrNone(int seed) {
        Set<Integer> seen = new HashSet<>();
        for (int after = 0; !seen.contains(Integer.MAX_VALUE); after++) {
            CrashableNode node = new CrashableNode();
            List<DeferredOperation> orders = orders(node);
            Ulid id = node.deferred.nextId();
            int confirmed =
                    crash(
                            node,
                            after,
                            seed,
                            () -> node.transactions.prepare(id, orders),
                            () -> node.transactions.commit(id));
            seen.add(confirmed);
            List<UndecidedTransaction> held = node.transactions.undecided(10);
            if (!held.isEmpty()) {
                assertThat(confirmed).isLessThan(2);
                assertThat(node.transactions.operations(id)).isEqualTo(orders);
                assertThat(stored(node)).isEmpty();
            }
            node.transactions.commit(id);
            node.transactions.commit(id);
            node.restart();
            assertThat(stored(node))
                    .as("after %d", after)
                    .isEqualTo(confirmed == 0 && held.isEmpty() ? List.of() : expected(orders));
            node.advance(2);
            assertThat(node.disk.status().liveRecords()).isEqualTo(2 + stored(node).size());
        }
        assertThat(seen).contains(0, 1, 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aRollbackNeverShowsAMessage(int seed) {
        for (int after = 0, confirmed = 0; confirmed != Integer.MAX_VALUE; after++) {
            CrashableNode node = new CrashableNode();
            Ulid id = node.deferred.nextId();
            node.transactions.prepare(id, orders(node));
            node.settle();
            confirmed = crash(node, after, seed, () -> node.transactions.rollback(id));
            assertThat(stored(node)).isEmpty();
            assertThat(node.transactions.undecided(10))
                    .hasSizeLessThanOrEqualTo(confirmed == 0 ? 1 : 0);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void aRepeatedDeliveryAddsOnlyTheMissingMessages(int seed) {
        for (int after = 0, confirmed = 0; confirmed != Integer.MAX_VALUE; after++) {
            CrashableNode node = new CrashableNode();
            List<DeferredOperation> orders = orders(node);
            confirmed =
                    crash(
                            node,
                            after,
                            seed,
                            () -> node.transactions.deliver(orders.subList(0, 5)),
                            () -> node.transactions.deliver(orders));
            assertThat(stored(node).size())
                    .isIn(0, 5, MESSAGES)
                    .isGreaterThanOrEqualTo(confirmed > 1 ? MESSAGES : 5 * confirmed);
            assertThat(node.transactions.deliver(orders)).isEmpty();
            assertThat(stored(node)).isEqualTo(expected(orders));
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "false, 1", "false, 2", "true, 0", "true, 1", "true, 2"})
    void aConsumerThatSendsAndCommitsHasEachOutputOnce(boolean branches, int seed) {
        Set<Integer> seen = new HashSet<>();
        for (int after = 0; !seen.contains(Integer.MAX_VALUE); after++) {
            CrashableNode node = new CrashableNode();
            node.client.queues().create(QueueSpec.named("out"));
            List.of("one", "two").forEach(text -> node.client.queues().send("in", text));
            Relay relay = new Relay(branches, "out");
            List<Delivery<String>> got = node.receive("in");
            int confirmed =
                    crash(
                            node,
                            after,
                            seed,
                            () -> relay.pass(node.transactions, got.subList(0, 1)),
                            () -> relay.pass(node.transactions, got.subList(1, 2)));
            seen.add(confirmed);
            assertThat(node.waiting("out")).hasSizeGreaterThanOrEqualTo(Math.min(confirmed, 2));
            assertThat(node.transactions.undecided(10)).isEmpty();
            relay.recover(node.transactions);
            node.advance(2);
            relay.pass(node.transactions, node.receive("in"));
            node.settle();
            node.restart();
            node.advance(2);
            assertThat(node.waiting("out"))
                    .as("after %d", after)
                    .containsExactlyInAnyOrder("one", "two");
            assertThat(node.receive("in")).isEmpty();
            assertThat(node.client.queues().info("in").orElseThrow().stats().held()).isZero();
            assertThat(node.metric("transactions.open")).isZero();
        }
        assertThat(seen).contains(0, 1, 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aRepeatedAtomicCommitSendsOnceOrSaysThatItHasRolledBack(int seed) {
        for (int after = 0, confirmed = 0; confirmed != Integer.MAX_VALUE; after++) {
            CrashableNode node = new CrashableNode();
            List<DeferredOperation> orders = orders(node).subList(0, 4);
            Ulid id = node.deferred.nextId();
            Runnable execute =
                    () -> node.transactions.execute(id, new TransactionWork(orders, List.of()));
            confirmed = crash(node, after, seed, execute);
            try {
                execute.run();
                assertThat(stored(node)).as("after %d", after).isEqualTo(expected(orders));
            } catch (MpregException e) {
                assertThat(TransactionClient.isRolledBack(e)).isTrue();
                assertThat(confirmed).isZero();
                assertThat(stored(node)).isEmpty();
            }
            node.advance(2);
            // The queues, the messages, and the id of the commit.
            assertThat(node.disk.status().liveRecords()).isIn(2L, 2L + orders.size() + 1);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 1, 0", "0, 1, 1", "1, 0, 0", "1, 0, 1", "1, 1, 0", "1, 1, 2"})
    void everyAnswerAboutAnAtomicCommitIsTrue(int taken, int sent, int seed) {
        for (int after = 0, confirmed = 0; confirmed != Integer.MAX_VALUE; after++) {
            CrashableNode node = new CrashableNode();
            node.client.queues().create(QueueSpec.named("out"));
            node.client.queues().send("in", "order");
            TransactionWork both = new Relay(false, "out").work(node.receive("in"));
            TransactionWork work =
                    new TransactionWork(
                            both.operations().subList(0, sent),
                            both.acknowledgements().subList(0, taken));
            Ulid id = node.deferred.nextId();
            List<Boolean> answers = new ArrayList<>();
            Runnable execute =
                    () -> {
                        try {
                            node.transactions.execute(id, work);
                            answers.add(true);
                        } catch (MpregException e) {
                            if (!TransactionClient.isRolledBack(e)) {
                                throw e;
                            }
                            answers.add(false);
                        }
                    };
            confirmed = crash(node, after, seed, execute);
            node.advance(2);
            if (answers.isEmpty()) {
                execute.run();
                node.advance(2);
            }
            boolean committed = answers.get(0);
            assertThat(node.waiting("out")).as("after %d", after).hasSize(committed ? sent : 0);
            assertThat(node.waiting("in")).as("after %d", after).hasSize(committed ? 1 - taken : 1);
            assertThat(node.metric("transactions.open")).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "true, 1", "false, 0", "false, 1"})
    void aDecisionByHandNeverTakesEffectWithoutItsRecord(boolean commits, int seed) {
        for (int after = 0, confirmed = 0; confirmed != Integer.MAX_VALUE; after++) {
            CrashableNode node = new CrashableNode();
            node.client.queues().send("in", "order");
            Relay relay = new Relay(true, "out");
            node.transactions.branches().prepare(Relay.xid(1), relay.work(node.receive("in")));
            Ulid id = node.transactions.branches().recover().get(0).transaction();
            node.settle();
            confirmed =
                    crash(
                            node,
                            after,
                            seed,
                            commits
                                    ? () -> node.transactions.commit(id)
                                    : () -> node.transactions.rollback(id));
            node.advance(2);
            BranchState state = node.transactions.branches().recover().get(0).state();
            if (state == BranchState.PREPARED) {
                assertThat(confirmed).isZero();
            } else {
                assertThat(state)
                        .isEqualTo(
                                commits
                                        ? BranchState.HEURISTIC_COMMIT
                                        : BranchState.HEURISTIC_ROLLBACK);
            }
            assertThat(node.waiting("out")).hasSize(state == BranchState.HEURISTIC_COMMIT ? 1 : 0);
            assertThat(node.waiting("in")).hasSize(state == BranchState.HEURISTIC_ROLLBACK ? 1 : 0);
        }
    }

    private static void fill(CrashableNode node) {
        node.disk.files(8);
        assertFails(
                ErrorCode.STORAGE_FULL,
                () ->
                        IntStream.range(0, 1000)
                                .forEach(
                                        i -> {
                                            node.client.queues().send("ballast", PADDING.repeat(5));
                                            node.settle();
                                        }));
    }

    @Test
    void branchesAreDecidedOnAFullDiskAndNewWorkIsRolledBack() {
        CrashableNode node = new CrashableNode();
        Stream.of("committed", "returned", "refused")
                .forEach(text -> node.client.queues().send("in", text + PADDING.repeat(6)));
        node.settle();
        List<Delivery<String>> got = node.receive("in");
        Relay relay = new Relay(true, "out");
        for (int i = 0; i < 2; i++) {
            node.transactions.branches().prepare(Relay.xid(i), relay.work(got.subList(i, i + 1)));
            node.settle();
        }
        fill(node);
        TransactionWork refused = relay.work(got.subList(2, 3));
        assertThatThrownBy(() -> node.transactions.execute(node.deferred.nextId(), refused))
                .isInstanceOfSatisfying(
                        MpregStorageException.class,
                        e -> assertThat(TransactionClient.isRolledBack(e)).isTrue());
        TransactionWork lone = new TransactionWork(refused.operations(), List.of());
        assertThatThrownBy(() -> node.transactions.execute(node.deferred.nextId(), lone))
                .matches(e -> TransactionClient.isRolledBack((MpregStorageException) e));
        assertThat(node.transactions.branches().commit(Relay.xid(0)))
                .isEqualTo(BranchState.COMMITTED);
        assertThat(node.transactions.branches().rollback(Relay.xid(1)))
                .isEqualTo(BranchState.ROLLED_BACK);
        assertThat(node.waiting("out")).isEmpty();
        node.advance(3);
        node.restart();
        assertThat(node.transactions.branches().recover()).isEmpty();
        node.disk.files(100);
        node.advance(10);
        assertThat(node.waiting("out")).singleElement().asString().startsWith("committed");
        assertThat(node.waiting("in")).hasSize(2).noneMatch(text -> text.startsWith("committed"));
        assertThat(node.metric("transactions.open")).isZero();
    }

    @Test
    void aCommitOnAFullDiskIsKeptAndFinishedWhenThereIsRoom() {
        CrashableNode node = new CrashableNode();
        List<DeferredOperation> orders = orders(node);
        Ulid id = node.deferred.nextId();
        node.transactions.prepare(id, orders);
        node.settle();
        fill(node);
        assertFails(ErrorCode.STORAGE_FULL, () -> node.prepare(node.send("a", PADDING.repeat(6))));
        assertThat(node.transactions.commit(id)).isTrue();
        assertThat(stored(node)).isEmpty();
        node.advance(3);
        node.restart();
        assertFails(ErrorCode.CONFLICT, () -> node.transactions.rollback(id));
        assertThat(node.transactions.undecided(10)).isEmpty();
        node.disk.files(100);
        node.advance(10);
        assertThat(stored(node)).isEqualTo(expected(orders));
        node.restart();
        assertThat(stored(node)).isEqualTo(expected(orders));
    }

    @Test
    void heldOperationsAndDeliveredIdsSurviveCompactionAndALongAbsence() {
        CrashableNode node = new CrashableNode();
        Ulid kept = node.prepare(node.send("a", "kept"));
        Ulid dropped = node.prepare(node.send("a", "dropped"));
        List<DeferredOperation> row = List.of(node.send("b", "row"));
        node.transactions.deliver(row);
        node.client.queues().consume("b", String.class, Delivery::ack);
        for (int i = 0; i < 200; i++) {
            node.client.queues().send("b", PADDING);
            node.settle();
        }
        assertThat(node.disk.status().moved()).isPositive();
        node.transactions.rollback(dropped);
        node.time.advance(Duration.ofHours(2));
        node.restart();
        assertThat(node.transactions.undecided(10))
                .extracting(UndecidedTransaction::id)
                .containsExactly(kept);
        node.transactions.commit(kept);
        node.transactions.deliver(row);
        assertThat(node.waiting("a")).containsExactly("kept");
        assertThat(node.waiting("b")).isEmpty();
    }
}
