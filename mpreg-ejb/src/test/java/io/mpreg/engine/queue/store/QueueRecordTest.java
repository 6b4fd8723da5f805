package io.mpreg.engine.queue.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.StoredQueue;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class QueueRecordTest {
    private static final QueueSettings PLAIN = QueueEngineSettings.defaults().queue();

    @Test
    void eachRetentionIsReadAsItWasWritten() {
        Optional<Duration> week = Optional.of(Duration.ofDays(7));
        for (QueueSettings settings :
                List.of(
                        PLAIN,
                        PLAIN.withRetention(week, OptionalLong.empty()),
                        PLAIN.withRetention(Optional.empty(), OptionalLong.of(1)),
                        PLAIN.withRetention(week, OptionalLong.of(Long.MAX_VALUE)))) {
            StoredQueue queue = StoredQueue.fresh("q", settings, "ann").numbered(3).identified(9);
            assertThat(QueueRecord.read(ByteBuffer.wrap(QueueRecord.write(queue))))
                    .isEqualTo(queue);
        }
    }

    @Test
    void onlyAStreamHasAVersionThatAReleasedNodeRefuses() {
        QueueSettings stream = PLAIN.withRetention(Optional.empty(), OptionalLong.of(1));
        assertThat(QueueRecord.write(StoredQueue.fresh("q", PLAIN, ""))[0]).isEqualTo((byte) 2);
        assertThat(QueueRecord.write(StoredQueue.fresh("q", stream, ""))[0]).isEqualTo((byte) 3);
    }
}
