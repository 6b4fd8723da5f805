package io.mpreg.network.tcp;

import java.time.Duration;
import java.util.Optional;

/**
 * Settings of the TCP transport.
 *
 * @param address the address to listen on; empty if the transport is off
 * @param tls the name of the server's TLS configuration; empty for no TLS
 * @param threads the number of selector threads
 * @param maxClients the limit of admitted clients; links of nodes have limits of their own
 * @param maxHandshakes the limit of connections that are not admitted yet
 * @param handshakeTimeout the time in which a connection must be admitted
 */
public record TcpSettings(
        Optional<ListenAddress> address,
        String tls,
        int threads,
        int maxClients,
        int maxHandshakes,
        Duration handshakeTimeout) {

    public static final String ADDRESS = "mpreg.transport.tcp";
    public static final String TLS = "mpreg.transport.tcp-tls";
    public static final String CONNECTIONS = "mpreg.transport.tcp-connections";

    public static TcpSettings defaults() {
        return new TcpSettings(
                Optional.empty(),
                "",
                Math.max(1, Runtime.getRuntime().availableProcessors() / 2),
                20_000,
                1024,
                Duration.ofSeconds(10));
    }

    public boolean isOn() {
        return address.isPresent();
    }

    boolean isEncrypted() {
        return !tls.isEmpty();
    }

    String scheme() {
        return isEncrypted() ? "tls" : "tcp";
    }
}
