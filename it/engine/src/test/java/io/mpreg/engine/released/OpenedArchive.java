package io.mpreg.engine.released;

import static io.mpreg.engine.released.DataRecorder.CLUSTER;
import static io.mpreg.engine.released.DataRecorder.NODE;
import static io.mpreg.engine.released.DataRecorder.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Registration;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.node.Archives;
import io.mpreg.engine.node.NodesOnFiles;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** The base of tests that start nodes on an archive of {@link DataRecorder}, and act as ann. */
abstract class OpenedArchive {

    static final Duration SOON = Duration.ofMinutes(2);
    static final Duration LATER = Duration.ofMinutes(150);

    final String archive;
    final List<String> ids;
    @TempDir Path data;
    NodesOnFiles nodes;
    MpregClient ann;
    QueueClient queues;

    /** Takes a name such as {@code 0.3.0/cluster}. That of a single node ends with "node". */
    OpenedArchive(String name) {
        archive = "/released/" + name + ".zip";
        ids = name.endsWith("node") ? NODE : CLUSTER;
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    /** Starts empty nodes, and restores the archive's backup. */
    void restore(Duration age) throws IOException {
        start(age);
        String restore =
                "/restores/" + rest("POST", "/restores", exported("mpreg.backup")).text("restore");
        rest("POST", restore + "/run", new byte[0]);
        nodes.eventually(
                () ->
                        assertThat(rest("GET", restore, new byte[0]).text("phase"))
                                .isEqualTo("DONE"));
    }

    void open(Duration age) throws IOException {
        Archives.unpack(archive, ids, data);
        start(age);
    }

    void openWithoutC() throws IOException {
        List<String> survivors = List.of("a", "b");
        Archives.unpack(archive, survivors, data);
        nodes = DataRecorder.secured(data, START.plus(SOON));
        survivors.forEach(id -> DataRecorder.launch(nodes, id));
        nodes.idle(Duration.ofSeconds(20));
        logIn();
    }

    /** Opens the archive of a cluster whose queues and workflows have no replicas by default. */
    void openWithoutReplicas(Duration age) throws IOException {
        Archives.unpack(archive, ids, data);
        nodes = DataRecorder.secured(data, START.plus(age));
        nodes.startAll(ids);
        nodes.idle(Duration.ofSeconds(10));
        logIn();
    }

    void start(Duration age) {
        nodes = DataRecorder.start(data, ids, START.plus(age));
        // The replica groups elect their leaders.
        nodes.idle(Duration.ofSeconds(5));
        logIn();
    }

    void logIn() {
        ann = DataRecorder.user(nodes, "a", "ann");
        queues = ann.queues();
    }

    byte[] exported(String file) throws IOException {
        if (Files.notExists(data.resolve("exports"))) {
            Archives.unpack(archive, List.of("exports"), data);
        }
        return Files.readAllBytes(data.resolve("exports").resolve(file));
    }

    Fields rest(String method, String path, byte[] body) {
        return Fields.of(Json.message(nodes.rest("a", method, path, body)));
    }

    RpcResult result(String id) {
        nodes.eventually(
                () -> assertThat(nodes.call(() -> ann.rpc().result(id))).as(id).isPresent());
        return nodes.call(() -> ann.rpc().result(id)).orElseThrow();
    }

    List<Delivery<String>> expect(String queue, String... bodies) {
        return expect(ConsumerSpec.of(queue), bodies);
    }

    /** Consumes all that is due, which must be these messages of ann and no more. */
    List<Delivery<String>> expect(ConsumerSpec spec, String... bodies) {
        List<Delivery<String>> received = new CopyOnWriteArrayList<>();
        Registration consumer =
                nodes.call(
                        () ->
                                queues.<String>consume(
                                        spec,
                                        String.class,
                                        one -> {
                                            received.add(one);
                                            one.ack();
                                        }));
        nodes.eventually(
                () ->
                        assertThat(received)
                                .as(spec.queue())
                                .hasSizeGreaterThanOrEqualTo(bodies.length));
        nodes.idle(Duration.ofMillis(500));
        nodes.run(consumer::close);
        assertThat(received).as(spec.queue()).extracting(Delivery::body).containsExactly(bodies);
        assertThat(received).allSatisfy(one -> assertThat(one.principal()).contains("ann"));
        return received;
    }
}
