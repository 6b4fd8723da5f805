package io.mpreg.faults.ledger;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.mpreg.ledger.app.Entry;
import io.mpreg.ledger.app.Kind;
import io.mpreg.ledger.app.PartnerService;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The partners' service on the loopback address. */
final class PartnerServer implements AutoCloseable {

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();

    PartnerServer(PartnerService partners) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> answer(exchange, partners));
        server.setExecutor(threads);
        server.start();
    }

    private static void answer(HttpExchange exchange, PartnerService partners) throws IOException {
        try (exchange) {
            String[] path = exchange.getRequestURI().getPath().split("/", -1);
            PartnerService.Answer answer =
                    partners.call(
                            PartnerService.Request.valueOf(path[1]),
                            Kind.valueOf(path[2]),
                            new Entry(Long.parseLong(path[3]), Integer.parseInt(path[4])));
            byte[] body = answer.name().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
    }
}
