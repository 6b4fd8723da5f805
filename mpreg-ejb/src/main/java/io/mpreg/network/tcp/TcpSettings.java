package io.mpreg.network.tcp;

import java.time.Duration;
import java.util.Optional;

/**
 * Settings of the TCP transport.
 *
 * @param address {@code mpreg.transport.tcp}: the address of the TCP transport: {@code 7400}
 *     (loopback only), {@code HOST:7400}, {@code [::1]:7400}, or {@code 0.0.0.0:7400} for all
 *     interfaces. {@code HOST:0} takes a free port. See {@code docs/how-to/tcp.md}.
 * @param tls {@code mpreg.transport.tcp-tls}: the TLS configuration of the TCP port: the id of an
 *     {@code ssl} element on Open Liberty, a {@code server-ssl-context} on WildFly
 * @param threads {@code mpreg.transport.tcp-threads}: the threads that read TCP connections and run
 *     their requests. Default: half the processors.
 * @param maxClients {@code mpreg.transport.tcp-connections}: the limit of TCP clients, not counting
 *     links between nodes
 * @param maxHandshakes {@code mpreg.transport.tcp-handshakes}: the limit of unfinished TCP
 *     handshakes. Beyond it, the oldest is closed.
 * @param handshakeTimeout {@code mpreg.transport.tcp-handshake-timeout}: the time in which a TCP
 *     connection must be admitted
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
