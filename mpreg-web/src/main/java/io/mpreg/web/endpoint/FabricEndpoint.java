package io.mpreg.web.endpoint;

import io.mpreg.ejb.cluster.FabricAcceptor;
import io.mpreg.network.PeerPort;
import jakarta.enterprise.inject.spi.CDI;

/**
 * The WebSocket endpoint for the other nodes of a cluster. The container's users mean nothing here:
 * nodes prove their membership in the first frames.
 */
public class FabricEndpoint extends PeerEndpoint {

    @Override
    PeerPort port() {
        return CDI.current().select(FabricAcceptor.class).get();
    }
}
