package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.route.RoutePolicyInfo;
import io.mpreg.engine.system.NodeIdentity;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A data folder that a member cannot use refuses the start, and the remedy loses nothing. */
@Tag("slow")
class WrongDataFolderTest {

    private static final String REMEDY = "move the folder 'registry' out of the data folder";
    private static final RoutePolicy POLICY = RoutePolicy.of("near", "prices.#");

    @TempDir Path data;
    private NodesOnFiles nodes;

    @BeforeEach
    void fillTheFolderOfC() {
        nodes = new NodesOnFiles(data, Instant.parse("2026-12-26T00:00:00Z"));
        nodes.startAll(List.of("a", "b", "c"));
        MpregClient client = nodes.client("c");
        nodes.call(
                () -> {
                    client.queues().create(QueueSpec.named("q"));
                    client.queues().bind(QueueBinding.of("q", "t"));
                    client.routing().put(POLICY);
                    return client.queues().send("q", "kept");
                });
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void theFolderOfAnotherClusterJoinsAfterTheRemedy(@TempDir Path other) throws IOException {
        nodes.close();
        nodes = new NodesOnFiles(other, Instant.parse("2026-12-26T00:10:00Z"));
        nodes.start(new NodeIdentity("a", "shop"), "a", true);
        nodes.start(new NodeIdentity("b", "shop"), "b", true);
        nodes.awaitCurrent();
        Runnable start =
                () ->
                        nodes.start(
                                new NodeIdentity("c", "shop"), data.resolve("c").toString(), true);
        expectRefusal(
                start,
                ErrorCode.BAD_CONFIGURATION,
                "cluster 'lab'",
                "cluster 'shop'",
                "mpreg.node.cluster");
        applyRemedy();
        start.run();
        nodes.awaitCurrent();
        expectTheQueue();
    }

    @Test
    void theFolderOfAnotherNodeIsUnharmedByTheRefusal() {
        killC();
        expectRefusal(
                this::startAsD,
                ErrorCode.BAD_CONFIGURATION,
                "node 'c'",
                "node 'd'",
                "mpreg.node.id");
        nodes.startAll(List.of("c"));
        expectTheQueue();
    }

    @Test
    void theFolderOfAnotherNodeJoinsAfterTheRemedy() throws IOException {
        killC();
        expectRefusal(this::startAsD, ErrorCode.BAD_CONFIGURATION, "mpreg node forget c");
        applyRemedy();
        startAsD();
        nodes.awaitCurrent();
        nodes.call(() -> nodes.node("a").repair().orElseThrow().forget("c"));
        nodes.eventually(() -> assertThat(nodes.waiting("b", "q")).containsExactly("kept"));
        expectTheQueue();
    }

    @Test
    void aDamagedRegistryIsSetAsideAndFetchedAgain() throws IOException {
        killC();
        try (RandomAccessFile segment =
                new RandomAccessFile(
                        data.resolve("c/registry/0000000000000001.journal").toFile(), "rw")) {
            segment.seek(4096 + 40);
            segment.writeLong(-1);
        }
        nodes.startAll(List.of("c"));

        assertThat(data.resolve("c/registry.damaged-1/0000000000000001.journal")).exists();
        expectTheQueue();
        assertThat(nodes.client("c").routing().policies())
                .extracting(RoutePolicyInfo::policy)
                .containsExactly(POLICY);
    }

    private void killC() {
        nodes.kill("c");
        nodes.idle(Duration.ofSeconds(2));
    }

    private void startAsD() {
        nodes.start(new NodeIdentity("d", "lab"), "c", true);
    }

    private static void expectRefusal(Runnable start, ErrorCode code, String... words) {
        assertThatThrownBy(start::run)
                .hasMessageContaining(REMEDY)
                .hasMessageContainingAll(words)
                .isInstanceOfSatisfying(
                        MpregException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    private void applyRemedy() throws IOException {
        Files.move(data.resolve("c/registry"), data.resolve("moved away"));
    }

    private void expectTheQueue() {
        assertThat(nodes.call(() -> nodes.client("a").queues().sendVia("t", "new")).queues())
                .containsExactly("q");
        assertThat(nodes.waiting("b", "q")).containsExactly("kept", "new");
    }
}
