package io.mpreg.bench.server;

import io.mpreg.bench.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The specs of the servers of one cluster. */
public final class ClusterSpecs {
    private static final int SECRET_BYTES = 32;

    private ClusterSpecs() {}

    /**
     * Returns specs on free ports, with all nodes as seeds and a fresh shared secret. The settings
     * override these.
     *
     * @param prefix the node ids without their numbers
     * @param on {@code liberty}, {@code wildfly}, or {@code mixed} for both in turn
     */
    public static List<NodeSpec> of(
            Servers servers,
            String prefix,
            String on,
            int nodes,
            int firstPort,
            Map<String, String> settings,
            Set<Application> applications)
            throws IOException {
        List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            ports.add(Servers.freePort(i == 0 ? firstPort : ports.get(i - 1) + 1));
        }
        Map<String, String> shared = new HashMap<>(settings);
        shared.putIfAbsent(
                "mpreg.cluster.seeds",
                ports.stream().map(ClusterSpecs::url).collect(Collectors.joining(",")));
        shared.putIfAbsent(
                "mpreg.cluster.secret-file", secret(servers.fresh(prefix + "-secret")).toString());
        List<NodeSpec> specs = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            String node = prefix + (i + 1);
            Path folder = servers.folder(node);
            shared.put("mpreg.cluster.url", url(ports.get(i)));
            specs.add(
                    new NodeSpec(
                            product(on, i),
                            node,
                            "a",
                            ports.get(i),
                            folder,
                            folder.resolve("data"),
                            NodeSpec.withTcpOffset(shared, i),
                            applications));
        }
        return specs;
    }

    /** Returns the URL of the fabric endpoint at a port. */
    public static String url(int port) {
        return "ws://127.0.0.1:" + port + "/mpreg/fabric";
    }

    /** Returns a spec with further settings. */
    public static NodeSpec with(NodeSpec spec, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(spec.settings());
        settings.putAll(more);
        return new NodeSpec(
                spec.product(),
                spec.node(),
                spec.cluster(),
                spec.port(),
                spec.folder(),
                spec.data(),
                settings,
                spec.applications());
    }

    static Product product(String on, int index) {
        return switch (on.toLowerCase(Locale.ROOT)) {
            case "liberty" -> Product.LIBERTY;
            case "wildfly" -> Product.WILDFLY;
            case "mixed" -> index % 2 == 0 ? Product.LIBERTY : Product.WILDFLY;
            default ->
                    throw new UsageException(
                            "--on takes liberty, wildfly or mixed, not '" + on + "'");
        };
    }

    private static Path secret(Path folder) throws IOException {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return Files.writeString(
                Files.createTempFile(folder, "secret", ""), HexFormat.of().formatHex(secret));
    }
}
