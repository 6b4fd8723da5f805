package io.mpreg.engine.journal.stream;

import static io.mpreg.engine.journal.stream.TestRecords.KEY;
import static io.mpreg.engine.journal.stream.TestRecords.append;
import static io.mpreg.engine.journal.stream.TestRecords.bases;
import static io.mpreg.engine.journal.stream.TestRecords.open;
import static io.mpreg.engine.journal.stream.TestRecords.range;
import static io.mpreg.engine.journal.stream.TestRecords.readable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.journal.QuietJournalLog;
import io.mpreg.engine.journal.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The files, the retention and the costs of a log, and its life on a full disk. */
@ExtendWith(QuietJournalLog.class)
class StreamLogTest {

    private static final byte[] NONE = new byte[0];

    private final SimDisk disk = new SimDisk();
    private final Random random = new Random(1);

    @Test
    void aFileTakesAnEighthOfTheRetainedBytesAndALargerRecordOneOfItsOwn() {
        StreamLog log = open(disk);
        log.limits(0, 8 * 100_100);
        append(log, 150);
        byte[] large = TestRecords.bytes(1, 16 << 20);
        log.append(150, 0, NONE, large);
        append(log, 1);

        List<Boolean> equal = new ArrayList<>();
        long next =
                log.read(
                        150,
                        9,
                        1,
                        (o, t, h, body) -> equal.add(body.equals(ByteBuffer.wrap(large))));
        log.flush();
        assertThat(next).isEqualTo(151);
        assertThat(equal).containsExactly(true);
        assertThat(bases(disk)).containsExactly(0L, 100L, 150L, 151L);
    }

    @Test
    void bySizeTheNewestFileStays() {
        StreamLog log = open(disk);
        append(log, 200);

        assertThat(log.firstToKeep(0, 0, 200_000)).isZero();
        assertThat(log.firstToKeep(0, 0, 199_999)).isEqualTo(65);
        log.trim(log.firstToKeep(0, 0, 3));
        log.force();
        assertThat(bases(disk)).containsExactly(195L);
        assertThat(log.bytes()).isEqualTo(5_000);
    }

    @Test
    void aFileFromBeforeALowerLimitStaysUntilLaterOnesFillThat() {
        StreamLog log = open(disk);
        log.limits(0, 0);
        append(log, 1_000);

        log.limits(0, 800_000);
        append(log, 699);
        assertThat(log.firstToKeep(0, 0, 800_000)).isZero();

        append(log, 1);
        assertThat(log.firstToKeep(0, 0, 800_000)).isEqualTo(1_000);
    }

    @Test
    void byAgeEverythingGoesAndTheOffsetsGoOn() {
        StreamLog log = open(disk);
        log.limits(8_000, 0);
        append(log, 250);
        log.force();

        assertThat(bases(disk)).containsExactly(0L, 100L, 200L);
        assertThat(log.firstToKeep(8_990, 8_000, 0)).isZero();
        assertThat(log.firstToKeep(8_991, 8_000, 0)).isEqualTo(100);
        log.trim(log.firstToKeep(10_491, 8_000, 0));
        log.force();
        StreamLog restarted = open(disk.afterPowerLoss(random));
        assertThat(List.of(restarted.first(), restarted.next())).containsOnly(250L);
        assertThat(restarted.bytes()).isZero();
    }

    @Test
    void appendsFlushesAndTrimsForceNothing() {
        StreamLog log = open(disk);
        disk.trace().clear();

        append(log, 1_500);
        log.trim(700);
        log.flush();

        assertThat(disk.trace()).allMatch(step -> step.matches("(create|write) .*\\.stream.*"));
    }

    @Test
    void aStartAndASeekReadLittleAndAReplayReadsLargeBlocksOnce() {
        StreamLog written = open(disk);
        written.limits(0, 16_000_000);
        append(written, 5_900);
        written.force();
        SimDisk again = disk.copy();

        StreamLog log = open(again);
        assertThat(again.bytesRead()).isLessThan(30_000);
        assertThat(again.trace()).noneMatch(step -> step.startsWith("force"));
        assertThat(log.offsetAt(30_005)).isEqualTo(3_001);
        assertThat(again.bytesRead()).isLessThan(320_000);

        long reads = again.reads();
        long bytes = again.bytesRead();
        for (long at = 0; at < log.next(); ) {
            at = log.read(at, 200, Long.MAX_VALUE, (offset, time, header, body) -> {});
        }
        assertThat(again.reads() - reads).isLessThan(40);
        assertThat(again.bytesRead() - bytes).isLessThan(6_100_000);
    }

    @Test
    void allLogsShareABoundedNumberOfDescriptors() throws IOException {
        StreamLogs logs = StreamLogs.open(disk, 4);
        for (int round = 1; round <= 2; round++) {
            for (int i = 0; i < 10; i++) {
                StreamLog log = logs.open("s" + i);
                append(log, 3);
                log.flush();
                assertThat(readable(log)).hasSize(3 * round);
                assertThat(disk.openFiles()).isLessThanOrEqualTo(4);
            }
        }
        logs.close();

        assertThat(disk.openFiles()).isZero();
        assertThat(readable(StreamLogs.open(disk.afterPowerLoss(random)).open("s0"))).hasSize(6);
    }

    @Test
    void aReadGoesOnAtTheFirstOffsetWhenItsFileIsTrimmedAway() {
        StreamLog log = open(disk);
        append(log, 200);
        log.force();

        long next =
                log.read(
                        60,
                        100,
                        Long.MAX_VALUE,
                        (offset, time, header, body) -> {
                            log.trim(140);
                            log.force();
                        });

        assertThat(next).isEqualTo(65);
        assertThat(log.read(next, 1, 1, (offset, time, header, body) -> {})).isEqualTo(141);
        assertThat(log.damaged()).isEmpty();
        assertThat(disk.openFiles()).isLessThanOrEqualTo(2);
    }

