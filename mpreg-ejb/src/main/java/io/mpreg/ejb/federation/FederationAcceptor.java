package io.mpreg.ejb.federation;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.federation.spi.LinkListener;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.network.PeerPort;
import io.mpreg.network.User;
import io.mpreg.network.federation.FederationSockets;
import jakarta.enterprise.context.ApplicationScoped;
import org.jspecify.annotations.Nullable;

/**
 * The service to which the endpoint {@code /mpreg/federation} hands its connections.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
@ApplicationScoped
public class FederationAcceptor implements PeerPort {

    /** The WebSocket subprotocol of gateways. */
    public static final String SUBPROTOCOL = "mpreg.federation.v1";

    private volatile @Nullable FederationSockets sockets;

    /** Starts accepting connections. */
    public void open(FederationSockets to) {
        sockets = to;
    }

    /** Ends all links while the server takes no requests, and allows them again afterwards. */
    public void pause(boolean paused) {
        FederationSockets open = sockets;
        if (open != null) {
            open.pause(paused);
        }
    }

    /** Stops accepting connections, and ends all links. */
    public void shut() {
        FederationSockets open = sockets;
        sockets = null;
        if (open != null) {
            open.close();
        }
    }

    @Override
    public String subprotocol() {
        return SUBPROTOCOL;
    }

    @Override
    public int maxFrame() {
        // Undertow counts some bytes twice.
        return 4 * LinkListener.MAX_FRAME;
    }

    @Override
    public boolean isOpen() {
        return sockets != null;
    }

    @Override
    public FrameReceiver accept(String host, User user, Channel channel) {
        FederationSockets to = sockets;
        if (to == null) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE, "the node is not federated, or is starting or stopping");
        }
        return to.accept(user, channel);
    }
}
