package io.mpreg.engine.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.journal.spi.Relocation;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Released records that a reader keeps, as a backup does. */
@ExtendWith(QuietJournalLog.class)
class RetainedRecordsTest {

    private static final int SEGMENT = 16 << 10;

    private final VirtualTime time = new VirtualTime();
    private final SimDisk disk = new SimDisk();
    private final Journal journal =
            Journal.open(
                    disk,
                    JournalSettings.defaults().sizes(SEGMENT, 0),
                    new Platform(time, time, Runnable::run, Thread::new),
                    entry -> {},
                    Relocation.NONE);

    @Test
    void stayReadableAndTakeSpaceUntilTheReaderIsClosed() {
        long first = append(7);
        try (Journal.Retained reader = journal.retain()) {
            release(first);
            turnOver(300);

            assertThat(journal.read(first)).isEmpty();
            assertThat(reader.read(first).orElseThrow().header().get(0)).isEqualTo((byte) 7);
            assertThat(journal.status().segments()).isGreaterThan(18);
        }
        turnOver(30);

        assertThat(journal.status().segments()).isLessThan(9);
    }

    @Test
    void giveWayToAppendsOnAFullDisk() {
        disk.capacity(16L * SEGMENT);
        long first = append(7);
        try (Journal.Retained reader = journal.retain()) {
            release(first);
            turnOver(600);

            assertThat(reader.read(first)).isEmpty();
        }
    }

    private void turnOver(int records) {
        for (int i = 0; i < records; i++) {
            release(append(0));
        }
    }

    private long append(int mark) {
        long position =
                journal.tryAppend(
                        1,
                        new byte[] {(byte) mark},
                        new byte[1_000],
                        SyncLevel.DISK,
                        AppendListener.IGNORED);
        assertThat(position).isPositive();
        return position;
    }

    private void release(long position) {
        journal.tryRelease(new long[] {position}, SyncLevel.DISK, AppendListener.IGNORED);
        JournalWork.work(journal);
    }
}
