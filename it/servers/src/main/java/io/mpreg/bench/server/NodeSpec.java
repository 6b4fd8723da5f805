package io.mpreg.bench.server;

import io.mpreg.bench.server.tls.LoopbackTls;
import io.mpreg.wire.tcp.TcpRedirect;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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

    public static final String TCP = "mpreg.transport.tcp";
    public static final String TCP_TLS = TCP + "-tls";

    /** An address of the TCP transport: host and port. */
    private static final Pattern TCP_ADDRESS =
            Pattern.compile("\\s*(?:\\w+://)?(?:(.*):)?\\s*([1-9]\\d{0,4})/?\\s*");

    public static final String SECURED = "mpreg.transport.secured";
    public static final String WITNESS = "mpreg.cluster.witness";

    public NodeSpec {
        settings = Map.copyOf(settings);
        applications = Set.copyOf(applications);
    }

    /** The root of its HTTP addresses. */
    public String http() {
        return "http://127.0.0.1:" + port;
    }

    /** Returns the file with the server's output, over all its starts. */
    public Path log() {
        return folder.resolve("console.log");
    }

    /** Returns the URL for clients. */
    public String webSocket() {
        return "ws://127.0.0.1:" + port + "/mpreg/ws";
    }

    /** Returns the URL that leads clients to the TCP transport, if the node has it. */
    public Optional<String> tcp() {
        String address = settings.getOrDefault(TCP, "");
        if (!address.matches(".*\\d.*")) {
            return Optional.empty();
        }
        Matcher parts = TCP_ADDRESS.matcher(address);
        if (!parts.matches() || isSecured()) {
            return Optional.of(webSocket() + "?" + TcpRedirect.QUERY);
        }
        String host =
                Objects.requireNonNullElse(parts.group(1), "")
                        .strip()
                        .replaceFirst("^(|\\*|0\\.0\\.0\\.0)$", "127.0.0.1");
        return Optional.of(
                (settings.containsKey(TCP_TLS) ? "tls://" : "tcp://")
                        + host
                        + ":"
                        + parts.group(2));
    }

    /**
     * Returns the settings with their TCP port raised, so that each node on this machine has its
     * own.
     */
    static Map<String, String> withTcpOffset(Map<String, String> settings, int offset) {
        Map<String, String> own = new TreeMap<>(settings);
        Matcher parts = TCP_ADDRESS.matcher(settings.getOrDefault(TCP, ""));
        if (parts.matches()) {
            own.put(
                    TCP,
                    parts.group().substring(0, parts.start(2))
                            + (Integer.parseInt(parts.group(2)) + offset));
        }
        return own;
    }

    boolean hasLoopbackTls() {
        return LoopbackTls.NAME.equals(settings.get(TCP_TLS));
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
