package io.mpreg.engine.queue.store;

import static io.mpreg.api.queue.Durability.DISK;
import static io.mpreg.api.queue.Durability.OS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.engine.journal.QuietJournalLog;
import io.mpreg.engine.journal.spi.JournalState;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.store.StreamStoreLab.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The rules of a stream in the journal's store, on a simulated disk. */
@ExtendWith(QuietJournalLog.class)
class JournalStreamTest {
    private static final int TOO_LARGE = 40_000;
    private static final StoredQueue ORDINARY =
            StoredQueue.fresh("q", QueueEngineSettings.defaults().queue(), "").numbered(9);

    private final StreamStoreLab lab = new StreamStoreLab();

    @BeforeEach
    void start() {
        lab.start();
    }

    private void restart() {
        lab.journal.losePower(new Random(1));
        lab.start();
    }

    private void append(int from, int to, int bytes) {
        for (int number = from; number < to; number++) {
            lab.append(1, number, bytes, DISK);
            lab.journal.work();
        }
    }

    private MpregException fill(Runnable write) {
        return catchThrowableOfType(
                MpregException.class,
                () -> {
                    for (int i = 0; i < 1_000; i++) {
                        write.run();
                        lab.journal.work();
                    }
                });
    }

    @Test
    void aStoreWithoutStreamsCreatesNoFolder() {
        lab.store.save(ORDINARY);
        lab.store.drop(ORDINARY.number(), new long[0]);
        restart();
        assertThat(lab.journal.disk().folders()).isEmpty();
    }

    @Test
    void aMessageIsReadableAfterItsForceAndBeforeItsConfirmation() {
        StreamStore stream = lab.create(1);
        var seen = lab.append(1, 7, 10, DISK).thenApply(offset -> lab.read(1).get(offset));
        assertThat(stream.next()).isZero();
        lab.journal.work();
        assertThat(seen).isCompletedWithValue(7L);
    }

    @Test
    void aTimeLeadsToTheFirstMessageThatWasSentThenOrLater() {
        StreamStore stream = lab.create(1);
        append(0, 2, 10);
        lab.time.advance(Duration.ofMillis(10));
        append(2, 4, 10);
        assertThat(stream.offsetAt(lab.time.millis() - 9)).isEqualTo(2);
        assertThat(stream.offsetAt(Long.MIN_VALUE)).isZero();
        assertThat(stream.offsetAt(Long.MAX_VALUE)).isEqualTo(4);
    }

    @Test
    void aCheckpointReleasesTheRecordsAndKeepsTheirMarks() {
        lab.create(1);
        append(0, 10, 10);
        assertThat(lab.journal.status().liveRecords()).isEqualTo(11);
        lab.settle();
        // The definition, the bounds, and the marks of two releases.
        assertThat(lab.journal.status().liveRecords()).isEqualTo(4);
        lab.store.save(ORDINARY);
        restart();
        assertThat(lab.read(1)).hasSize(10);
        assertThat(lab.found.marked).hasSize(10);
    }

    @Test
    void aStartPresentsOnlyTheMarksThatAQueueRemembers() {
        lab.create(1);
        int count = StoredMark.MAX_PER_QUEUE + 500;
        long later = lab.time.millis() + 3_600_000;
        List<StoredMark> marks = new ArrayList<>();
        for (int number = count - 1; number >= 0; number--) {
            Ulid id = new Ulid(1, number);
            marks.add(new StoredMark(1, new DedupeKey.MessageId(id), id, later + number));
            if (number % 500 == 0) {
                lab.store.putMarks(marks);
                lab.journal.work();
                marks.clear();
            }
        }
        restart();
        assertThat(lab.found.marked.size()).isEqualTo(StoredMark.MAX_PER_QUEUE);
        assertThat(Collections.min(lab.found.marked)).isEqualTo(500);
    }

    @Test
    void anAppenderRunsTheCheckpointsThatNoWorkerRuns() {
        lab.create(1);
        for (int number = 0; number < 100; number++) {
            append(number, number + 1, 4_000);
            assertThat(lab.journal.status().liveBytes()).isLessThan(80_000);
        }
    }

