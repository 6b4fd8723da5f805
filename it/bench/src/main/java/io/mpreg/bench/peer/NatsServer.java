package io.mpreg.bench.peer;

import io.mpreg.bench.server.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A {@code nats-server} from the PATH, with its defaults, on a loopback port. */
public final class NatsServer implements AutoCloseable {

    private static final int PORT = 14_222;

    private final PeerProcess process;
    private final int port;

    private NatsServer(PeerProcess process, int port) {
        this.process = process;
        this.port = port;
    }

    /** The binary, if it is installed. */
    public static Optional<Path> binary() {
        return PeerProcess.onPath("nats-server");
    }

    /** Starts one with a configuration file. */
    public static NatsServer configured(Path binary, Path file)
            throws IOException, InterruptedException {
        return start(binary, List.of("-c", file.toString()));
    }

    /** Starts one and waits until it takes connections. */
    public static NatsServer start(Path binary) throws IOException, InterruptedException {
        return start(binary, List.of());
    }

    /**
     * Starts one with JetStream, which keeps its streams in a folder.
     *
     * @param forced whether it forces every message to the disk before it confirms it; by default
     *     it does so every two minutes
     */
    public static NatsServer withStreams(Path binary, Path folder, boolean forced)
            throws IOException, InterruptedException {
        Files.createDirectories(folder);
        Path file = folder.resolve("server.conf");
        Files.writeString(
                file,
                "jetstream {\n  store_dir: \""
                        + folder
                        + "\"\n"
                        + (forced ? "  sync_interval: always\n" : "")
                        + "}\n");
        return start(binary, List.of("-c", file.toString()));
    }

    /**
     * Starts a member of a JetStream cluster, which has the name of its folder.
     *
     * @param routes the loopback ports on which the members reach each other
     */
    public static NatsServer clustered(Path binary, Path folder, List<Integer> routes, int index)
            throws IOException, InterruptedException {
        List<String> urls = routes.stream().map(port -> "nats://127.0.0.1:" + port).toList();
        return start(
                binary,
                List.of(
                        "--jetstream",
                        "--store_dir=" + folder,
                        "--name=" + folder.getFileName(),
                        "--cluster_name=bench",
                        "--cluster=" + urls.get(index),
                        "--routes=" + String.join(",", urls)));
    }

    private static NatsServer start(Path binary, List<String> more)
            throws IOException, InterruptedException {
        int port = Servers.freePort(PORT);
        List<String> line = new ArrayList<>();
        line.addAll(List.of(binary.toString(), "-a", "127.0.0.1", "-p", Integer.toString(port)));
        line.addAll(more);
        return new NatsServer(PeerProcess.start(line, port), port);
    }

    /** Returns the URL for clients. */
    public String url() {
        return "nats://127.0.0.1:" + port;
    }

    @Override
    public void close() throws InterruptedException {
        process.close();
    }
}
