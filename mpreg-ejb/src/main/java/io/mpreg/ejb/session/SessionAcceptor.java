package io.mpreg.ejb.session;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.session.Session;
import io.mpreg.engine.session.Sessions;
import io.mpreg.engine.session.spi.Dialect;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.network.Peer;
import io.mpreg.network.SessionPort;
import io.mpreg.network.SocketSettings;
import io.mpreg.network.User;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Accepts connections while the node is running. Only opening a session goes through this bean; the
 * session itself is a plain object.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
@ApplicationScoped
public class SessionAcceptor implements SessionPort {

    private volatile SocketSettings settings = SocketSettings.defaults();
    private volatile @Nullable Sessions sessions;
    private volatile @Nullable Gate gate;

    /** Starts accepting connections. */
    public void open(Sessions to, SocketSettings how, Gate by) {
        gate = by;
        settings = how;
        sessions = to;
    }

    /** Stops accepting connections. Existing sessions stay open. */
    public void shut() {
        sessions = null;
    }

    @Override
    public SocketSettings settings() {
        return settings;
    }

    @Override
    public FrameReceiver open(Peer peer, Channel channel) {
        Sessions to = sessions;
        if (to == null) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE, "the node is starting or stopping; try again");
        }
        Caller caller =
                new Caller(
                        peer.transport() + " " + peer.address(),
                        peer.user().name(),
                        peer.user().roles(),
                        Caller.Origin.REMOTE);
        Dialect dialect = Dialect.of(peer.subprotocol());
        Session session = to.open(caller, channel, dialect);
        peer.user().expiry().ifPresent(session::expireAt);
        return session;
    }

    @Override
    public Optional<MpregException> block(User user) {
        Caller caller = new Caller("", user.name(), user.roles(), Caller.Origin.REMOTE);
        return Optional.ofNullable(gate)
                .filter(by -> by.isBlocked(caller))
                .map(by -> Permissions.blockError());
    }

    @Override
    public Instant now() {
        return Clock.system().instant();
    }

    @Override
    public Set<String> listedRoles() {
        return Optional.ofNullable(gate).map(Gate::listedRoles).orElse(Set.of());
    }

    @Override
    public void refused(String address, User user, String cause) {
        Gate to = gate;
        if (to != null) {
            to.denials().refusedConnection(user.name(), address, cause);
        }
    }
}
