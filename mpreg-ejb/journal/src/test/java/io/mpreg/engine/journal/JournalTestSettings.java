package io.mpreg.engine.journal;

import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.journal.spi.JournalSettings;
import java.time.Duration;

/** The changes of a journal's settings that several tests make. */
public final class JournalTestSettings {

    private JournalTestSettings() {}

    /** Returns a copy with other limits for pending writes. */
    public static JournalSettings pending(
            JournalSettings base, long bytes, int records, Duration wait) {
        return RecordCopy.of(base)
                .with("bufferBytes", (int) Math.min(base.bufferBytes(), bytes))
                .with("pendingBytes", bytes)
                .with("pendingRecords", records)
                .with("appendWait", wait)
                .build();
    }

    /** Returns the settings of an unlimited journal that starts compaction at three segments. */
    public static JournalSettings compacting(int segmentBytes, double liveShare) {
        return RecordCopy.of(JournalSettings.defaults().sizes(segmentBytes, 0))
                .with("liveShare", liveShare)
                .with("compactFrom", 3)
                .build();
    }
}
