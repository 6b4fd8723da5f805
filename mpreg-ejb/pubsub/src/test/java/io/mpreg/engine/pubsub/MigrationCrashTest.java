package io.mpreg.engine.pubsub;

import static io.mpreg.api.Guarantee.AT_LEAST_ONCE;
import static io.mpreg.api.Guarantee.EXACTLY_ONCE;
import static io.mpreg.api.Guarantee.FIRE_AND_FORGET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Message;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.journal.Journal;
import io.mpreg.engine.journal.JournalWork;
import io.mpreg.engine.journal.QuietJournalLog;
import io.mpreg.engine.journal.RetiredJournal;
import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.pubsub.durable.DurableNames;
import io.mpreg.engine.pubsub.store.ReleasedNames;
import io.mpreg.engine.pubsub.store.ReleasedRecords;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Provenance;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.VirtualTime;
import io.mpreg.engine.topic.TopicName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Spliterators;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Stops the disk at each operation of the migration of an earlier release's persistent names. The
 * next start must have every name with its terms, and every message once and in order.
 */
@ExtendWith(QuietJournalLog.class)
@Tag("slow")
class MigrationCrashTest {

    private static final int SEEDS = Integer.getInteger("mpreg.migration.seeds", 1);
    private static final Logger LOG = Logger.getLogger(ReleasedNames.class.getName());
    private static final long NOW = new VirtualTime().millis();
    private static final long NEVER = UnifiedMessage.NO_DEADLINE;
    private static final Duration DOWN = Duration.ofMinutes(1);
    private static final int LIMIT = 5;

    private static final SubscriptionSpec EMPTY = spec("empty", "e.#");
    private static final SubscriptionSpec MANY = spec("many", "m.#");
    private static final SubscriptionSpec MIXED =
            spec("mixed up.name", "x.*", "y.#")
                    .filter(Map.of("region", "eu"))
                    .onSlow(SlowConsumerPolicy.COALESCE)
                    .keyHeader("key");

    @BeforeAll
    static void quiet() {
        LOG.setLevel(Level.OFF);
    }

    @AfterAll
    static void loud() {
        LOG.setLevel(null);
    }

    private static SubscriptionSpec spec(String name, String... patterns) {
        return SubscriptionSpec.of(patterns)
                .durable(name)
                .persistent(true)
                .onSlow(SlowConsumerPolicy.DROP_NEWEST);
    }

    @Test
    void aLossOfPowerAtAnyOperationLosesAndRepeatsNothing() {
        crashAtEachOperation(true);
    }

    @Test
    void aKillAtAnyOperationLosesAndRepeatsNothing() {
        crashAtEachOperation(false);
    }

    private static void crashAtEachOperation(boolean power) {
        for (int seed = 0; seed < SEEDS; seed++) {
            int at = 0;
            boolean crashed;
            do {
                try {
                    crashed = new Run(seed * 1000L + at).crash(at, power);
                } catch (AssertionError | RuntimeException e) {
                    throw new AssertionError("seed " + seed + ", operation " + at, e);
                }
                at++;
            } while (crashed);
            assertThat(at).as("the operations of a migration").isGreaterThan(30);
        }
    }

