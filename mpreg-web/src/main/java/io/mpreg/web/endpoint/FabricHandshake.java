package io.mpreg.web.endpoint;

import io.mpreg.ejb.cluster.FabricAcceptor;
import jakarta.websocket.HandshakeResponse;
import jakarta.websocket.server.HandshakeRequest;
import jakarta.websocket.server.ServerEndpointConfig;
import java.util.List;

/** The HTTP handshake of {@link FabricEndpoint}. It saves the same details as that of clients. */
public final class FabricHandshake extends ServerEndpointConfig.Configurator {
    @Override
    public String getNegotiatedSubprotocol(List<String> supported, List<String> requested) {
        return FabricAcceptor.SUBPROTOCOL;
    }

    @Override
    public void modifyHandshake(
            ServerEndpointConfig config, HandshakeRequest request, HandshakeResponse response) {
        new Handshake().modifyHandshake(config, request, response);
    }
}
