package io.mpreg.web.endpoint;

import jakarta.websocket.HandshakeResponse;
import jakarta.websocket.server.HandshakeRequest;
import jakarta.websocket.server.ServerEndpointConfig;
import java.util.List;

/** The HTTP handshake of a {@link PeerEndpoint}. It saves the same details as that of clients. */
public final class PeerHandshake extends ServerEndpointConfig.Configurator {

    private final String subprotocol;

    PeerHandshake(String subprotocol) {
        this.subprotocol = subprotocol;
    }

    @Override
    public String getNegotiatedSubprotocol(List<String> supported, List<String> requested) {
        return subprotocol;
    }

    @Override
    public void modifyHandshake(
            ServerEndpointConfig config, HandshakeRequest request, HandshakeResponse response) {
        new Handshake().modifyHandshake(config, request, response);
    }
}
