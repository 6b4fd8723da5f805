package io.mpreg.engine.journal.stream;

import static io.mpreg.engine.journal.stream.StreamFileFormat.INDEX;
import static io.mpreg.engine.journal.stream.StreamFileFormat.RECORDS;
import static io.mpreg.engine.journal.stream.TestRecords.append;
import static io.mpreg.engine.journal.stream.TestRecords.open;
import static io.mpreg.engine.journal.stream.TestRecords.path;
import static io.mpreg.engine.journal.stream.TestRecords.range;
import static io.mpreg.engine.journal.stream.TestRecords.readable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.journal.QuietJournalLog;
import io.mpreg.engine.journal.SimDisk;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Damage costs at most the records of its file, and changes no offset. */
@ExtendWith(QuietJournalLog.class)
class StreamLogDamageTest {

    private static final int RECORDS_PER_FILE = 65;
    private static final int COUNT = 170;
    private static final List<Long> BASES = List.of(0L, 65L, 130L);
    private static final String CHECKPOINT = TestRecords.KEY + "/" + StreamCheckpoint.FILE;

    private final SimDisk intact = new SimDisk();

    StreamLogDamageTest() {
        StreamLog log = open(intact);
        append(log, COUNT);
        log.force();
    }

    @Test
    void aFlippedBitCostsAFewRecordsAndNamesItsFile() {
        Random random = new Random(1);
        for (int round = 0; round < 90; round++) {
            long base = BASES.get(round % 3);
            SimDisk disk = intact.copy();
            byte[] bytes = disk.bytes(path(base, RECORDS));
            // Most rounds hit the header or the head of a record.
            int record = round % 5 == 0 ? 0 : random.nextInt(bytes.length / 1_000);
            bytes[record * 1_000 + random.nextInt(90)] ^= (byte) (1 << random.nextInt(8));

            StreamLog log = open(disk);
            assertThat(readable(log)).as("round " + round).hasSizeGreaterThanOrEqualTo(COUNT - 3);
            assertThat(log.damaged()).containsExactly(StreamFileFormat.name(base, RECORDS));
            assertGoesOn(log, disk);
        }
    }

    @Test
    @SuppressWarnings("ReferenceEquality") // the same instance
    void aTruncatedEmptyOrZeroedFileCostsOnlyItsOwnRecords() {
        List<UnaryOperator<byte[]>> damages =
                List.of(
                        bytes -> Arrays.copyOf(bytes, 20_500),
                        bytes -> Arrays.copyOf(bytes, 10),
                        bytes -> new byte[0],
                        bytes -> new byte[bytes.length]);
        for (long base : BASES) {
            for (UnaryOperator<byte[]> damage : damages) {
                SimDisk disk = intact.copy();
                disk.replace(path(base, RECORDS), damage.apply(disk.bytes(path(base, RECORDS))));
                long kept = damage == damages.get(0) ? 20 : 0;

                StreamLog log = open(disk);
                assertThat(readable(log)).isEqualTo(without(base + kept, base + RECORDS_PER_FILE));
                assertThat(log.damaged()).containsExactly(StreamFileFormat.name(base, RECORDS));
                assertGoesOn(log, disk);
            }
        }
    }

    @Test
    void aMissingFileIsNamedUntilItsOffsetsAreTrimmed() {
        for (long base : BASES) {
            SimDisk disk = intact.copy();
            disk.remove(path(base, RECORDS));

            StreamLog log = open(disk);
            assertThat(readable(log)).isEqualTo(without(base, base + RECORDS_PER_FILE));
            assertThat(log.damaged()).containsExactly(StreamFileFormat.name(base, RECORDS));
            assertThat(log.offsetAt(base * 10)).isEqualTo(Math.min(COUNT, base + RECORDS_PER_FILE));
            assertGoesOn(log, disk);
            log.trim(COUNT);
            assertThat(log.damaged()).isEmpty();
        }
    }

    @Test
    void aLostIndexIsRebuiltAndStoredAgain() {
        SimDisk disk = intact.copy();
        disk.remove(path(0, INDEX));
        disk.bytes(path(65, INDEX))[40] ^= 1;
        disk.replace(path(130, INDEX), new byte[0]);

        StreamLog log = open(disk);
        for (long offset : List.of(40L, 100L, 160L)) {
            assertThat(log.offsetAt(offset * 10 - 5)).isEqualTo(offset);
        }
        assertThat(log.damaged()).isEmpty();
        for (long base : BASES) {
            assertThat(disk.bytes(path(base, INDEX))).isEqualTo(intact.bytes(path(base, INDEX)));
        }
    }

