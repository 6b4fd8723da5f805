package io.mpreg.ejb.session;

import io.mpreg.engine.gate.RoleNames;
import java.security.Principal;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Somebody whom the container has authenticated.
 *
 * @param name empty for nobody
 * @param roles the roles of that user
 */
public record User(String name, Set<String> roles) {

    /** Somebody who has not shown who they are. */
    public static final User ANONYMOUS = new User("", Set.of());

    public User {
        Objects.requireNonNull(name, "name");
        roles = Set.copyOf(roles);
    }

    /** Whether it is nobody. */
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
