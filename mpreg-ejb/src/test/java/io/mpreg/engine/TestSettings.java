package io.mpreg.engine;

import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import java.time.Duration;

/** The changes of settings that several tests make. */
public final class TestSettings {

    private TestSettings() {}

    /** Returns the defaults of pub/sub with another buffer capacity in messages. */
    public static PubSubSettings buffer(int messages) {
        return RecordCopy.of(PubSubSettings.defaults()).with("buffer", messages).build();
    }

    /** Returns a copy with other backlog limits. */
    public static PubSubSettings backlog(
            PubSubSettings base, Duration time, int messages, long bytes) {
        return RecordCopy.of(base)
                .with("backlogTime", time)
                .with("backlogMessages", messages)
                .with("backlogBytes", bytes)
                .build();
    }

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
