package io.mpreg.web.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.cdi.security.ServerSecurity;
import io.mpreg.api.spi.Identity;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.network.Peer;
import io.mpreg.network.SessionPort;
import io.mpreg.network.SocketSettings;
import io.mpreg.network.TicketPort;
import io.mpreg.network.User;
import io.mpreg.wire.ws.RefusalHeader;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.reflect.Proxy;
import java.security.Principal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The filter admits the right users and challenges the others. */
class AuthenticationFilterTest {

    private final Map<String, User> valid = new HashMap<>();
    private final Map<String, String> headers = new HashMap<>();
    private String path = "/mpreg/ws";
    private final List<String> causes = new ArrayList<>();
    private Set<String> listed = Set.of();
    private Set<String> groups = Set.of();
    private String authorization;
    private String query;
    private Principal principal;
    private boolean containerAccepts;
    private int status = 200;
    private HttpServletRequest passed;

    private void enter(boolean secured) throws Exception {
        status = 200;
        passed = null;
        SocketSettings settings =
                new SocketSettings(
                        1000, Duration.ofSeconds(1), Set.of(), secured, true, false, true);
        new AuthenticationFilter(
                        new Port(settings, listed, causes), new Office(), new Server(groups))
                .doFilter(request(), response(), (request, r) -> passed = as(request));
    }

    private static HttpServletRequest as(Object request) {
        return (HttpServletRequest) request;
    }

    private HttpServletRequest request() {
        return proxy(
                HttpServletRequest.class,
                (method, argument) ->
                        switch (method) {
                            case "getQueryString" -> query;
                            case "getServletPath" -> path.substring("/mpreg".length());
                            case "getPathInfo" -> null;
                            case "getHeader" -> authorization;
                            case "getHeaders" ->
                                    Collections.enumeration(
                                            Stream.ofNullable(authorization).toList());
                            case "getRemoteAddr" -> "127.0.0.1";
                            case "getRemotePort" -> 1;
                            case "getUserPrincipal" -> principal;
                            case "isUserInRole", "isSecure" -> false;
                            case "authenticate" -> authenticate();
                            case "getSession" -> asked(argument);
                            default -> throw new AssertionError(method);
                        });
    }

    /*
     * No HTTP session exists, and none may be created.
     */
    private static Object asked(Object[] argument) {
        assertThat(argument).containsExactly(false);
        return null;
    }

    private boolean authenticate() {
        principal = containerAccepts ? () -> "ann" : null;
        return containerAccepts;
    }

    private HttpServletResponse response() {
        return proxy(
                HttpServletResponse.class,
                (method, argument) ->
                        switch (method) {
                            case "isCommitted" -> false;
                            case "containsHeader" -> headers.containsKey(argument[0]);
                            case "setHeader" ->
                                    headers.put((String) argument[0], (String) argument[1]);
                            case "setStatus" -> {
                                status = (Integer) argument[0];
                                yield null;
                            }
                            default -> throw new AssertionError(method);
                        });
    }

    private interface Call {
        Object run(String method, Object[] arguments);
    }

