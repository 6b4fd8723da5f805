package io.mpreg.reference;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.mpreg.cli.Main;
import io.mpreg.cli.terminal.Terminal;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.admin.Administration;
import io.mpreg.engine.admin.spi.RestRequest;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.executor.ServerPlatform;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** The output of {@code mpreg config} for a running node. */
final class ConfigOutput {
    private static final String API = "/mpreg/api/v1";

    private ConfigOutput() {}

    /** Returns the printed value of each key. */
    static Map<String, String> of(NodeConfiguration configuration, Path folder) throws IOException {
        // The node only serves the list, so it need not use the folder and links in it.
        NodeSettings settings = NodeSettings.defaults(configuration.node().identity(), folder);
        try (var server = new ServerPlatform(configuration.workers(), Thread::new);
                var node = LocalNode.start(settings, server.platform());
                var rest =
                        new Administration(
                                node,
                                settings,
                                server.platform(),
                                configuration.operator().effective(key -> "test"))) {
            HttpServer http =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            http.createContext(API, exchange -> answer(rest, exchange));
            http.start();
            try {
                return values(print(http.getAddress().getPort(), folder));
            } finally {
                http.stop(0);
            }
        }
    }

    private static void answer(Administration rest, HttpExchange exchange) throws IOException {
        try (exchange) {
            URI target = exchange.getRequestURI();
            var response =
                    rest.answer(
                            new Caller("http", "", Set.of(), Caller.Origin.REMOTE),
                            new RestRequest(
                                    "GET",
                                    target.getRawPath().substring(API.length()),
                                    Objects.toString(target.getRawQuery(), ""),
                                    Map.of(),
                                    exchange.getRequestBody()));
            exchange.sendResponseHeaders(response.status(), 0);
            exchange.getResponseBody().write(response.body().bytes());
        }
    }

    private static List<String> print(int port, Path home) {
        var out = new ByteArrayOutputStream();
        var terminal =
                new Terminal(
                        InputStream.nullInputStream(),
                        out,
                        System.err,
                        Map.of("HOME", home.toString()),
                        false);
        assertThat(Main.run(terminal, "config", "--on", "127.0.0.1:" + port)).isZero();
        return out.toString(UTF_8).lines().toList();
    }

    private static Map<String, String> values(List<String> table) {
        int value = table.get(0).indexOf("VALUE");
        int source = table.get(0).indexOf("SOURCE");
        Map<String, String> values = new TreeMap<>();
        for (String line : table.subList(1, table.size())) {
            values.put(line.substring(0, value).strip(), line.substring(value, source).strip());
        }
        return values;
    }
}
