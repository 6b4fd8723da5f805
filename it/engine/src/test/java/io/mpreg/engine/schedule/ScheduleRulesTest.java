package io.mpreg.engine.schedule;

import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.api.schedule.MissedPolicy;
import io.mpreg.api.schedule.OverlapPolicy;
import io.mpreg.api.schedule.ScheduleClient;
import io.mpreg.api.schedule.ScheduleInfo;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.node.ConfigKeys;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.cluster.HeapQueueDisk;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.system.NodeStores;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.MessageSeries;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manual's rules for schedules, on a node that is alone. */
@Tag("slow")
class ScheduleRulesTest {

    private static final String START = "2027-01-01T00:00:00Z";
    private static final ScheduleSpec JOB = ScheduleSpec.of("job").queue("jobs");
    private static final ScheduleSpec TICK = JOB.every(Duration.ofSeconds(10));

    private LoneNode lab = new LoneNode(START);

    @AfterEach
    void stop() {
        lab.close();
    }

    private void restartWith(String start, String... keys) {
        lab.close();
        lab = new LoneNode(start, keys);
    }

    private static List<Instant> seconds(long... counts) {
        return LongStream.of(counts).mapToObj(Instant.parse(START)::plusSeconds).toList();
    }

    @Test
    void aDueTimeIsOneMessageWithItsPayloadAndHeaders() {
        lab.seconds(3);
        assertThat(lab.schedules.put(TICK.payload(List.of(7)))).isTrue();
        lab.pass(Duration.ofMillis(9_999));
        assertThat(lab.metric(Metric.SCHEDULE_FIRED)).isZero();
        lab.pass(Duration.ofMillis(1));

        WaitingMessage message = lab.client.queues().browse("jobs", 9).get(0);
        assertThat(message.payload().text()).isEqualTo("[7]");
        assertThat(message.headers().values())
                .containsEntry("mpreg.due", "2027-01-01T00:00:13Z")
                .containsEntry("mpreg.schedule", "job");
        lab.seconds(11);
        assertThat(lab.waiting("jobs")).isEqualTo(seconds(13, 23));
        assertThat(lab.info("job").last()).contains(seconds(23).get(0));
        assertThat(lab.info("job").next()).contains(seconds(33).get(0));

        assertThat(lab.schedules.remove("job")).isTrue();
        assertThat(lab.schedules.remove("job")).isFalse();
        lab.seconds(30);
        assertThat(lab.waiting("jobs")).hasSize(2);
        fails(ErrorCode.NOT_FOUND, () -> lab.schedules.pause("job"));
        fails(ErrorCode.NOT_FOUND, () -> lab.schedules.run("job"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Europe/Berlin       | 30 2 * * *   | 2027-03-28T01:50+01:00 | 2027-03-28T03:00+02:00
                    Europe/Berlin       | 30 2 * * *   | 2027-10-31T02:20+02:00 | 2027-10-31T02:30+02:00
                    Europe/Berlin       | */30 * * * * | 2027-10-31T02:20+02:00 | 2027-10-31T02:30+02:00 2027-10-31T02:00+01:00 2027-10-31T02:30+01:00
                    Australia/Lord_Howe | 15 2 * * *   | 2026-10-04T01:50+10:30 | 2026-10-04T02:30+11:00
                    Australia/Lord_Howe | 45 1 * * *   | 2027-04-04T01:40+11:00 | 2027-04-04T01:45+11:00
                    """)
    void aChangeOfTheClocksLosesAndRepeatsNothing(
            String zone, String cron, String start, String dues) {
        restartWith(start);
        lab.schedules.put(JOB.cron(cron).zone(zone));
        lab.pass(Duration.ofMinutes(75));

        assertThat(lab.waiting("jobs"))
                .isEqualTo(
                        Stream.of(dues.split(" "))
                                .map(one -> OffsetDateTime.parse(one).toInstant())
                                .toList());
    }

    @ParameterizedTest
    @CsvSource({"ALL, 40, 1 2 3 4, 0", "ONCE, 40, 1 4, 2", "SKIP, 40, 1, 3", "SKIP, 0, 1 4, 2"})
    void theMissedPolicyDecidesAfterAnOutage(
            MissedPolicy policy, int minutesLate, String hours, int missed) {
        restartWith("2027-01-01T00:59:00Z");
        lab.schedules.put(JOB.cron("@hourly").missed(policy));
        lab.seconds(90);
        lab.crashFor(Duration.ofHours(3).plusMinutes(minutesLate));
        lab.seconds(1);

        assertThat(lab.waiting("jobs"))
                .isEqualTo(
                        seconds(
                                Stream.of(hours.split(" "))
                                        .mapToLong(one -> 3600 * Long.parseLong(one))
                                        .toArray()));
        assertThat(lab.metric(Metric.SCHEDULE_MISSED)).isEqualTo(missed);
    }

    @Test
    void aShortOutageMissesNothing() {
        lab.schedules.put(TICK.missed(MissedPolicy.SKIP));
        lab.crashFor(Duration.ofSeconds(45));
        lab.seconds(1);

        assertThat(lab.waiting("jobs")).isEqualTo(seconds(10, 20, 30, 40));
    }

    @ParameterizedTest
    @CsvSource({"false, OFF", "false, FINGERPRINT", "false, ID", "true, OFF"})
    void aCrashBeforeTheCommitRepeatsNothingLongAfterTheWindow(boolean stream, Dedupe dedupe) {
        lab.client
                .queues()
                .create(
                        queue("jobs", stream)
                                .dedupe(dedupe)
                                .dedupeWindow(Duration.ofSeconds(1))
                                .build());
        lab.consume();
        lab.schedules.put(JOB.cron("* * * * *").missed(MissedPolicy.ALL));
        lab.pass(Duration.ofMillis(60_010));
        assertThat(lab.got).hasSize(1);
        assertThat(lab.info("job").last()).isEmpty();
        lab.crashFor(Duration.ofHours(2));
        lab.consume();
        lab.seconds(5);

        assertThat(stream ? streamed() : lab.got)
                .isEqualTo(
                        seconds(
                                LongStream.rangeClosed(1, 121)
                                        .map(minute -> 60 * minute)
                                        .toArray()));
    }

    private List<Instant> streamed() {
        return lab.client.queues().read("jobs", StreamPosition.FIRST, 1_000).messages().stream()
                .map(one -> due(one.headers()))
                .toList();
    }

    @Test
    void aFullQueueDelaysItsOwnScheduleAndRaisesAnAlert() {
        lab.client.queues().create(QueueSpec.builder("jobs").maxDepth(1).build());
        lab.schedules.put(TICK);
        lab.schedules.put(ScheduleSpec.of("other").queue("others").every(Duration.ofSeconds(10)));
        lab.seconds(55);

        assertThat(lab.waiting("others")).hasSize(5);
        assertThat(lab.info("job").failure().orElseThrow()).startsWith("MPREG-1429");
        assertThat(lab.metric(Metric.SCHEDULES_FAILING)).isOne();
        assertThat(lab.client.monitor().alerts().items())
                .extracting(Alert::type)
                .contains("schedule_failing");

        lab.consume();
        lab.seconds(4);
        assertThat(lab.got).isEqualTo(seconds(10, 20, 30, 40, 50));
        assertThat(lab.info("job").failure()).isEmpty();
        assertThat(lab.metric(Metric.SCHEDULES_FAILING)).isZero();
    }

    @Test
    void theRetriesForOneBoundQueueReachNoOtherReceiverTwice() {
        restartWith(START, "mpreg.pubsub.dedupe-window", "1s");
        for (String queue : List.of("jobs", "roomy")) {
            lab.client
                    .queues()
                    .create(
                            QueueSpec.builder(queue)
                                    .maxDepth(queue.equals("jobs") ? 1 : 99)
                                    .dedupeWindow(Duration.ofMillis(1))
                                    .build());
            lab.client.queues().bind(QueueBinding.of(queue, "ticks"));
        }
        List<Instant> subscribed = new ArrayList<>();
        List<Instant> kept = new ArrayList<>();
        List<Instant> roomy = new ArrayList<>();
        lab.client
                .topics()
                .subscribe("ticks", Object.class, one -> subscribed.add(due(one.headers())));
        lab.client
                .topics()
                .<Object>subscribe(
                        SubscriptionSpec.of("ticks").durable("d").persistent(true),
                        Object.class,
                        one -> kept.add(due(one.headers())));
        lab.client
                .queues()
                .<Object>consume(
                        ConsumerSpec.of("roomy").autoAck(true),
                        Object.class,
                        one -> roomy.add(due(one.headers())));
        lab.schedules.put(ScheduleSpec.of("job").topic("ticks").every(Duration.ofSeconds(10)));
        lab.seconds(45);
        lab.consume();
        lab.seconds(4);

        assertThat(List.of(subscribed, kept, roomy, lab.got)).containsOnly(seconds(10, 20, 30, 40));
    }

    @Test
    void aClientCannotSilenceASchedule() {
        lab.client.queues().create(QueueSpec.named("jobs"));
        lab.client.queues().bind(QueueBinding.of("jobs", "ticks"));
        lab.schedules.put(ScheduleSpec.of("job").topic("ticks").every(Duration.ofSeconds(10)));
        lab.seconds(10);
        WaitingMessage first = lab.client.queues().browse("jobs", 1).get(0);
        Ulid later =
                MessageSeries.id(
                        MessageSeries.numberOf(first.messageId()),
                        first.messageId().millis() + 99_000);

        lab.client
                .topics()
                .publish(
                        Publication.on("ticks")
                                .messageId(later)
                                .headers(first.headers())
                                .guarantee(Guarantee.EXACTLY_ONCE));
        Ulid latest = MessageSeries.id(MessageSeries.numberOf(later), later.millis() + 1);
        lab.client
                .queues()
                .send(
                        "jobs",
                        QueueMessage.of(1)
                                .headers(first.headers())
                                .messageId(latest)
                                .dedupeId(MessageSeries.Rule.NEXT.dedupeId(latest))
                                .guarantee(Guarantee.EXACTLY_ONCE));
        lab.seconds(10);

        assertThat(lab.waiting("jobs")).isEqualTo(seconds(10, 10, 10, 20));
    }

    @Test
    void overlapSkipSendsNothingWhileAMessageIsUnfinished() {
        lab.schedules.put(TICK.overlap(OverlapPolicy.SKIP));
        lab.seconds(25);
        lab.crashFor(Duration.ZERO);
        lab.seconds(10);
        assertThat(lab.metric(Metric.SCHEDULE_SKIPPED)).isOne();
        assertThat(lab.info("job").last()).contains(seconds(10).get(0));
        assertThat(lab.waiting("jobs")).isEqualTo(seconds(10));

        lab.client.queues().purge("jobs");
        assertThat(lab.schedules.run("job")).isEqualTo(seconds(35).get(0));
        lab.seconds(10);
        lab.consume();
        lab.seconds(20);
        assertThat(lab.got).isEqualTo(seconds(35, 50, 60));
    }

    @Test
    void theTimeOfAPauseIsNotMissed() {
        lab.schedules.put(TICK.missed(MissedPolicy.ALL));
        lab.seconds(15);
        lab.schedules.pause("job");
        lab.seconds(100);
        assertThat(lab.info("job").next()).isEmpty();
        lab.schedules.run("job");
        lab.schedules.resume("job");
        lab.seconds(10);

        assertThat(lab.waiting("jobs")).isEqualTo(seconds(10, 115, 120));
        assertThat(lab.metric(Metric.SCHEDULE_MISSED)).isZero();
    }

    @Test
    void onlyNewDueTimesMoveAReplacedSchedule() {
        lab.schedules.put(TICK);
        lab.seconds(15);
        assertThat(lab.schedules.put(TICK.payload(1))).isFalse();
        lab.seconds(10);
        lab.schedules.put(TICK.every(Duration.ofSeconds(7)));
        lab.seconds(10);

        assertThat(lab.waiting("jobs")).isEqualTo(seconds(10, 20, 32));
    }

    @Test
    void aDeclarationKeepsTheStateAndMarksWhatItLacks() {
        ScheduleSpec other = ScheduleSpec.of("other").queue("others").cron("@daily");
        lab.schedules.declare("shop", List.of(TICK, other));
        lab.seconds(15);
        lab.schedules.pause("other");
        List<ScheduleInfo> before = lab.schedules.list();
        lab.crashFor(Duration.ZERO);

        assertThat(lab.schedules.declare("shop", List.of(TICK, other))).isEmpty();
        assertThat(lab.schedules.declare("stock", List.of())).isEmpty();
        assertThat(lab.schedules.list()).isEqualTo(before);

        assertThat(lab.schedules.declare("shop", List.of(other))).containsExactly("job");
        assertThat(lab.info("job").undeclared()).isTrue();
        lab.schedules.declare("shop", List.of(TICK, other));
        assertThat(lab.schedules.list()).isEqualTo(before);
        fails(ErrorCode.BAD_REQUEST, () -> lab.schedules.declare("shop", List.of(TICK, TICK)));
    }

    @Test
    void aClockThatIsSetBackRepeatsNothing() {
        lab.schedules.put(TICK);
        lab.seconds(35);
        lab.setClock(Duration.ofSeconds(-30));
        lab.seconds(40);

        assertThat(lab.waiting("jobs")).isEqualTo(seconds(10, 20, 30, 40));
    }

    @Test
    void aScheduleThatHasSeenTheFarFutureSaysSoAndGoesOnWhenResumed() {
        Duration years = Duration.ofDays(20_000);
        lab.schedules.put(TICK);
        lab.seconds(15);
        lab.setClock(years);
        lab.seconds(2);
        lab.setClock(years.negated());
        lab.seconds(10);
        assertThat(lab.info("job").failure().orElseThrow()).contains("2081", "pause and resume");

        lab.schedules.pause("job");
        lab.schedules.resume("job");
        lab.seconds(5);
        assertThat(lab.waiting("jobs")).isEqualTo(seconds(10, years.toSeconds() + 10, 30));
        assertThat(lab.info("job").failure()).isEmpty();
    }

    @Test
    void whatCannotActOrDoesNotFitIsRefused() {
        restartWith(START, "mpreg.schedule.max-schedules", "1");
        lab.client.queues().create(queue("log", true).build());

        assertThat(
                        fails(
                                        ErrorCode.BAD_REQUEST,
                                        () ->
                                                lab.schedules.put(
                                                        TICK.queue("log")
                                                                .overlap(OverlapPolicy.SKIP)))
                                .details())
                .containsEntry("field", "overlap");
        fails(ErrorCode.FORBIDDEN, () -> lab.schedules.put(TICK.queue("mpreg.calls")));
        fails(
                ErrorCode.FORBIDDEN,
                () -> lab.schedules.put(ScheduleSpec.of("job").cron("@daily").topic("mpreg.x")));
        fails(
                ErrorCode.PAYLOAD_TOO_LARGE,
                () -> lab.schedules.put(TICK.payload("x".repeat(NodeSchedules.MAX_PAYLOAD))));
        lab.schedules.put(TICK);
        lab.schedules.put(TICK.payload(1));
        fails(
                ErrorCode.LIMIT_REACHED,
                () -> lab.schedules.put(ScheduleSpec.of("more").queue("jobs").cron("@daily")));
    }

    @Test
    void manySchedulesAreOnTimeAndTheirMemoryReturns() {
        for (int i = 0; i < 2_000; i++) {
            lab.schedules.put(ScheduleSpec.of("job-" + i).queue("jobs").cron("*/5 * * * * *"));
        }
        lab.seconds(5);
        assertThat(lab.metric(Metric.SCHEDULE_FIRED)).isEqualTo(2_000);
        lab.seconds(1);
        assertThat(lab.schedules.list()).allMatch(one -> one.last().isPresent());

        long full = lab.metric(Metric.MEMORY_BYTES);
        lab.schedules.list().forEach(one -> lab.schedules.remove(one.name()));
        lab.seconds(1);
        assertThat(lab.metric(Metric.MEMORY_BYTES)).isLessThan(full - 2_000 * 2_000);
    }

    static QueueSpec.Builder queue(String name, boolean stream) {
        return stream
                ? QueueSpec.builder(name).retainTime(Duration.ofDays(1))
                : QueueSpec.builder(name);
    }

    static Instant due(Headers headers) {
        return Instant.parse(headers.get(ScheduleClient.DUE).orElseThrow());
    }

    /**
     * A node that is alone, on virtual time, with disks that survive a crash and a settable clock.
     */
    private static final class LoneNode implements AutoCloseable {

        /** The due times that the consumer of the queue {@code jobs} has got. */
        final List<Instant> got = new ArrayList<>();

        private final VirtualTime time;
        private final NodeSettings settings;
        private final Random crashes = new Random(1);
        private HeapQueueDisk queues = new HeapQueueDisk();
        private HeapDisk registry = new HeapDisk(256 << 10);
        private long clockError;
        LocalNode node;
        MpregClient client;
        ScheduleClient schedules;

        /** Starts at a time, with keys and their values. */
        LoneNode(String start, String... keys) {
            settings =
                    ConfigKeys.read(ConfigKeys.with(Map.of("mpreg.monitor.capacity", "2000"), keys))
                            .node();
            time = new VirtualTime(OffsetDateTime.parse(start).toInstant().toEpochMilli());
            start();
        }

        void start() {
            Clock clock =
                    new Clock() {
                        @Override
                        public long nanos() {
                            return time.nanos();
                        }

                        @Override
                        public long millis() {
                            return time.millis() + clockError;
                        }
                    };
            node =
                    LocalNode.start(
                            settings,
                            new Platform(
                                    clock,
                                    time,
                                    task -> time.schedule(Duration.ZERO, task),
                                    Thread::new),
                            new NodeStores(queues.open(), Optional.empty(), Optional.of(registry)));
            client = node.client("test", Codecs.plain());
            schedules = client.schedules();
        }

        void consume() {
            client.queues()
                    .<Object>consume(
                            ConsumerSpec.of("jobs").autoAck(true),
                            Object.class,
                            delivery -> got.add(due(delivery.headers())));
        }

        List<Instant> waiting(String queue) {
            return client.queues().browse(queue, 100_000).stream()
                    .map(one -> due(one.headers()))
                    .toList();
        }

        void pass(Duration duration) {
            time.advance(duration);
        }

        void seconds(long count) {
            pass(Duration.ofSeconds(count));
        }

        void setClock(Duration by) {
            clockError += by.toMillis();
        }

        /** Crashes the node, and starts it again after an outage. */
        void crashFor(Duration outage) {
            queues = queues.copy();
            registry = registry.afterCrash(crashes);
            node.close();
            pass(Duration.ZERO);
            setClock(outage);
            start();
        }

        ScheduleInfo info(String schedule) {
            return schedules.find(schedule).orElseThrow();
        }

        long metric(Metric metric) {
            return (long) node.metrics().read().sum(metric);
        }

        @Override
        public void close() {
            node.close();
        }
    }
}
