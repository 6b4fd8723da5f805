package io.mpreg.bench.peer;

import io.mpreg.bench.server.Servers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A {@code valkey-server} or else {@code redis-server} from the PATH, without persistence, on a
 * loopback port.
 */
public final class RedisServer implements AutoCloseable {

    private static final int PORT = 16_379;

    private final PeerProcess process;
    private final int port;

    private RedisServer(PeerProcess process, int port) {
        this.process = process;
        this.port = port;
    }

    /** The binary, if it is installed. */
    public static Optional<Path> binary() {
        return PeerProcess.onPath("valkey-server").or(() -> PeerProcess.onPath("redis-server"));
    }

    /** Starts one and waits until it takes connections. */
    public static RedisServer start(Path binary) throws IOException, InterruptedException {
        int port = Servers.freePort(PORT);
        List<String> command =
                List.of(
                        binary.toString(),
                        "--bind",
                        "127.0.0.1",
                        "--port",
                        Integer.toString(port),
                        "--save",
                        "",
                        "--appendonly",
                        "no");
        return new RedisServer(PeerProcess.start(command, port), port);
    }

    /** Returns the loopback port. */
    public int port() {
        return port;
    }

    @Override
    public void close() throws InterruptedException {
        process.close();
    }
}
