package io.mpreg.api.cdi.security;

import io.mpreg.api.spi.Identity;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The security context of the application server. Jakarta EE 10 can neither list a caller's roles
 * nor run code as a user without credentials, so each server has an adapter.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface ServerSecurity {
    /** A server without security, or no server. */
    ServerSecurity NONE =
            new ServerSecurity() {
                @Override
                public Identity caller() {
                    return Identity.NONE;
                }

                @Override
                public Login login(Identity user) {
                    return Callable::call;
                }
            };

    /** Returns the adapter for the server of the calling thread's application. */
    static ServerSecurity find() {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        return LibertySecurity.find(loader).or(ElytronSecurity::find).orElse(NONE);
    }

    /** Returns the caller of this thread, with the names of its groups as roles. */
    Identity caller();

    /** Returns the groups of the user that this thread's HTTP request has just authenticated. */
    default Set<String> groupsOfRequest() {
        return caller().roles();
    }

    /** Logs in a user whom the node has authenticated. */
    Login login(Identity user);

    /**
     * Logs in the owner of a certificate chain that TLS has verified. Returns empty for an unknown
     * user, and on servers whose own authentication covers certificates.
     */
    default Optional<Login> loginByCertificate(X509Certificate[] chain) {
        return Optional.empty();
    }

    /**
     * Returns the owner of a verified certificate chain with the roles of the application's
     * security domain. Returns empty for an unknown user, and on servers that have {@link
     * #loginByCertificate}.
     */
    default Optional<Identity> ownerOf(X509Certificate[] chain) {
        return Optional.empty();
    }

    /** A user as the server knows it. */
    @FunctionalInterface
    interface Login {
        /** Runs an action with this user as the caller. */
        @Nullable Object call(Callable<?> action) throws Exception;
    }
}