    @Test
    void aLostCheckpointCostsNoRecord() {
        SimDisk missing = intact.copy();
        missing.remove(CHECKPOINT);
        SimDisk flipped = intact.copy();
        flipped.bytes(CHECKPOINT)[30] ^= 1;

        for (SimDisk disk : List.of(missing, flipped)) {
            StreamLog log = open(disk);
            assertThat(readable(log)).hasSize(COUNT);
            assertGoesOn(log, disk);
        }
    }

    @Test
    void foreignFilesStayAndDisturbNothing() {
        List<String> foreign =
                List.of(".DS_Store", "README", "s/.DS_Store", "s/99999999999999999999.stream");
        foreign.forEach(name -> intact.replace(name, new byte[] {1}));
        SimDisk disk = intact.copy();

        StreamLogs logs = StreamLogs.open(disk);
        assertThat(logs.list()).containsExactly(TestRecords.KEY);
        assertThat(readable(logs.open(TestRecords.KEY))).hasSize(COUNT);
        assertThat(disk.files()).containsAll(foreign);
    }

    @Test
    void aNewerVersionIsRefusedAndNothingChanges() {
        for (String file : List.of(path(65, RECORDS), CHECKPOINT)) {
            SimDisk disk = intact.copy();
            ByteBuffer preamble = ByteBuffer.wrap(disk.bytes(file)).putInt(8, 2);
            CRC32C crc = new CRC32C();
            crc.update(disk.bytes(file), 0, 12);
            preamble.putInt(12, (int) crc.getValue());

            assertThatThrownBy(() -> open(disk))
                    .hasMessageContaining(file.substring(2))
                    .isInstanceOfSatisfying(
                            MpregException.class,
                            e -> assertThat(e.code()).isEqualTo(ErrorCode.STORAGE_CORRUPT));
            assertThat(disk.operations()).isZero();
        }
    }

    @Test
    void aCopyHasTheSameGaps() {
        SimDisk disk = intact.copy();
        disk.bytes(path(0, RECORDS))[10_500] ^= 1;
        disk.remove(path(65, RECORDS));
        disk.replace(path(130, RECORDS), Arrays.copyOf(disk.bytes(path(130, RECORDS)), 5_500));
        StreamLog source = open(disk);
        source.trim(3);

        SimDisk other = new SimDisk();
        StreamLog copy = open(other);
        while (copy.next() < source.next()) {
            StreamLog.Block block = source.export(copy.next(), 7_000);
            copy.accept(block.bytes());
            copy.accept(block.bytes());
            assertThat(copy.next()).isEqualTo(block.next());
        }
        copy.force();

        StreamLog restarted = open(other.afterPowerLoss(new Random(1)));
        assertThat(restarted.first()).isEqualTo(3);
        assertThat(restarted.next()).isEqualTo(COUNT);
        assertThat(readable(restarted)).hasSize(66).isEqualTo(readable(source));
    }

    @Test
    void aDamagedOrEarlyBlockIsRefusedWhole() {
        StreamLog source = open(intact.copy());
        byte[] damaged = source.export(0, 5_000).bytes();
        damaged[4_500] ^= 1;
        StreamLog copy = open(new SimDisk());

        for (byte[] block : List.of(damaged, source.export(5, 5_000).bytes(), new byte[3])) {
            assertThatThrownBy(() -> copy.accept(block)).hasMessageContaining("refuses a block");
            assertThat(copy.next()).isZero();
        }
    }

    private static List<Long> without(long from, long to) {
        List<Long> rest = new ArrayList<>(range(0, COUNT));
        rest.removeAll(range(from, to));
        return rest;
    }

    private static void assertGoesOn(StreamLog log, SimDisk disk) {
        assertThat(log.next()).isEqualTo(COUNT);
        append(log, 1);
        log.force();
        assertThat(readable(open(disk.copy()))).isEqualTo(readable(log)).endsWith((long) COUNT);
    }
}
