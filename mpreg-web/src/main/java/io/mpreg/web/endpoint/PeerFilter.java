package io.mpreg.web.endpoint;

import io.mpreg.ejb.cluster.FabricAcceptor;
import io.mpreg.ejb.federation.FederationAcceptor;
import io.mpreg.network.PeerPort;
import io.mpreg.network.SessionPort;
import io.mpreg.network.SocketSettings;
import io.mpreg.network.User;
import io.mpreg.web.socket.ReadBuffers;
import io.mpreg.web.socket.StreamChannel;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.inject.Inject;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The filter before a {@link PeerEndpoint}. It turns away everything but a node's handshake, and
 * takes that over on Open Liberty.
 */
public class PeerFilter extends HttpFilter {

    static final String NO_PAGES = "A web page cannot join a cluster or a federation.";

    private static final long serialVersionUID = 1L;

    private final transient ReadBuffers buffers = new ReadBuffers();

    @Inject private transient @Nullable FabricAcceptor fabric;
    @Inject private transient @Nullable FederationAcceptor federation;
    @Inject private transient @Nullable SessionPort port;
    @Resource private transient @Nullable ManagedScheduledExecutorService timer;

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        boolean isFabric = getFilterName().equals("fabric");
        PeerPort to = Objects.requireNonNull(isFabric ? fabric : federation);
        SocketSettings settings = Objects.requireNonNull(port).settings();
        if (!to.isOpen()) {
            refuse(
                    response,
                    HttpServletResponse.SC_NOT_FOUND,
                    isFabric ? "This node is not in a cluster." : "This cluster is not federated.");
        } else if (request.getHeader("Origin") != null) {
            refuse(response, HttpServletResponse.SC_FORBIDDEN, NO_PAGES);
        } else if (!TakeoverFilter.isHandshake(request)
                || !to.subprotocol().equals(request.getHeader("Sec-WebSocket-Protocol"))) {
            refuse(
                    response,
                    HttpServletResponse.SC_BAD_REQUEST,
                    isFabric
                            ? "The nodes of a cluster connect here."
                            : "Other clusters connect here.");
        } else if ((settings.streams() || (isFabric && settings.clusterStreams()))
                && TakeoverFilter.isLiberty(getServletContext())) {
            String host = request.getRemoteAddr();
            User user = Handshake.Notes.of(request).user();
            TakeoverFilter.switchProtocols(request, response, to.subprotocol());
            request.upgrade(StreamChannel.class)
                    .configure(
                            new StreamChannel.Setup(
                                    PeerEndpoint.options(to, settings),
                                    channel -> to.accept(host, user, channel),
                                    buffers,
                                    Objects.requireNonNull(timer)));
        } else {
            Handshake.proceed(request, response, chain);
        }
    }

    private static void refuse(HttpServletResponse response, int status, String text)
            throws IOException {
        response.setStatus(status);
        response.setContentType("text/plain;charset=UTF-8");
        response.getOutputStream()
                .write((text + " Clients connect to /mpreg/ws.").getBytes(StandardCharsets.UTF_8));
    }
}
