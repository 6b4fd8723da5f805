package io.mpreg.engine.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.consensus.log.LogRecovery;
import io.mpreg.engine.journal.segment.SegmentHeader;
import io.mpreg.engine.journal.spi.IntactRecords;
import io.mpreg.engine.system.NodeServices;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The background check of a journal of replicas, on real files. */
class JournalDiskDamageTest {
    private static final int RECORD_BYTES = 100_000;
    private static final int UNKNOWN_TYPE = 15;

    @TempDir Path data;
    private JournalDisk disk;

    @BeforeEach
    void fill() {
        disk =
                new JournalDisk(
                        data.resolve("replicas"),
                        NodeServices.REGISTRY_JOURNAL,
                        new SimulatedNetwork(1).group("a").platform());
        disk.open(record -> {});
        for (int i = 0; i < 25; i++) {
            disk.append(UNKNOWN_TYPE, new byte[8], new byte[RECORD_BYTES]);
            disk.flush();
        }
    }

    @AfterEach
    void close() {
        disk.close();
    }

    private Optional<String> checkForAMinute() {
        return Stream.generate(disk::scrub).limit(70).flatMap(Optional::stream).findFirst();
    }

    @ParameterizedTest
    @CsvSource({
        "1,11,flip",
        "1,4100,flip",
        "2,500000,flip",
        "3,300000,flip",
        "2,500000,cut",
        "3,100,cut"
    })
    void itFindsDamageThatNobodyReads(int segment, int at, String how) throws IOException {
        String name = SegmentHeader.name(segment);
        assertThat(checkForAMinute()).isEmpty();
        try (RandomAccessFile file =
                new RandomAccessFile(data.resolve("replicas").resolve(name).toFile(), "rw")) {
            if (how.equals("cut")) {
                file.setLength(at);
            } else {
                file.seek(at);
                int value = file.read();
                file.seek(at);
                file.write(value ^ 2);
            }
        }

        assertThat(checkForAMinute().orElseThrow())
                .contains(name)
                .doesNotContain("backup", "JournalCommand");

        assertThat(Path.of(disk.setAside()).resolve(name)).exists();
        IntactRecords remains = disk.setAsideRecords().get(0);
        List<Long> intact = new ArrayList<>();
        remains.replay(record -> intact.add(record.position()));
        assertThat(intact)
                .hasSizeBetween(15, 25)
                .allMatch(
                        position ->
                                remains.read(position).orElseThrow().body().remaining()
                                        == RECORD_BYTES);
        List<Long> found = new ArrayList<>();
        disk.open(record -> found.add(record.position()));
        assertThat(found).isEmpty();
        assertThat(checkForAMinute()).isEmpty();
    }

    @Test
    void theDataOfALaterReleaseIsNoDamage() {
        disk.close();
        disk =
                new JournalDisk(
                        data.resolve("replicas"),
                        NodeServices.REGISTRY_JOURNAL,
                        new SimulatedNetwork(1).group("a").platform());

        assertThatThrownBy(() -> StoreHealing.open(disk, () -> LogRecovery.open(disk)))
                .hasMessageContaining("start the version");
        assertThat(disk.hasSetAside()).isFalse();
    }
}
