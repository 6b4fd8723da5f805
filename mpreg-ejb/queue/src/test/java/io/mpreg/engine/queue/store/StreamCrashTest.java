package io.mpreg.engine.queue.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.journal.QuietJournalLog;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.store.StreamStoreLab.Outcome;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Stops the disk at each operation of a history of appends, batches, checkpoints, trims, cursors
 * and deletions, and then twice more at a random one.
 */
@ExtendWith(QuietJournalLog.class)
@Tag("slow")
class StreamCrashTest {
    private static final int SEEDS = Integer.getInteger("mpreg.stream.seeds", 1);
    private static final int STEPS = 70;
    private static final Logger STORE = Logger.getLogger("io.mpreg.engine.queue.store");

    @BeforeAll
    static void quiet() {
        STORE.setLevel(Level.OFF);
    }

    @AfterAll
    static void loud() {
        STORE.setLevel(null);
    }

    @ParameterizedTest
    @EnumSource(names = {"DISK", "OS"})
    void everyConfirmedWriteIsFoundAndOffsetsHaveNoGaps(Durability level) {
        for (int seed = 0; seed < SEEDS; seed++) {
            boolean crashed = true;
            for (int operation = 0; crashed; operation++) {
                try {
                    crashed = new Run(seed, operation, level).run();
                } catch (AssertionError | RuntimeException e) {
                    throw new AssertionError("seed " + seed + ", operation " + operation, e);
                }
            }
        }
    }

    /** The model of one stream. */
    private static final class Expected {
        final TreeMap<Long, Long> receipts = new TreeMap<>();
        final Set<Long> sent = new HashSet<>();

        /** The version of each cursor that is confirmed, and the last that removes it. */
        final Map<Integer, Long> cursors = new HashMap<>();

        final Map<Integer, Long> removals = new HashMap<>();
        long trimAsked;
        long trimConfirmed;
        boolean saved;
        boolean dropping;
    }

    private static final class Run {
        final StreamStoreLab lab = new StreamStoreLab();
        final Map<Integer, Expected> streams = new TreeMap<>();

        /** The batches by number, each with the queues of the numbers that follow it. */
        final Map<Long, List<Integer>> batches = new HashMap<>();

        final Set<Long> unmarked = new HashSet<>();
        final Set<Long> committed = new HashSet<>();
        final Set<Integer> dropped = new HashSet<>();
        final Random history;
        final Random fate;
        final int operation;
        final Durability level;
        long numbers;

        Run(int seed, int operation, Durability level) {
            this.history = new Random(seed);
            this.fate = new Random(seed * 100_003L + operation);
            this.operation = operation;
            this.level = level;
        }

        /* Returns false if the history has ended before the operation. */
        boolean run() {
            lab.start();
            lab.journal.crashAfter(operation);
            live(STEPS);
            boolean crashed = lab.journal.crashed();
            for (int life = 0; life < 2; life++) {
                restart();
                lab.journal.crashAfter(fate.nextInt(40));
                live(STEPS / 4);
            }
            restart();
            return crashed;
        }

        private void live(int steps) {
            try {
                for (int step = 0; step < steps && !lab.journal.crashed(); step++) {
                    step();
                }
            } catch (MpregException e) {
                assertThat(lab.journal.crashed()).as("%s", e).isTrue();
            }
        }

        private void step() {
            int queue = 1 + history.nextInt(4) / 3;
            exists(queue);
            switch (history.nextInt(16)) {
                case 0, 1, 2, 3, 4, 5 -> append(queue);
                case 6, 7 -> batch();
                case 8, 9 -> cursor(queue);
                case 10 -> trim(queue);
                case 11 -> drop(queue);
                case 12 -> lab.settle();
                case 13 -> lab.runTasks();
                default -> lab.journal.work();
            }
        }

        /* A start gives the number of a deleted queue again. */
        private void exists(int queue) {
            if (!streams.containsKey(queue) && !dropped.contains(queue)) {
                streams.put(queue, new Expected());
                lab.create(queue);
                streams.get(queue).saved = true;
            }
        }

        private void append(int queue) {
            Expected stream = streams.get(queue);
            if (stream != null) {
                long number = ++numbers;
                stream.sent.add(number);
                lab.journal.prepare();
                lab.append(queue, number, history.nextInt(7_000), level)
                        .thenAccept(offset -> stream.receipts.put(offset, number));
            }
        }

        private void batch() {
            long batch = ++numbers;
            List<Integer> queues = new ArrayList<>(List.of(1, 1));
            queues.addAll(1, streams.keySet());
            List<StreamStore.Append> appends = new ArrayList<>();
            exists(1);
            for (int queue : queues) {
                streams.get(queue).sent.add(++numbers);
                appends.add(lab.member(queue, numbers, history.nextInt(2_000)));
            }
            batches.put(batch, queues);
            lab.journal.prepare();
            long[] refs =
                    lab.store.putAll(
                            batch,
                            List.of(lab.message(1, batch, 10)),
                            List.of(ByteBuffer.allocate(8).putLong(batch).array()),
                            appends,
                            level);
            committed.add(batch);
            for (int i = 0; i < queues.size(); i++) {
                streams.get(queues.get(i)).receipts.put(refs[2 + i], batch + 1 + i);
            }
        }

