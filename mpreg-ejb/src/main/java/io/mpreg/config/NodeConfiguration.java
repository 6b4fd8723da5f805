package io.mpreg.config;

import io.mpreg.api.MpregConfigException;
import io.mpreg.api.cdi.config.KnownKeys;
import io.mpreg.engine.definitions.spi.StartFile;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.gate.TicketSettings;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.executor.WorkerSettings;
import io.mpreg.network.SocketSettings;
import io.mpreg.network.fabric.FabricSettings;
import io.mpreg.network.federation.DialSettings;
import io.mpreg.network.tcp.TcpSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The validated configuration of a node.
 *
 * @param node the settings of the engine
 * @param workers the size of the worker pool
 * @param socket the settings of the WebSocket endpoints
 * @param tcp the settings of the TCP transport
 * @param tickets the limits of browser tickets
 * @param fabric the settings of the links to other nodes
 * @param dialling the credentials for links to other clusters
 * @param operator the settings of the metrics, and the values of all keys
 * @param definitions {@code mpreg.node.definitions}: a file that the node imports when it starts.
 *     See {@code docs/how-to/definitions.md#import-at-the-start}.
 * @param keys all known keys
 * @param notices warnings about valid values, one line each
 */
public record NodeConfiguration(
        NodeSettings node,
        WorkerSettings workers,
        SocketSettings socket,
        TcpSettings tcp,
        TicketSettings tickets,
        FabricSettings fabric,
        DialSettings dialling,
        OperatorKeys operator,
        Optional<StartFile> definitions,
        Set<String> keys,
        List<String> notices) {

    /** The prefix of all keys. */
    public static final String PREFIX = "mpreg.";

    /** The prefix of client keys, which applications read and the node ignores. */
    private static final Pattern OF_APPLICATIONS =
            Pattern.compile("(?i)mpreg[._](client|consumer|function)[._]");

    /** Keys of the router and the monitor that act only with federation. */
    private static final List<String> KEYS_FOR_FEDERATION =
            List.of(
                    "mpreg.router.federation-timeout",
                    "mpreg.monitor.level.federation",
                    "mpreg.monitor.sampling.federation");

    public NodeConfiguration {
        keys = Set.copyOf(keys);
        notices = List.copyOf(notices);
    }

    /**
     * Reads every key.
     *
     * @param source the value of a key, if it is set
     * @throws MpregConfigException listing all problems, if there is one
     */
    public static NodeConfiguration read(Function<String, Optional<String>> source) {
        return read(source, List.of());
    }

    /**
     * Reads every key, including keys that contain a name chosen by the operator.
     *
     * @param source the value of a key, if it is set
     * @param names the names of all configured properties
     * @throws MpregConfigException listing all problems, if there are any
     */
    public static NodeConfiguration read(
            Function<String, Optional<String>> source, Iterable<String> names) {
        ConfigReader keys = new ConfigReader(source);
        NodeKeys own = new NodeKeys(keys);
        SystemKeys systems = new SystemKeys(keys);
        QueueKeys queues = new QueueKeys(keys);
        TransportKeys transport = new TransportKeys(keys);
        WorkerSettings workers = own.workers();
        SocketSettings socket = transport.socket();
        GateSettings gate = transport.gate(socket, names);
        TcpSettings tcp = transport.tcp();
        TicketSettings tickets = transport.tickets();
        ClusterKeys cluster = new ClusterKeys(keys);
        FabricSettings fabric = cluster.fabric();
        PubSubSettings pubSub = systems.pubSub();
        Optional<StartFile> definitions = own.definitions();
        NodeSettings node =
                new NodeSettings(
                        own.identity(),
                        own.data(),
                        own.memory(),
                        gate,
                        systems.router(names),
                        systems.rpc(),
                        pubSub,
                        queues.queues(
                                definitions.map(StartFile::queues).orElse(Map.of()),
                                fabric.witness().isPresent()),
                        queues.journal(),
                        systems.cache(),
                        systems.schedules(),
                        systems.locks(),
                        systems.monitor(),
                        transport.session(gate, socket, pubSub),
                        transport.idempotency(),
                        cluster.cluster(),
                        Optional.empty());
        FederationKeys federation = new FederationKeys(keys, names, node.identity().cluster());
        node = federation.federation(socket.secured()).map(node::federated).orElse(node);
        if (node.federation().isEmpty()) {
            KEYS_FOR_FEDERATION.forEach(
                    key -> keys.withoutEffect(key, "no federation is configured"));
        }
        DialSettings dialling = federation.dialling();
        OperatorKeys operator = OperatorKeys.read(keys, gate.access());
        if (!keys.problems().isEmpty()) {
            throw MpregConfigException.of(keys.problems());
        }
        return new NodeConfiguration(
                node,
                workers,
                socket,
                tcp,
                tickets,
                fabric,
                dialling,
                operator,
                definitions,
                keys.read(),
                keys.notices());
    }

    /** Returns the names that have the node's prefix but are not keys, most likely typos. */
    public List<KnownKeys.Unknown> unknown(Iterable<String> names) {
        List<String> own = new ArrayList<>();
        for (String name : names) {
            if (!OF_APPLICATIONS.matcher(name).lookingAt()) {
                own.add(name);
            }
        }
        return new KnownKeys(PREFIX, keys).unknown(own);
    }
}
