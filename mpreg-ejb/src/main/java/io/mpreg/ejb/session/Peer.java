package io.mpreg.ejb.session;

import java.util.Objects;

/**
 * The client at the other end of a connection.
 *
 * @param address the remote address, for display
 * @param subprotocol the negotiated subprotocol
 * @param user the user
 */
public record Peer(String address, String subprotocol, User user) {

    public Peer {
        Objects.requireNonNull(address, "address");
        Objects.requireNonNull(subprotocol, "subprotocol");
        Objects.requireNonNull(user, "user");
    }
}
