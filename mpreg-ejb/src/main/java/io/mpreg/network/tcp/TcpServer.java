package io.mpreg.network.tcp;

import io.mpreg.api.MpregConfigException;
import io.mpreg.api.MpregException;
import io.mpreg.engine.time.Platform;
import io.mpreg.jmx.ExposureCheck;
import io.mpreg.network.PeerPort;
import io.mpreg.network.SessionPort;
import io.mpreg.network.TicketPort;
import io.mpreg.network.User;
import io.mpreg.wire.tcp.Purpose;
import io.mpreg.wire.tcp.TcpRedirect;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.channels.UnsupportedAddressTypeException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLException;

/**
 * The listening TCP port of a node, and the tickets that admit peers to it.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class TcpServer implements AutoCloseable {

    private static final Logger LOG = System.getLogger(TcpServer.class.getName());

    private final SessionPort sessions;
    private final boolean encrypted;
    private final NodeAdmission admission;
    private final TcpListener listener;

    /**
     * The services that the WebSocket endpoints use too.
     *
     * @param owners returns the owner of a certificate chain, or the anonymous user
     */
    public record Ports(
            SessionPort sessions,
            TicketPort tickets,
            PeerPort members,
            PeerPort gateways,
            Function<X509Certificate[], User> owners) {}

    /**
     * Starts to listen at the address of the settings.
     *
     * @throws MpregConfigException if the address or the TLS configuration cannot be used
     */
    public TcpServer(TcpSettings settings, Platform platform, Ports ports) {
        sessions = ports.sessions();
        encrypted = settings.isEncrypted();
        admission = new NodeAdmission(ports, settings.scheme(), ServerTls.named(settings.tls()));
        listener = listen(settings, platform);
        announce(settings, listener.address());
    }

    private TcpListener listen(TcpSettings settings, Platform platform) {
        try {
            if (settings.isEncrypted()) {
                admission.engine();
            }
            return new TcpListener(
                    settings, sessions.settings().sendTimeout(), platform, admission);
        } catch (SSLException e) {
            throw unusable(TcpSettings.TLS, settings.tls(), String.valueOf(e.getMessage()));
        } catch (IOException | UnsupportedAddressTypeException e) {
            throw unusable(
                    TcpSettings.ADDRESS,
                    settings.address().orElseThrow(),
                    Objects.requireNonNullElse(e.getMessage(), "the JVM has no IPv6")
                            + "; it takes an address of this machine and a free port");
        }
    }

    private static MpregException unusable(String key, Object value, String reason) {
        return MpregConfigException.of(
                List.of(key + " = '" + value + "' cannot be used: " + reason));
    }

    private void announce(TcpSettings settings, InetSocketAddress bound) {
        String url =
                settings.scheme()
                        + "://"
                        + settings.address().orElseThrow().host()
                        + ":"
                        + bound.getPort();
        LOG.log(Level.INFO, "the TCP transport listens on " + url);
        if (bound.getAddress().isLoopbackAddress()) {
            return;
        }
        if (!sessions.settings().secured()) {
            ExposureCheck.warn("listens beyond loopback, on " + url);
        } else if (!settings.isEncrypted()) {
            LOG.log(
                    Level.WARNING,
                    "tickets and messages on {0} are not encrypted; set {1}",
                    url,
                    TcpSettings.TLS);
        }
    }

    /** Reports each counter with its name. */
    public void register(BiConsumer<String, LongSupplier> gauges) {
        listener.register(gauges);
    }

    /** Returns the port and a ticket for a peer that an endpoint has admitted. */
    public TcpRedirect redirect(Purpose purpose, User user) {
        return new TcpRedirect(
                encrypted, listener.address().getPort(), admission.ticket(purpose, user));
    }

    /** Refuses new connections while the server takes no requests. */
    public void pause(boolean paused) {
        admission.pause(paused);
    }

    @Override
    public void close() {
        listener.close();
    }
}
