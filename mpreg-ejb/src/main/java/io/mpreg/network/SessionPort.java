package io.mpreg.network;

import io.mpreg.api.MpregException;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * The service with which endpoints open sessions.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public interface SessionPort {

    SocketSettings settings();

    /**
     * Opens a session for a connection that has just been made.
     *
     * @throws io.mpreg.api.MpregUnavailableException if the node is starting or stopping
     */
    FrameReceiver open(Peer peer, Channel channel);

    /** Returns the refusal of a user whom an administrator has blocked; empty for all others. */
    default Optional<MpregException> block(User user) {
        return Optional.empty();
    }

    /** Returns the node's time. */
    Instant now();

    /** Returns the applications' role names that the configuration lists. */
    Set<String> listedRoles();

    /** Logs, counts and publishes the refusal of a connection. */
    void refused(String address, User user, String cause);
}
