package io.mpreg.engine.released;

import static io.mpreg.engine.released.DataRecorder.CLUSTER;
import static io.mpreg.engine.released.DataRecorder.HOUR;
import static io.mpreg.engine.released.DataRecorder.NODE;
import static io.mpreg.engine.released.DataRecorder.START;
import static io.mpreg.engine.released.SignalRecorder.APPROVED;
import static io.mpreg.engine.released.SignalRecorder.PAID;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Flow;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.node.Archives;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.node.NodesOnFiles;
import io.mpreg.engine.queue.MessageAdministration;
import io.mpreg.engine.queue.spi.client.MessageState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** The part of {@link DataRecorder} that records what only an incident leaves on a disk. */
final class IncidentRecorder {

    /** The first does not count, because the queue has never had a consumer before. */
    private static final int CRASHES = 9;

    private IncidentRecorder() {}

    /** Records a single node that has died in several deliveries of one message. */
    static void poison(Path archive) throws IOException {
        Path data = Files.createTempDirectory("mpreg-release");
        try (NodesOnFiles nodes = DataRecorder.start(data, NODE, START)) {
            nodes.run(() -> DataRecorder.user(nodes, "a", "ann").queues().send("risky", "poison"));
        }
        Path spare = Files.createTempDirectory("mpreg-release");
        for (int crash = 1; crash <= CRASHES; crash++) {
            assertThat(crashInDelivery(data, spare, START.plusSeconds(5L * crash))).isTrue();
        }
        Archives.pack(data, archive);
    }

    /**
     * Starts the single node, and leaves its folder as it is during a delivery. Returns false if
     * nothing is delivered.
     *
     * @param spare a folder for copies
     */
    static boolean crashInDelivery(Path data, Path spare, Instant now) throws IOException {
        AtomicBoolean delivered = new AtomicBoolean();
        try (NodesOnFiles nodes = DataRecorder.start(data, NODE, now)) {
            QueueClient queues = DataRecorder.user(nodes, "a", "ann").queues();
            nodes.run(() -> queues.consume("risky", String.class, one -> delivered.set(true)));
            nodes.idle(Duration.ofSeconds(2));
            // Closing the node would take the count of this crash back.
            copy(data.resolve("a"), spare);
        }
        putBack(data.resolve("a"), spare);
        return delivered.get();
    }

    /**
     * Records two nodes whose folders are old copies, each with a queue of its name. Node a has
     * noted that it holds its queue back. Node b has not started since, so only the stamps tell.
     */
    static void oldCopies(Path archive) throws IOException {
        Path data = Files.createTempDirectory("mpreg-release");
        try (NodesOnFiles nodes = DataRecorder.start(data, CLUSTER, START)) {
            revert(nodes, data, "a");
            DataRecorder.launch(nodes, "a");
            nodes.idle(Duration.ofSeconds(20));
            // Every simulation gives b the same first incarnation, and a node does not compare
            // its folder with the stamps of its own incarnation.
            nodes.kill("b");
            DataRecorder.launch(nodes, "b");
            nodes.idle(Duration.ofSeconds(20));
            revert(nodes, data, "b");
            Archives.pack(data, archive);
        }
    }

    /** Kills a node, and gives it back the folder from before its last writes. */
    private static void revert(NodesOnFiles nodes, Path data, String id) throws IOException {
        QueueClient queues = DataRecorder.user(nodes, id, "ann").queues();
        nodes.run(() -> queues.create(QueueSpec.builder(id).replicas(1).build()));
        nodes.run(() -> queues.send(id, "old"));
        nodes.idle(Duration.ofSeconds(2));
        Path spare = Files.createTempDirectory("mpreg-release");
        copy(data.resolve(id), spare);
        for (int second = 0; second < 8; second++) {
            nodes.run(() -> queues.send(id, "lost"));
            nodes.idle(Duration.ofSeconds(1));
        }
        nodes.kill(id);
        putBack(data.resolve(id), spare);
    }

