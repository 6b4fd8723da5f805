package io.mpreg.api.cdi.security;

import io.mpreg.api.MpregException;
import io.mpreg.api.spi.Identity;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The callers for whom the threads of one application work.
 *
 * <p><b>Bounds.</b> A login is reused for a minute. Beyond 1,000 logins, all are made anew.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Callers {
    private static final System.Logger LOG = System.getLogger(Callers.class.getName());
    private static final int MAX_LOGINS = 1_000;
    private static final long LOGIN_LIFETIME_MS = 60_000;

    private record CachedLogin(ServerSecurity.Login login, long since) {}

    @SuppressWarnings("ThreadLocalUsage") // applications that share the API must not share callers
    private final ThreadLocal<@Nullable Identity> served = new ThreadLocal<>();

    private final Map<Identity, CachedLogin> logins = new ConcurrentHashMap<>();
    private final AtomicBoolean warned = new AtomicBoolean();
    private final ServerSecurity server;
    private final boolean actsAsCaller;
    private final LongSupplier millis;

    /**
     * Creates the callers of an application.
     *
     * @param actsAsCaller whether its injected client acts as the caller
     * @param millis a monotonic clock
     */
    public Callers(ServerSecurity server, boolean actsAsCaller, LongSupplier millis) {
        this.server = server;
        this.actsAsCaller = actsAsCaller;
        this.millis = millis;
    }

    /** Returns whether the injected client acts as the caller. */
    public boolean actsAsCaller() {
        return actsAsCaller;
    }

    /**
     * Returns the caller of the annotated method that this thread runs, or else the server's
     * caller.
     */
    public Identity current() {
        Identity known = served.get();
        return known != null ? known : server.caller();
    }

    /** Runs an action for a caller, whom the server then sees too. */
    @Nullable Object callAs(Identity caller, Callable<?> action) throws Exception {
        Identity before = served.get();
        served.set(caller);
        try {
            return caller.isNone() ? action.call() : cachedLogin(caller).call(action);
        } finally {
            served.set(before);
        }
    }

    private ServerSecurity.Login cachedLogin(Identity caller) {
        long now = millis.getAsLong();
        CachedLogin known = logins.get(caller);
        if (known == null || now - known.since() >= LOGIN_LIFETIME_MS) {
            if (logins.size() >= MAX_LOGINS) {
                logins.clear();
            }
            known = new CachedLogin(login(caller), now);
            logins.put(caller, known);
        }
        return known.login();
    }

    /* Without a login the server sees an anonymous caller, which grants nothing. */
    private ServerSecurity.Login login(Identity caller) {
        try {
            return server.login(caller);
        } catch (MpregException e) {
            LOG.log(
                    warned.getAndSet(true)
                            ? System.Logger.Level.DEBUG
                            : System.Logger.Level.WARNING,
                    "EJBs see the callers of annotated methods as anonymous: {0}",
                    e.getMessage());
            return Callable::call;
        }
    }
}
