package io.mpreg.network;

import java.util.Objects;

/**
 * The client at the other end of a connection.
 *
 * @param transport {@code ws}, {@code tcp} or {@code tls}
 * @param address the remote address, for display
 * @param subprotocol the negotiated subprotocol
 * @param user the user
 */
public record Peer(String transport, String address, String subprotocol, User user) {

    public Peer {
        Objects.requireNonNull(address, "address");
        Objects.requireNonNull(subprotocol, "subprotocol");
        Objects.requireNonNull(user, "user");
    }

    /** Creates the peer of a WebSocket. */
    public Peer(String address, String subprotocol, User user) {
        this("ws", address, subprotocol, user);
    }
}
