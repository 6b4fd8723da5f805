package io.mpreg.engine.registry;

import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.cluster.spi.Standing;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.registry.spi.RegistryStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules by which nodes that were slow, away or apart confirm nothing on a guess. */
@Tag("slow")
class RegistryRulesTest {
    private static final QueueMessage ONCE =
            QueueMessage.of(1).guarantee(Guarantee.EXACTLY_ONCE).dedupeId("night");

    private RegistrySteps lab = new RegistrySteps(1).form("a", "b", "c");

    @AfterEach
    void stop() {
        lab.close();
    }

    private void serveWithoutMajority() {
        lab.close();
        lab = new RegistrySteps(1, "mpreg.cluster.without-majority", "serve").form("a", "b", "c");
    }

    @Test
    void aSlowStartMakesNoSecondQueue() {
        lab.at("a").create(QueueSpec.builder("q").maxRetries(9).build());
        lab.send("a", "q", ONCE);
        lab.drain("a", "q", "billing");
        lab.drain("a", "q", "audit");
        lab.leave("c");
        lab.network().isolate("c");
        lab.launch("c");
        lab.pass(6_000);

        var again = lab.at("c").sendAsync("q", ONCE);
        var next = lab.at("c").sendAsync("q", QueueMessage.of(2));
        lab.heal();

        assertThat(lab.await(again).duplicate()).isTrue();
        assertThat(lab.await(next).duplicate()).isFalse();
        assertThat(lab.drain("c", "q", "billing")).containsExactly(2);
        assertThat(lab.drain("c", "q", "audit")).containsExactly(2);
        assertThat(lab.at("c").info("q").orElseThrow().settings().maxRetries()).isEqualTo(9);
    }

    @Test
    void aJobThatEveryNodeSendsAtItsFirstStartRunsOnce() {
        lab.close();
        lab = new RegistrySteps(1);
        lab.network().seeds("a", "b", "c");
        List<CompletionStage<SendReceipt>> sent = new ArrayList<>();
        for (String id : List.of("a", "b", "c")) {
            lab.launch(id);
            sent.add(lab.at(id).sendAsync("jobs", ONCE));
            lab.pass(6_000);
        }
        assertThat(sent.stream().map(lab::await))
                .filteredOn(receipt -> !receipt.duplicate())
                .hasSize(1);
    }

    @Test
    void aDefinitionBindsANodeThatSleptThroughIt() {
        lab.network().pause("c");
        lab.create("a", "q");
        lab.collect("a", "name", "q");
        lab.network().resume("c");

        PublishReceipt receipt = lab.publish("c", "q", 1);

        assertThat(receipt.queues()).containsExactly("q");
        assertThat(receipt.durables()).containsExactly("name");
    }

    @Test
    void theSecondCreatorOfAQueueWaitsLikeTheFirst() {
        assertRepeatedChangeBindsAllNodes(id -> lab.at(id).create(QueueSpec.named("new")));
    }

    @Test
    void theSecondConsumerOfAGroupWaitsLikeTheFirst() {
        lab.create("a", "q");
        lab.drain("a", "q", "first");
        assertRepeatedChangeBindsAllNodes(id -> lab.drain(id, "q", "second"));
    }

    @Test
    void theSecondBinderOfATopicWaitsLikeTheFirst() {
        lab.create("a", "q");
        assertRepeatedChangeBindsAllNodes(id -> lab.at(id).bind(QueueBinding.of("q", "more")));
    }

    @Test
    void theSecondDeleterOfAQueueWaitsLikeTheFirst() {
        lab.create("a", "q");
        assertRepeatedChangeBindsAllNodes(id -> lab.at(id).delete("q"));
    }

    @Test
    void theSecondSubscriberOfANameWaitsLikeTheFirst() {
        assertRepeatedChangeBindsAllNodes(
                id ->
                        lab.application(id)
                                .topics()
                                .<Integer>subscribe(
                                        SubscriptionSpec.of("t").durable("name").persistent(true),
                                        Integer.class,
                                        message -> {}));
    }

