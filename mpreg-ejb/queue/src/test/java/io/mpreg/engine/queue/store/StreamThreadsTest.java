package io.mpreg.engine.queue.store;

import static io.mpreg.api.queue.Durability.OS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregStorageException;
import io.mpreg.engine.journal.Journal;
import io.mpreg.engine.journal.JournalCommand;
import io.mpreg.engine.journal.JournalTestSettings;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.store.StreamStoreLab.Outcome;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Streams in a real folder, with the journal's own threads. */
@Timeout(60)
class StreamThreadsTest {
    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final StreamStoreLab lab = new StreamStoreLab();
    private final List<Map<Long, Long>> receipts =
            List.of(new ConcurrentHashMap<>(), new ConcurrentHashMap<>());

    @TempDir Path data;

    /* The journal has room for so few records that appenders wait while they hold their lock. */
    private void start() {
        JournalSettings settings =
                JournalTestSettings.pending(
                        JournalTestSettings.compacting(256 << 10, 0.5),
                        64 << 10,
                        6,
                        Duration.ofMinutes(1));
        lab.store =
                new JournalStore(
                        data.resolve("queues"),
                        data.resolve("streams"),
                        settings,
                        new Platform(lab.time, lab.time, workers, Thread::new),
                        new UlidSource(lab.time, new Random(1)));
        lab.store.recover(new StreamStoreLab.Found());
    }

    @AfterEach
    void stop() {
        lab.store.close();
        workers.shutdownNow();
    }

    @Test
    void concurrentAppendsAndBatchesGetEachOffsetOnce() throws Exception {
        start();
        lab.create(1);
        lab.create(2);
        List<Future<?>> senders = new ArrayList<>();
        for (int sender = 0; sender < 4; sender++) {
            int first = sender * 1_000;
            int queue = 1 + sender % 2;
            senders.add(workers.submit(() -> send(first, queue)));
        }
        for (Future<?> sender : senders) {
            sender.get();
        }
        for (int life = 0; life < 2; life++) {
            assertThat(lab.read(1)).isEqualTo(receipts.get(0)).hasSize(240);
            assertThat(lab.read(2)).isEqualTo(receipts.get(1)).hasSize(240);
            assertThat(lab.stream(1).next()).isEqualTo(240);
            lab.store.close();
            start();
        }
    }

    /* Two senders name the streams of their batches in opposite orders. */
    private void send(long number, int queue) {
        for (int round = 0; round < 10; round++) {
            for (int i = 0; i < 10; i++) {
                long mine = number++;
                lab.append(queue, mine, 1_000, OS)
                        .thenAccept(offset -> receipts.get(queue - 1).put(offset, mine));
            }
            var batch =
                    List.of(lab.member(queue, number, 10), lab.member(3 - queue, number + 1, 10));
            long[] offsets = lab.store.putAll(number + 1, List.of(), List.of(), batch, OS);
            receipts.get(queue - 1).put(offsets[0], number++);
            receipts.get(2 - queue).put(offsets[1], number++);
        }
    }

    @Test
    void theJournalsCommandKnowsTheRecordsAndLeavesTheLogsAlone() {
        start();
        lab.create(1).putCursor(0, new byte[] {1}, OS, Progress.IGNORED);
        Outcome stored = lab.append(1, 7, 10, OS);
        stored.join();
        assertThatThrownBy(() -> Journal.checkNoneOpen(data))
                .isInstanceOf(MpregStorageException.class);
        lab.store.close();
        Journal.checkNoneOpen(data);

        assertThat(command("verify", "queues")).contains("as it was written");
        assertThat(command("print", "queues")).contains("of type 8", "of type 9");
        assertThat(command("repair", "queues")).contains("nothing to repair");
        assertThat(command("repair", "streams/queue-1")).contains("There is no journal");
        start();
        assertThat(lab.read(1)).isEqualTo(Map.of(0L, 7L));
    }

    private String command(String name, String folder) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
        JournalCommand.run(out, out, name, data.resolve(folder).toString());
        return text.toString(StandardCharsets.UTF_8);
    }
}
