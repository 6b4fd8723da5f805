package io.mpreg.api.spi;

import java.util.Set;

/**
 * A user on whose behalf an application in the server acts.
 *
 * @param user the user's name; empty for nobody
 * @param roles the user's roles
 * @since 0.2
 */
public record Identity(String user, Set<String> roles) {
    /** No user. */
    public static final Identity NONE = new Identity("", Set.of());

    public Identity {
        roles = user.isEmpty() ? Set.of() : Set.copyOf(roles);
    }

    /** Returns whether there is no user. */
    public boolean isNone() {
        return user.isEmpty();
    }
}