    @Test
    void aRefusedMessageOrBatchTakesNoOffset() {
        lab.create(1);
        lab.create(2);
        append(0, 1, 10);
        assertThatThrownBy(() -> lab.append(1, 1, TOO_LARGE, DISK))
                .isInstanceOf(MpregException.class);
        var batch =
                List.of(lab.member(1, 2, 10), lab.member(2, 3, 10), lab.member(1, 4, TOO_LARGE));
        assertThatThrownBy(() -> lab.store.putAll(5, List.of(), List.of(), batch, DISK))
                .isInstanceOf(MpregException.class);
        append(5, 6, 10);
        lab.append(2, 6, 10, DISK);
        lab.journal.work();
        for (int life = 0; life < 2; life++) {
            assertThat(lab.read(1)).isEqualTo(Map.of(0L, 0L, 1L, 5L));
            assertThat(lab.read(2)).isEqualTo(Map.of(0L, 6L));
            restart();
        }
    }

    @Test
    void aMessageWaitsBehindOneThatNeedsAForce() {
        lab.create(1);
        List<Long> order = new ArrayList<>();
        lab.append(1, 0, 10, DISK).thenAccept(order::add);
        lab.append(1, 1, 10, OS).thenAccept(order::add);
        lab.journal.work();
        assertThat(order).containsExactly(0L, 1L);
    }

    @Test
    void aFailedForceFailsTheMessagesBehindItToo() {
        StreamStore stream = lab.create(1);
        Outcome forced = lab.append(1, 0, 10, DISK);
        Outcome written = lab.append(1, 1, 10, OS);
        lab.journal.crashAfter(1);
        lab.store.drive();
        assertThat(forced).isCompletedExceptionally();
        assertThat(written).isCompletedExceptionally();
        assertThat(stream.next()).isZero();
    }

    @Test
    void aStartFindsThePartsOfACursorFirst() {
        StreamStore stream = lab.create(1);
        int part = StreamStore.FIRST_PART + 3;
        stream.putCursor(3, new byte[] {1}, DISK, Progress.IGNORED);
        stream.putCursor(part, new byte[StreamStore.MAX_CURSOR_BYTES], DISK, Progress.IGNORED);
        lab.journal.work();
        restart();
        assertThat(lab.found.cursors.keySet()).containsExactly(List.of(1, part), List.of(1, 3));
    }

    @Test
    void theStatesOfACursorShareWritesAndAreConfirmedInOrder() {
        StreamStore stream = lab.create(1);
        long before = lab.journal.status().appended();
        List<Byte> confirmed = new ArrayList<>();
        for (byte state = 0; state < 5; state++) {
            byte mine = state;
            Outcome outcome = new Outcome();
            outcome.thenRun(() -> confirmed.add(mine));
            stream.putCursor(3, new byte[] {state}, DISK, outcome);
        }
        lab.journal.work();
        assertThat(confirmed).hasSize(5).isSorted();
        assertThat(lab.journal.status().appended() - before).isEqualTo(2);
        assertThat(lab.journal.status().liveRecords()).isEqualTo(2);
        restart();
        assertThat(lab.found.cursors.get(List.of(1, 3))).containsExactly(4);
    }

    @Test
    void aStopStoresTheCursorThatWaitsBehindAnother() {
        StreamStore stream = lab.create(1);
        stream.putCursor(0, new byte[] {1}, DISK, Progress.IGNORED);
        stream.putCursor(0, new byte[] {2}, DISK, Progress.IGNORED);
        lab.store.close();
        restart();
        assertThat(lab.found.cursors.get(List.of(1, 0))).containsExactly(2);
    }

    @Test
    void onAFullDiskAppendsAreRefusedUntilATrimMakesRoom() {
        StreamStore stream = lab.create(1);
        for (int i = 0; i < 40; i++) {
            append(i, i + 1, 4_000);
            lab.settle();
        }
        var disk = lab.journal.disk();
        disk.capacity(Long.MAX_VALUE - disk.free() + 1_000);
        MpregException refusal = fill(() -> lab.append(1, stream.next(), 4_000, DISK));
        assertThat(refusal.code()).isEqualTo(ErrorCode.STORAGE_FULL);
        assertThat(refusal).hasMessageContaining("retention");
        assertThat(lab.store.refusedByStreams()).isOne();
        assertThat(lab.journal.status().state()).isEqualTo(JournalState.OK);
        assertThat(lab.store.status().orElseThrow().state()).isEqualTo(JournalState.FULL);
        lab.settle();
        long next = stream.next();
        assertThat(lab.read(1)).hasSize((int) next);

        // A start on the full disk finds the messages that the log had no room for.
        lab.journal.kill();
        lab.start();
        assertThat(lab.read(1)).hasSize((int) next);
        Outcome cursor = new Outcome();
        Outcome trim = new Outcome();
        lab.stream(1).putCursor(0, new byte[] {1}, DISK, cursor);
        lab.stream(1).trim(30, trim);
        lab.settle();
        assertThat(cursor).isCompleted();
        assertThat(trim).isCompleted();
        assertThat(lab.store.status().orElseThrow().state()).isEqualTo(JournalState.OK);
        Outcome resumed = lab.append(1, next, 4_000, DISK);
        lab.settle();
        assertThat(resumed).isCompletedWithValue(next);
        restart();
        assertThat(lab.read(1).keySet()).startsWith(30L).hasSize((int) next + 1 - 30);
    }

