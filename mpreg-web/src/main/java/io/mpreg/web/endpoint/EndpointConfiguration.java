package io.mpreg.web.endpoint;

import io.mpreg.ejb.cluster.FabricAcceptor;
import io.mpreg.ejb.federation.FederationAcceptor;
import jakarta.websocket.Endpoint;
import jakarta.websocket.server.ServerApplicationConfig;
import jakarta.websocket.server.ServerEndpointConfig;
import java.util.List;
import java.util.Set;

/** Registers the endpoints' paths and subprotocols with the container. */
public final class EndpointConfiguration implements ServerApplicationConfig {

    @Override
    public Set<ServerEndpointConfig> getEndpointConfigs(Set<Class<? extends Endpoint>> found) {
        return Set.of(
                ServerEndpointConfig.Builder.create(ClientEndpoint.class, "/ws")
                        .subprotocols(List.of(Subprotocols.JSON, Subprotocols.BINARY))
                        .configurator(new Handshake())
                        .build(),
                ServerEndpointConfig.Builder.create(FabricEndpoint.class, "/fabric")
                        .subprotocols(List.of(FabricAcceptor.SUBPROTOCOL))
                        .configurator(new PeerHandshake(FabricAcceptor.SUBPROTOCOL))
                        .build(),
                ServerEndpointConfig.Builder.create(FederationEndpoint.class, "/federation")
                        .subprotocols(List.of(FederationAcceptor.SUBPROTOCOL))
                        .configurator(new PeerHandshake(FederationAcceptor.SUBPROTOCOL))
                        .build());
    }

    @Override
    public Set<Class<?>> getAnnotatedEndpointClasses(Set<Class<?>> found) {
        return found;
    }
}
