package io.mpreg.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.Registration;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.declaration.DurableReceiver;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.spi.ApplicationDeclarer;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.DeferredOperations;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The life of names and groups over days, on a single node whose test plays the application. */
@Tag("slow")
class ReceiverLifeTest {

    private static final Duration SOON = Duration.ofMinutes(2);
    private static final Duration OVER_A_DAY = Duration.ofHours(26);
    private static final String NAME = "mpreg.durable.app-test.n";

    private TestNode node;
    private QueueClient queues;

    /** Leaves the name n and the group g without consumers, beside a group that has one. */
    private void start(String edition, String time) {
        node =
                TestNode.start(
                        Map.of(
                                "mpreg.client.compatibility",
                                edition,
                                "mpreg.pubsub.durable-messages",
                                "4",
                                "mpreg.rpc.durable-calls",
                                "2",
                                "mpreg.pubsub.durable-time",
                                time,
                                "mpreg.queue.group-time",
                                time));
        queues = node.client().queues();
        queues.create(QueueSpec.builder("q").maxDepth(4).build());
        consume("other");
        consume("g").close();
        subscribe().close();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private Runnable declare(String... receivers) {
        return ((ApplicationDeclarer) node.client().schedules())
                .declareReceivers("test", List.of(receivers));
    }

    private Consumer consume(String group) {
        return queues.consume(
                ConsumerSpec.of("q").group(group).autoAck(true), Integer.class, delivery -> {});
    }

    private Subscription subscribe() {
        return node.client()
                .topics()
                .subscribe(
                        SubscriptionSpec.of("t").durable("n").persistent(true),
                        Integer.class,
                        message -> {});
    }

    private void publish(int messages) {
        for (int i = 0; i < messages; i++) {
            node.client()
                    .topics()
                    .publish(Publication.on("t").payload(i).guarantee(Guarantee.AT_LEAST_ONCE));
        }
    }

    private void send(int messages) {
        for (int i = 0; i < messages; i++) {
            queues.send("q", i);
            node.settle();
        }
    }

    private List<String> alerts(String type) {
        node.advance(SOON);
        return node.client().monitor().alerts().items().stream()
                .filter(alert -> alert.type().equals(type))
                .map(Alert::subject)
                .sorted()
                .toList();
    }

    private void orphanBoth() {
        orphanBoth("0.5");
    }

    private void orphanBoth(String edition) {
        start(edition, "");
        declare("name n", "group q g");
        declare();
        assertThat(alerts("orphan")).containsExactly(NAME, "q");
    }

    @ParameterizedTest
    @CsvSource({"'', 1", "1d, 0"})
    void onlyATimeThatIsSetRemovesWhatAnAbsentApplicationDeclares(String time, int kept) {
        start("0.5", time);
        declare("name n", "group q g").run();
        node.advance(OVER_A_DAY);
        publish(1);
        send(1);
        assertThat(subscribe().replayed()).isEqualTo(kept);
        assertThat(queues.info("q").orElseThrow().stats().depth()).isEqualTo(kept);
    }

    @Test
    void anOperatorRemovesADeclarationWithItsReceiver() {
        start("0.5", "");
        declare("name n", "group q g").run();
        node.advance(SOON);
        assertThat(queues.deleteGroup("q", "g")).isTrue();
        queues.delete(NAME);
        node.advance(SOON);
        consume("g").close();
        subscribe().close();
        declare();
        assertThat(alerts("orphan")).isEmpty();
    }

    @Test
    void aFullOrphanRefusesNoCommitAndCountsWhatItMisses() {
        orphanBoth();
        publish(4);
        var row =
                new DeferredOperations(Codecs.plain(), Clock.systemUTC())
                        .publish(Publication.on("t").payload(4).guarantee(Guarantee.AT_LEAST_ONCE));

        assertThat(node.client().transactions().deliver(List.of(row))).isEmpty();
        node.advance(SOON);

        assertThat(queues.browse(NAME, 9)).hasSize(4);
        assertThat(subscribe().truncated()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"2, false", "90, true"})
    void onlyARegularConsumerOfAnOrphanIsWaitedFor(int seconds, boolean refuses) {
        start("0.6", "");
        declare("group q g");
        Registration last = consume("g");
        declare();

        node.advance(Duration.ofSeconds(seconds));
        last.close();

        assertThat(alerts("orphan")).hasSize(1);
        if (refuses) {
            assertThatThrownBy(() -> send(5)).hasMessageContaining("capacity");
            node.advance(Duration.ofMinutes(4));
        }
        send(5);
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "60, 0"})
    void onlyAConsumerThatStaysTakesOverAGroupThatWasGivenUp(int seconds, int orphans) {
        start("0.5", "");
        declare("group q g");
        Registration last = consume("g");

        declare();
        node.advance(Duration.ofSeconds(seconds));
        last.close();

        assertThat(alerts("orphan")).hasSize(orphans);
    }

    @Test
    void codeThatReplacesAnAnnotatedConsumerKeepsItsBackPressureWhileItIsAttached() {
        orphanBoth("0.6");
        try (var slow = queues.openPull(ConsumerSpec.of("q").group("g"), Integer.class)) {
            assertThatThrownBy(() -> send(5)).hasMessageContaining("capacity");
            assertThat(slow.truncated()).isFalse();
            assertThat(alerts("orphan")).contains("q");
        }
    }

