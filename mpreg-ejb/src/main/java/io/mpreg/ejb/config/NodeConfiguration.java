package io.mpreg.ejb.config;

import io.mpreg.api.MpregConfigException;
import io.mpreg.api.cdi.KnownKeys;
import io.mpreg.ejb.executor.WorkerSettings;
import io.mpreg.ejb.session.SocketSettings;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.gate.TicketSettings;
import io.mpreg.engine.node.NodeSettings;
import io.mpreg.engine.pubsub.PubSubSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The whole configuration of a node, checked.
 *
 * @param node what the engine is built from
 * @param workers the threads that it gets
 * @param socket how endpoints treat their connections
 * @param tickets how tickets for pages are kept
 * @param keys every key that there is
 * @param notices what an operator should know about valid values, a line each
 */
public record NodeConfiguration(
        NodeSettings node,
        WorkerSettings workers,
        SocketSettings socket,
        TicketSettings tickets,
        Set<String> keys,
        List<String> notices) {

    /** Where all keys begin. */
    public static final String PREFIX = "mpreg.";

    /** Keys of applications, which are no business of the node. */
    private static final String CLIENT_PREFIX = "mpreg.client.";

    /**
     * Keys that only matter between nodes. They are valid, and a notice names each one that is set.
     */
    private static final List<String> CLUSTER_KEYS =
            List.of(
                    "mpreg.router.federation-timeout",
                    "mpreg.router.max-hops",
                    "mpreg.cache.resolver",
                    "mpreg.cache.max-tombstones",
                    "mpreg.cache.tombstone-time",
                    "mpreg.cache.check-timeout",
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
     * Reads every key, also those that have a name of the operator's own in them.
     *
     * @param source the value of a key, if it is set
     * @param names the names of all properties that there are
     * @throws MpregConfigException listing all problems, if there is one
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
        GateSettings gate = transport.gate(socket);
        TicketSettings tickets = transport.tickets();
        PubSubSettings pubSub = systems.pubSub();
        NodeSettings node =
                new NodeSettings(
                        own.identity(),
                        own.data(),
                        own.memory(),
                        gate,
                        systems.router(names),
                        systems.rpc(),
                        pubSub,
                        queues.queues(),
                        queues.journal(),
                        systems.cache(),
                        systems.monitor(),
                        transport.session(gate, socket, pubSub));
        CLUSTER_KEYS.forEach(
                key -> keys.withoutEffect(key, "this version has no cluster or federation"));
        if (!keys.problems().isEmpty()) {
            throw MpregConfigException.of(keys.problems());
        }
        return new NodeConfiguration(node, workers, socket, tickets, keys.read(), keys.notices());
    }

    /** Those of the names that look like keys of a node and are none: misspelt, most likely. */
    public List<KnownKeys.Unknown> unknown(Iterable<String> names) {
        List<String> own = new ArrayList<>();
        for (String name : names) {
            if (!name.replace('_', '.').toLowerCase(Locale.ROOT).startsWith(CLIENT_PREFIX)) {
                own.add(name);
            }
        }
        return new KnownKeys(PREFIX, keys).unknown(own);
    }
}
