package io.mpreg.web.security;

import io.mpreg.ejb.session.SessionPort;
import io.mpreg.ejb.session.TicketPort;
import io.mpreg.ejb.session.User;
import jakarta.inject.Inject;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Admits users authenticated by the container or by a ticket, and everybody if the node is not
 * secured. The configuration decides, so one build serves both cases.
 *
 * <p>A refused request gets HTTP 401 before the upgrade.
 */
public class AuthenticationFilter extends HttpFilter {

    private static final long serialVersionUID = 1L;

    private static final Logger LOG = System.getLogger(AuthenticationFilter.class.getName());
    private static final String TICKET = "ticket";
    private static final String CHALLENGE = "WWW-Authenticate";
    private static final String SOCKET = "/ws";

    @Inject private transient @Nullable SessionPort port;
    @Inject private transient @Nullable TicketPort tickets;

    /** Creates the filter for the container, which injects its fields. */
    public AuthenticationFilter() {}

    @SuppressWarnings("UnnecessaryAssignment") // used without a container
    AuthenticationFilter(SessionPort port, TicketPort tickets) {
        this.port = port;
        this.tickets = tickets;
    }

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        Optional<User> holder = holder(request);
        if (holder.isPresent()) {
            chain.doFilter(new TicketRequest(request, holder.get()), response);
        } else if (!Objects.requireNonNull(port).settings().secured()
                || authenticated(request, response)) {
            chain.doFilter(new SessionlessRequest(request), response);
        }
    }

    /*
     * Tickets are valid for the WebSocket path only. The query is parsed here because getParameter might consume the body.
     */
    private Optional<User> holder(HttpServletRequest request) {
        String query = request.getQueryString();
        if (query == null
                || !request.getRequestURI().startsWith(request.getContextPath() + SOCKET)) {
            return Optional.empty();
        }
        for (String pair : query.split("&")) {
            if (pair.startsWith(TICKET + "=")) {
                return Objects.requireNonNull(tickets)
                        .redeem(pair.substring(TICKET.length() + 1))
                        .filter(user -> !user.isAnonymous());
            }
        }
        return Optional.empty();
    }

    private static boolean authenticated(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        if (request.getUserPrincipal() != null) {
            return true;
        }
        try {
            if (request.authenticate(response) && request.getUserPrincipal() != null) {
                return true;
            }
        } catch (ServletException e) {
            LOG.log(Level.DEBUG, "the container refused to authenticate", e);
        }
        if (!response.isCommitted()) {
            // WildFly omits the challenge if the request had no credentials.
            if (!response.containsHeader(CHALLENGE)) {
                response.setHeader(CHALLENGE, "Basic realm=\"mpreg\"");
            }
            response.setStatus(HttpServletResponse.SC_UNAUTHORIZED);
        }
        return false;
    }
}
