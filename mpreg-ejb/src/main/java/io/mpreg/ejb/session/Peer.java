package io.mpreg.ejb.session;

import java.util.Objects;
import java.util.Set;

/**
 * The client at the other end of a connection.
 *
 * @param address the remote address, for display
 * @param subprotocol the negotiated subprotocol
 * @param principal the authenticated user's name; empty if anonymous
 * @param roles the user's roles
 */
public record Peer(String address, String subprotocol, String principal, Set<String> roles) {

    public Peer {
        Objects.requireNonNull(address, "address");
        Objects.requireNonNull(subprotocol, "subprotocol");
        Objects.requireNonNull(principal, "principal");
        roles = Set.copyOf(roles);
    }
}
