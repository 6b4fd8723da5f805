package io.mpreg.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.ejb.storage.StorageInUseException;
import io.mpreg.ejb.storage.StorageOpening;
import io.mpreg.engine.journal.disk.Disk;
import io.mpreg.engine.journal.disk.FolderDisk;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeServices;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first bean waits for the locks of all journals, also of those that later beans open. */
class StorageOpeningTest {

    @TempDir Path data;

    private NodeServices open() throws StorageInUseException {
        VirtualTime time = new VirtualTime();
        return new StorageOpening()
                .open(
                        NodeSettings.defaults(new NodeIdentity("a", "lab"), data),
                        new Platform(time, time, Runnable::run, Thread::new),
                        Optional.empty(),
                        Optional.empty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"registry", "queues", "replicas", "pubsub"})
    void aLockedJournalIsAReasonToTryAgain(String journal) throws Exception {
        try (Disk.Lock predecessor = FolderDisk.create(data.resolve(journal)).lock()) {
            assertThat(predecessor).isNotNull();
            assertThatThrownBy(this::open)
                    .isInstanceOf(StorageInUseException.class)
                    .hasMessageContaining(journal);
        }
        open().close();
    }

    @Test
    void otherFoldersAreLeftAlone() throws Exception {
        Path other = Files.createDirectory(data.resolve("backup"));
        open().close();
        assertThat(other).isEmptyDirectory();
    }
}
