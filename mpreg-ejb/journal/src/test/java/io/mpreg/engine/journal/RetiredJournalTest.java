package io.mpreg.engine.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.mpreg.api.MpregStorageException;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** No other journal shares the disk here, whose forces would cover a missing one. */
class RetiredJournalTest {

    @Test
    void aDrainedFolderNeverReturnsEvenIfAKillHasInterruptedItsRemoval() throws IOException {
        for (int at = 0; at < 8; at++) {
            SimDisk disk = new SimDisk();
            disk.createFolder("old");
            disk.folder("old").create("a").close();
            disk.folder("old").create("b").close();
            disk.forceNames();
            disk.crashAt(disk.operations() + at);
            try {
                new RetiredJournal(disk, "old").drain(() -> {});
            } catch (MpregStorageException e) {
                assertThat(disk.crashed()).isTrue();
            }
            SimDisk next = disk.afterKill();
            new RetiredJournal(next, "old").drain(() -> {});

            Random random = new Random(at);
            for (int i = 0; i < 20; i++) {
                SimDisk left = next.afterPowerLoss(random);
                new RetiredJournal(left, "old").drain(() -> fail("the journal has returned"));
                assertThat(left.files()).isEmpty();
            }
        }
    }
}
