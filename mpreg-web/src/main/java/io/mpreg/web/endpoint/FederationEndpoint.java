package io.mpreg.web.endpoint;

import io.mpreg.ejb.federation.FederationAcceptor;
import io.mpreg.network.PeerPort;
import jakarta.enterprise.inject.spi.CDI;

/** The WebSocket endpoint for the gateways of other clusters, which the container authenticates. */
public class FederationEndpoint extends PeerEndpoint {

    @Override
    PeerPort port() {
        return CDI.current().select(FederationAcceptor.class).get();
    }
}
