package io.mpreg.web.security;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.cdi.security.ServerSecurity;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.network.SessionPort;
import io.mpreg.network.TicketPort;
import io.mpreg.network.User;
import io.mpreg.wire.ws.RefusalHeader;
import jakarta.inject.Inject;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Admits users authenticated by the container or by a ticket, and everybody if the node is not
 * secured. The configuration decides, so one build serves both cases.
 *
 * <p>A refused request gets HTTP 401 before the upgrade, with the cause in a header and in the log.
 * A blocked user gets 403.
 */
public class AuthenticationFilter extends HttpFilter {

    private static final long serialVersionUID = 1L;

    private static final String TICKET = "ticket";
    private static final String CHALLENGE = "WWW-Authenticate";
    private static final String AUTHORIZATION = "Authorization";
    private static final String SOCKET = "/ws";

    @Inject private transient @Nullable SessionPort port;
    @Inject private transient @Nullable TicketPort tickets;

    private transient @Nullable ContainerUsers users;

    /**
     * Whether credentials count on an open node too, as they do for every application on WildFly.
     */
    private boolean proactive;

    /** Creates the filter for the container, which injects its fields. */
    public AuthenticationFilter() {}

    @SuppressWarnings("UnnecessaryAssignment") // used without a container
    AuthenticationFilter(SessionPort port, TicketPort tickets, ServerSecurity server) {
        this.port = port;
        this.tickets = tickets;
        this.users = new ContainerUsers(port, server);
    }

    @Override
    public void init() {
        users = new ContainerUsers(Objects.requireNonNull(port), ServerSecurity.find());
        proactive = getServletContext().getClass().getName().startsWith("io.undertow.");
    }

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        SessionPort node = Objects.requireNonNull(port);
        ContainerUsers container = Objects.requireNonNull(users);
        String scheme = scheme(request);
        boolean required = node.settings().secured() || (proactive && scheme.equals("basic"));
        boolean offered =
                proactive
                        && (!scheme.isEmpty() || ContainerUsers.certificates(request).isPresent());
        Optional<Instant> token =
                TokenExpiry.of(Collections.list(request.getHeaders(AUTHORIZATION)));
        Optional<User> holder = Optional.empty();
        try {
            holder = ticket(request).flatMap(Objects.requireNonNull(tickets)::redeem);
        } catch (MpregUnavailableException e) {
            if (node.settings().secured()) {
                // The ticket may be valid, and a challenge would make a browser ask for a password.
                response.setHeader(RefusalHeader.NAME, e.getMessage());
                response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
                return;
            }
        }
        User user =
                holder.filter(known -> !known.isAnonymous())
                        .orElseGet(() -> container.known(request, token));
        if ((required || offered) && user.isAnonymous() && expired(token).isEmpty()) {
            user = container.authenticate(request, response, token);
        }
        Optional<String> refusal =
                (required || response.isCommitted()) && user.isAnonymous()
                        ? expired(token).or(() -> Optional.of(rejected(request)))
                        : expired(user.expiry());
        if (user.isOnlyGateway() && !path(request).equals("/federation")) {
            // As a client, another cluster could read what no rule lets out.
            refusal =
                    Optional.of(
                            "the role "
                                    + User.FEDERATION_ROLE
                                    + " is valid only for /mpreg/federation");
        }
        String address = request.getRemoteAddr() + ":" + request.getRemotePort();
        // A link is no client: its breaker cuts it, and its arrivals have a user of their own.
        Optional<MpregException> block =
                path(request).equals("/federation") ? Optional.empty() : node.block(user);
        if (refusal.isEmpty() && block.isPresent()) {
            node.refused(address, user, String.valueOf(block.get().getMessage()));
            forbid(response, block.get());
            return;
        }
        if (refusal.isEmpty()) {
            // Credentials that an open node does not need may have failed.
            response.setStatus(HttpServletResponse.SC_OK);
            chain.doFilter(new UserRequest(request, user), response);
            return;
        }
        node.refused(address, user, refusal.get());
        challenge(response, refusal.get());
    }

    /* Tickets are valid for the WebSocket path only. The query is parsed here because getParameter might consume the body. */
    private static Optional<String> ticket(HttpServletRequest request) {
        String query = request.getQueryString();
        if (query == null || !SOCKET.equals(path(request))) {
            return Optional.empty();
        }
        return Arrays.stream(query.split("&"))
                .filter(pair -> pair.startsWith(TICKET + "="))
                .map(pair -> pair.substring(TICKET.length() + 1))
                .findFirst();
    }

    /* Open Liberty would accept a token for five more minutes, and WildFly one that never expires. */
    private Optional<String> expired(Optional<Instant> expiry) {
        return expiry.filter(end -> !end.isAfter(Objects.requireNonNull(port).now()))
                .map(
                        end ->
                                end.equals(TokenExpiry.MISSING)
                                        ? "the token has no claim exp"
                                        : "the token expired at " + end);
    }

    /* Names the kind of credentials that failed, but nothing that the client has sent. */
    private static String rejected(HttpServletRequest request) {
        if (!scheme(request).isEmpty()) {
            return switch (scheme(request)) {
                case "basic" -> "the user name or the password is wrong";
                case "bearer" ->
                        "the token is not accepted; check its signature, issuer and audience";
                default -> "the Authorization header is neither Basic nor Bearer";
            };
        }
        if (ticket(request).isPresent()) {
            return "the ticket is unknown, used or expired";
        }
        return ContainerUsers.certificates(request).isPresent()
                ? "the client certificate belongs to no user"
                : "the request has no password, token, ticket or trusted certificate";
    }

    private static String path(HttpServletRequest request) {
        return request.getServletPath() + Objects.requireNonNullElse(request.getPathInfo(), "");
    }

    private static String scheme(HttpServletRequest request) {
        String authorization = request.getHeader(AUTHORIZATION);
        return authorization == null ? "" : authorization.split(" ", 2)[0].toLowerCase(Locale.ROOT);
    }

    private static void forbid(HttpServletResponse response, MpregException block)
            throws IOException {
        RestResponse problem = RestResponse.problem(block);
        response.setStatus(problem.status());
        response.setHeader(RefusalHeader.NAME, block.getMessage());
        response.setContentType(problem.body().contentType());
        response.getOutputStream().write(problem.body().bytes());
    }

    private static void challenge(HttpServletResponse response, String cause) {
        if (response.isCommitted()) {
            return;
        }
        // WildFly omits the challenge if the request had no credentials.
        if (!response.containsHeader(CHALLENGE)) {
            response.setHeader(CHALLENGE, "Basic realm=\"mpreg\"");
        }
        response.setHeader(RefusalHeader.NAME, cause);
        response.setStatus(HttpServletResponse.SC_UNAUTHORIZED);
    }
}
