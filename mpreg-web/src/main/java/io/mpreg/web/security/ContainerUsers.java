package io.mpreg.web.security;

import io.mpreg.api.cdi.security.ServerSecurity;
import io.mpreg.api.spi.Identity;
import io.mpreg.network.SessionPort;
import io.mpreg.network.User;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.Principal;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Asks the container for the user of a request, with the node's roles and those of applications.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ContainerUsers {
    /** Roles travel with every message, so a user with more groups needs them listed. */
    static final int MAX_UNLISTED_ROLES = 32;

    private static final Logger LOG = System.getLogger(ContainerUsers.class.getName());

    private final SessionPort port;
    private final ServerSecurity server;
    private final AtomicBoolean warned = new AtomicBoolean();

    ContainerUsers(SessionPort port, ServerSecurity server) {
        this.port = port;
        this.server = server;
    }

    /** Returns the user that the container knows already. */
    User known(HttpServletRequest request, Optional<Instant> expiry) {
        Principal principal = request.getUserPrincipal();
        if (principal == null) {
            return User.ANONYMOUS;
        }
        return new User(
                principal.getName(),
                roles(server.groupsOfRequest(), request::isUserInRole),
                TokenExpiry.of(principal).or(() -> expiry));
    }

    /**
     * Returns the owner of a certificate chain that has come without a request, or the anonymous
     * user.
     *
     * @param isCallerInRole the container's role check for the thread's user
     */
    User owner(X509Certificate[] chain, Predicate<String> isCallerInRole) {
        try {
            Optional<ServerSecurity.Login> login = server.loginByCertificate(chain);
            if (login.isPresent()) {
                return (User)
                        Objects.requireNonNull(
                                login.get().call(() -> user(server.caller(), isCallerInRole)));
            }
            return server.ownerOf(chain)
                    .map(owner -> user(owner, owner.roles()::contains))
                    .orElse(User.ANONYMOUS);
        } catch (Exception e) {
            LOG.log(Level.WARNING, "the container cannot log in the owner of a certificate", e);
            return User.ANONYMOUS;
        }
    }

    private User user(Identity identity, Predicate<String> isInRole) {
        return new User(identity.user(), roles(identity.roles(), isInRole));
    }

    private Set<String> roles(Set<String> groups, Predicate<String> isInRole) {
        Set<String> roles = applicationRoles(groups, isInRole);
        User.NODE_ROLES.stream().filter(isInRole).forEach(roles::add);
        if (isInRole.test(User.FEDERATION_ROLE)) {
            roles.add(User.FEDERATION_ROLE);
        }
        return roles;
    }

    private Set<String> applicationRoles(Set<String> groups, Predicate<String> isInRole) {
        Set<String> roles = new HashSet<>(groups);
        // The deployment may bind the node's roles to other groups than those of the same name.
        User.NODE_ROLES.forEach(roles::remove);
        roles.remove(User.FEDERATION_ROLE);
        Set<String> listed = port.listedRoles();
        if (!listed.isEmpty()) {
            roles.retainAll(listed);
            listed.stream().filter(isInRole).forEach(roles::add);
        } else if (roles.size() > MAX_UNLISTED_ROLES) {
            if (!warned.getAndSet(true)) {
                LOG.log(
                        Level.WARNING,
                        "users in more than {0} groups have only the roles of MPREG; list the"
                                + " roles that applications need in mpreg.security.roles",
                        MAX_UNLISTED_ROLES);
            }
            roles.clear();
        }
        return roles;
    }

    /** Authenticates a request; the result is anonymous if its credentials are not accepted. */
    User authenticate(
            HttpServletRequest request, HttpServletResponse response, Optional<Instant> expiry) {
        try {
            Optional<ServerSecurity.Login> owner =
                    certificates(request)
                            .filter(chain -> port.settings().certificates() && expiry.isEmpty())
                            .flatMap(server::loginByCertificate);
            if (owner.isPresent()) {
                return (User)
                        Objects.requireNonNull(owner.get().call(() -> known(request, expiry)));
            }
            return request.authenticate(response) ? known(request, expiry) : User.ANONYMOUS;
        } catch (Exception e) {
            // WildFly throws an unchecked exception for credentials that it cannot decode.
            LOG.log(Level.DEBUG, "the container refused to authenticate", e);
            return User.ANONYMOUS;
        }
    }

    /** Returns the client's certificate chain, which TLS has verified. */
    static Optional<X509Certificate[]> certificates(HttpServletRequest request) {
        return request.isSecure()
                        && request.getAttribute("jakarta.servlet.request.X509Certificate")
                                instanceof X509Certificate[] chain
                        && chain.length > 0
                ? Optional.of(chain)
                : Optional.empty();
    }
}
