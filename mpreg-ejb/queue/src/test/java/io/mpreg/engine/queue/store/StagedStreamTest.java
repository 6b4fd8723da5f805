package io.mpreg.engine.queue.store;

import static io.mpreg.api.queue.Durability.DISK;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregException;
import io.mpreg.engine.journal.QuietJournalLog;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.StreamStore;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The copy of another node's stream in the journal's store. */
@ExtendWith(QuietJournalLog.class)
class StagedStreamTest {
    private static final StoredQueue ARRIVING = StreamStoreLab.definition(7);

    @Test
    void aCrashLeavesTheWholeStreamWithItsOffsetsOrNone() {
        StreamStoreLab sender = new StreamStoreLab();
        sender.start();
        StreamStore source = sender.create(1);
        for (int number = 0; number < 6; number++) {
            sender.append(1, number, 100, DISK);
        }
        sender.settle();
        source.trim(3, QueueStore.Progress.IGNORED);
        sender.settle();

        boolean saved = false;
        for (int operation = 0; !saved; operation++) {
            StreamStoreLab lab = new StreamStoreLab();
            lab.start();
            lab.journal.crashAfter(operation);
            saved = takeOver(source, lab.store);
            lab.journal.losePower(new Random(operation));
            lab.start();

            if (saved || lab.found.queues.contains(7)) {
                assertThat(lab.logs()).containsExactly("queue-7");
                lab.append(7, 9, 100, DISK);
                lab.settle();
                assertThat(lab.read(7)).isEqualTo(Map.of(3L, 3L, 4L, 4L, 5L, 5L, 6L, 9L));
            } else {
                assertThat(lab.logs()).as("operation " + operation).isSubsetOf("queue-7.unknown");
            }
        }
    }

    private static boolean takeOver(StreamStore source, QueueStore store) {
        try {
            StreamStore.Staging copy = store.stage(ARRIVING.settings(), source.bytes());
            while (copy.next() < source.next()) {
                copy.accept(source.exportBlock(copy.next(), 1).bytes(), source.first());
            }
            copy.install(ARRIVING);
            assertThat(store.stream(ARRIVING).next()).isEqualTo(source.next());
            store.save(ARRIVING);
            return true;
        } catch (MpregException e) {
            return false;
        }
    }
}
