package io.mpreg.engine.transaction;

import static io.mpreg.engine.transaction.Relay.xid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.mpreg.api.MpregException;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.queue.spi.OwnerSettings;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node a is cut off or paused with unfinished commits, and nobody forgets it. */
@Tag("slow")
class AbsentHolderTest {
    private final DeferredOperations deferred =
            new DeferredOperations(Codecs.plain(), Clock.systemUTC());
    private CommitSteps lab;

    private void form(boolean pair) {
        lab = new CommitSteps(1, 4 << 20, Map.of(), pair);
        lab.at("b").queues().create(QueueSpec.builder("full").replicas(3).maxDepth(1).build());
        lab.create("b", "out", 3);
        lab.database().away("a");
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    private DeferredOperation send(String queue, String text) {
        return deferred.send(queue, QueueMessage.of(text));
    }

    private BranchId prepare(int number, DeferredOperation... operations) {
        lab.at("a")
                .transactions()
                .branches()
                .prepare(xid(number), new TransactionWork(List.of(operations), List.of()));
        lab.pass(10);
        return xid(number);
    }

    private void park(DeferredOperation... more) {
        List<DeferredOperation> all =
                Stream.concat(
                                Stream.of("1", "2", "3").map(text -> send("full", text)),
                                Stream.of(more))
                        .toList();
        lab.at("a").transactions().execute(deferred.nextId(), new TransactionWork(all, List.of()));
        lab.pass(4_000);
    }

    private void assertEachArrivesOnce() {
        List<String> got = new ArrayList<>();
        lab.at("b")
                .queues()
                .<String>consume(
                        ConsumerSpec.of("full").autoAck(true),
                        String.class,
                        one -> got.add(one.body()));
        lab.pass(5_000);
        assertThat(got).containsExactly("1", "2", "3");
        assertNothingIsOpen();
    }

    private void assertNothingIsOpen() {
        lab.eventually(
                () ->
                        assertThat(lab.at("a").monitor().metrics())
                                .containsEntry("transactions.open", 0L)
                                .containsEntry("transactions.deposits", 0L));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOthersSendItsParkedMessagesAndRepeatNothingElse(boolean paused) {
        form(true);
        lab.create("b", "single", 1);
        List<Object> heard = new ArrayList<>();
        lab.at("b").topics().subscribe("news", Integer.class, heard::add);
        lab.pass(500);
        park(
                send("out", "o"),
                send("single", "s"),
                deferred.publish(Publication.on("news").payload(1)));
        if (paused) {
            lab.network().pause("a");
        } else {
            lab.isolate("a");
        }
        lab.pass(8_000);

        lab.eventually(() -> assertThat(lab.waiting("b", "full")).containsExactly("1", "2", "3"));
        if (paused) {
            lab.network().resume("a");
        }
        lab.heal();
        assertEachArrivesOnce();
        assertThat(lab.waiting("b", "out")).containsExactly("o");
        assertThat(lab.waiting("b", "single")).containsExactly("s");
        assertThat(heard).hasSize(1);
    }

    /* The replicas remember 32,768 sends of a node. */
    private void displaceRecentSends(String queue) {
        var queues = lab.at("a").queues();
        for (int i = 0; i < 33; i++) {
            lab.await(
                    CompletableFuture.allOf(
                            Stream.generate(
                                            () ->
                                                    queues.sendAsync(queue, QueueMessage.of(0))
                                                            .toCompletableFuture())
                                    .limit(1_000)
                                    .toArray(CompletableFuture<?>[]::new)));
        }
    }

    @Test
    void noMessageIsRepeatedAfterTheReplicasHaveForgottenIt() {
        form(true);
        park(send("out", "o"));
        displaceRecentSends("out");
        lab.isolate("a");
        lab.eventually(() -> assertThat(lab.waiting("b", "full")).containsExactly("1", "2", "3"));
        lab.heal();

        lab.eventually(
                () ->
                        assertThat(
                                        lab.node("a")
                                                .queues()
                                                .gauges()
                                                .get(OwnerSettings.PARKED + "full")
                                                .ready())
                                .as("the node's own copies do not wait for room")
                                .isZero());
        assertEachArrivesOnce();
        assertThat(lab.at("b").queues().info("out").orElseThrow().stats().depth())
                .isEqualTo(33_001);
    }

    @ParameterizedTest
    @ValueSource(strings = {"out", "log"})
    void aBurstBeforeTheDepositHasShrunkCausesNoDuplicate(String target) {
        form(true);
        lab.at("b")
                .queues()
                .create(QueueSpec.builder("log").replicas(3).retainBytes(1 << 30).build());
        lab.at("a")
                .transactions()
                .branches()
                .commit(
                        prepare(
                                1,
                                send("full", "1"),
                                send("full", "2"),
                                send("full", "3"),
                                send(target, "o")));
        displaceRecentSends(target);
        lab.cutPower("a");
        lab.eventually(() -> assertThat(lab.waiting("b", "full")).containsExactly("1", "2", "3"));
        lab.pass(2_000);
        var info = lab.at("b").queues().info(target).orElseThrow();
        assertThat(info.stream().map(StreamInfo::nextOffset).orElse(info.stats().depth()))
                .isEqualTo(33_001);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
    void aCutInTheMiddleOfACommitHoldsNoMessage(int millis) {
        form(true);
        lab.create("b", "in", 3);
        lab.await(lab.at("b").queues().sendAsync("in", QueueMessage.of("order")));
        Relay relay = new Relay(false, "out");
        List<Delivery<String>> got = lab.receive("a", "in");
        lab.network().time().schedule(Duration.ofMillis(millis), () -> lab.network().isolate("a"));
        Throwable failure =
                catchThrowableOfType(
                        MpregException.class, () -> relay.pass(lab.at("a").transactions(), got));
        lab.pass(15_000);

        List<Delivery<String>> again = lab.receive("b", "in");
        assertThat(failure != null || again.isEmpty()).as("a confirmed commit stands").isTrue();
        relay.pass(lab.at("b").transactions(), again);
        assertThat(lab.waiting("b", "out")).containsExactly("order");
        lab.heal();
        assertNothingIsOpen();
        assertThat(lab.waiting("b", "out")).containsExactly("order");
        assertThat(lab.at("b").queues().info("in").orElseThrow().stats().held()).isZero();
    }

    @Test
    void aCommitThatMustWaitIsNamedAndNotOvertaken() {
        form(true);
        List<BranchId> branches =
                List.of(
                        prepare(
                                1,
                                send("full", "1"),
                                send("full", "2"),
                                deferred.publish(Publication.on("news").payload(1))),
                        prepare(2, send("full", "3")));
        branches.forEach(lab.at("a").transactions().branches()::commit);
        lab.cutPower("a");
        lab.pass(30_000);

        assertThat(lab.waiting("b", "full")).containsExactly("1");
        assertThat(lab.at("b").monitor().alerts().toString())
                .contains("commits_away", "[full]", "mpreg node forget a");

        lab.launch("a");
        lab.pass(30_000);
        assertEachArrivesOnce();
        assertThat(lab.at("b").monitor().alerts().toString()).doesNotContain("commits_away");
    }

    @Test
    void withoutAWitnessItsParkedMessagesWaitForItAndForRoom() {
        form(false);
        park();
        lab.isolate("a");
        lab.pass(15_000);
        assertThat(lab.waiting("b", "full")).containsExactly("1");

        lab.heal();
        assertEachArrivesOnce();
    }
}
