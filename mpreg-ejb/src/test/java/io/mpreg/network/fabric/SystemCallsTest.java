package io.mpreg.network.fabric;

import static io.mpreg.network.fabric.FabricNodes.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * The writes and forces of a message between two nodes with real sockets and journals. One message
 * is under way at a time, so that no timing decides which ones share a write. The budgets leave
 * room for heartbeats and the acknowledgements of the link, but not for one more write.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "it reads /proc")
@Tag("slow")
class SystemCallsTest {

    private static final int MESSAGES = 400;

    private final FabricNodes fabrics = new FabricNodes();
    private final Map<String, LocalNode> nodes = new HashMap<>();
    private final Semaphore arrived = new Semaphore(0);

    @AfterEach
    void stop() throws IOException {
        nodes.values().forEach(LocalNode::close);
        fabrics.close();
    }

    private void start(Path data) throws IOException {
        fabrics.engine =
                (node, platform) -> {
                    String id = node.self().node();
                    nodes.put(
                            id,
                            LocalNode.start(
                                    NodeSettings.defaults(
                                            new NodeIdentity(id, "lab"), data.resolve(id)),
                                    platform,
                                    node.fabric.group()));
                };
        String patient = "failure-timeout=60s";
        fabrics.start("b", fabrics.start("a", patient).asSeed(), patient);
        eventually(
                () ->
                        assertThat(nodes.values())
                                .allMatch(
                                        node ->
                                                node.isReady()
                                                        && node.cluster()
                                                                        .orElseThrow()
                                                                        .members()
                                                                        .size()
                                                                == 2));
    }

    @Test
    void eachWayStaysWithinItsBudget(@TempDir Path data) throws Exception {
        start(data);
        MpregClient a = nodes.get("a").client("test", Codecs.plain());
        MpregClient b = nodes.get("b").client("test", Codecs.plain());
        b.topics().subscribe("t", Integer.class, message -> arrived.release());
        b.rpc()
                .register(
                        FunctionSpec.named("f"),
                        call -> {
                            arrived.release();
                            return 1;
                        });
        b.queues().create(QueueSpec.named("kept"));
        b.queues().create(QueueSpec.named("q"));
        b.queues()
                .<Integer>consume(
                        ConsumerSpec.of("q").autoAck(true),
                        Integer.class,
                        delivery -> arrived.release());
        eventually(() -> assertThat(a.queues().list()).contains("q", "kept"));

        check("a publication", 1.5, 0.1, () -> a.topics().publish("t", 1));
        check("a call", 2.6, 0.1, () -> a.rpc().call("f", 1));
        check(
                "a durable send",
                4.8,
                1.1,
                () -> {
                    a.queues().send("kept", 1);
                    arrived.release();
                });
        check("a durable send with its acknowledgement", 6.9, 2.1, () -> a.queues().send("q", 1));
    }

    private void check(String way, double maxWrites, double maxForces, Runnable message)
            throws Exception {
        // The first ones also open files and connections.
        repeat(message, MESSAGES / 4);
        long writesBefore = writes();
        long forcesBefore = forces();
        repeat(message, MESSAGES);
        double writes = (double) (writes() - writesBefore) / MESSAGES;
        double forces = (double) (forces() - forcesBefore) / MESSAGES;
        assertThat(writes).as("the writes of %s", way).isBetween(1.0, maxWrites);
        assertThat(forces).as("the forces of %s", way).isLessThanOrEqualTo(maxForces);
    }

    private void repeat(Runnable message, int times) throws InterruptedException {
        for (int i = 0; i < times; i++) {
            message.run();
            assertThat(arrived.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    /** Returns the system calls with which this process has written to sockets and files. */
    private static long writes() throws IOException {
        return Long.parseLong(
                Files.readString(Path.of("/proc/self/io"))
                        .replaceAll("(?s).*syscw: (\\d+).*", "$1"));
    }

    private long forces() {
        return nodes.values().stream()
                .mapToLong(node -> node.storage().orElseThrow().forces())
                .sum();
    }
}
