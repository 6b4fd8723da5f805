package io.mpreg.network;

import io.mpreg.engine.gate.RoleNames;
import java.security.Principal;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A user as authenticated by the container.
 *
 * @param name the user's name; empty if anonymous
 * @param roles the user's roles
 * @param expiry the end of the user's token, if there is one
 */
public record User(String name, Set<String> roles, Optional<Instant> expiry) implements Principal {
    public static final User ANONYMOUS = new User("", Set.of());

    /** The roles that the deployment descriptors declare. */
    public static final List<String> NODE_ROLES = RoleNames.ALL;

    /** The role of another cluster's gateway, which opens only {@code /mpreg/federation}. */
    public static final String FEDERATION_ROLE = "mpreg-federation";

    public User {
        Objects.requireNonNull(name, "name");
        roles = Set.copyOf(roles);
    }

    /** Creates a user whose credentials do not expire. */
    public User(String name, Set<String> roles) {
        this(name, roles, Optional.empty());
    }

    @Override
    public String getName() {
        return name;
    }

    /** Returns whether the user is another cluster's gateway, without a role for clients. */
    public boolean isOnlyGateway() {
        return roles.contains(FEDERATION_ROLE) && NODE_ROLES.stream().noneMatch(roles::contains);
    }

    public boolean isAnonymous() {
        return name.isEmpty();
    }

    /**
     * Returns the user of a request. A principal of the container gets those roles that the node
     * knows.
     */
    public static User of(@Nullable Principal principal, Predicate<String> isInRole) {
        if (principal instanceof User known) {
            return known;
        }
        return principal == null
                ? ANONYMOUS
                : new User(
                        principal.getName(),
                        Set.copyOf(NODE_ROLES.stream().filter(isInRole).toList()));
    }
}