    @Test
    void onAFullDiskRecordsWaitReadableUntilThereIsRoom() {
        for (long capacity : List.of(0L, 30L, 60L, 30_500L, 65_100L, 100_000L)) {
            SimDisk small = new SimDisk();
            small.capacity(capacity);
            StreamLog log = open(small);
            append(log, 150);
            log.force();

            assertThat(log.hasRoom()).isFalse();
            assertThat(log.problem().orElseThrow().code()).isEqualTo(ErrorCode.STORAGE_FULL);
            assertThat(log.forced()).isZero();
            assertThat(readable(log)).hasSize(150);

            small.capacity(Long.MAX_VALUE);
            log.force();
            assertThat(log.hasRoom()).isTrue();
            assertThat(readable(open(small.afterPowerLoss(random)))).hasSize(150);
        }
    }

    @Test
    void aTrimMakesRoomOnAFullDisk() {
        for (boolean copyOnWrite : List.of(false, true)) {
            SimDisk small = new SimDisk();
            StreamLog log = open(small);
            append(log, 150);
            log.force();
            small.capacity(Long.MAX_VALUE - small.free());
            if (copyOnWrite) {
                small.copyOnWrite();
            }
            append(log, 20);
            log.flush();
            assertThat(log.hasRoom()).isFalse();

            log.trim(70);
            log.force();

            assertThat(log.hasRoom()).isTrue();
            assertThat(readable(open(small.afterPowerLoss(random)))).isEqualTo(range(70, 170));
        }
    }

    @Test
    void afterAFailedForceOnlyAStartMakesTheRecordsDurable() {
        StreamLog log = open(disk);
        append(log, 10);
        log.flush();
        disk.failAt(disk.operations());

        assertThatThrownBy(log::force).isInstanceOf(MpregException.class);
        assertThatThrownBy(log::force).hasMessageContaining("start the node again");
        assertThat(log.forced()).isZero();
        assertThat(log.hasRoom()).isFalse();

        SimDisk killed = disk.afterKill();
        assertThat(open(killed).forced()).isEqualTo(10);
        assertThat(readable(open(killed.afterPowerLoss(random)))).hasSize(10);
    }

    @Test
    void aFileThatIsDeletedUnderTheWriterFailsTheForce() {
        StreamLog log = open(disk);
        append(log, 10);
        log.flush();
        disk.remove(TestRecords.path(0, StreamFileFormat.RECORDS));

        assertThatThrownBy(log::force).hasMessageContaining("was deleted");
        assertThat(log.forced()).isZero();
    }

    @Test
    void aStartRemovesTheStagedCopyOfAnEarlierRelease() throws IOException {
        StreamLogs logs = StreamLogs.open(disk);
        append(logs.open(KEY), 1);
        logs.close();
        disk.renameFolder(KEY, "1.staged");

        StreamLogs.open(disk).close();

        assertThat(disk.folders()).isEmpty();
    }

    @Test
    void aCopyMayTakeHalfOfTheFreeSpace() {
        disk.capacity(1_000);
        StreamLogs logs = StreamLogs.open(disk);

        assertThatThrownBy(() -> logs.checkRoom(501)).hasMessageContaining("more than half");
        logs.checkRoom(500);
        assertThat(disk.files()).isEmpty();
    }

    @Test
    void readersRunBesideAppendsForcesAndTrimsOnRealFiles(@TempDir Path folder) {
        ExecutorService threads = Executors.newCachedThreadPool();
        AtomicBoolean done = new AtomicBoolean();
        try (StreamLogs logs = StreamLogs.open(folder)) {
            StreamLog log = logs.open(KEY);
            log.limits(0, 200_000);
            Runnable keeper =
                    () -> {
                        while (!done.get()) {
                            log.trim(log.firstToKeep(0, 0, 200_000));
                            log.force();
                        }
                    };
            List<CompletableFuture<Void>> others =
                    List.of(
                            CompletableFuture.runAsync(keeper, threads),
                            CompletableFuture.runAsync(() -> follow(log, done, true), threads),
                            CompletableFuture.runAsync(() -> follow(log, done, false), threads));
            for (int i = 0; i < 2_000; i++) {
                append(log, 1 + i % 7);
                log.flush();
            }
            done.set(true);
            others.forEach(CompletableFuture::join);
            assertThat(log.damaged()).isEmpty();
        } finally {
            done.set(true);
            threads.shutdown();
        }
        try (StreamLogs logs = StreamLogs.open(folder)) {
            StreamLog log = logs.open(KEY);
            assertThat(readable(log)).isEqualTo(range(log.first(), 7_995));
            logs.delete(KEY);
            assertThat(folder.resolve(KEY)).doesNotExist();
        }
    }

    private static void follow(StreamLog log, AtomicBoolean done, boolean fromFirst) {
        for (long at = 0; !done.get(); ) {
            List<Long> read = new ArrayList<>();
            at =
                    log.read(
                            fromFirst ? 0 : at,
                            100,
                            Long.MAX_VALUE,
                            (offset, time, header, body) -> {
                                assertThat(header)
                                        .isEqualTo(ByteBuffer.wrap(TestRecords.bytes(offset, 8)));
                                read.add(offset);
                            });
            assertThat(read).isEqualTo(range(at - read.size(), at));
        }
    }
}
