package io.mpreg.ejb.session;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregConfigException;
import io.mpreg.api.MpregException;
import io.mpreg.ejb.cluster.FabricAcceptor;
import io.mpreg.ejb.federation.FederationAcceptor;
import io.mpreg.engine.time.Platform;
import io.mpreg.network.SessionPort;
import io.mpreg.network.TicketPort;
import io.mpreg.network.User;
import io.mpreg.network.tcp.TcpServer;
import io.mpreg.network.tcp.TcpSettings;
import io.mpreg.wire.tcp.Purpose;
import io.mpreg.wire.tcp.TcpRedirect;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.cert.X509Certificate;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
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

    private volatile @Nullable TcpServer running;
    private volatile Function<X509Certificate[], User> owners =
            chain -> {
                throw MpregException.of(ErrorCode.UNAVAILABLE, "the node is starting; try again");
            };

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
        TcpServer opened =
                new TcpServer(
                        settings,
                        platform,
                        new TcpServer.Ports(
                                sessions,
                                tickets,
                                members,
                                gateways,
                                chain -> owners.apply(chain)));
        running = opened;
        opened.register(gauges);
    }

    public boolean isOpen() {
        return running != null;
    }

    /**
     * Returns the port and a ticket for a peer that an endpoint has admitted.
     *
     * @throws MpregException if the transport is not open, or no ticket can be issued
     */
    public TcpRedirect redirect(Purpose purpose, User user) {
        TcpServer on = running;
        if (on == null) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "the node is stopping");
        }
        return on.redirect(purpose, user);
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
        TcpServer on = running;
        if (on != null) {
            on.pause(paused);
        }
    }

    /** Releases the port and the threads, once sessions and links have said goodbye. */
    public void shut() {
        TcpServer on = running;
        running = null;
        if (on != null) {
            on.close();
        }
    }
}
