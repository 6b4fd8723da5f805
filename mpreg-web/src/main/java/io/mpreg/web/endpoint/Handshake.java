package io.mpreg.web.endpoint;

import io.mpreg.network.User;
import io.mpreg.web.security.SessionlessRequest;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.websocket.EndpointConfig;
import jakarta.websocket.HandshakeResponse;
import jakarta.websocket.server.HandshakeRequest;
import jakarta.websocket.server.ServerEndpointConfig;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Saves details of the HTTP handshake until the connection opens. */
public final class Handshake extends ServerEndpointConfig.Configurator {

    private static final String NOTES = "mpreg.handshake";

    /** The handshake that this thread handles. */
    private static final ThreadLocal<HttpServletRequest> REQUEST = new ThreadLocal<>();

    /**
     * The details of a handshake.
     *
     * @param origin the Origin header; empty unless the client is a browser
     * @param host the host that the client asked for, in the form of the Host header
     * @param user the user authenticated by the container or by a ticket
     * @param address the remote address and port; empty if unknown
     * @param loopback whether the request came to the loopback address without a proxy
     */
    record Notes(String origin, String host, User user, String address, boolean loopback) {
        static Notes of(HttpServletRequest request) {
            return new Notes(
                    Objects.requireNonNullElse(request.getHeader("Origin"), ""),
                    Handshake.host(request),
                    User.of(request.getUserPrincipal(), request::isUserInRole),
                    Handshake.address(request),
                    OriginRule.isDirectLoopback(request));
        }
    }

    /**
     * Passes a handshake on to the container. The WebSocket API hides the remote address, so {@link
     * #modifyHandshake}, which runs within the chain, takes it from the thread.
     */
    static void proceed(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        REQUEST.set(request);
        try {
            chain.doFilter(new SessionlessRequest(request), response);
        } finally {
            REQUEST.remove();
        }
    }

    /* HTTP/2 has an authority in place of the header, which Open Liberty reports as name and port. */
    private static String host(HttpServletRequest request) {
        String header = request.getHeader("Host");
        if (header != null && !header.isEmpty()) {
            return header;
        }
        int port = request.getServerPort();
        return request.getServerName()
                + (port == OriginRule.defaultPort(request.getScheme()) ? "" : ":" + port);
    }

    static String address(HttpServletRequest request) {
        return request.getRemoteAddr() + ":" + request.getRemotePort();
    }

    /** Accepts every origin. {@link OriginRule} applies later, when the Host header is known. */
    @Override
    public boolean checkOrigin(String originHeaderValue) {
        return true;
    }

    /**
     * Picks the client's first supported subprotocol. Open Liberty's default missed it when two
     * were offered.
     */
    @Override
    public String getNegotiatedSubprotocol(List<String> supported, List<String> requested) {
        return Subprotocols.chosen(requested);
    }

    @Override
    public void modifyHandshake(
            ServerEndpointConfig config, HandshakeRequest request, HandshakeResponse response) {
        HttpServletRequest http = REQUEST.get();
        config.getUserProperties()
                .put(
                        NOTES,
                        new Notes(
                                header(request, "Origin"),
                                http == null ? header(request, "Host") : host(http),
                                User.of(request.getUserPrincipal(), request::isUserInRole),
                                http == null ? "" : address(http),
                                http != null && OriginRule.isDirectLoopback(http)));
    }

    static Notes of(EndpointConfig config) {
        return config.getUserProperties().get(NOTES) instanceof Notes notes
                ? notes
                : new Notes("", "", User.ANONYMOUS, "", false);
    }

    private static String header(HandshakeRequest request, String name) {
        for (Map.Entry<String, List<String>> header : request.getHeaders().entrySet()) {
            if (name.equalsIgnoreCase(header.getKey()) && !header.getValue().isEmpty()) {
                return header.getValue().get(0);
            }
        }
        return "";
    }
}