    private static <T> T proxy(Class<T> type, Call call) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (self, method, arguments) -> call.run(method.getName(), arguments)));
    }

    @Test
    void everybodyEntersANodeThatIsNotSecured() throws Exception {
        enter(false);
        assertThat(passed).isNotNull();
        assertThat(status).isEqualTo(200);
    }

    @Test
    void noHttpSessionIsMadeForAConnection() throws Exception {
        enter(false);
        assertThat(passed.getSession()).isNull();
        assertThat(passed.getSession(true)).isNull();
    }

    @Test
    void refusesUnknownUsers() throws Exception {
        enter(true);
        assertThat(passed).isNull();
        assertThat(status).isEqualTo(401);
        assertThat(headers).containsEntry("WWW-Authenticate", "Basic realm=\"mpreg\"");
    }

    @Test
    void admitsAuthenticatedUsers() throws Exception {
        containerAccepts = true;
        enter(true);
        assertThat(passed.getUserPrincipal().getName()).isEqualTo("ann");
    }

    @Test
    void aTicketStandsForItsUserOnce() throws Exception {
        valid.put("t1", new User("bob", Set.of("mpreg-viewer")));
        query = "x=1&ticket=t1";
        enter(true);
        assertThat(passed.getUserPrincipal().getName()).isEqualTo("bob");
        assertThat(passed.getRemoteUser()).isEqualTo("bob");
        assertThat(passed.isUserInRole("mpreg-viewer")).isTrue();
        assertThat(passed.isUserInRole("mpreg-admin")).isFalse();
        enter(true);
        assertThat(status).isEqualTo(401);
    }

    @Test
    void aTicketThatCannotBeCheckedIsNeitherAdmittedNorChallenged() throws Exception {
        query = "ticket=t.silent";
        enter(true);
        assertThat(passed).isNull();
        assertThat(status).isEqualTo(503);
        assertThat(headers).containsOnlyKeys(RefusalHeader.NAME);
        enter(false);
        assertThat(passed.getUserPrincipal()).isNull();
    }

    @Test
    void ignoresAnonymousTicketsAndTicketsOnOtherPaths() throws Exception {
        valid.put("t1", User.ANONYMOUS);
        query = "ticket=t1";
        enter(true);
        assertThat(status).isEqualTo(401);
        valid.put("t2", new User("bob", Set.of()));
        query = "ticket=t2";
        path = "/mpreg/api/ticket";
        enter(true);
        assertThat(status).isEqualTo(401);
        assertThat(valid).containsKey("t2");
    }

    @Test
    void aTokenCountsUntilItsExpiryWhateverTheContainerAccepts() throws Exception {
        containerAccepts = true;
        for (String claims : List.of("{\"exp\":1000}", "{}", "{", "{\"exp\":1001}")) {
            authorization =
                    "bearer eyJ9."
                            + Base64.getUrlEncoder().encodeToString(claims.getBytes(UTF_8))
                            + ".x";
            enter(true);
        }
        assertThat(causes)
                .containsExactly(
                        "the token expired at 1970-01-01T00:16:40Z",
                        "the token has no claim exp",
                        "the token has no claim exp");
        assertThat(admitted().expiry()).contains(Instant.ofEpochSecond(1001));
    }

    @Test
    void aTicketDoesNotOutliveItsToken() throws Exception {
        valid.put("t", new User("bob", Set.of(), Optional.of(Instant.ofEpochSecond(999))));
        query = "ticket=t";
        enter(true);
        assertThat(passed).isNull();
        assertThat(headers.get(RefusalHeader.NAME)).startsWith("the token expired");
    }

    @Test
    void groupsAreRolesWithinABound() throws Exception {
        containerAccepts = true;
        groups = Set.of("clerk", "mpreg-admin");
        enter(true);
        assertThat(admitted().roles()).containsExactly("clerk");
        groups =
                IntStream.rangeClosed(0, ContainerUsers.MAX_UNLISTED_ROLES)
                        .mapToObj(i -> "g" + i)
                        .collect(Collectors.toSet());
        enter(true);
        assertThat(admitted().roles()).isEmpty();
        listed = Set.of("g7", "other");
        enter(true);
        assertThat(admitted().roles()).containsExactly("g7");
    }

    private User admitted() {
        return (User) passed.getUserPrincipal();
    }

    private record Server(Set<String> groups) implements ServerSecurity {
        @Override
        public Identity caller() {
            return new Identity("ann", groups);
        }

        @Override
        public Login login(Identity user) {
            throw new AssertionError("nobody is logged in here");
        }
    }

    private record Port(SocketSettings settings, Set<String> listed, List<String> causes)
            implements SessionPort {
        @Override
        public Instant now() {
            return Instant.ofEpochSecond(1000);
        }

        @Override
        public Set<String> listedRoles() {
            return listed;
        }

        @Override
        public void refused(String address, User user, String cause) {
            causes.add(cause);
        }

        @Override
        public FrameReceiver open(Peer peer, Channel channel) {
            throw new AssertionError("no session is opened here");
        }
    }

    private final class Office implements TicketPort {
        @Override
        public String issue(User user) {
            throw new AssertionError("no ticket is issued here");
        }

        @Override
        public Duration lifetime() {
            return Duration.ofSeconds(30);
        }

        @Override
        public Optional<User> redeem(String ticket) {
            if (ticket.endsWith(".silent")) {
                throw MpregException.of(ErrorCode.UNAVAILABLE, "node silent did not answer");
            }
            return Optional.ofNullable(valid.remove(ticket));
        }

        @Override
        public Optional<User> redeemOwn(String ticket) {
            throw new AssertionError("a handshake may have the ticket of any member");
        }
    }
}
