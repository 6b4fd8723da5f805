package io.mpreg.bench.jcache;

import io.mpreg.bench.WebArchive;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.faults.transactions.Polling;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.cache.Cache;

/** One provider's copy of the application, on all nodes. The first node makes the calls. */
final class CacheProbe {

    private static final String PACKAGE = CacheProbe.class.getPackageName() + ".probe";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final JCacheProvider provider;
    private final List<NodeSpec> nodes;
    private final Map<CacheOperation, Long> writes = new EnumMap<>(CacheOperation.class);

    CacheProbe(JCacheProvider provider, List<NodeSpec> nodes) {
        this.provider = provider;
        this.nodes = isClient() ? nodes.subList(0, 1) : nodes;
    }

    JCacheProvider provider() {
        return provider;
    }

    private boolean isClient() {
        return provider == JCacheProvider.HAZELCAST_NEAR;
    }

    /** Returns whether it takes part in an operation. A near cache speeds up only reads. */
    boolean measures(CacheOperation operation) {
        return !(isClient() && operation.writes());
    }

    private String application() {
        return "on-" + provider.label();
    }

    /** Writes the application into a folder, and returns its file. */
    Path pack(Path root, Path folder) throws IOException, InterruptedException {
        Map<String, String> parameters = new TreeMap<>();
        parameters.put("provider", provider.className());
        provider.uri(root).ifPresent(uri -> parameters.put("uri", uri.toString()));
        WebArchive war = new WebArchive();
        List<Path> jars = provider.jars(root);
        if (provider == JCacheProvider.MPREG) {
            parameters.put("mpreg.region", "mode=REPLICATED");
            war.libraries(jars);
        } else {
            // Inside the archive, CDI would fail on the interceptors in Infinispan's jar.
            parameters.put(
                    "jars",
                    jars.stream()
                            .map(jar -> jar.toUri().toString())
                            .collect(Collectors.joining("\n")));
        }
        return war.typesOf(root, PACKAGE)
                .libraries(List.of(standardApi()))
                .text("web.xml", descriptor(parameters))
                .writeTo(folder.resolve(application() + ".war"));
    }

    private static Path standardApi() {
        URL jar = Cache.class.getProtectionDomain().getCodeSource().getLocation();
        return Path.of(URI.create(jar.toString()));
    }

    private static String descriptor(Map<String, String> parameters) {
        String parameter =
                "<init-param><param-name>%s</param-name>"
                        + "<param-value><![CDATA[%s]]></param-value></init-param>";
        return """
                <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0" metadata-complete="true">
                  <servlet>
                    <servlet-name>cache</servlet-name>
                    <servlet-class>%s.CacheServlet</servlet-class>
                    %s
                  </servlet>
                  <servlet-mapping>
                    <servlet-name>cache</servlet-name><url-pattern>/*</url-pattern>
                  </servlet-mapping>
                </web-app>
                """
                .formatted(
                        PACKAGE,
                        parameters.entrySet().stream()
                                .map(entry -> parameter.formatted(entry.getKey(), entry.getValue()))
                                .collect(Collectors.joining()));
    }

    /** Starts the provider on each node, and waits until all have the entries of the first. */
    void fill() throws Exception {
        for (NodeSpec node : nodes) {
            Polling.until(application(), () -> post(node, "missing").statusCode() != 404);
            ask(node, "join");
        }
        for (NodeSpec node : nodes) {
            ask(node, "open");
        }
        ask(nodes.get(0), "fill");
        awaitOnAllNodes("missing", 0);
    }

    /** Returns the calls a second, after all nodes have shown each of their writes. */
    double rate(CacheOperation operation, int threads, long ms) throws Exception {
        String cache = "?cache=" + operation.cache();
        double[] answer = ask(nodes.get(0), "run" + cache + "&threads=" + threads + "&ms=" + ms);
        if (operation.writes()) {
            awaitOnAllNodes("writes" + cache, writes.merge(operation, (long) answer[0], Long::sum));
        }
        return answer[0] / answer[1];
    }

    private void awaitOnAllNodes(String request, long expected) throws Exception {
        for (NodeSpec node : nodes) {
            if (!Polling.reaches(() -> (long) ask(node, request)[0] == expected)) {
                throw new IllegalStateException(
                        "%s on %s: %s is %s, not %s"
                                .formatted(
                                        provider.label(),
                                        node.node(),
                                        request,
                                        (long) ask(node, request)[0],
                                        expected));
            }
        }
    }

    private double[] ask(NodeSpec node, String request) throws IOException, InterruptedException {
        HttpResponse<String> response = post(node, request);
        if (response.statusCode() != 200) {
            throw new IOException(
                    "%s failed at %s, see %s: %s"
                            .formatted(provider.label(), request, node.folder(), response.body()));
        }
        return Stream.of(response.body().split(" ")).mapToDouble(Double::parseDouble).toArray();
    }

    private HttpResponse<String> post(NodeSpec node, String request)
            throws IOException, InterruptedException {
        URI uri = URI.create(node.http() + "/" + application() + "/" + request);
        return http.send(
                HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.noBody()).build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
