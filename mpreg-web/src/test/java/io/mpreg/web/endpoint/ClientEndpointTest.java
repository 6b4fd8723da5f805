package io.mpreg.web.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.network.Peer;
import io.mpreg.network.SessionPort;
import io.mpreg.network.SocketSettings;
import io.mpreg.network.User;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.websocket.CloseReason;
import jakarta.websocket.RemoteEndpoint;
import jakarta.websocket.Session;
import jakarta.websocket.server.HandshakeRequest;
import jakarta.websocket.server.ServerEndpointConfig;
import java.lang.reflect.Proxy;
import java.security.Principal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

/** The endpoint opens a session only for acceptable clients. */
class ClientEndpointTest {

    private static final User ANN = new User("ann", Set.of());

    private final List<Integer> closeCodes = new ArrayList<>();
    private final List<Peer> opened = new ArrayList<>();
    private final List<String> causes = new ArrayList<>();
    private boolean starting;

    @Test
    void namesThePeerByItsRemoteAddress() throws Exception {
        Map<String, Object> answers =
                Map.of(
                        "getHeader",
                        "websocket",
                        "getRemoteAddr",
                        "192.0.2.7",
                        "getRemotePort",
                        4711,
                        "getHeaders",
                        Map.of(),
                        "getUserPrincipal",
                        (Principal) () -> "ann",
                        "isUserInRole",
                        false,
                        "getUserProperties",
                        new HashMap<String, Object>());
        BiFunction<String, Object[], Object> container = (method, arguments) -> answers.get(method);
        ServerEndpointConfig config = fake(ServerEndpointConfig.class, container);
        Runnable handshake =
                () ->
                        new Handshake()
                                .modifyHandshake(
                                        config, fake(HandshakeRequest.class, container), Map::of);
        new UpgradeFilter()
                .doFilter(
                        fake(HttpServletRequest.class, container),
                        fake(HttpServletResponse.class, container),
                        (request, response) -> handshake.run());
        assertThat(accepts(Subprotocols.JSON, Handshake.of(config))).isTrue();
        assertThat(opened).extracting(Peer::address).containsExactly("192.0.2.7:4711");

        handshake.run();
        assertThat(Handshake.of(config).address()).as("left on the thread").isEmpty();
    }

    @Test
    void opensASessionForAnAuthenticatedUser() {
        assertThat(accepts(Subprotocols.JSON, "http://node", ANN)).isTrue();
        assertThat(opened).containsExactly(new Peer("1", Subprotocols.JSON, ANN));
        assertThat(closeCodes).isEmpty();
    }

    @Test
    void refusesWithTheMatchingCloseCode() {
        assertThat(accepts("", "http://node", ANN)).isFalse();
        assertThat(accepts(Subprotocols.JSON, "http://other", ANN)).isFalse();
        assertThat(accepts(Subprotocols.JSON, "http://node", User.ANONYMOUS)).isFalse();
        starting = true;
        assertThat(accepts(Subprotocols.BINARY, "", ANN)).isFalse();
        assertThat(closeCodes).containsExactly(1002, 1008, 1008, 1013);
        assertThat(causes).hasSize(3).anyMatch(cause -> cause.contains("http://other"));
        assertThat(opened).isEmpty();
    }

    private boolean accepts(String subprotocol, String origin, User user) {
        return accepts(subprotocol, new Handshake.Notes(origin, "node", user, "", false));
    }

    private boolean accepts(String subprotocol, Handshake.Notes notes) {
        Session socket =
                fake(
                        Session.class,
                        (method, arguments) ->
                                switch (method) {
                                    case "getNegotiatedSubprotocol" -> subprotocol;
                                    case "getId" -> "1";
                                    case "getAsyncRemote" ->
                                            fake(RemoteEndpoint.Async.class, (m, a) -> null);
                                    case "close" ->
                                            closeCodes.add(
                                                    ((CloseReason) arguments[0])
                                                            .getCloseCode()
                                                            .getCode());
                                    default -> null;
                                });
        return ClientEndpoint.accept(socket, notes, new SecuredPort()) != null;
    }

    private final class SecuredPort implements SessionPort {
        @Override
        public SocketSettings settings() {
            return new SocketSettings(
                    1024, Duration.ofSeconds(1), Set.of(), true, false, false, true);
        }

        @Override
        public Instant now() {
            return Instant.ofEpochSecond(1000);
        }

        @Override
        public Set<String> listedRoles() {
            return Set.of();
        }

        @Override
        public void refused(String address, User user, String cause) {
            causes.add(cause);
        }

        @Override
        public FrameReceiver open(Peer peer, Channel channel) {
            if (starting) {
                throw MpregException.of(ErrorCode.UNAVAILABLE, "starting");
            }
            opened.add(peer);
            return fake(FrameReceiver.class, (method, arguments) -> null);
        }
    }

    private static <T> T fake(Class<T> type, BiFunction<String, Object[], Object> answers) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (self, method, arguments) -> answers.apply(method.getName(), arguments)));
    }
}
