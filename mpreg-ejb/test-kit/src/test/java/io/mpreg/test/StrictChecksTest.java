package io.mpreg.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.LogLines;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Sender;
import io.mpreg.api.cache.CacheKey;
import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.codec.MpregCodec;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.lock.MpregLocked;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregQueue;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.selector.MpregSelector;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.MpregTopic;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.test.CaseDispatchTest.Cancelled;
import io.mpreg.test.CaseDispatchTest.Event;
import io.mpreg.test.CaseDispatchTest.Placed;
import io.mpreg.wire.rpc.CallWriter;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.UserTransaction;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A mistake that misdirects or loses messages is refused in edition 0.5, and a warning before. */
public class StrictChecksTest {

    public record Charge(String order, int cents) {}

    public record Refund(String order, int cents, String reason) {}

    @SuppressWarnings("serial") // never serialized
    public static class Lines extends ArrayList<String> {
        public long total;
    }

    static class TwoTypes {
        @MpregConsumer(queue = "money")
        public void charge(Charge charge) {}

        @MpregConsumer(queue = "money")
        public void refund(Refund refund) {}
    }

    static class TwoSenders {
        @Inject
        @MpregQueue("money")
        Sender<Charge> charges;

        @Inject
        @MpregQueue("money")
        Sender<Refund> refunds;

        @MpregConsumer(queue = "money")
        public void refund(Refund refund) {}
    }

    public record Parcel(String order, String van) {}

    static class OtherFields {
        @Inject
        @MpregQueue("money")
        Sender<Parcel> parcels;

        @MpregConsumer(queue = "money")
        public void charge(Charge charge) {}
    }

    static class NoCase {
        @Inject
        @MpregQueue("events")
        Sender<Charge> charges;

        @MpregConsumer(queue = "events")
        public void any(Event event) {}
    }

    static class OneGroup {
        @MpregSubscribe(value = "events", group = "desk")
        public void placed(Placed event) {}

        @MpregSubscribe(value = "events", group = "desk")
        public void cancelled(Cancelled event) {}
    }

    static class OtherCase {
        @Inject
        @MpregQueue("events")
        Sender<Placed> placed;

        @MpregConsumer(queue = "events")
        public void cancelled(Cancelled event) {}
    }

    static class MissingCase {
        @Inject
        @MpregQueue("events")
        Sender<Event> events;

        @MpregConsumer(queue = "events")
        public void placed(Placed event) {}

        @MpregConsumer(queue = "events")
        public void cancelled(Cancelled event) {}
    }

    static class LostTotal {
        @Inject
        @MpregQueue("lines")
        Sender<Lines> lines;
    }

    static class NoGroup {
        @MpregConsumer(queue = "money", group = "${billing.group}")
        public void charge(Charge charge) {}
    }

    static class NoSite {
        @MpregConsumer(queue = "money")
        @MpregSelector("site = '${billing.site}'")
        public void charge(Charge charge) {}
    }

    static class Hyphen {
        @MpregSubscribe("money")
        @MpregSelector("event-type = 'paid'")
        public void charge(Charge charge) {}
    }

