package io.mpreg.bench.server;

import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A server to be started.
 *
 * @param product the application server
 * @param node the node's id
 * @param cluster the cluster's id
 * @param port the HTTP port
 * @param folder the server's folder, which is recreated
 * @param data the node's data folder
 * @param settings configuration of MPREG by key
 * @param applications the deployments; empty for a bare server
 */
public record NodeSpec(
        Product product,
        String node,
        String cluster,
        int port,
        Path folder,
        Path data,
        Map<String, String> settings,
        Set<Application> applications) {

    static final String SECURED = "mpreg.transport.secured";

    public NodeSpec {
        settings = Map.copyOf(settings);
        applications = Set.copyOf(applications);
    }

    /** The root of its HTTP addresses. */
    public String http() {
        return "http://127.0.0.1:" + port;
    }

    /** Returns the URL for clients. */
    public String webSocket() {
        return "ws://127.0.0.1:" + port + "/mpreg/ws";
    }

    /** Whether an application is deployed on it. */
    boolean has(Application application) {
        return applications.contains(application);
    }

    /** Whether only authenticated users may connect; then it has those of {@link TestUsers}. */
    public boolean isSecured() {
        return "true".equals(settings.get(SECURED));
    }

    /** The whole configuration of MPREG. */
    Map<String, String> configuration() {
        Map<String, String> all = new TreeMap<>(settings);
        all.put("mpreg.node.id", node);
        all.put("mpreg.node.cluster", cluster);
        all.put("mpreg.node.data-dir", data.toString());
        return all;
    }
}
