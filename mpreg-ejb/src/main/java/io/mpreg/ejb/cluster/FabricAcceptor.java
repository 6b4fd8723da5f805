package io.mpreg.ejb.cluster;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.network.PeerPort;
import io.mpreg.network.User;
import io.mpreg.network.fabric.Fabric;
import io.mpreg.network.fabric.mesh.Mesh;
import jakarta.enterprise.context.ApplicationScoped;
import org.jspecify.annotations.Nullable;

/**
 * The service to which the endpoint {@code /mpreg/fabric} hands its connections.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
@ApplicationScoped
public class FabricAcceptor implements PeerPort {
    /** The WebSocket subprotocol of nodes. */
    public static final String SUBPROTOCOL = Mesh.SUBPROTOCOL;

    private volatile @Nullable Fabric fabric;

    /** Starts accepting connections. */
    public void open(Fabric to) {
        fabric = to;
    }

    /** Stops accepting connections. */
    public void shut() {
        fabric = null;
    }

    @Override
    public String subprotocol() {
        return SUBPROTOCOL;
    }

    @Override
    public int maxFrame() {
        // Only the handshake comes this way.
        return 32 << 10;
    }

    @Override
    public boolean isOpen() {
        return fabric != null;
    }

    @Override
    public FrameReceiver accept(String host, User user, Channel channel) {
        Fabric to = fabric;
        if (to == null) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE, "the node is alone, starting or stopping");
        }
        return to.accept(host, channel);
    }
}
