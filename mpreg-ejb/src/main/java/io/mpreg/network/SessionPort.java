package io.mpreg.network;

import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import java.time.Instant;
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

    /** Returns whether an administrator has blocked a user, whom {@link #open} would refuse. */
default boolean isBlocked(User user) {
return false;
}

/** Returns the node's time. */
    Instant now();

    /** Returns the applications' role names that the configuration lists. */
    Set<String> listedRoles();

    /** Logs, counts and publishes the refusal of a connection. */
    void refused(String address, User user, String cause);
}