    /** Repeats a change while the first one waits for the lease of a node that misses it. */
    private void assertRepeatedChangeBindsAllNodes(Consumer<String> change) {
        lab.pass(6_000);
        String leader = lab.status("a").leader().orElseThrow();
        List<String> others = lab.running().stream().filter(id -> !id.equals(leader)).toList();
        String deaf = others.get(1);
        long before = lab.status(deaf).index();
        List<Boolean> deafIsCurrent = new ArrayList<>();
        lab.network().cut(leader, deaf);
        lab.network()
                .time()
                .schedule(
                        Duration.ofMillis(200),
                        () -> {
                            change.accept(others.get(0));
                            RegistryStatus status = lab.status(deaf);
                            deafIsCurrent.add(status.current() && status.index() == before);
                        });
        change.accept(others.get(0));
        lab.pass(200);

        assertThat(deafIsCurrent).containsExactly(false);
    }

    @Test
    void aMinorityHoldsBackWhatNeedsAllDefinitionsAndServesTheRest() {
        lab.create("c", "own");
        lab.drain("c", "own", "g");
        List<Integer> heard = new ArrayList<>();
        lab.application("c")
                .topics()
                .<Integer>subscribe(
                        SubscriptionSpec.of("own"),
                        Integer.class,
                        message -> heard.add(message.body()));
        lab.isolate("c");

        for (ThrowingCallable held :
                List.<ThrowingCallable>of(
                        () -> lab.publish("c", "own", 1),
                        () -> lab.at("c").sendVia("own", 1),
                        () -> lab.at("c").create(QueueSpec.named("new")),
                        () -> lab.send("c", "new", QueueMessage.of(1)),
                        () -> lab.at("c").bind(QueueBinding.of("own", "more")),
                        () -> lab.at("c").delete("own"),
                        () -> lab.drain("c", "own", "other"))) {
            assertThat(fails(ErrorCode.UNAVAILABLE, held))
                    .hasMessageContaining("waits for its voters [a, b]");
        }
        lab.application("c").topics().publish("own", 2);
        lab.send("c", "own", QueueMessage.of(3));

        assertThat(lab.drain("c", "own", "g")).containsExactly(3);
        assertThat(heard).containsExactly(2);
    }

    @Test
    void aNodeOfAPairThatIsNotCurrentCreatesQueuesButDeniesNone() {
        lab.close();
        lab = new RegistrySteps(1).form("a", "b");
        lab.leave("b");
        lab.create("a", "q");
        lab.cutPower("a");
        lab.launch("b");
        lab.pass(12_000);

        for (ThrowingCallable request :
                List.<ThrowingCallable>of(
                        () -> lab.drain("b", "q", "g"),
                        () -> lab.at("b").info("q"),
                        () -> lab.at("b").purge("q"),
                        () -> lab.at("b").bind(QueueBinding.of("q", "more")),
                        () -> lab.at("b").delete("q"))) {
            assertThat(fails(ErrorCode.UNAVAILABLE, request)).hasMessageContaining("not current");
        }
        lab.create("b", "own");
        lab.send("b", "by-send", QueueMessage.of(1));
        assertThat(lab.drain("b", "by-send", "g")).containsExactly(1);
    }

    @Test
    void heldRequestsAreBoundedAndCounted() {
        lab.isolate("c");
        Standing standing = lab.node("c").cluster().orElseThrow().standing();
        List<CompletableFuture<Void>> held =
                Stream.generate(standing::whenCurrent).limit(100_000).toList();

        fails(ErrorCode.LIMIT_REACHED, () -> lab.await(standing.whenCurrent()));
        assertThat(held).noneMatch(CompletableFuture::isDone);
        lab.heal();
        assertThat(held).allMatch(one -> one.isDone() && !one.isCompletedExceptionally());

        lab.isolate("c");
        fails(ErrorCode.UNAVAILABLE, () -> lab.publish("c", "t", 1));
        assertThat(lab.node("c").registry().orElseThrow().refused()).isEqualTo(2);
    }

    @Test
    void aProvisionalChangeThatTheDiskRefusesDoesNotReturnAfterARestart() {
        serveWithoutMajority();
        lab.create("c", "q");
        lab.isolate("c");
        lab.pass(10_000);
        lab.registryDisk("c").doubtNextFlush();
        assertThatThrownBy(() -> lab.at("c").delete("q")).isInstanceOf(MpregException.class);
        lab.pass(1_000);
        lab.cutPower("c");
        lab.network().heal();
        lab.start("c").pass(3_000);

        assertThat(lab.at("a").list()).containsExactly("q");
    }

    @Test
    void anOwnerThatStartsAloneServesItsQueues() {
        lab.create("a", "q");
        lab.publish("a", "q", 1);
        lab.cutPower("a", "b", "c");
        lab.launch("a");

        assertThat(lab.at("a").info("q").orElseThrow().stats().depth()).isOne();
        lab.send("a", "q", QueueMessage.of(2));
        assertThat(lab.drain("a", "q", "g")).containsExactly(1, 2);
    }

