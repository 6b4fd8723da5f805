package io.mpreg.bench.peer;

import io.mpreg.bench.server.Servers;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The development server of Temporal from the PATH, on loopback ports, without its UI and its check
 * for new versions. It forces each commit to a database file.
 */
public final class TemporalServer implements AutoCloseable {

    private static final int PORT = 17_233;

    private final PeerProcess process;
    private final int port;

    private TemporalServer(PeerProcess process, int port) {
        this.process = process;
        this.port = port;
    }

    /** Returns Temporal's command line, if it is installed. */
    public static Optional<Path> binary() {
        return PeerProcess.onPath("temporal");
    }

    /** Returns the version of the server that the command line contains. */
    public static String version(Path binary) throws IOException {
        try (InputStream out =
                new ProcessBuilder(binary.toString(), "--version").start().getInputStream()) {
            String text = new String(out.readAllBytes(), StandardCharsets.UTF_8);
            return PeerFacts.versionIn(text.substring(Math.max(0, text.indexOf("Server"))));
        }
    }

    /** Starts one in an empty folder, and waits until it takes connections. */
    public static TemporalServer start(Path binary, Path folder)
            throws IOException, InterruptedException {
        int port = Servers.freePort(PORT);
        ProcessBuilder builder =
                new ProcessBuilder(
                        List.of(
                                binary.toString(),
                                "server",
                                "start-dev",
                                "--headless",
                                "--ip=127.0.0.1",
                                "--port=" + port,
                                "--db-filename=" + folder.resolve("temporal.db"),
                                "--sqlite-pragma=journal_mode=WAL",
                                "--sqlite-pragma=synchronous=FULL",
                                "--dynamic-config-value=frontend.enableServerVersionCheck=false",
                                // These save a round through the task queue.
                                "--dynamic-config-value=system.enableActivityEagerExecution=true",
                                "--dynamic-config-value=system.enableEagerWorkflowStart=true"));
        builder.environment().put("TEMPORAL_VERSION_CHECK_DISABLED", "true");
        builder.redirectErrorStream(true).redirectOutput(folder.resolve("console.log").toFile());
        return new TemporalServer(PeerProcess.start(builder, port), port);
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
