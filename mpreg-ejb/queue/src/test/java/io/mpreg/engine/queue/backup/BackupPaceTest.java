package io.mpreg.engine.queue.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupPaceTest {

    @ParameterizedTest
    @CsvSource({"0, 1000", "1, 1000", "50, 400"})
    void onlyABusyQueueTakesTimeFromItsBackup(int operationsPerMs, int readingMs) {
        AtomicLong now = new AtomicLong();
        BackupPace pace = new BackupPace(() -> now.get() * operationsPerMs, 0);

        int read = 0;
        for (; now.get() < 1_000; read++) {
            if (pace.restsAt(now.incrementAndGet())) {
                now.addAndGet(BackupPace.REST.toMillis());
            }
        }

        assertThat(read).isEqualTo(readingMs);
    }
}
