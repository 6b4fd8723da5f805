package io.mpreg.bench.peer;

import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Servers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The loopback ports of Hazelcast, Infinispan and Vert.x in the servers of one cluster. System
 * properties pass them to the files in {@code it/bench/peers/embedded}.
 */
public final class PeerNetwork {

    private static final int HAZELCAST_OFFSET = 100;
    private static final int INFINISPAN_OFFSET = 200;
    private static final int VERTX_OFFSET = 500;

    /** The access that Hazelcast asks for to reach its full speed. */
    private static final List<String> ACCESS =
            List.of(
                    "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
                    "--add-opens=java.base/java.lang=ALL-UNNAMED",
                    "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                    "--add-opens=java.management/sun.management=ALL-UNNAMED",
                    "--add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED");

    private final Path root;
    private final List<NodeSpec> nodes;
    private final List<Integer> hazelcast;
    private final List<Integer> infinispan;
    private final List<Integer> vertx;

    public PeerNetwork(Path root, List<NodeSpec> nodes) throws IOException {
        this.root = root;
        this.nodes = nodes;
        this.hazelcast = freePorts(nodes, HAZELCAST_OFFSET);
        this.infinispan = freePorts(nodes, INFINISPAN_OFFSET);
        this.vertx = freePorts(nodes, VERTX_OFFSET);
    }

    private static List<Integer> freePorts(List<NodeSpec> nodes, int offset) throws IOException {
        List<Integer> ports = new ArrayList<>();
        int port = nodes.get(0).port() + offset - 1;
        while (ports.size() < nodes.size()) {
            port = Servers.freePort(port + 1);
            ports.add(port);
        }
        return ports;
    }

    public static Path configuration(Path root, String name) {
        return root.resolve("it/bench/peers/embedded/" + name + ".xml").toAbsolutePath();
    }

    /** Returns the options of a node's JVM. */
    public List<String> jvmOptions(NodeSpec node) {
        int index = nodes.indexOf(node);
        List<String> options = new ArrayList<>(ACCESS);
        // As its defaults, so that no instance of Hazelcast can start with multicast.
        options.add("-Dhazelcast.config=" + configuration(root, "hazelcast"));
        options.add("-Dhazelcast.jcache.provider.type=member");
        options.add("-Dbench.hazelcast.port=" + hazelcast.get(index));
        options.add("-Dbench.hazelcast.members=" + members("127.0.0.1:%s", hazelcast));
        options.add("-Dbench.infinispan.port=" + infinispan.get(index));
        options.add("-Dbench.infinispan.members=" + members("127.0.0.1[%s]", infinispan));
        options.add("-Dbench.vertx.port=" + vertx.get(index));
        options.add("-Dbench.vertx.members=" + members("127.0.0.1:%s", vertx));
        return options;
    }

    private static String members(String form, List<Integer> ports) {
        return ports.stream().map(form::formatted).collect(Collectors.joining(","));
    }
}
