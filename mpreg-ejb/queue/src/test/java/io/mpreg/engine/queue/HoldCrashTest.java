package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.queue.spi.HoldId;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.client.HoldOutcome;
import io.mpreg.engine.queue.spi.client.HoldPart;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Stops the disk at each operation of a history of holds and settlements. A coordinator with a disk
 * of its own goes on after the restart. Each group must commit each message exactly once.
 */
@Tag("slow")
class HoldCrashTest {
    private static final int SEEDS = Integer.getInteger("mpreg.hold.seeds", 4);
    private static final int MESSAGES = 6;
    private static final Caller CALLER = Caller.local("test");
    private static final Logger JOURNAL = Logger.getLogger("io.mpreg.engine.journal");

    @BeforeAll
    static void quiet() {
        JOURNAL.setLevel(Level.OFF);
    }

    @AfterAll
    static void loud() {
        JOURNAL.setLevel(null);
    }

    @Test
    void eachMessageIsCommittedOnceWhereverTheDiskStops() {
        for (int seed = 0; seed < SEEDS; seed++) {
            int operation = 0;
            try {
                while (new Run(seed).crashesAt(operation)) {
                    operation++;
                }
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ", operation " + operation, e);
            }
            assertThat(operation).isGreaterThan(MESSAGES);
        }
    }

    private record Got(String group, Delivery<String> delivery) {}

    /** A transaction as its coordinator has stored it. */
    private static final class Note {
        HoldId id;
        HoldPart part;
        List<String> copies;
        HoldOutcome outcome;
        CompletableFuture<Void> held;
        CompletableFuture<Void> settled;
    }

    private static final class Run {
        final Random random;
        final QueueFixture world;
        final SimJournal journal;
        final List<String> groups;
        final List<Got> open = new ArrayList<>();
        final List<Note> notes = new ArrayList<>();
        final List<String> committed = new ArrayList<>();

        Run(long seed) {
            world =
                    new QueueFixture(
                            seed % 4 < 2
                                    ? QueueEngineSettings.defaults()
                                    : QueueTestSettings.cache(0),
                            seed,
                            new MemoryStore());
            random = world.random;
            journal = new SimJournal(world.platform);
            groups = seed % 2 == 0 ? List.of("a") : List.of("a", "b");
            world.start(journal.store());
            world.client.create(
                    QueueSpec.builder("q")
                            .maxRetries(1_000)
                            .ackTimeout(Duration.ofHours(1))
                            .build());
            consume();
            for (int i = 0; i < MESSAGES; i++) {
                world.client.send("q", message(i));
            }
        }

        static QueueMessage message(int number) {
            QueueMessage plain = QueueMessage.of("m" + number);
            return number % 3 > 0
                    ? plain
                    : plain.guarantee(Guarantee.EXACTLY_ONCE)
                            .dedupeId("d" + number)
                            .orderingKey("k");
        }

        void consume() {
            for (String group : groups) {
                world.client.<String>consume(
                        ConsumerSpec.of("q").group(group),
                        String.class,
                        delivery -> open.add(new Got(group, delivery)));
            }
        }

        /** Returns false if the history has ended before the operation. */
        boolean crashesAt(int operation) {
            journal.crashAfter(operation);
            work();
            boolean crashed = journal.crashed();
            restart(operation % 3 > 0);
            work();
            // A settlement that has completed must have been final.
            restart(true);
            world.settle();
            assertThat(open).isEmpty();
            assertThat(world.stats("q"))
                    .returns(0L, QueueStats::held)
                    .returns(0L, QueueStats::depth);
            assertThat(committed).doesNotHaveDuplicates().hasSize(MESSAGES * groups.size());
            assertThat(world.client.send("q", message(0)).duplicate()).isTrue();
            return crashed;
        }

        void restart(boolean losesPower) {
            world.tasks.clear();
            open.clear();
            // The node may stop before it hears of a write, or before it decides.
            notes.forEach(note -> note.settled = null);
            if (losesPower) {
                journal.losePower(random);
            } else {
                journal.kill();
            }
            world.start(journal.store());
            for (Note note : notes) {
                if (note.outcome == null
                        && (!note.held.isDone() || note.held.isCompletedExceptionally())) {
                    note.held = world.engine.holds().hold(CALLER, note.id, note.part);
                }
            }
            consume();
        }

        void work() {
            int all = MESSAGES * groups.size();
            for (int i = 0;
                    !journal.crashed() && (committed.size() < all || !notes.isEmpty());
                    i++) {
                assertThat(i).as("steps, with %s committed", committed).isLessThan(10_000);
                switch (random.nextInt(5)) {
                    case 0 -> begin();
                    case 1, 2 -> advance();
                    case 3 -> world.step();
                    default -> journal.work();
                }
            }
        }

        void begin() {
            List<Got> taken = new ArrayList<>();
            for (int i = random.nextInt(3); i >= 0 && !open.isEmpty(); i--) {
                taken.add(open.remove(random.nextInt(open.size())));
            }
            if (taken.isEmpty()) {
                return;
            }
            Note note = new Note();
            note.id = new HoldId(world.ulids.next(), "n1");
            note.copies = taken.stream().map(got -> got.group + got.delivery.body()).toList();
            note.part =
                    world.engine
                            .holds()
                            .locate(
                                    taken.stream()
                                            .map(got -> Acknowledgement.of(got.delivery))
                                            .toList())
                            .get(0);
            notes.add(note);
            note.held = world.engine.holds().hold(CALLER, note.id, note.part);
        }

        void advance() {
            if (notes.isEmpty()) {
                return;
            }
            Note note = notes.get(random.nextInt(notes.size()));
            if (note.outcome == null) {
                // A rollback may come while the hold is being written.
                if (note.held.isCompletedExceptionally() || random.nextInt(5) == 0) {
                    note.outcome = HoldOutcome.ROLLBACK;
                } else if (note.held.isDone()) {
                    note.outcome = HoldOutcome.COMMIT;
                    committed.addAll(note.copies);
                }
            } else if (note.settled == null || note.settled.isCompletedExceptionally()) {
                note.settled =
                        world.engine.holds().settle(CALLER, note.id, note.part, note.outcome);
                note.settled.thenRun(() -> notes.remove(note));
            }
        }
    }
}
