package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.journal.spi.JournalState;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node stops confirming messages when its data folder is deleted. */
class DeletedDataFolderTest {

    private final VirtualTime time = new VirtualTime();
    @TempDir private Path data;
    private LocalNode node;
    private MpregClient client;

    @BeforeEach
    void start() {
        node =
                LocalNode.start(
                        NodeSettings.defaults(new NodeIdentity("n", "lab"), data),
                        new Platform(time, time, Runnable::run, Thread::new));
        client = node.client("test", Codecs.plain());
        client.queues().create(QueueSpec.named("orders"));
        client.queues().send("orders", "kept");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void sendsFailAndTheStorageHasFailed() throws IOException {
        assertThat(node.storage().orElseThrow().state()).isEqualTo(JournalState.OK);

        delete(data.resolve("queues"));
        time.advance(Duration.ofSeconds(1));

        assertThatThrownBy(() -> client.queues().send("orders", "lost"))
                .hasFieldOrPropertyWithValue("code", ErrorCode.STORAGE)
                .hasMessageContaining("deleted or replaced");
        assertThat(node.storage().orElseThrow().state()).isEqualTo(JournalState.FAILED);
    }

    private static void delete(Path folder) throws IOException {
        List<Path> all;
        try (Stream<Path> files = Files.walk(folder)) {
            all = files.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path file : all) {
            Files.delete(file);
        }
    }
}
