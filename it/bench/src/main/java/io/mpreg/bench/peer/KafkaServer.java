package io.mpreg.bench.peer;

import io.mpreg.bench.server.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Kafka as broker and controller in one JVM, on loopback ports and over a folder of its own. */
public final class KafkaServer implements AutoCloseable {

    private static final int PORT = 19_092;

    /** Any 16 bytes in Base64. */
    private static final String CLUSTER_ID = "bXByZWctYmVuY2gta2Fmaw";

    private static final String SETTINGS =
            """
            process.roles=broker,controller
            node.id=1
            listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d
            advertised.listeners=PLAINTEXT://127.0.0.1:%1$d
            controller.listener.names=CONTROLLER
            controller.quorum.voters=1@127.0.0.1:%2$d
            log.dirs=%3$s
            offsets.topic.replication.factor=1
            offsets.topic.num.partitions=1
            share.coordinator.state.topic.replication.factor=1
            share.coordinator.state.topic.min.isr=1
            share.coordinator.state.topic.num.partitions=1
            group.share.min.heartbeat.interval.ms=200
            group.share.heartbeat.interval.ms=200
            group.initial.rebalance.delay.ms=0
            socket.send.buffer.bytes=-1
            socket.receive.buffer.bytes=-1
            log.initial.task.delay.ms=1000
            log.retention.check.interval.ms=1000
            log.segment.delete.delay.ms=1000
            """;

    private final PeerProcess process;
    private final int port;

    private KafkaServer(PeerProcess process, int port) {
        this.process = process;
        this.port = port;
    }

    /**
     * Formats an empty folder, starts the server, and waits until it takes connections.
     *
     * @param jars the loader that {@link PeerLibrary} has made for Kafka
     */
    public static KafkaServer start(ClassLoader jars, Path folder)
            throws IOException, InterruptedException {
        int port = Servers.freePort(PORT);
        Path file =
                Files.writeString(
                        folder.resolve("server.properties"),
                        SETTINGS.formatted(
                                port, Servers.freePort(port + 1), folder.resolve("data")));
        Path log = folder.resolve("console.log");
        List<String> format =
                List.of(
                        "kafka.tools.StorageTool",
                        "format",
                        "-t",
                        CLUSTER_ID,
                        "-c",
                        file.toString());
        if (java(jars, format, log).start().waitFor() != 0) {
            throw new IOException("Kafka cannot format its folder, see " + log);
        }
        return new KafkaServer(
                PeerProcess.start(java(jars, List.of("kafka.Kafka", file.toString()), log), port),
                port);
    }

    private static ProcessBuilder java(ClassLoader jars, List<String> program, Path log) {
        return PeerProcess.jvm(jars, program)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    }

    /** Returns the host and port for clients. */
    public String address() {
        return "127.0.0.1:" + port;
    }

    @Override
    public void close() throws InterruptedException {
        process.close();
    }
}