    @Test
    void aFullDiskFailsTheStartAndLosesNothing() {
        Run run = new Run(1);
        int old = (int) run.journal.disk().files().stream().filter(f -> !f.endsWith("/")).count();
        run.journal.files(old + 4);
        assertThatThrownBy(run::start)
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.STORAGE_FULL));
        assertThat(run.node.queueNames()).as("the copy had begun").isNotEmpty();
        run.node.close();
        run.journal.files(1000);
        run.finish();
    }

    private static final class Run {
        final Random random;
        final ExchangeFixture node;
        final SimJournal journal;
        final Map<SubscriptionSpec, List<UnifiedMessage>> stored = new HashMap<>();
        Journal old;
        int number;

        Run(long seed) {
            random = new Random(seed);
            node =
                    ExchangeFixture.onJournal(
                            PubSubTestSettings.durable(LIMIT, Duration.ofDays(1)), seed);
            journal = node.journal;
            try {
                journal.disk().createFolder(ReleasedNames.FOLDER);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            old = journal.open(ReleasedNames.FOLDER, record -> {}, (from, to) -> {});
            writeOldJournal();
            old.close();
        }

        private void writeOldJournal() {
            define(EMPTY);
            define(spec(MIXED.durable().orElseThrow(), "former.#"));
            define(MANY);
            add(MIXED, 1, AT_LEAST_ONCE, NEVER, 10);
            // Its release leaves a sparse file, whose records move during the migration.
            long delivered = append(ReleasedRecords.MESSAGE, new byte[0], new byte[25_000]);
            add(MIXED, 2, FIRE_AND_FORGET, NEVER, 20_000);
            define(MIXED);
            add(spec("forgotten", "x.#"), 3, AT_LEAST_ONCE, NEVER, 10);
            add(MIXED, 4, AT_LEAST_ONCE, NOW - 1, 10);
            add(MIXED, 1, AT_LEAST_ONCE, NEVER, 10);
            // It expires between two attempts, and its id comes again.
            add(MIXED, 5, AT_LEAST_ONCE, NOW + DOWN.toMillis() / 2, 10);
            add(MIXED, 5, AT_LEAST_ONCE, NOW + Duration.ofHours(1).toMillis(), 10);
            for (Guarantee guarantee : Guarantee.values()) {
                add(MIXED, 10 + guarantee.ordinal(), guarantee, NEVER, 10);
            }
            // An id that was published again after its window.
            add(MIXED, 10 + EXACTLY_ONCE.ordinal(), EXACTLY_ONCE, NEVER, 10);
            for (int i = 0; i < 270; i++) {
                add(MANY, 1000 - i, i % 3 == 0 ? FIRE_AND_FORGET : AT_LEAST_ONCE, NEVER, 0);
            }
            old.release(new long[] {delivered}, SyncLevel.DISK, AppendListener.IGNORED);
        }

        private static String scoped(SubscriptionSpec spec) {
            return DurableNames.scoped(Caller.local("test").owner(), spec.durable().orElseThrow());
        }

        private void define(SubscriptionSpec spec) {
            append(ReleasedRecords.NAME, ReleasedRecords.name(scoped(spec), spec), new byte[0]);
        }

        private void add(SubscriptionSpec to, int id, Guarantee promise, long deadline, int size) {
            number++;
            UnifiedMessage message =
                    new UnifiedMessage(
                            new Ulid(1, id),
                            TopicName.of((to.equals(MANY) ? "m." : "x.") + number),
                            MessageKind.PUBSUB,
                            promise,
                            Priority.NORMAL,
                            Payload.json("\"" + number + "x".repeat(size) + "\""),
                            to.equals(MANY)
                                    ? Headers.NONE
                                    : Headers.of("region", "eu")
                                            .with("key", "same")
                                            .with(Headers.ROLES, "clerk"),
                            Provenance.local(MpregSystem.PUBSUB, "c1"),
                            NOW - 1000 + number,
                            deadline);
            append(
                    ReleasedRecords.MESSAGE,
                    ReleasedRecords.message(scoped(to), message),
                    message.payload().bytes());
            if (deadline > NOW + DOWN.toMillis()) {
                stored.computeIfAbsent(to, any -> new ArrayList<>()).add(message);
            }
        }

        private long append(int type, byte[] header, byte[] body) {
            long position = old.append(type, header, body, SyncLevel.OS, AppendListener.IGNORED);
            if (number % 50 == 0 || body.length > 1000) {
                JournalWork.work(old);
            }
            return position;
        }

        /** Starts the node. The threads of both journals get turns between the messages. */
        void start() {
            node.start().advance(Duration.ofMillis(1));
            ReleasedNames.migrate(
                    new RetiredJournal(journal.disk(), ReleasedNames.FOLDER),
                    (replay, moved) -> old = journal.open(ReleasedNames.FOLDER, replay, moved),
                    (name, spec, messages) ->
                            node.exchange.restore(
                                    name,
                                    spec,
                                    StreamSupport.stream(
                                                    Spliterators.spliteratorUnknownSize(
                                                            messages, 0),
                                                    false)
                                            .peek(this::takeTurns)
                                            .iterator()));
        }

        private void takeTurns(UnifiedMessage next) {
            if (next.topic().value().startsWith("x") || next.timestamp() % 50 == 0) {
                journal.work();
                JournalWork.work(old);
            }
        }

        /** Returns false if the migration has fewer operations. */
        boolean crash(int at, boolean power) {
            boolean crashed = attempt(at, power);
            node.stayDown(DOWN);
            if (at % 3 == 0) {
                attempt(random.nextInt(at + 1), random.nextBoolean());
            }
            finish();
            return crashed;
        }

        private boolean attempt(int operations, boolean power) {
            journal.crashAfter(operations);
            try {
                start();
            } catch (MpregException e) {
                assertThat(journal.crashed()).as("%s", e).isTrue();
            }
            boolean crashed = journal.crashed();
            if (power) {
                journal.losePower(random);
            } else {
                journal.kill();
            }
            return crashed;
        }

        /** Completes the migration, and loses power before and after its messages are consumed. */
        void finish() {
            node.stayDown(DOWN);
            start();
            journal.losePower(random);
            start();
            assertThat(journal.disk().folders()).isEmpty();
            assertThat(node.queueNames()).hasSize(3);
            for (SubscriptionSpec spec : List.of(EMPTY, MANY, MIXED)) {
                check(spec, stored.getOrDefault(spec, List.of()));
            }
            node.close();
            journal.losePower(random);
            start();
            for (SubscriptionSpec spec : List.of(EMPTY, MANY, MIXED)) {
                check(spec, List.of());
            }
        }

        private void check(SubscriptionSpec spec, List<UnifiedMessage> expected) {
            node.advance(Duration.ofMillis(1));
            String name = spec.durable().orElseThrow();
            String queue = "mpreg.durable.app-test." + name.replace(" ", "%20").replace(".", "%2E");
            QueueSubscription terms = node.subscriptionQueues().find(queue).orElseThrow();
            assertThat(terms.patterns()).containsExactlyInAnyOrderElementsOf(spec.patterns());
            assertThat(terms.filter()).isEqualTo(spec.filter());
            assertThat(terms.onSlow()).isEqualTo(spec.onSlow());
            assertThat(terms.keyHeader()).isEqualTo(spec.keyHeader());

            List<String> guarantees = new ArrayList<>();
            node.subscriptionQueues()
                    .browse(
                            queue,
                            waiting ->
                                    guarantees.add(
                                            waiting.headers()
                                                    .get("mpreg.publication")
                                                    .orElseThrow()));
            assertThat(guarantees).isEqualTo(expected.stream().map(Run::header).toList());

            ExchangeFixture.Inbox inbox = new ExchangeFixture.Inbox();
            inbox.on(node.client(), spec);
            node.settle();
            assertThat(inbox.messages.stream().map(message -> message.withBody("")).toList())
                    .isEqualTo(expected.stream().map(Run::replayed).toList());
        }

        private static String header(UnifiedMessage message) {
            long life = message.deadline() == NEVER ? 0 : message.deadline() - message.timestamp();
            return message.timestamp() + " " + message.guarantee() + " " + life + " n1";
        }

        private static Message<String> replayed(UnifiedMessage message) {
            return new Message<>(
                    message.id(),
                    message.topic().value(),
                    "",
                    message.payload(),
                    message.headers(),
                    Instant.ofEpochMilli(message.timestamp()),
                    true);
        }
    }
}
