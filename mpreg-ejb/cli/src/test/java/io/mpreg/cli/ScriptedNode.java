package io.mpreg.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import io.mpreg.cli.terminal.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A REST interface with scripted replies, and the command line that talks to it. */
abstract class ScriptedNode {
    @TempDir Path home;

    final Queue<String> replies = new ConcurrentLinkedQueue<>();
    final List<String> requests = new CopyOnWriteArrayList<>();
    final Map<String, String> environment = new HashMap<>();
    HttpServer node;
    String input = "";
    String writeError = "";

    record Result(int exit, String out, String err) {}

    @BeforeEach
    void start() throws IOException {
        node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext(
                "/mpreg/api/v1/",
                exchange -> {
                    try (exchange) {
                        requests.add(
                                exchange.getRequestMethod()
                                        + " "
                                        + exchange.getRequestURI()
                                        + " "
                                        + new String(
                                                exchange.getRequestBody().readAllBytes(), UTF_8)
                                        + exchange.getRequestHeaders().get("Authorization"));
                        String reply = replies.remove().replace('\'', '"');
                        exchange.sendResponseHeaders(reply.startsWith("{\"code") ? 404 : 200, 0);
                        exchange.getResponseBody().write(reply.getBytes(UTF_8));
                    }
                });
        node.start();
        environment.putAll(Map.of("HOME", home.toString(), "MPREG_ON", address()));
    }

    @AfterEach
    void stop() {
        node.stop(0);
    }

    String address() {
        return "127.0.0.1:" + node.getAddress().getPort();
    }

    private OutputStream failingOutput() {
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException(writeError);
            }

            @Override
            public void write(byte[] bytes, int from, int count) throws IOException {
                write(0);
            }
        };
    }

    Result run(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exit =
                Main.run(
                        new Terminal(
                                new ByteArrayInputStream(input.getBytes(UTF_8)),
                                writeError.isEmpty() ? out : failingOutput(),
                                new PrintStream(err, true, UTF_8),
                                environment,
                                false),
                        arguments);
        return new Result(exit, out.toString(UTF_8).strip(), err.toString(UTF_8).strip());
    }
}
