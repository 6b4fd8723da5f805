package io.mpreg.bench;

import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Servers;
import io.mpreg.bench.server.tls.LoopbackTls;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;

/** The connections of clients and links, which the setting {@code over} chooses. */
public enum Sockets {
    WEBSOCKET,
    TCP,
    TLS;

    private static final int PORT = 17_400;

    public static Sockets of(Options options) {
        return valueOf(options.choice("over", "websocket", "tcp", "tls").toUpperCase(Locale.ROOT));
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the configuration of the first node; the others take the following ports. */
    public Map<String, String> settings() throws IOException {
        if (this == WEBSOCKET) {
            return Map.of();
        }
        String port = Integer.toString(Servers.freePort(PORT));
        return this == TCP
                ? Map.of(NodeSpec.TCP, port)
                : Map.of(NodeSpec.TCP, port, NodeSpec.TCP_TLS, LoopbackTls.NAME);
    }

    /** Returns the URL for the clients of a node. */
    public String url(NodeSpec node) {
        return this == WEBSOCKET ? node.webSocket() : node.tcp().orElseThrow();
    }

    /**
     * Fails if a node that accepts a link has it on its WebSocket instead of its TCP port.
     *
     * @param peers {@code members} or {@code gateways}
     */
    public void checkLink(NodeSpec acceptor, String peers) throws IOException {
        if (this == WEBSOCKET) {
            return;
        }
        try (RemoteMpregClient client = MpregClients.connect(RemoteOptions.to(url(acceptor)))) {
            if (!(client.monitor().metrics().get("transport.tcp." + peers) instanceof Number open
                    && open.longValue() > 0)) {
                throw new IOException(
                        "the link has stayed on its WebSocket, see " + acceptor.log());
            }
        }
    }
}
