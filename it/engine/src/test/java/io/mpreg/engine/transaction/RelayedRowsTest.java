package io.mpreg.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.queue.cluster.OwnerSteps;
import io.mpreg.engine.queue.spi.UnsettledSends;
import io.mpreg.engine.registry.RegistrySteps;
import io.mpreg.wire.transaction.DeliveryStamp;
import io.mpreg.wire.transaction.RelayClient;
import io.mpreg.wire.transaction.RowDelivery;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The targets of an outbox row recognise it, through whichever node it comes again. */
class RelayedRowsTest {
    private static final long SOURCE = 17;

    private final DeferredOperations deferred =
            new DeferredOperations(Codecs.plain(), Clock.systemUTC());
    private final Map<Ulid, Integer> choices = new HashMap<>();
    private OwnerSteps lab = new OwnerSteps(1);
    private long number = 100;
    private long settled;

    @AfterEach
    void stop() {
        lab.close();
    }

    private void restartWith(String... keys) {
        lab.close();
        lab = new OwnerSteps(1, keys);
    }

    private DeferredOperation row(int value) {
        return deferred.send("q", QueueMessage.of(value));
    }

    private DeferredOperation published(int value) {
        return deferred.publish(
                Publication.on("t").payload(value).guarantee(Guarantee.AT_LEAST_ONCE));
    }

    private DeliveryStamp stamp() {
        return new DeliveryStamp(SOURCE, ++number, settled, 0, 0);
    }

    private Map<Ulid, MpregException> relay(
            String node, DeliveryStamp stamp, DeferredOperation... rows) {
        RowDelivery delivery = new RowDelivery(stamp, List.of(rows), Map.copyOf(choices), true);
        RelayClient receiver = (RelayClient) lab.client(node).transactions();
        return lab.blocking(() -> receiver.relay(delivery));
    }

    private Map<Ulid, MpregException> relay(String node, DeferredOperation... rows) {
        return relay(node, stamp(), rows);
    }

    private void create(int replicas, boolean stream) {
        QueueSpec.Builder spec = QueueSpec.builder("q").replicas(replicas);
        lab.at("a").create((stream ? spec.retainTime(Duration.ofDays(30)) : spec).build());
    }

    private long parked(String node) {
        return lab.node(node).queues().gauges().keySet().stream()
                .filter(name -> name.startsWith("mpreg.parked."))
                .count();
    }

