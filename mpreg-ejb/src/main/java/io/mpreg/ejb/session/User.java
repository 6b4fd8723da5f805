package io.mpreg.ejb.session;

import io.mpreg.engine.gate.RoleNames;
import java.security.Principal;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A user as authenticated by the container.
 *
 * @param name the user's name; empty if anonymous
 * @param roles the user's roles
 */
public record User(String name, Set<String> roles) {

    public static final User ANONYMOUS = new User("", Set.of());

    public User {
        Objects.requireNonNull(name, "name");
        roles = Set.copyOf(roles);
    }

    public boolean isAnonymous() {
        return name.isEmpty();
    }

    /** Returns the user that the container authenticated, with those roles that the node knows. */
    public static User of(@Nullable Principal principal, Predicate<String> isInRole) {
        return principal == null
                ? ANONYMOUS
                : new User(
                        principal.getName(),
                        Set.copyOf(RoleNames.ALL.stream().filter(isInRole).toList()));
    }
}
