package io.mpreg.web.endpoint;

import io.mpreg.ejb.cluster.FabricAcceptor;
import io.mpreg.ejb.session.SessionPort;
import io.mpreg.ejb.session.SocketSettings;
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
 * The filter before {@link FabricEndpoint}. It turns away everything but a node's handshake, and
 * takes that over on Open Liberty.
 */
public class FabricFilter extends HttpFilter {
    static final String NO_PAGES =
            "A web page cannot join the cluster. Clients connect to /mpreg/ws.";

    private static final long serialVersionUID = 1L;

    private final transient ReadBuffers buffers = new ReadBuffers();

    @Inject private transient @Nullable FabricAcceptor fabric;
    @Inject private transient @Nullable SessionPort port;
    @Resource private transient @Nullable ManagedScheduledExecutorService timer;

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        FabricAcceptor to = Objects.requireNonNull(fabric);
        SocketSettings settings = Objects.requireNonNull(port).settings();
        if (!to.isOpen()) {
            refuse(
                    response,
                    HttpServletResponse.SC_NOT_FOUND,
                    "This node is not in a cluster. Clients connect to /mpreg/ws.");
        } else if (request.getHeader("Origin") != null) {
            refuse(response, HttpServletResponse.SC_FORBIDDEN, NO_PAGES);
        } else if (!TakeoverFilter.isHandshake(request)
                || !FabricAcceptor.SUBPROTOCOL.equals(
                        request.getHeader("Sec-WebSocket-Protocol"))) {
            refuse(
                    response,
                    HttpServletResponse.SC_BAD_REQUEST,
                    "The nodes of a cluster connect here. Clients connect to /mpreg/ws.");
        } else if (settings.streams() && TakeoverFilter.isLiberty(getServletContext())) {
            String host = request.getRemoteAddr();
            TakeoverFilter.switchProtocols(request, response, FabricAcceptor.SUBPROTOCOL);
            request.upgrade(StreamChannel.class)
                    .configure(
                            new StreamChannel.Setup(
                                    FabricEndpoint.options(settings),
                                    channel -> to.accept(host, channel),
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
        response.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }
}
