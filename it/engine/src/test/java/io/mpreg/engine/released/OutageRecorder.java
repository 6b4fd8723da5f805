package io.mpreg.engine.released;

import static io.mpreg.engine.released.DataRecorder.CLUSTER;
import static io.mpreg.engine.released.DataRecorder.HOUR;
import static io.mpreg.engine.released.DataRecorder.START;
import static io.mpreg.engine.released.SignalRecorder.PAID;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Flow;
import io.mpreg.engine.cluster.spi.VoteTable;
import io.mpreg.engine.node.Archives;
import io.mpreg.engine.node.NodesOnFiles;
import io.mpreg.engine.witness.SimulatedDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The part of {@link DataRecorder} that records what nodes store while another is away. */
final class OutageRecorder {
    static final List<String> PAIR = List.of("a", "b");

    private OutageRecorder() {}

    /**
     * Records a pair whose node a holds the casting vote, and has a message that b lacks. The file
     * {@code votes} in {@code exports} has the rows of the witness.
     */
    static void pair(Path archive) throws IOException {
        Path data = Files.createTempDirectory("mpreg-release");
        try (NodesOnFiles nodes = DataRecorder.secured(data, START)) {
            SimulatedDatabase witness = nodes.witness();
            PAIR.forEach(id -> DataRecorder.launch(nodes, id));
            nodes.idle(Duration.ofSeconds(30));
            QueueClient queues = DataRecorder.user(nodes, "a", "ann").queues();
            nodes.run(() -> queues.send("orders", "on both"));
            nodes.idle(Duration.ofSeconds(10));
            nodes.kill("b");
            nodes.idle(Duration.ofSeconds(20));
            nodes.run(() -> queues.send("orders", "only on a"));
            nodes.idle(Duration.ofSeconds(2));
            Files.write(
                    Files.createDirectory(data.resolve("exports")).resolve("votes"),
                    witness.backUp().rows().entrySet().stream()
                            .map(OutageRecorder::line)
                            .sorted()
                            .toList());
            Archives.pack(data, archive);
        }
    }

    private static String line(Map.Entry<String, VoteTable.Row> row) {
        return row.getKey() + " " + row.getValue().turn() + " " + row.getValue().holder();
    }

    /**
     * Records a merge after a cut. The home on a has the three messages of c, with their receipts,
     * and c has not released them.
     */
    static void merge(Path archive) throws IOException {
        Path data = Files.createTempDirectory("mpreg-release");
        try (NodesOnFiles nodes = DataRecorder.secured(data, START)) {
            nodes.set("mpreg.cluster.without-majority", "serve");
            nodes.startAll(CLUSTER);
            nodes.idle(Duration.ofSeconds(10));
            nodes.network().isolate("c");
            nodes.idle(Duration.ofSeconds(20));
            nodes.run(() -> nodes.client("a").queues().create(QueueSpec.named("split")));
            QueueClient queues = DataRecorder.user(nodes, "c", "ann").queues();
            nodes.run(
                    () ->
                            List.of("part 1", "part 2", "part 3")
                                    .forEach(text -> queues.send("split", text)));
            nodes.network().heal();
            IncidentRecorder.awaitStored(nodes, data.resolve("a/queues"), "part 3");
            Archives.pack(data, archive);
        }
    }

    /**
     * Records a workflow that is open on the forgotten node c, and that a has run again to its end.
     */
    static void forgotten(Path archive) throws IOException {
        Path data = Files.createTempDirectory("mpreg-release");
        try (NodesOnFiles nodes = DataRecorder.secured(data, START)) {
            nodes.startAll(CLUSTER);
            nodes.run(() -> nodes.client("a").queues().create(QueueSpec.named("ended")));
            begin(nodes, "c");
            nodes.idle(Duration.ofSeconds(10));
            nodes.kill("c");
            nodes.idle(Duration.ofSeconds(20));
            nodes.run(() -> nodes.node("a").repair().orElseThrow().forget("c"));
            begin(nodes, "a");
            nodes.run(
                    () ->
                            DataRecorder.user(nodes, "a", "ann")
                                    .workflows()
                                    .signal("twin", PAID, "paid"));
            nodes.idle(Duration.ofSeconds(5));
            assertThat(nodes.waiting("a", "ended")).hasSize(1);
            Archives.pack(data, archive);
        }
    }

    private static void begin(NodesOnFiles nodes, String node) {
        Flow twin = DataRecorder.user(nodes, node, "ann").workflows().define("billing", "twin");
        twin.await(PAID, HOUR, "unpaid");
        nodes.run(twin.onEnd(EndTarget.queue("ended"))::start);
    }
}
