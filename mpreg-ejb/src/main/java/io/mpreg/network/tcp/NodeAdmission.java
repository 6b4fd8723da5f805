package io.mpreg.network.tcp;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.network.ClusterTickets;
import io.mpreg.network.Peer;
import io.mpreg.network.PeerPort;
import io.mpreg.network.SocketSettings;
import io.mpreg.network.User;
import io.mpreg.wire.tcp.Preface;
import io.mpreg.wire.tcp.Purpose;
import io.mpreg.wire.tcp.TcpRedirect;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * The rules for entering a node by TCP. Every identity is the container's: that of a ticket, or the
 * owner of a client certificate.
 *
 * <p>An anonymous peer's ticket is a <i>pass</i>: a random text for each purpose that lasts as long
 * as the listener. It shows only that the peer has reached this node's endpoint, and strangers
 * cannot use up the users' tickets with it.
 */
final class NodeAdmission implements TcpAdmission {

    private final TcpServer.Ports ports;
    private final String scheme;
    private final ServerTls tls;
    private final Map<Purpose, String> passes = new EnumMap<>(Purpose.class);
    private volatile boolean paused;

    NodeAdmission(TcpServer.Ports ports, String scheme, ServerTls tls) {
        this.ports = ports;
        this.scheme = scheme;
        this.tls = tls;
        for (Purpose purpose : Purpose.values()) {
            passes.put(purpose, UUID.randomUUID().toString());
        }
    }

    /** Issues the ticket of a peer that an endpoint has admitted. */
    String ticket(Purpose purpose, User user) {
        return user.isAnonymous() || purpose == Purpose.MEMBER
                ? pass(purpose)
                : prefix(purpose) + ClusterTickets.forIssuer(ports.tickets().issue(user));
    }

    /* The ticket of a link begins with the pass, so that a client's ticket opens none. */
    private String prefix(Purpose purpose) {
        return purpose == Purpose.CLIENT ? "" : pass(purpose);
    }

    private Optional<User> redeem(Preface preface) {
        String prefix = prefix(preface.purpose());
        String ticket = preface.ticket();
        return ticket.length() > prefix.length()
                        && isSame(ticket.substring(0, prefix.length()), prefix)
                ? ports.tickets().redeemOwn(ticket.substring(prefix.length()))
                : Optional.empty();
    }

    private static boolean isSame(String given, String secret) {
        return MessageDigest.isEqual(
                given.getBytes(StandardCharsets.UTF_8), secret.getBytes(StandardCharsets.UTF_8));
    }

    private String pass(Purpose purpose) {
        return Objects.requireNonNull(passes.get(purpose));
    }

    void pause(boolean isPaused) {
        paused = isPaused;
    }

    @Override
    public SSLEngine engine() throws SSLException {
        return tls.engine();
    }

    @Override
    public Service admit(Preface preface, LoopSocket socket) {
        if (paused) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "the server takes no more requests");
        }
        User user = identify(preface, socket);
        return switch (preface.purpose()) {
            case CLIENT -> client(user, socket);
            case MEMBER -> peer(ports.members(), user, socket);
            case GATEWAY -> peer(ports.gateways(), user, socket);
        };
    }

    private User identify(Preface preface, LoopSocket socket) {
        if (isSame(preface.ticket(), pass(preface.purpose()))) {
            return User.ANONYMOUS;
        }
        if (preface.purpose() == Purpose.CLIENT && preface.ticket().isEmpty()) {
            return socket.certificates()
                    .filter(chain -> ports.sessions().settings().certificates())
                    .map(ports.owners())
                    .orElse(User.ANONYMOUS);
        }
        User user =
                redeem(preface)
                        .orElseThrow(
                                () ->
                                        refusal(
                                                socket,
                                                User.ANONYMOUS,
                                                "the ticket is unknown, used or expired"));
        if (user.expiry().isPresent() && !user.expiry().get().isAfter(ports.sessions().now())) {
            throw refusal(socket, user, "the token expired at " + user.expiry().get());
        }
        return user;
    }

    private Service client(User user, LoopSocket socket) {
        SocketSettings settings = ports.sessions().settings();
        if (settings.secured() && user.isAnonymous()) {
            throw refusal(socket, user, whyAnonymous(socket, settings));
        }
        if (user.isOnlyGateway()) {
            throw refusal(
                    socket, user, "the role " + User.FEDERATION_ROLE + " is valid only for links");
        }
        MpregException block = ports.sessions().block(user).orElse(null);
        if (block != null) {
            ports.sessions().refused(socket.address(), user, String.valueOf(block.getMessage()));
            throw block;
        }
        Peer peer = new Peer(scheme, socket.address(), "mpreg.v1.bin", user);
        return new Service(settings.maxFrame(), channel -> ports.sessions().open(peer, channel));
    }

    private static String whyAnonymous(LoopSocket socket, SocketSettings settings) {
        if (socket.certificates().isEmpty()) {
            return "the node is secured; show a trusted client certificate, or log in at wss://HOST:PORT/mpreg/ws?"
                    + TcpRedirect.QUERY;
        }
        return settings.certificates()
                ? "the client certificate belongs to no user"
                : "client certificates need mpreg.transport.certificates on the node";
    }

    private static Service peer(PeerPort port, User user, LoopSocket socket) {
        return new Service(port.maxFrame(), channel -> port.accept(socket.host(), user, channel));
    }

    private MpregException refusal(LoopSocket socket, User user, String cause) {
        ports.sessions().refused(socket.address(), user, cause);
        return MpregException.of(ErrorCode.NOT_AUTHENTICATED, cause);
    }

    @Override
    public void refused(LoopSocket socket, String cause) {
        ports.sessions().refused(socket.address(), User.ANONYMOUS, cause);
    }
}