    @Test
    void aPlainPublicationOvertakesNoHeldOneOfItsClient() {
        List<Integer> heard = new ArrayList<>();
        lab.leave("c");
        lab.launch("c");
        TopicClient topics = lab.application("c").topics();
        topics.<Integer>subscribe(
                SubscriptionSpec.of("t"), Integer.class, message -> heard.add(message.body()));
        for (int n = 0; n < 4; n++) {
            topics.publishAsync(
                    Publication.on("t")
                            .payload(n)
                            .guarantee(
                                    n % 2 == 0
                                            ? Guarantee.AT_LEAST_ONCE
                                            : Guarantee.FIRE_AND_FORGET));
        }
        lab.pass(1_000);
        assertThat(heard).containsExactly(0, 1, 2, 3);

        lab.isolate("c");
        var held =
                topics.publishAsync(
                        Publication.on("t").payload(4).guarantee(Guarantee.AT_LEAST_ONCE));
        topics.publish("t", 5);
        fails(ErrorCode.UNAVAILABLE, () -> lab.await(held));
        lab.heal();
        assertThat(heard).containsExactly(0, 1, 2, 3, 5);
    }

    @Test
    void aStoppingNodeThatKeepsItsNameLetsNoPublicationMissIt() {
        lab.collect("c", "name", "t");
        lab.node("a").prepareToLeave();
        lab.node("b").prepareToLeave();
        lab.node("c").prepareToLeave();
        lab.node("a").stay();
        lab.node("b").stay();
        lab.pass(3_000);

        lab.leave("c");
        var during =
                lab.application("a")
                        .topics()
                        .publishAsync(
                                Publication.on("t").payload(1).guarantee(Guarantee.AT_LEAST_ONCE))
                        .handle(
                                (receipt, failure) ->
                                        failure != null || !receipt.durables().isEmpty());

        assertThat(lab.await(during)).as("refused, or stored for the name").isTrue();
    }

    @Test
    void aNameThatNobodyCanAdoptDelaysNoOtherClient() {
        lab.close();
        lab = new RegistrySteps(1, "mpreg.cluster.without-majority", "refuse").form("a", "b");
        lab.pass(2_000);
        lab.create("a", "q");
        lab.collect("b", "name", "t");
        lab.cutPower("b");
        lab.pass(6_000);

        var held =
                lab.application("a")
                        .topics()
                        .publishAsync(
                                Publication.on("t").payload(1).guarantee(Guarantee.AT_LEAST_ONCE));
        lab.await(
                lab.client("a")
                        .topics()
                        .publishAsync(
                                Publication.on("q").payload(2).guarantee(Guarantee.AT_LEAST_ONCE)));

        assertThat(held).isNotDone();
        assertThat(lab.waiting("a", "q")).containsExactly(2);
        fails(ErrorCode.UNAVAILABLE, () -> lab.await(held));
    }

