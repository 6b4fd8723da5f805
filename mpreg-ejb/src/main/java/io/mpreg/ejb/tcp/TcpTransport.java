package io.mpreg.ejb.tcp;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregConfigException;
import io.mpreg.api.MpregException;
import io.mpreg.ejb.cluster.FabricAcceptor;
import io.mpreg.ejb.federation.FederationAcceptor;
import io.mpreg.ejb.session.ExposureCheck;
import io.mpreg.ejb.session.SessionPort;
import io.mpreg.ejb.session.TicketPort;
import io.mpreg.ejb.session.User;
import io.mpreg.engine.time.Platform;
import io.mpreg.wire.tcp.Purpose;
import io.mpreg.wire.tcp.TcpOffer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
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
import org.jspecify.annotations.Nullable;

/**
 * The TCP transport of the running node.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
@ApplicationScoped
public class TcpTransport {

    private static final Logger LOG = System.getLogger(TcpTransport.class.getName());

    @Inject SessionPort sessions;
    @Inject TicketPort tickets;
    @Inject FabricAcceptor members;
    @Inject FederationAcceptor gateways;

    private volatile @Nullable Running running;
    private volatile Function<X509Certificate[], User> owners =
            chain -> {
                throw MpregException.of(ErrorCode.UNAVAILABLE, "the node is starting; try again");
            };

    private record Running(TcpListener listener, NodeAdmission admission, boolean encrypted) {}

    /**
     * Starts to listen if the settings name an address. The {@link SessionPort} must be open,
     * because its settings say whether the node is secured.
     *
     * @throws MpregConfigException if the address or the TLS configuration cannot be used
     */
    public void open(
            TcpSettings settings, Platform platform, BiConsumer<String, LongSupplier> gauges) {
        if (!settings.isOn()) {
            if (!settings.equals(TcpSettings.defaults())) {
                LOG.log(
                        Level.WARNING,
                        "the keys {0}-* have no effect without {0}",
                        TcpSettings.ADDRESS);
            }
            return;
        }
        NodeAdmission admission =
                new NodeAdmission(
                        new NodeAdmission.Ports(
                                sessions, tickets, members, gateways, chain -> owners.apply(chain)),
                        settings.scheme(),
                        ServerTls.named(settings.tls()));
        TcpListener listener = listen(settings, platform, admission);
        running = new Running(listener, admission, settings.isEncrypted());
        listener.register(gauges);
        announce(settings, listener.address());
    }

    private TcpListener listen(TcpSettings settings, Platform platform, NodeAdmission admission) {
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

    public boolean isOpen() {
        return running != null;
    }

    /**
     * Returns the port and a ticket for a peer that an endpoint has admitted.
     *
     * @throws MpregException if the transport is not open, or no ticket can be issued
     */
    public TcpOffer offer(Purpose purpose, User user) {
        Running on = running;
        if (on == null) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "the node is stopping");
        }
        return new TcpOffer(
                on.encrypted(),
                on.listener().address().getPort(),
                on.admission().ticket(purpose, user));
    }

    /**
     * Sets the function that asks the container for the owner of a verified certificate chain. It
     * may block, and returns the anonymous user for a stranger.
     */
    public void identifyBy(Function<X509Certificate[], User> container) {
        owners = container;
    }

    /** Refuses new connections while the server takes no requests. */
    public void pause(boolean paused) {
        Running on = running;
        if (on != null) {
            on.admission().pause(paused);
        }
    }

    /** Releases the port and the threads, once sessions and links have said goodbye. */
    public void shut() {
        Running on = running;
        running = null;
        if (on != null) {
            on.listener().close();
        }
    }
}