    private static TestNode start(String edition, Class<?>... beans) {
        return TestNode.start(Map.of("mpreg.client.compatibility", edition), beans);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
TwoTypes    | make the types cases of one sealed interface
TwoSenders  | would read as the type of another sender
OtherFields | $Parcel, whose fields are not those
NoCase      | $Charge, whose fields are not those
OneGroup    | give each its own group or name
OtherCase   | $Placed, which no method of queue 'events' takes
MissingCase | $Shipped, which no method of queue 'events' takes
LostTotal   | is written as its items, without total
NoGroup     | billing.group is not set
NoSite      | billing.site is not set
Hyphen      | write "event-type" in double quotes
""")
    void theDeploymentNamesIt(String bean, String text) throws Exception {
        Class<?> type = Class.forName(getClass().getName() + "$" + bean);
        try (LogLines log = new LogLines("io.mpreg")) {
            start("0.4", type).close();
            assertThat(log.with(text)).isNotEmpty();
        }

        assertThatThrownBy(() -> start("0.5", type).close()).hasMessageContainingAll(bean, text);
    }

    static class TwoCases {
        @MpregConsumer(queue = "events")
        public void placed(Placed event) {}

        @MpregConsumer(queue = "events")
        public void cancelled(Cancelled event) {}
    }

    @MpregCodec
    static class OwnCodec implements ValueCodec {
        @Override
        public Payload encode(@Nullable Object value) {
            return Codecs.plain().encode(value);
        }

        @Override
        @SuppressWarnings("TypeParameterUnusedInFormals") // as in the interface
        public <T> @Nullable T decode(Payload payload, Type type) {
            return Codecs.plain().decode(payload, type);
        }
    }

    @Test
    void casesThatTheCodecMayNotTellApartGetAWarning() {
        try (LogLines log = new LogLines("io.mpreg")) {
            start("0.2", TwoCases.class).close();
            start("0.4", TwoCases.class, OwnCodec.class).close();
            start("0.5", TwoCases.class, OwnCodec.class).close();

            assertThat(log.with("each message may reach any of them")).hasSize(2);
            assertThat(log.with("take a sealed type that your codec reads")).hasSize(1);
        }
    }

    @Test
    void theNodeWarnsOfASelectorThatCodeHasGiven() {
        try (LogLines log = new LogLines("io.mpreg");
                TestNode node = start("0.5")) {
            Consumer<String> subscribe =
                    text ->
                            node.client()
                                    .topics()
                                    .subscribe(
                                            SubscriptionSpec.of("a").selector(text),
                                            String.class,
                                            any -> {});
            subscribe.accept("retry-count > 3");
            subscribe.accept("size + 1 = '2'");

            assertThat(log.with("write \"retry-count\" for the header")).hasSize(1);
            assertThat(log.with("compares a number with a string")).isNotEmpty();
            assertThatThrownBy(() -> subscribe.accept("event-type IN ('paid')"))
                    .hasMessageContaining("put one with a hyphen in double quotes");
        }
    }

    public record Page(List<String> lines, int total) implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return lines.iterator();
        }
    }

    public static class Tags implements Iterable<String> {
        public final List<String> names = List.of("a");
        public String owner = "desk";

        @Override
        public Iterator<String> iterator() {
            return names.iterator();
        }
    }

    @Test
    void thePlainCodecKeepsTheMembersOfAnIterableOrWarns() {
        ApplicationCodec plain = new ApplicationCodec.Unbound(Codecs.plain());
        try (LogLines log = new LogLines("io.mpreg")) {
            assertThat(Codecs.inEdition(plain, Edition.of("0.4")).encode(new Tags()).text())
                    .isEqualTo("[\"a\"]");
            assertThat(log.with("$Tags is written as its items, without owner")).hasSize(1);
        }

        assertThat(
                        Codecs.inEdition(plain, Edition.of("0.5"))
                                .encode(new Page(List.of("a"), 7))
                                .text())
                .isEqualTo("{\"lines\":[\"a\"],\"total\":7}");
    }

    @Test
    void aCallOverAConnectionWarnsOfTheMembersThatItLeavesOut() {
        try (LogLines log = new LogLines("io.mpreg")) {
            new CallWriter(Codecs.plain())
                    .of(RpcRequest.of(Command.of("one", "f", new Page(List.of("a"), 7))));

            assertThat(log.with("$Page is written as its items, without total")).hasSize(1);
        }
    }

    @Test
    void onlyARecordHasItsMembersInAKey() {
        assertThat(CacheKey.of(new Page(List.of("a"), 7)))
                .isNotEqualTo(CacheKey.of(new Page(List.of("a"), 8)));
        assertThat(CacheKey.of(new Tags())).isEqualTo(CacheKey.of(List.of("a")));
    }

    static class Sound {
        @Inject
        @MpregQueue("events")
        Sender<Event> events;

        @Inject
        @MpregQueue("money")
        Sender<Charge> charges;

        @Inject
        @MpregQueue("money")
        Sender<Refund> refunds;

        @MpregConsumer(queue = "events")
        public void placed(Placed event) {}

        @MpregConsumer(queue = "events")
        public void others(Event event) {}

        @MpregConsumer(queue = "money")
        @MpregSelector("kind = 'pre-paid' AND count-1 > 0")
        public void charge(Charge charge) {}

        @MpregConsumer(queue = "money")
        @MpregSelector("\"event-type\" = 'refund'")
        public void refund(Refund refund) {}

        @MpregConsumer(queue = "money", group = "audit")
        public void any(Map<String, Object> fields) {}

        @MpregSchedule(every = "${report.every:-}")
        public void report() {}
    }

    @Test
    void casesSelectorsViewsAndADashAreNoMistakes() {
        try (LogLines log = new LogLines("io.mpreg");
                TestNode node = start("0.5", Sound.class)) {
            assertThat(log.levels()).doesNotContain(Level.WARNING);
            assertThat(node.client().schedules().list()).isEmpty();
        }
    }

    @Singleton
    public static class Shop {
        @Inject
        @MpregTopic("refunds.{order}.{reason}")
        Sender<Refund> refunds;

        @Inject
        @MpregQueue("brief")
        Sender<String> brief;

        @Inject
        @MpregTopic("reminders")
        Sender<String> reminders;

        @MpregLocked("order.{id}")
        public void count(String id) {}
    }

    private static final Duration SHORT = Duration.ofSeconds(3);
    private static final Duration LONG = Duration.ofSeconds(9);

    static Stream<Arguments> requests() {
        QueueMessage message = QueueMessage.of("late");
        return Stream.of(
                request(
                        "{reason} is null",
                        node -> node.bean(Shop.class).refunds.send(new Refund("1", 1, null))),
                request(
                        "{order} is empty",
                        node -> node.bean(Shop.class).refunds.send(new Refund("", 1, "late"))),
                request("{id} is null", node -> node.bean(Shop.class).count(null)),
                request(
                        "queue 'own': it is due in 9000 ms, but its time to live of 3000 ms",
                        node ->
                                node.client()
                                        .queues()
                                        .send("own", message.delay(LONG).timeToLive(SHORT))),
                request(
                        "queue 'fleeting': it is due in 9000 ms, but its time to live",
                        node -> {
                            node.client()
                                    .queues()
                                    .create(
                                            QueueSpec.builder("fleeting")
                                                    .timeToLive(SHORT)
                                                    .build());
                            node.client()
                                    .queues()
                                    .send("fleeting", message.deliverAt(node.now().plus(LONG)));
                        }),
                request(
                        "queue 'slow': it is due in 9000 ms, but its time to live",
                        node -> {
                            node.client()
                                    .queues()
                                    .create(QueueSpec.builder("slow").delay(LONG).build());
                            node.client().queues().send("slow", message.timeToLive(SHORT));
                        }),
                request(
                        "queue 'recent': it is due in 9000 ms, but the stream's retainTime",
                        node -> {
                            node.client()
                                    .queues()
                                    .create(QueueSpec.builder("recent").retainTime(SHORT).build());
                            node.client().queues().send("recent", message.delay(LONG));
                        }));
    }

    private static Arguments request(String text, Consumer<TestNode> request) {
        return Arguments.of(text, request);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("requests")
    void theSenderIsTold(String text, Consumer<TestNode> request) {
        try (LogLines log = new LogLines("io.mpreg");
                TestNode node = start("0.4", Shop.class)) {
            request.accept(node);
            assertThat(log.with(text)).hasSize(1);
        }

        try (TestNode node = start("0.5", Shop.class)) {
            assertThatThrownBy(() -> request.accept(node))
                    .isInstanceOf(MpregRequestException.class)
                    .hasMessageContaining(text);
        }
    }

    @Test
    void aTransactionLearnsItAtTheSend() throws Exception {
        try (TestNode node = start("0.5", Shop.class)) {
            node.client().queues().create(QueueSpec.builder("brief").timeToLive(SHORT).build());
            Sender<String> late = node.bean(Shop.class).brief.delay(LONG);
            UserTransaction transaction = node.bean(UserTransaction.class);
            transaction.begin();
            try {
                assertThatThrownBy(() -> late.send("x")).hasMessageContaining("ends first");
                late.timeToLive(LONG.plus(SHORT)).send("y");
            } finally {
                transaction.commit();
            }
            node.advance(LONG);

            assertThat(node.client().queues().browse("brief", 9)).hasSize(1);
        }
    }

    @Test
    void aSendThatWouldCreateItsQueueIsCheckedWithTheDefaults() {
        try (TestNode node =
                TestNode.start(
                        Map.of("mpreg.client.compatibility", "0.5", "mpreg.queue.ttl", "3s"))) {
            assertThatThrownBy(
                            () ->
                                    node.client()
                                            .queues()
                                            .send("new", QueueMessage.of(1).delay(LONG)))
                    .hasMessageContaining("ends first");
        }
    }

    public record Cities(Set<String> names) {}

    @Singleton
    public static class Atlas {
        final AtomicInteger runs = new AtomicInteger();

        @MpregCached(region = "cities", key = "{anyCase}")
        public Cities cities(boolean anyCase) {
            runs.incrementAndGet();
            Set<String> names =
                    new TreeSet<>(
                            anyCase
                                    ? String.CASE_INSENSITIVE_ORDER
                                    : Comparator.<String>reverseOrder());
            names.addAll(List.of("Bonn", "Ulm", "Kiel"));
            return new Cities(names);
        }

        public int runs() {
            return runs.get();
        }
    }

    @Test
    void aResultWhoseComparatorDecidesEqualityIsNotCached() {
        try (LogLines log = new LogLines("io.mpreg");
                TestNode node = start("0.5", Atlas.class)) {
            Atlas atlas = node.bean(Atlas.class);
            for (int i = 0; i < 2; i++) {
                assertThat(atlas.cities(true).names().contains("BONN")).isTrue();
                assertThat(atlas.cities(false).names()).containsExactly("Ulm", "Kiel", "Bonn");
            }

            assertThat(atlas.runs()).isEqualTo(3);
            assertThat(log.with("names: its comparator is lost")).hasSize(1);
        }
    }

    @Test
    void aPublicationIsNotRefusedForOneOfItsQueues() {
        try (LogLines log = new LogLines("io.mpreg");
                TestNode node = start("0.5", Shop.class)) {
            node.client().queues().create(QueueSpec.builder("bound").timeToLive(SHORT).build());
            node.client().queues().bind(QueueBinding.of("bound", "reminders"));
            node.bean(Shop.class).reminders.delay(LONG).send("x");

            assertThat(log.with("queue 'bound': it is due in 9000 ms")).hasSize(1);
        }
    }
}
