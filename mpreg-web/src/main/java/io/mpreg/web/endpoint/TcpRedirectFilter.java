package io.mpreg.web.endpoint;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.ejb.session.TcpTransport;
import io.mpreg.network.User;
import io.mpreg.wire.tcp.Purpose;
import io.mpreg.wire.tcp.TcpRedirect;
import io.mpreg.wire.ws.RefusalHeader;
import jakarta.inject.Inject;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Answers a handshake that asks for TCP with the port and a ticket, once the container has admitted
 * its user. Without the TCP transport, the handshake goes on to the WebSocket.
 */
public class TcpRedirectFilter extends HttpFilter {

    private static final long serialVersionUID = 1L;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final Map<String, Purpose> PURPOSES =
            Map.of(
                    "/ws",
                    Purpose.CLIENT,
                    "/fabric",
                    Purpose.MEMBER,
                    "/federation",
                    Purpose.GATEWAY);

    @Inject private transient @Nullable TcpTransport tcp;

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        Purpose purpose =
                PURPOSES.get(
                        request.getServletPath()
                                + Objects.requireNonNullElse(request.getPathInfo(), ""));
        if (purpose == null
                || !TcpRedirect.isAskedBy(request.getQueryString())
                || !TakeoverFilter.isHandshake(request)
                || !Objects.requireNonNull(tcp).isOpen()) {
            chain.doFilter(request, response);
        } else if (request.getHeader("Origin") != null) {
            refuse(response, HttpServletResponse.SC_BAD_REQUEST, "a web page cannot use TCP");
        } else if (("&" + request.getQueryString()).contains("&ticket=")) {
            // Its holder could renew a ticket for ever without logging in again.
            refuse(
                    response,
                    HttpServletResponse.SC_BAD_REQUEST,
                    "a ticket cannot be exchanged for another");
        } else {
            redirect(purpose, Handshake.Notes.of(request).user(), response);
        }
    }

    private void redirect(Purpose purpose, User user, HttpServletResponse response) {
        try {
            response.setHeader(
                    TcpRedirect.HEADER,
                    Objects.requireNonNull(tcp).redirect(purpose, user).encode());
            response.setHeader("Cache-Control", "no-store");
            response.setStatus(HttpServletResponse.SC_NO_CONTENT);
        } catch (MpregException e) {
            refuse(
                    response,
                    e instanceof MpregLimitException
                            ? TOO_MANY_REQUESTS
                            : HttpServletResponse.SC_SERVICE_UNAVAILABLE,
                    String.valueOf(e.getMessage()));
        }
    }

    private static void refuse(HttpServletResponse response, int status, String cause) {
        response.setStatus(status);
        response.setHeader(RefusalHeader.NAME, cause);
    }
}