    @ParameterizedTest
    @CsvSource({
        "1, false, restart", "3, false, restart", "1, true, restart", "3, true, restart",
        "1, false, move", "1, true, move", "3, false, election", "3, true, election"
    })
    void aConsumedRowIsRecognisedAfter(int replicas, boolean stream, String event) {
        create(replicas, stream);
        List<Integer> got = lab.consume("c", ConsumerSpec.of("q"));
        DeferredOperation row = row(1);
        assertThat(relay("b", row)).isEmpty();
        lab.pass(3_000);
        assertThat(got).containsExactly(1);
        assertThat(parked("b")).isZero();

        String owner = lab.owner("c", "q");
        switch (event) {
            case "restart" -> {
                OwnerSteps.IDS.forEach(lab::kill);
                OwnerSteps.IDS.forEach(id -> lab.launch(id, Duration.ofDays(9)));
            }
            case "move" -> lab.leave(owner);
            default -> lab.lose(owner);
        }
        lab.pass(10_000);
        String other = owner.equals("c") ? "a" : "c";
        List<Integer> later = lab.consume(other, ConsumerSpec.of("q"));

        assertThat(relay(other, row, row(2))).isEmpty();
        lab.pass(1_000);
        got.addAll(later);
        assertThat(got).containsExactly(1, 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aRelayThatWakesLateIsRefusedWhereItsRowIsForgotten(int replicas) {
        create(replicas, false);
        DeferredOperation row = row(1);
        DeliveryStamp late = stamp();
        assertThat(relay("c", row)).isEmpty();
        settled = number;
        assertThat(relay("c", row(2))).isEmpty();
        OwnerSteps.IDS.forEach(lab::kill);
        OwnerSteps.IDS.forEach(id -> lab.launch(id, Duration.ofDays(1)));
        lab.pass(10_000);

        assertThat(DeliveryStamp.supersededBy(relay("b", late, row).get(row.id())))
                .hasValue(number);
        assertThat(lab.waiting("a", "q")).containsExactly(1, 2);
    }

    @Test
    void twoRowsWithOneMessageIdAreTwoMessages() {
        create(3, false);
        QueueMessage named = QueueMessage.of(1).messageId(deferred.nextId());
        DeferredOperation first = deferred.send("q", named);
        assertThat(relay("b", first, deferred.send("q", named))).isEmpty();
        assertThat(relay("c", first)).isEmpty();
        assertThat(lab.waiting("a", "q")).containsExactly(1, 1);
    }

    @ParameterizedTest
    @CsvSource({"1, a", "1, b", "3, a", "3, b"})
    void aFullQueueTakesTheFirstRowsAndLeavesTheOthersInTheOutbox(int replicas, String node) {
        lab.at("a").create(QueueSpec.builder("q").replicas(replicas).maxDepth(2).build());
        DeferredOperation[] rows =
                IntStream.range(0, 5).mapToObj(this::row).toArray(DeferredOperation[]::new);

        Map<Ulid, MpregException> refused = relay(node, rows);
        assertThat(refused).containsOnlyKeys(rows[2].id(), rows[3].id(), rows[4].id());
        assertThat(refused.values())
                .allMatch(one -> one.code() == ErrorCode.LIMIT_REACHED)
                .noneMatch(RowDelivery::isUncertain);
        assertThat(parked(node)).isZero();
        assertThat(lab.waiting("a", "q")).containsExactly(0, 1);
    }

    @Test
    void aRowThatIsRefusedForGoodLetsTheLaterOnesPass() {
        restartWith("mpreg.queue.max-bytes", "64KiB");
        lab.at("a").create(QueueSpec.named("q"));
        DeferredOperation large = deferred.send("q", QueueMessage.of("x".repeat(70_000)));
        DeferredOperation next = row(1);

        Map<Ulid, MpregException> refused = relay("b", large, next);
        assertThat(refused.get(large.id()).code()).isEqualTo(ErrorCode.PAYLOAD_TOO_LARGE);
        assertThat(RowDelivery.isDueAtOnce(refused.get(next.id()))).isTrue();
        assertThat(relay("b", next)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "3, false", "3, true"})
    void aMessageThatItsOwnerRefusesForGoodIsADeadLetterWithAndWithoutAStamp(
            int replicas, boolean stamped) {
        create(replicas, true);
        String node = lab.owner("a", "q").equals("b") ? "c" : "b";
        DeferredOperation bad =
                deferred.send("q", QueueMessage.of(1).guarantee(Guarantee.BROADCAST));

        Map<Ulid, MpregException> refused = Map.of();
        for (int tries = 0; tries == 0 || (tries < 3 && !refused.isEmpty()); tries++) {
            refused =
                    stamped
                            ? relay(node, bad)
                            : lab.blocking(
                                    () -> lab.client(node).transactions().deliver(List.of(bad)));
            lab.pass(2_000);
        }

        assertThat(refused).isEmpty();
        assertThat(lab.at("c").deadLetters("unroutable", 9))
                .singleElement()
                .asString()
                .contains("takes no BROADCAST");
    }

    @Test
    void anAbsentOwnerOfTheDeadLettersStopsNoTopic() {
        restartWith("mpreg.queue.no-match", "DEAD_LETTER");
        lab.create("a", "unroutable");
        lab.lose("a");
        DeferredOperation row =
                deferred.sendVia(
                        "t", QueueMessage.of(1).orderingKey("key"), SendStrategy.FANOUT_ALL);

        assertThat(relay("b", row)).isEmpty();
        assertThat(relay("c", row)).isEmpty();

        lab.rejoin("a");
        lab.pass(3_000);
        assertThat(lab.at("c").info("unroutable").orElseThrow().stats().deadLettered()).isOne();
    }

    @Test
    void aHalfDeliveredPublicationReachesEachReceiverOnce() {
        lab.create("a", "wide", "t");
        lab.at("c").create(QueueSpec.builder("narrow").maxDepth(1).build());
        lab.at("c").bind(QueueBinding.of("narrow", "t"));
        List<Integer> named = new ArrayList<>();
        lab.application("a")
                .topics()
                .<Integer>subscribe(
                        SubscriptionSpec.of("t").durable("audit").persistent(true),
                        Integer.class,
                        message -> named.add(message.body()));
        lab.pass(1_000);
        DeferredOperation first = published(1);
        DeferredOperation second = published(2);

        Map<Ulid, MpregException> refused = relay("b", first, second);
        assertThat(refused).containsOnlyKeys(second.id());
        assertThat(RowDelivery.isUncertain(refused.get(second.id()))).isTrue();

        List<Integer> narrow = lab.consume("c", ConsumerSpec.of("narrow"));
        lab.pass(2_000);
        assertThat(relay("a", first, second)).isEmpty();
        lab.pass(1_000);
        assertThat(lab.waiting("a", "wide")).containsExactly(1, 2);
        assertThat(narrow).containsExactly(1, 2);
        assertThat(named).containsExactly(1, 2);
    }

    @Test
    void aNodeThatIsCutOffKeepsNothing() {
        create(3, false);
        String cut = lab.owner("a", "q").equals("b") ? "c" : "b";
        lab.isolate(cut);
        DeferredOperation row = row(1);
        assertThat(relay(cut, row).get(row.id()).code()).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(relay("a", row)).isEmpty();
        lab.heal();
        lab.pass(5_000);
        assertThat(lab.waiting("a", "q")).containsExactly(1);
    }

    @Test
    void anAbsentOwnerOfOneCopyStopsNoTopicAndGetsEachRowOnce() {
        lab.create("a", "away", "t");
        lab.create("b", "here", "t");
        lab.lose("a");
        DeferredOperation row = published(1);
        DeferredOperation direct = deferred.send("away", QueueMessage.of(2));

        assertThat(relay("b", row, direct)).containsOnlyKeys(direct.id());
        assertThat(relay("c", row)).isEmpty();
        assertThat(lab.waiting("b", "here")).containsExactly(1);
        lab.rejoin("a");
        lab.pass(3_000);
        assertThat(lab.waiting("a", "away")).containsExactly(1);
    }

    private DeferredOperation routed(int value) {
        return deferred.sendVia("t", QueueMessage.of(value), SendStrategy.ROUND_ROBIN);
    }

    private void store(Map<Ulid, MpregException> refusals) {
        refusals.forEach((id, one) -> RowDelivery.choice(one).ifPresent(it -> choices.put(id, it)));
        choices.values().removeIf(choice -> choice == 0);
    }

    @Test
    void aStrategysChoiceIsStoredFirstAndHoldsForARepeat() {
        lab.create("a", "one", "t");
        lab.create("b", "two", "t");
        DeferredOperation[] rows =
                IntStream.range(0, 4).mapToObj(this::routed).toArray(DeferredOperation[]::new);

        store(relay("c", rows));
        assertThat(choices).hasSize(4);
        assertThat(lab.waiting("a", "one")).isEmpty();
        assertThat(relay("c", rows)).isEmpty();
        assertThat(relay("a", rows[1], rows[2], rows[3])).isEmpty();

        assertThat(List.of(lab.waiting("a", "one"), lab.waiting("a", "two")))
                .containsExactlyInAnyOrder(List.of(0, 2), List.of(1, 3));
    }

    @Test
    void aChosenQueueThatIsFullGivesUpOnlyTheRowsThatItLacks() {
        lab.at("a").create(QueueSpec.builder("small").maxDepth(1).build());
        lab.at("a").bind(QueueBinding.of("small", "t"));
        DeferredOperation first = routed(1);
        DeferredOperation second = routed(2);
        store(relay("b", first, second));
        store(relay("b", first, second));
        assertThat(choices).containsOnlyKeys(first.id());

        lab.create("b", "large", "t");
        for (int tries = 0; tries < 4; tries++) {
            store(relay("c", first, second));
        }
        assertThat(lab.waiting("a", "small")).containsExactly(1);
        assertThat(lab.waiting("a", "large")).containsExactly(2);
    }

    @Test
    void aRowWithoutAQueueIsOneDeadLetter() {
        restartWith("mpreg.queue.no-match", "DEAD_LETTER");
        DeferredOperation row = deferred.sendVia("t", QueueMessage.of(1), SendStrategy.FANOUT_ALL);
        assertThat(relay("a", row)).isEmpty();
        assertThat(relay("b", row)).isEmpty();
        assertThat(lab.at("c").info("unroutable").orElseThrow().stats().deadLettered()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWorkflowCountsItsStartAndEachSignalOrEventOnce(boolean events) {
        restartWith("mpreg.queue.replicas", "auto");
        Ref awaited = events ? Ref.event("t") : Ref.signal("paid");
        RpcRequest twice =
                RpcRequest.of(
                                Command.of("first", "mpreg.echo", awaited),
                                Command.of("second", "mpreg.echo", awaited).follows("first"))
                        .requestId("w");
        DeferredOperation start = deferred.call(twice);
        DeferredOperation once =
                events ? published(1) : deferred.call(WorkflowFunctions.carrier("w", "paid", 1));
        for (String node : OwnerSteps.IDS) {
            assertThat(relay(node, start, once)).isEmpty();
            lab.pass(3_000);
        }
        assertThat(isEnded()).isFalse();

        relay(
                "a",
                events ? published(2) : deferred.call(WorkflowFunctions.carrier("w", "paid", 2)));
        lab.pass(3_000);
        assertThat(isEnded()).isTrue();
    }

    @Test
    void theSendsThatAQueueForgetsBeforeTheyAreSettledAreCounted() {
        create(1, false);
        int batch = 1024;
        for (int sent = 0; sent <= UnsettledSends.MAX_SENDS; sent += batch) {
            assertThat(displaced()).isZero();
            DeferredOperation[] rows =
                    IntStream.range(0, batch).mapToObj(this::row).toArray(DeferredOperation[]::new);
            assertThat(relay(lab.owner("a", "q"), rows)).isEmpty();
        }
        assertThat(displaced()).isEqualTo(batch);
    }

    private long displaced() {
        Map<String, Object> metrics = lab.client(lab.owner("a", "q")).monitor().metrics();
        return ((Number) metrics.get("queue.displacedSends")).longValue();
    }

    private boolean isEnded() {
        return lab.blocking(() -> lab.client("a").rpc().status("w"))
                .orElseThrow()
                .state()
                .isFinal();
    }

    @Test
    void aRowThatThisNodeHasParkedBeforeTheUpgradeIsNotSentAgain() {
        lab.at("a").create(QueueSpec.builder("q").replicas(3).maxDepth(1).build());
        DeferredOperation first = row(1);
        DeferredOperation parked = row(2);
        assertThat(lab.client("b").transactions().deliver(List.of(first, parked)))
                .containsOnlyKeys(parked.id());
        assertThat(relay("b", first, parked)).containsOnlyKeys(parked.id());

        List<Integer> got = lab.consume("c", ConsumerSpec.of("q"));
        lab.pass(2_000);
        assertThat(relay("b", first, parked)).isEmpty();
        lab.pass(1_000);
        assertThat(got).containsExactly(1, 2);
    }

    @Test
    void noStampLeavesBesideANodeThatCouldNotReadIt() {
        try (RegistrySteps mixed = new RegistrySteps(1)) {
            mixed.network().installRelease(ReleaseLevel.V0_5, "c");
            mixed.form("a", "b", "c");
            RelayClient node = (RelayClient) mixed.client("a").transactions();
            RowDelivery delivery = new RowDelivery(stamp(), List.of(row(1)), Map.of(), false);

            assertThatThrownBy(() -> node.relay(delivery))
                    .isInstanceOfSatisfying(
                            MpregException.class,
                            e -> assertThat(e).matches(RowDelivery::isUnsupported));
            assertThat(mixed.at("a").list()).isEmpty();
        }
    }
}
