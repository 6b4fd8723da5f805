package io.mpreg.web.endpoint;

import io.mpreg.network.Peer;
import io.mpreg.network.SessionPort;
import io.mpreg.network.User;
import io.mpreg.web.socket.ReadBuffers;
import io.mpreg.web.socket.StreamChannel;
import io.mpreg.wire.ws.AcceptKey;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.inject.Inject;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Answers the handshake on Open Liberty and upgrades the connection to a {@link StreamChannel}.
 * Other servers, TLS, other protocols and requests that would be refused continue to the
 * container's endpoint.
 */
public class TakeoverFilter extends HttpFilter {

    private static final long serialVersionUID = 1L;

    private static final String PROTOCOL = "Sec-WebSocket-Protocol";
    private static final String KEY = "Sec-WebSocket-Key";
    private static final String VERSION = "13";

    /** Package prefix of Open Liberty. */
    private static final String LIBERTY = "com.ibm.";

    private final transient ReadBuffers buffers = new ReadBuffers();
    @Inject private transient @Nullable SessionPort port;
    @Resource private transient @Nullable ManagedScheduledExecutorService timer;

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        // Over TLS, long messages stall on Liberty's upgraded stream or arrive damaged.
        if (!isLiberty(getServletContext()) || request.isSecure() || !takes(request)) {
            chain.doFilter(request, response);
            return;
        }

        SessionPort to = Objects.requireNonNull(port);
        Handshake.Notes notes = Handshake.Notes.of(request);
        User user = notes.user();
        if (!to.settings().streams()
                || !OriginRule.allows(to.settings(), notes)
                || (to.settings().secured() && user.isAnonymous())) {
            chain.doFilter(request, response);
            return;
        }
        String subprotocol = Subprotocols.chosen(List.of(header(request, PROTOCOL)));
        switchProtocols(request, response, subprotocol);
        Peer peer = new Peer(notes.address(), subprotocol, user);
        request.upgrade(StreamChannel.class)
                .configure(
                        new StreamChannel.Setup(
                                Subprotocols.options(subprotocol, to.settings()),
                                channel -> to.open(peer, channel),
                                buffers,
                                Objects.requireNonNull(timer)));
    }

    static boolean isLiberty(ServletContext server) {
        return server.getClass().getName().startsWith(LIBERTY);
    }

    /** Writes the response that accepts a handshake. */
    static void switchProtocols(
            HttpServletRequest request, HttpServletResponse response, String subprotocol) {
        response.setStatus(HttpServletResponse.SC_SWITCHING_PROTOCOLS);
        response.setHeader("Upgrade", "websocket");
        response.setHeader("Connection", connection(header(request, "User-Agent")));
        response.setHeader("Sec-WebSocket-Accept", AcceptKey.of(header(request, KEY)));
        response.setHeader(PROTOCOL, subprotocol);
    }

    /*
     * Returns whether the request is a handshake that this filter can answer.
     */
    static boolean takes(HttpServletRequest request) {
        return isHandshake(request)
                && isCarried(
                        Subprotocols.chosen(List.of(header(request, PROTOCOL))),
                        !header(request, "Origin").isEmpty());
    }

    static boolean isHandshake(HttpServletRequest request) {
        return "GET".equals(request.getMethod())
                && header(request, "Upgrade").equalsIgnoreCase("websocket")
                && header(request, "Connection").toLowerCase(Locale.ROOT).contains("upgrade")
                && header(request, "Sec-WebSocket-Version").equals(VERSION)
                && !header(request, KEY).isEmpty();
    }

    /*
     * JSON is taken over for browsers only; other clients may insist on the container's exact response.
     */
    private static boolean isCarried(String subprotocol, boolean isPage) {
        return subprotocol.equals(Subprotocols.BINARY)
                || (subprotocol.equals(Subprotocols.JSON) && isPage);
    }

    /**
     * Returns the Connection header of the response. Without {@code close}, Liberty resumes HTTP
     * after the WebSocket ends. The JDK, WebKit and OkHttp refuse that value, so only clients that
     * are known to take it get it. MPREG's own has no user agent.
     */
    static String connection(String userAgent) {
        return userAgent.isEmpty()
                        || userAgent.contains("Chrome/")
                        || userAgent.contains("Firefox/")
                ? "Upgrade, close"
                : "Upgrade";
    }

    private static String header(HttpServletRequest request, String name) {
        String value = request.getHeader(name);
        return value == null ? "" : value;
    }
}