    /** Registers a receiver of each kind that a timer deletes, and says which have a gap. */
    private List<Boolean> visitAll() {
        node.client().rpc().register(FunctionSpec.named("f").topics("t"), call -> 1).close();
        try (Consumer group = consume("g");
                Subscription name = subscribe();
                Subscription inMemory =
                        node.client()
                                .topics()
                                .subscribe(
                                        SubscriptionSpec.of("t").durable("m"),
                                        Integer.class,
                                        message -> {})) {
            node.settle();
            return List.of(group.truncated(), name.truncated(), inMemory.truncated());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whatCodeDoesNotDeclareIsAnnouncedAndLearnsOfItsGap(boolean declared) {
        start("0.5", "");
        visitAll();
        if (declared) {
            Stream.of(
                            DurableReceiver.group("q", "g"),
                            DurableReceiver.name("n"),
                            DurableReceiver.function("f"))
                    .forEach(node.client().declarations()::declare);
        }

        node.advance(Duration.ofHours(13));
        assertThat(alerts("expiring"))
                .isEqualTo(
                        declared
                                ? List.of("mpreg.durable.app-test")
                                : List.of("mpreg.durable.app-test", "mpreg.durable.function", "q"));
        node.advance(Duration.ofHours(13));

        assertThat(alerts("expiring")).isEmpty();
        assertThat(queues.list()).hasSize(declared ? 3 : 1);
        assertThat(visitAll()).containsExactly(!declared, !declared, true);
        assertThat(visitAll()).containsOnly(false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1h"})
    void aNameThatHasExpiredReportsItsGapOnce(String time) {
        start("0.4", time);
        node.advance(OVER_A_DAY);
        publish(1);

        for (boolean truncated : List.of(true, false)) {
            try (Subscription next = subscribe()) {
                assertThat(next.replayed()).isZero();
                assertThat(next.truncated()).isEqualTo(truncated);
            }
        }
    }

    @Test
    void emptyOrphansGoAfterADay() {
        orphanBoth();
        node.advance(OVER_A_DAY);
        assertThat(alerts("orphan")).isEmpty();
        assertThat(queues.list()).containsExactly("q");
    }

    @Test
    void codeThatReadsAnOrphanLearnsOfTheGapAndAdoptsItOnlyByADeclaration() {
        orphanBoth();
        publish(5);
        for (boolean truncated : List.of(true, false)) {
            try (Subscription next = subscribe()) {
                assertThat(next.truncated()).isEqualTo(truncated);
                node.settle();
            }
        }
        consume("g").close();
        send(5);
        assertThat(alerts("orphan")).containsExactly(NAME, "q");
        publish(5);
        try (Consumer next = consume("g")) {
            assertThat(next.truncated()).isTrue();
            node.settle();
        }

        node.client().declarations().declare(DurableReceiver.group(NAME, ""));
        node.client().declarations().declare(DurableReceiver.group("q", "g"));

        assertThat(alerts("orphan")).isEmpty();
        assertThatThrownBy(() -> publish(5)).hasMessageContaining("capacity");
        assertThatThrownBy(() -> send(5)).hasMessageContaining("capacity");
    }

    @Test
    void theOtherGroupsKeepExactlyTheirRoom() {
        orphanBoth();
        send(9);
        queues.pause("q");
        send(4);
        assertThatThrownBy(() -> send(1)).hasMessageContaining("capacity");
    }

    @Test
    void oneOldMessageWithoutASubscriberRaisesAnAlert() {
        start("0.4", "");
        publish(1);
        node.advance(Duration.ofMinutes(5));
        assertThat(alerts("queue_age")).containsExactly(NAME);
    }

    @ParameterizedTest
    @CsvSource({"0.2, true", "0.3, true", "0.4, false", "0.5, false"})
    void aFullNameOfAnEarlyEditionRefusesForADay(String edition, boolean yields) {
        start(edition, "");
        node.advance(Duration.ofHours(1));
        assertThatThrownBy(() -> publish(5)).hasMessageContaining("capacity");
        node.advance(OVER_A_DAY);
        if (yields) {
            publish(1);
        } else {
            assertThatThrownBy(() -> publish(1)).hasMessageContaining("capacity");
        }
        assertThat(subscribe().replayed()).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFullFunctionRefusesForFiveMinutesUnlessItIsDeclared(boolean declared) {
        start("0.5", "");
        if (declared) {
            declare("function f").run();
        }
        Registration provider =
                node.client().rpc().register(FunctionSpec.named("f").topics("t"), call -> 1);
        node.settle();
        provider.close();
        node.advance(declared ? OVER_A_DAY : SOON);
        publish(2);
        assertThatThrownBy(() -> publish(1)).isInstanceOf(MpregLimitException.class);
        node.advance(Duration.ofMinutes(4));
        assertThat(alerts("orphan")).hasSize(declared ? 0 : 1);
        if (!declared) {
            publish(1);
        }
    }

    @Test
    void aWrongOrEndlessDeclarationIsRefused() {
        start("0.5", "");
        assertThatThrownBy(() -> declare("topic t")).hasMessageContaining("'name NAME'");
        assertThatThrownBy(
                        () ->
                                declare(
                                        Collections.nCopies(300, "name " + "n".repeat(1000))
                                                .toArray(String[]::new)))
                .isInstanceOf(MpregLimitException.class);
    }
}
