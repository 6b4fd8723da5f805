package io.mpreg.network.tcp;

import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.wire.tcp.Preface;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * The decisions that a listener leaves to the server and the node. All methods may block, and are
 * called by several threads.
 */
interface TcpAdmission {

    /**
     * The service behind an admitted connection.
     *
     * @param maxFrame maximum bytes of an incoming frame
     * @param acceptor creates the receiver, or refuses with an {@link io.mpreg.api.MpregException}
     */
    record Service(int maxFrame, Function<Channel, FrameReceiver> acceptor) {}

    /** Creates the server's side of a TLS connection. */
    SSLEngine engine() throws SSLException;

    /**
     * Identifies the peer and returns its service.
     *
     * @throws io.mpreg.api.MpregException if the peer is refused
     */
    Service admit(Preface preface, LoopSocket socket);

    /** Reports a peer that TLS has refused. */
    void refused(LoopSocket socket, String cause);
}