    @Test
    void aLogThatFailsTakesNoMoreMessagesAndLosesNone() {
        lab.create(1);
        append(0, 3, 10);
        lab.journal.disk().failAt(lab.journal.disk().operations());
        lab.settle();
        assertThat(lab.store.status().orElseThrow().state()).isEqualTo(JournalState.FAILED);
        assertThat(fill(() -> lab.append(1, 3, 10, DISK)).code()).isEqualTo(ErrorCode.STORAGE);
        lab.settle();
        restart();
        assertThat(lab.read(1)).isEqualTo(Map.of(0L, 0L, 1L, 1L, 2L, 2L));
    }

    @Test
    void aFullJournalTakesCursorsTrimsAndDeletions() {
        StreamStore stream = lab.create(1);
        append(0, 3, 10);
        lab.store.save(ORDINARY);
        lab.journal.files(8);
        fill(() -> lab.store.put(lab.message(9, 0, 2_000), DISK, Progress.IGNORED));
        assertThat(fill(() -> lab.append(1, 3, 2_000, DISK)).code())
                .isEqualTo(ErrorCode.STORAGE_FULL);
        Outcome cursor = new Outcome();
        Outcome trim = new Outcome();
        stream.putCursor(0, new byte[] {1}, DISK, cursor);
        stream.trim(2, trim);
        lab.settle();
        assertThat(cursor).isCompleted();
        assertThat(trim).isCompleted();
        lab.store.drop(1, new long[0]);
        assertThat(lab.logs()).isEmpty();
    }

    @Test
    void theOffsetsOfALostLogAreNotGivenAgain() throws IOException {
        lab.create(1);
        append(0, 5, 10);
        lab.settle();
        append(5, 7, 10);
        lab.journal.disk().folder("streams").deleteFolder("queue-1");
        lab.journal.kill();
        lab.start();
        assertThat(lab.read(1)).isEqualTo(Map.of(5L, 5L, 6L, 6L));

        lab.settle();
        lab.journal.disk().folder("streams").deleteFolder("queue-1");
        lab.journal.kill();
        lab.start();
        assertThat(lab.stream(1).next()).isEqualTo(7);
    }

    @Test
    void aDeletedStreamLeavesNoRecordEvenOfWritesUnderWay() {
        StreamStore stream = lab.create(1);
        stream.append(lab.message(1, 0, 10), List.of(), DISK, Progress.IGNORED, true);
        stream.putCursor(0, new byte[] {1}, DISK, Progress.IGNORED);
        stream.putCursor(0, new byte[] {2}, DISK, Progress.IGNORED);
        lab.store.drop(1, new long[0]);
        Outcome trim = new Outcome();
        stream.trim(1, trim);
        lab.settle();
        assertThat(trim).isCompleted();
        assertThatThrownBy(() -> stream.append(lab.message(1, 1, 10), List.of(), DISK, trim, false))
                .isInstanceOf(MpregException.class);
        assertThat(lab.journal.status().liveRecords()).isZero();
        assertThat(lab.logs()).isEmpty();
    }

    @Test
    void aNumberThatComesAgainFindsNothingOfTheDeletedStream() {
        StreamStore stream = lab.create(1);
        append(0, 3, 10);
        stream.putCursor(0, new byte[] {1}, DISK, Progress.IGNORED);
        lab.journal.work();
        // The release of the definition is written and forced.
        lab.journal.crashAfter(2);
        lab.store.drop(1, new long[0]);
        restart();
        assertThat(lab.logs())
                .as("kept, as the journal may be the wrong one")
                .containsExactly("queue-1.unknown");
        lab.create(1);
        restart();
        assertThat(lab.stream(1).next()).isZero();
        assertThat(lab.found.cursors).isEmpty();
    }
}
