package io.mpreg.faults.ledger;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.mpreg.ledger.MockPartners;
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

    PartnerServer(MockPartners partners) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> answer(exchange, partners));
        server.setExecutor(threads);
        server.start();
    }

    private static void answer(HttpExchange exchange, MockPartners partners) throws IOException {
        try (exchange) {
            String[] path = exchange.getRequestURI().getPath().split("/", -1);
            PartnerService.Answer answer =
                    partners.at(Integer.parseInt(path[1]))
                            .call(
                                    PartnerService.Request.valueOf(path[2]),
                                    Kind.valueOf(path[3]),
                                    new Entry(Long.parseLong(path[4]), Integer.parseInt(path[5])));
            byte[] body = answer.name().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    /** Returns the address for the application of one node. */
    String address(int node) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/" + node;
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
    }
}
