package io.mpreg.engine.gate;

import java.util.Objects;
import java.util.Set;

/**
 * The identity behind a request.
 *
 * @param application the application or connection, for the monitor
 * @param principal the authenticated user's name; empty if anonymous
 * @param roles that user's roles
 * @param origin the source of the request
 */
public record Caller(String application, String principal, Set<String> roles, Origin origin) {

    /** The source of a request. */
    public enum Origin {
        /** The node itself. */
        NODE,
        /** An application in the same process. */
        LOCAL,
        /** A client over a connection. */
        REMOTE
    }

    /** The node itself. */
    public static final Caller NODE = new Caller("mpreg", "", Set.of(), Origin.NODE);

    public Caller {
        Objects.requireNonNull(application, "application");
        Objects.requireNonNull(principal, "principal");
        roles = Set.copyOf(roles);
        Objects.requireNonNull(origin, "origin");
    }

    /** Returns whether the caller may change how the node treats other clients. */
    public boolean mayOperate() {
        return isTrusted() || roles.contains(RoleNames.ADMIN) || roles.contains(RoleNames.OPERATOR);
    }

    /** Returns whether the caller may view information about other clients. */
    public boolean mayLook() {
        return mayOperate() || roles.contains(RoleNames.VIEWER);
    }

    /*
     * A remote caller without a name means that the node is not secured, so roles do not apply.
     */
    private boolean isTrusted() {
        return origin != Origin.REMOTE || principal.isEmpty();
    }

    /** An application in the same process. */
    public static Caller local(String application) {
        return new Caller(application, "", Set.of(), Origin.LOCAL);
    }
}