    private static void copy(Path folder, Path spare) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList()) {
                Files.copy(file, spare.resolve("copy").resolve(folder.relativize(file)));
            }
        }
    }

    /** Replaces a folder with its {@linkplain #copy copy}. */
    private static void putBack(Path folder, Path spare) throws IOException {
        Files.move(folder, Files.createTempDirectory(spare, "replaced").resolve("folder"));
        Files.move(spare.resolve("copy"), folder);
    }

    /**
     * Records a workflow without replicas in the middle of its move from the leaving node c. The
     * source has its departure, the target its receipt, and both have the request.
     */
    static void move(Path archive) throws IOException {
        Path data = Files.createTempDirectory("mpreg-release");
        try (NodesOnFiles nodes = DataRecorder.secured(data, START)) {
            nodes.startAll(CLUSTER);
            MpregClient ann = DataRecorder.user(nodes, "c", "ann");
            nodes.run(() -> ann.queues().create(QueueSpec.builder("ended").replicas(3).build()));
            Flow moving = ann.workflows().define("shipping", "moving");
            moving.await(APPROVED, HOUR);
            moving.await(PAID, HOUR);
            nodes.run(moving.onEnd(EndTarget.queue("ended"))::start);
            nodes.run(() -> ann.workflows().signal("moving", APPROVED, "at c"));
            nodes.run(nodes.node("c").departure()::drain);
            awaitStored(nodes, data, "\"receipt\"");
            Archives.pack(data, archive);
        }
    }

    /**
     * Records a workflow that waits for an hour, and has left a node whose clock lags by half an
     * hour.
     */
    static void shift(Path archive) throws IOException {
        Path data = Files.createTempDirectory("mpreg-release");
        try (NodesOnFiles nodes = DataRecorder.secured(data, START)) {
            nodes.lag("c", Duration.ofMinutes(30));
            nodes.startAll(CLUSTER);
            Flow shifted =
                    DataRecorder.user(nodes, "c", "ann").workflows().define("billing", "shifted");
            shifted.await(PAID, HOUR, "unpaid");
            nodes.run(shifted::start);
            nodes.run(nodes.node("c").departure()::drain);
            awaitStored(nodes, data, "\"shift\"");
            nodes.idle(Duration.ofSeconds(5));
            Archives.pack(data, archive);
        }
    }

    /**
     * Records a queue on its move from the leaving node c, as soon as a disk has a stage of the
     * move.
     */
    static void queueMove(Path archive, String stage) throws IOException {
        Path data = Files.createTempDirectory("mpreg-release");
        try (NodesOnFiles nodes = DataRecorder.secured(data, START)) {
            nodes.startAll(CLUSTER);
            QueueClient queues = DataRecorder.user(nodes, "c", "ann").queues();
            nodes.run(() -> List.of("1", "2", "3").forEach(text -> queues.send("moving", text)));
            nodes.run(nodes.node("c").departure()::drain);
            awaitStored(nodes, data, stage);
            Archives.pack(data, archive);
        }
    }

    /**
     * Records a message that an operator is moving from a queue of a to one of c. The source has
     * noted the move, and the target has nothing yet.
     */
    static void messageMove(Path archive) throws IOException {
        Path data = Files.createTempDirectory("mpreg-release");
        try (NodesOnFiles nodes = DataRecorder.secured(data, START)) {
            nodes.startAll(CLUSTER);
            nodes.run(() -> nodes.client("c").queues().create(QueueSpec.named("elsewhere")));
            nodes.run(
                    () ->
                            DataRecorder.user(nodes, "a", "ann")
                                    .queues()
                                    .send("source", "misplaced"));
            LocalNode a = nodes.node("a");
            ClientContext operator =
                    new ClientContext(Caller.NODE, Codecs.plain(), a.gate(), Runnable::run);
            MessageAdministration messages = a.queues().administration(operator).messages();
            RedriveSpec all = RedriveSpec.all().to("elsewhere");
            nodes.call(() -> messages.move("source", MessageState.READY, all, false)).begin();
            awaitStored(nodes, data.resolve("a/queues"), "elsewhere");
            Archives.pack(data, archive);
        }
    }

    static void awaitStored(NodesOnFiles nodes, Path data, String text) throws IOException {
        for (int millis = 0; !DataRecorder.hasStored(data, text); millis++) {
            assertThat(millis).as(text).isLessThan(10_000);
            nodes.idle(Duration.ofMillis(1));
        }
    }

    /**
     * Records journals that were set aside as damaged. Node c has fetched its registry again. It
     * then missed a message, which is now only in the damaged replicas of a and b.
     */
    static void damagedStores(Path archive) throws IOException {
        Path data = Files.createTempDirectory("mpreg-release");
        try (NodesOnFiles nodes = DataRecorder.start(data, CLUSTER, START)) {
            QueueClient queues = DataRecorder.user(nodes, "a", "ann").queues();
            nodes.run(() -> queues.send("salvaged", "on all nodes"));
            nodes.idle(Duration.ofSeconds(2));
            nodes.kill("c");
            damage(data.resolve("c/registry"), "salvaged");
            nodes.startAll(List.of("c"));
            nodes.idle(Duration.ofSeconds(10));
            nodes.kill("c");
            nodes.run(() -> queues.send("salvaged", "missed by c"));
            List<String> damaged = List.of("a", "b");
            damaged.forEach(nodes::kill);
            for (String id : damaged) {
                damage(data.resolve(id).resolve("replicas"), "on all nodes");
                DataRecorder.launch(nodes, id);
            }
            nodes.idle(Duration.ofSeconds(5));
            Archives.pack(data, archive);
        }
    }

    /** Flips a bit in the first record of a journal that has a text. */
    private static void damage(Path journal, String text) throws IOException {
        Path segment = journal.resolve("0000000000000001.journal");
        byte[] bytes = Files.readAllBytes(segment);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text)] ^= 1;
        Files.write(segment, bytes);
    }

    /** Records a cluster of two whose survivor, node a, has defined a queue provisionally. */
    static void provisional(Path archive) throws IOException {
        Path data = Files.createTempDirectory("mpreg-release");
        try (NodesOnFiles nodes = DataRecorder.secured(data, START)) {
            nodes.startAll(List.of("a", "b"));
            nodes.kill("b");
            nodes.idle(Duration.ofSeconds(20));
            QueueClient queues = DataRecorder.user(nodes, "a", "ann").queues();
            nodes.run(() -> queues.create(QueueSpec.named("alone")));
            nodes.run(() -> queues.send("alone", "kept"));
            nodes.idle(Duration.ofSeconds(2));
            Archives.pack(data, archive);
        }
    }
}
