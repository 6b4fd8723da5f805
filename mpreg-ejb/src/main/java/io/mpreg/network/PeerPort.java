package io.mpreg.network;

import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;

/**
 * The service behind an endpoint for other nodes.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public interface PeerPort {

    String subprotocol();

    /** Returns the limit of an incoming frame in bytes. */
    int maxFrame();

    /** Returns whether the node runs and is configured for such peers. */
    boolean isOpen();

    /**
     * Takes a connection before the handshake of its protocol.
     *
     * @param host the peer's address, for the log
     * @param user the user that the container has authenticated
     * @throws io.mpreg.api.MpregException if the connection is refused
     */
    FrameReceiver accept(String host, User user, Channel channel);
}