    @Test
    void aDeletedQueueStaysDeletedWhenANodeReturnsThatKnewIt() {
        lab.create("a", "q");
        lab.leave("c");
        lab.at("a").delete("q");
        lab.leave("a");
        lab.start("c").pass(Duration.ofMinutes(11).toMillis());

        assertThat(lab.at("c").list()).isEmpty();
        assertThat(lab.publish("c", "q", 1).queues()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQueueIsDeletedWhileItsOwnerIsAway(boolean withoutItsRegistry) {
        lab.create("a", "q");
        lab.publish("a", "q", 1);
        lab.cutPower("a");
        lab.pass(6_000);

        assertThat(lab.at("b").delete("q")).isTrue();
        lab.at("b").create(QueueSpec.named("q"));
        lab.send("b", "q", QueueMessage.of(2));
        if (withoutItsRegistry) {
            lab.registryDisk("a", new HeapDisk(256 << 10));
        }
        lab.start("a").pass(3_000);

        assertThat(lab.waiting("a", "q")).containsExactly(2);
        assertThat(lab.publish("a", "q", 3).queues()).isEmpty();
        assertThat(lab.node("a").queues().gauges()).isEmpty();
    }

    @Test
    void whatACutOffOwnerConfirmsReachesTheQueueThatHasTheNameNow() {
        lab.create("c", "q");
        lab.publish("c", "q", 1);
        lab.isolate("c");
        lab.at("a").delete("q");
        lab.create("a", "q");
        lab.send("c", "q", QueueMessage.of(2));
        lab.cutPower("c");
        lab.network().heal();
        lab.start("c").pass(3_000);

        assertThat(lab.waiting("b", "q")).containsExactly(2);
    }

    @Test
    void aQueueStaysWithItsOwnerIfNoNodeHasRoomForIt() {
        lab.close();
        lab = new RegistrySteps(1, "mpreg.queue.max-queues", "1").form("a", "b", "c");
        List.of("a", "b", "c").forEach(node -> lab.create(node, "q" + node));
        lab.send("c", "qc", QueueMessage.of(1));
        lab.leave("c");
        lab.pass(40_000);
        lab.start("c").pass(3_000);

        assertThat(lab.waiting("a", "qc")).containsExactly(1);
    }

    @Test
    void whatACutOffOwnerConfirmsOutlastsALongImport() {
        serveWithoutMajority();
        lab.create("a", "q");
        lab.isolate("c");
        lab.pass(10_000);
        lab.at("c").delete("q");
        for (int i = 0; i < 600; i++) {
            lab.at("c").create(QueueSpec.named("other-" + i));
        }
        lab.create("c", "q");
        lab.isolate("a");
        lab.send("a", "q", QueueMessage.of(2));
        lab.heal();
        lab.pass(6_000);

        assertThat(lab.waiting("b", "q")).containsExactly(2);
    }

    @Test
    void theLargestQueueDefinitionIsImported() {
        lab.close();
        lab = new RegistrySteps(1, "mpreg.cluster.without-majority", "serve");
        int recordBytes = JournalSettings.defaults().sizes(1 << 20, 0).maxRecordBytes();
        List.of("a", "b", "c").forEach(node -> lab.registryDisk(node, new HeapDisk(recordBytes)));
        lab.form("a", "b", "c").isolate("c");
        lab.pass(10_000);
        lab.create("c", "small");
        lab.at("c").create(QueueSpec.named("large"));
        List<String> topics =
                IntStream.range(1_000, 2_000)
                        .mapToObj(i -> i + ("." + "x".repeat(254)).repeat(4))
                        .toList();
        for (int i = 0; i < topics.size(); i += 50) {
            lab.at("c")
                    .bind(
                            QueueBinding.of(
                                    "large", topics.subList(i, i + 50).toArray(String[]::new)));
        }
        lab.heal();
        lab.pass(6_000);

        lab.assertOneRegistry();
        lab.publish("a", topics.get(999), 1);
        assertThat(lab.waiting("b", "large")).containsExactly(1);
    }

    @Test
    void aGroupGetsWhatItsCutOffOwnerHasConfirmedSince() {
        lab.create("c", "q");
        lab.drain("c", "q", "first");
        lab.publish("c", "q", 1);
        lab.isolate("c");
        lab.drain("a", "q", "second");
        lab.send("c", "q", QueueMessage.of(2));
        lab.heal();

        assertThat(lab.drain("a", "q", "second")).containsExactly(2);
        assertThat(lab.drain("a", "q", "first")).containsExactly(1, 2);
    }

    @ParameterizedTest
    @CsvSource({"a,c", "c,a"})
    void inAMergeEveryGroupGetsEveryWaitingMessageAndChosenSettingsWin(
            String chosen, String accidental) {
        serveWithoutMajority();
        lab.isolate("c");
        lab.at(chosen)
                .create(
                        QueueSpec.builder("q")
                                .type(QueueType.PRIORITY)
                                .durability(Durability.OS)
                                .maxRetries(9)
                                .build());
        lab.drain(chosen, "q", "audit");
        lab.drain(chosen, "q", "both");
        lab.send(chosen, "q", ONCE);
        lab.send(chosen, "q", QueueMessage.of(2));
        lab.at(accidental).create(QueueSpec.builder("q").maxDepth(77).build());
        lab.drain(accidental, "q", "billing");
        lab.drain(accidental, "q", "both");
        lab.send(accidental, "q", ONCE);
        lab.send(accidental, "q", QueueMessage.of(3));
        assertThat(lab.node("c").queues().ownership().isProvisional("q")).isTrue();

        lab.heal();

        lab.assertOneRegistry();
        for (String group : List.of("audit", "billing", "both")) {
            assertThat(lab.drain("b", "q", group)).as(group).containsExactlyInAnyOrder(1, 2, 3);
        }
        assertThat(lab.send("b", "q", ONCE).duplicate()).isTrue();
        assertThat(lab.at("b").info("q").orElseThrow().settings())
                .extracting(
                        QueueSettings::type,
                        QueueSettings::durability,
                        QueueSettings::maxRetries,
                        QueueSettings::maxDepth)
                .containsExactly(QueueType.PRIORITY, Durability.OS, 9, 77);
    }

    @Test
    void provisionalRemovalsCountAfterTheImport() {
        serveWithoutMajority();
        lab.create("a", "unbound");
        lab.create("a", "deleted");
        lab.isolate("c");
        lab.at("c").unbind("unbound", List.of());
        lab.at("c").delete("deleted");
        lab.heal();

        assertThat(lab.at("a").list()).containsExactly("unbound");
        assertThat(lab.publish("a", "unbound", 1).queues()).isEmpty();
    }

    @Test
    void anAbandonedGroupLeavesTheRegistry() {
        lab.close();
        lab = new RegistrySteps(1, "mpreg.queue.group-time", "5s").form("a", "b", "c");
        lab.create("a", "q");
        lab.at("b")
                .<Integer>consume(
                        ConsumerSpec.of("q").group("staying").autoAck(true),
                        Integer.class,
                        delivery -> {});
        lab.drain("a", "q", "gone");
        lab.pass(8_000);
        lab.leave("a");
        lab.publish("c", "q", 1);

        assertThat(lab.drain("c", "q", "gone")).isEmpty();
    }

    @Test
    void anErrorInTheStoreOfAVoterLeavesItsLogSound() {
        String leader = lab.status("a").leader().orElseThrow();
        String voter = leader.equals("b") ? "c" : "b";
        lab.cutPower(voter);
        lab.pass(6_000);
        List.of("p", "q", "r").forEach(queue -> lab.create(leader, queue));
        int entries = 3;
        lab.registryDisk(voter).runOutOfMemory(entries, 2);
        lab.start(voter).pass(3_000);
        lab.cutPower(voter);
        lab.start(voter).pass(3_000);

        lab.assertOneRegistry();
        assertThat(lab.log.errors)
                .singleElement()
                .asString()
                .contains("MPREG-3001", "OutOfMemoryError");
        lab.log.errors.clear();
    }

    @Test
    void aStartingNodeCallsNoOwnerAwayThatItHasNotMet() {
        lab.create("a", "q");
        lab.leave("c");
        lab.network().isolate("c");
        lab.launch("c");
        lab.pass(6_000);

        assertThatThrownBy(() -> lab.send("c", "q", QueueMessage.of(1)))
                .hasMessageContaining("not current")
                .hasMessageNotContaining("is away");
        assertThat(lab.log.warnings).noneMatch(line -> line.contains("is away"));
    }

    @Test
    void aQueueWithoutAnOwnerIsReportedAfterARollingRestartUntilItIsDeleted() {
        lab.start("d");
        lab.create("a", "q");
        lab.cutPower("a");
        lab.pass(10_000);
        for (String id : List.of("b", "c", "d")) {
            lab.leave(id);
            lab.start(id).pass(10_000);
        }
        lab.pass(20_000);
        LocalNode node = lab.node("d");
        assertThat(node.monitor().alerts().active())
                .map(alert -> alert.type())
                .contains("owner_missing", "member_missing");
        assertThat(node.metrics().read().sum(Metric.OWNERLESS_QUEUES)).isEqualTo(1);

        assertThat(lab.at("b").delete("q")).isTrue();
        lab.pass(20_000);
        assertThat(node.monitor().alerts().active())
                .map(alert -> alert.type())
                .containsExactly("member_missing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aListenerThatFailsWhileItsNodeStopsCostsNoAttempt(String owner) {
        lab.at(owner).create(QueueSpec.builder("q").maxRetries(0).build());
        List<Integer> refused = new ArrayList<>();
        lab.at("a")
                .<Integer>consume(
                        "q",
                        Integer.class,
                        delivery -> {
                            refused.add(delivery.body());
                            throw new IllegalStateException("the node is stopping");
                        });
        lab.node("a").queues().beginStop();
        lab.send("c", "q", QueueMessage.of(1));
        lab.pass(100);
        lab.leave("a");
        lab.pass(3_000);

        assertThat(refused).contains(1);
        assertThat(lab.drain("c", "q", "")).containsExactly(1);
    }
}
