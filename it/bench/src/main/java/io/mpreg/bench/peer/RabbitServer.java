package io.mpreg.bench.peer;

import io.mpreg.bench.server.Servers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A {@code rabbitmq-server} from the PATH, with its defaults, on loopback ports and over a folder
 * of its own.
 */
public final class RabbitServer implements AutoCloseable {

    /**
     * The real binary of Debian's package. Its wrapper switches to a user who cannot write to our
     * folder.
     */
    private static final Path PACKAGED = Path.of("/usr/lib/rabbitmq/bin/rabbitmq-server");

    private static final int PORT = 15_672;
    private static final int NAMES_PORT = 14_369;

    private static final String SHOVEL_FILE = "advanced.config";
    private static final String SHOVEL =
            """
            [{rabbitmq_shovel, [{shovels, [{far, [
              {source, [{protocol, amqp091}, {uris, ["amqp://"]}, {queue, <<"far">>},
                {declarations, [
                  {'exchange.declare', [{exchange, <<"bench">>}, {type, <<"topic">>}, auto_delete]},
                  {'queue.declare', [{queue, <<"far">>}]},
                  {'queue.bind', [{exchange, <<"bench">>}, {queue, <<"far">>},
                    {routing_key, <<"far.#">>}]}]}]},
              {destination, [{protocol, amqp091}, {uris, ["amqp://127.0.0.1:%d"]}]},
              {ack_mode, no_ack}, {reconnect_delay, 1}]}]}]}].
            """;

    private final List<PeerProcess> processes = new ArrayList<>();
    private final Path console;
    private final Map<String, String> environment;
    private final int port;

    private RabbitServer(
            PeerProcess process, Path console, Map<String, String> environment, int port) {
        processes.add(process);
        this.console = console;
        this.environment = environment;
        this.port = port;
    }

    /** The binary, if it is installed. */
    public static Optional<Path> binary() {
        return PeerProcess.onPath("rabbitmq-server")
                .map(found -> Files.isExecutable(PACKAGED) ? PACKAGED : found);
    }

    /** A plugin and its settings. */
    private record Plugin(String name, List<String> settings) {
        static final Plugin NONE = new Plugin("", List.of());
    }

    /** Starts one over an empty folder and waits until it takes connections. */
    public static RabbitServer start(Path binary, Path folder)
            throws IOException, InterruptedException {
        return start(binary, folder, Plugin.NONE);
    }

    /** Starts one that also speaks the stream protocol, on a loopback port. */
    public static RabbitServer withStreams(Path binary, Path folder, int streamPort)
            throws IOException, InterruptedException {
        List<String> settings =
                List.of(
                        "stream.listeners.tcp.1 = 127.0.0.1:" + streamPort,
                        "stream.advertised_host = 127.0.0.1",
                        "stream.advertised_port = " + streamPort);
        return start(binary, folder, new Plugin("rabbitmq_stream", settings));
    }

    private static RabbitServer start(Path binary, Path folder, Plugin plugin)
            throws IOException, InterruptedException {
        // Erlang would start its port mapper as a daemon, which outlives the benchmark.
        int port = Servers.freePort(NAMES_PORT);
        PeerProcess mapper =
                PeerProcess.start(
                        List.of("epmd", "-address", "127.0.0.1", "-port", "" + port), port);
        RabbitServer server =
                start(binary, folder, folder.toString(), "" + port, List.of(), plugin);
        server.processes.add(mapper);
        return server;
    }

    /** Starts a further node of this one's cluster. Close it before this one. */
    public RabbitServer startPeer(Path binary, Path folder)
            throws IOException, InterruptedException {
        return start(
                binary,
                folder,
                variable("HOME"),
                variable("ERL_EPMD_PORT"),
                List.of(variable("RABBITMQ_NODENAME")),
                Plugin.NONE);
    }

    /** Throws unless this node stores a quorum queue of the default virtual host. */
    public void checkHasReplica() throws IOException {
        String name = variable("RABBITMQ_NODENAME");
        try (Stream<Path> files =
                Files.list(Path.of(variable("RABBITMQ_MNESIA_BASE"), name, "quorum", name))) {
            if (files.noneMatch(file -> file.getFileName().toString().startsWith("2F_"))) {
                throw new IOException(name + " has no replica of the quorum queue");
            }
        }
    }

    private String variable(String name) {
        return Objects.requireNonNull(environment.get(name));
    }

    /* The nodes of a cluster share the cookie in their home, and the port mapper. */
    private static RabbitServer start(
            Path binary,
            Path folder,
            String home,
            String namesPort,
            List<String> seeds,
            Plugin plugin)
            throws IOException, InterruptedException {
        int port = Servers.freePort(PORT);
        String name = "bench" + port + "@localhost";
        List<String> settings =
                new ArrayList<>(List.of("distribution.listener.interface = 127.0.0.1"));
        for (String node : Stream.concat(seeds.stream(), Stream.of(name)).toList()) {
            settings.add(
                    "cluster_formation.classic_config.nodes." + settings.size() + " = " + node);
        }
        settings.addAll(plugin.settings);
        Path configuration = Files.write(folder.resolve("rabbitmq.conf"), settings);
        Path shovel = folder.resolve(SHOVEL_FILE);
        Path plugins =
                Files.writeString(folder.resolve("enabled_plugins"), "[" + plugin.name + "].\n");
        Map<String, String> environment =
                Map.ofEntries(
                        Map.entry("HOME", home),
                        Map.entry("RABBITMQ_CONFIG_FILE", configuration.toString()),
                        Map.entry("RABBITMQ_NODENAME", name),
                        Map.entry("RABBITMQ_NODE_IP_ADDRESS", "127.0.0.1"),
                        Map.entry("RABBITMQ_NODE_PORT", Integer.toString(port)),
                        Map.entry("RABBITMQ_DIST_PORT", "" + Servers.freePort(port + 1)),
                        Map.entry("RABBITMQ_MNESIA_BASE", folder.resolve("data").toString()),
                        Map.entry("RABBITMQ_LOG_BASE", folder.resolve("log").toString()),
                        Map.entry("RABBITMQ_PID_FILE", folder.resolve("pid").toString()),
                        Map.entry("RABBITMQ_ENABLED_PLUGINS_FILE", plugins.toString()),
                        Map.entry("RABBITMQ_ADVANCED_CONFIG_FILE", shovel.toString()),
                        Map.entry("ERL_EPMD_ADDRESS", "127.0.0.1"),
                        Map.entry("ERL_EPMD_PORT", namesPort));
        Path console = folder.resolve("console.log");
        ProcessBuilder builder =
                new ProcessBuilder(binary.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(console.toFile());
        builder.environment().putAll(environment);
        return new RabbitServer(PeerProcess.start(builder, port), console, environment, port);
    }

    /**
     * Starts one that shovels the topics {@code far.#} of the exchange {@code bench} to another.
     */
    public static RabbitServer withShovel(Path binary, Path folder, RabbitServer to)
            throws IOException, InterruptedException {
        Files.writeString(folder.resolve(SHOVEL_FILE), SHOVEL.formatted(to.port));
        return start(binary, folder, new Plugin("rabbitmq_shovel", List.of()));
    }

    /** Returns the loopback port. */
    public int port() {
        return port;
    }

    /** Returns the version in the server's banner. */
    public String version() throws IOException {
        return PeerFacts.versionIn(
                Files.readString(console, StandardCharsets.ISO_8859_1)
                        .replaceFirst("(?s).*?## +RabbitMQ ", ""));
    }

    @Override
    public void close() throws InterruptedException {
        for (PeerProcess process : processes) {
            process.close();
        }
    }
}