        private void cursor(int queue) {
            Expected stream = streams.get(queue);
            for (int i = 0; stream != null && i < 3; i++) {
                int bit = history.nextInt(2);
                long version = ++numbers;
                byte[] state = null;
                if (history.nextInt(5) == 0) {
                    stream.removals.put(bit, version);
                } else {
                    long next = lab.stream(queue).next();
                    state = ByteBuffer.allocate(16).putLong(version).putLong(next).array();
                }
                Outcome outcome = new Outcome();
                outcome.thenRun(() -> stream.cursors.put(bit, version));
                lab.stream(queue).putCursor(bit, state, level, outcome);
            }
        }

        private void trim(int queue) {
            Expected stream = streams.get(queue);
            if (stream != null) {
                long first = Math.max(0, lab.stream(queue).next() - history.nextInt(4));
                stream.trimAsked = Math.max(stream.trimAsked, first);
                Outcome outcome = new Outcome();
                outcome.thenRun(() -> stream.trimConfirmed = Math.max(stream.trimConfirmed, first));
                lab.stream(queue).trim(first, outcome);
            }
        }

        private void drop(int queue) {
            if (queue == 2 && streams.containsKey(queue)) {
                streams.get(queue).dropping = true;
                lab.journal.work();
                lab.store.drop(queue, new long[0]);
                streams.remove(queue);
                dropped.add(queue);
            }
        }

        private void restart() {
            boolean lossy = crash();
            // A start may crash too.
            lab.journal.crashAfter(fate.nextInt(30));
            try {
                lab.start();
            } catch (MpregException e) {
                assertThat(lab.journal.crashed()).as("%s", e).isTrue();
            }
            if (lab.journal.crashed()) {
                lossy |= crash();
                lab.start();
            }
            lab.journal.crashAfter(Integer.MAX_VALUE);
            dropped.clear();
            check(lossy);
        }

        /* Returns whether confirmed writes may be lost. */
        private boolean crash() {
            lab.journal.crashAfter(0);
            if (fate.nextBoolean()) {
                lab.journal.kill();
                return false;
            }
            lab.journal.losePower(fate);
            return level == Durability.OS;
        }

        private void check(boolean lossy) {
            streams.entrySet()
                    .removeIf(
                            one ->
                                    (!one.getValue().saved || one.getValue().dropping)
                                            && !lab.found.queues.contains(one.getKey()));
            assertThat(lab.found.queues).isEqualTo(streams.keySet());
            assertThat(lab.logs().stream().filter(name -> !name.contains(".unknown")).toList())
                    .isEqualTo(streams.keySet().stream().map(queue -> "queue-" + queue).toList());
            Set<Long> present = new HashSet<>();
            streams.forEach(
                    (queue, stream) -> {
                        checkMessages(queue, stream, lossy);
                        checkCursors(queue, stream, lossy);
                        present.addAll(stream.receipts.values());
                    });
            assertThat(lab.found.cursors.keySet()).allMatch(key -> streams.containsKey(key.get(0)));
            batches.forEach((batch, queues) -> checkBatch(batch, queues, present));
            batches.keySet().retainAll(committed);
        }

        private void checkMessages(int queue, Expected stream, boolean lossy) {
            long first = lab.stream(queue).first();
            long next = lab.stream(queue).next();
            Map<Long, Long> read = lab.read(queue);
            assertThat(first).isBetween(stream.trimConfirmed, stream.trimAsked);
            assertThat((long) read.size()).as("a gap in %s", read).isEqualTo(next - first);
            assertThat(lab.stream(queue).damaged()).isEmpty();
            assertThat(new ArrayList<>(read.values())).isSorted().doesNotHaveDuplicates();
            assertThat(stream.sent.containsAll(read.values())).as("foreign messages").isTrue();
            if (lossy) {
                stream.receipts.tailMap(next).clear();
            }
            stream.receipts
                    .tailMap(first)
                    .forEach((offset, number) -> assertThat(read.get(offset)).isEqualTo(number));
            stream.receipts.putAll(read);
            if (lossy) {
                // The log may have more than the journal.
                unmarked.addAll(stream.receipts.values());
            }
            for (long number : stream.receipts.values()) {
                assertThat(lab.found.marked.contains(number) || unmarked.contains(number))
                        .as("the mark of %s", number)
                        .isTrue();
            }
            stream.saved = true;
            stream.dropping = false;
        }

        private void checkCursors(int queue, Expected stream, boolean lossy) {
            for (int bit = 0; bit < 2; bit++) {
                byte[] state = lab.found.cursors.get(List.of(queue, bit));
                long confirmed = lossy ? 0 : stream.cursors.getOrDefault(bit, 0L);
                long version = stream.removals.getOrDefault(bit, 0L);
                if (state != null) {
                    version = ByteBuffer.wrap(state).getLong();
                    assertThat(ByteBuffer.wrap(state).getLong(8))
                            .isLessThanOrEqualTo(lab.stream(queue).next());
                }
                assertThat(version).as("cursor %s", bit).isGreaterThanOrEqualTo(confirmed);
                stream.cursors.put(bit, state == null ? 0 : version);
            }
        }

        private void checkBatch(long batch, List<Integer> queues, Set<Long> present) {
            boolean noted = lab.found.notes.contains(batch);
            assertThat(noted || !committed.contains(batch)).as("batch %s", batch).isTrue();
            assertThat(lab.found.ordinary.contains(batch)).isEqualTo(noted);
            for (int i = 0; i < queues.size(); i++) {
                long number = batch + 1 + i;
                Expected stream = streams.get(queues.get(i));
                if (stream != null && stream.sent.contains(number)) {
                    assertThat(present.contains(number)).as("member %s", number).isEqualTo(noted);
                }
            }
            if (noted) {
                committed.add(batch);
            }
        }
    }
}
