package io.mpreg.engine.rpc;

import io.mpreg.api.MpregException;
import io.mpreg.api.Registration;
import io.mpreg.engine.gate.OpenRights;
import io.mpreg.engine.gate.Permissions;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The registration of a function, which is withdrawn with its owner's right and returns with it.
 * The node does this itself, because a {@link Registration} cannot tell its holder of an end.
 *
 * <p><b>Threads.</b> Thread-safe. Providers are opened and closed outside the lock.
 */
final class WatchedFunction implements Registration {
    private final Permissions permissions;
    private final Runnable check;
    private final Supplier<Registration> provide;
    private final Consumer<MpregException> withdrawn;
    private final String id;
    private volatile Registration provider;

    // Guarded by this.
    private OpenRights.@Nullable Watch watch;
    private boolean closed;

    private WatchedFunction(
            Permissions permissions,
            Runnable check,
            Supplier<Registration> provide,
            Consumer<MpregException> withdrawn) {
        this.permissions = permissions;
        this.check = check;
        this.provide = provide;
        this.withdrawn = withdrawn;
        this.provider = provide.get();
        this.id = provider.id();
    }

    /**
     * Provides a function, or throws its refusal.
     *
     * @param withdrawn gets the reason for each withdrawal, and for a return that fails
     */
    static Registration open(
            Permissions permissions,
            Runnable check,
            Supplier<Registration> provide,
            Consumer<MpregException> withdrawn) {
        WatchedFunction function = new WatchedFunction(permissions, check, provide, withdrawn);
        function.watchRight();
        return function;
    }

    private void watchRight() {
        synchronized (this) {
            if (!closed) {
                watch = permissions.watch(check, this::withdraw);
                return;
            }
        }
        provider.close();
    }

    private void withdraw(MpregException why) {
        provider.close();
        awaitRight();
        withdrawn.accept(why);
    }

    private synchronized void awaitRight() {
        if (!closed) {
            watch = permissions.awaitRight(check, this::resume);
        }
    }

    private void resume() {
        try {
            provider = provide.get();
            watchRight();
        } catch (MpregException refusal) {
            // Another change may have taken the right again. Otherwise the name is taken.
            if (OpenRights.refusal(check).isPresent()) {
                awaitRight();
            }
            withdrawn.accept(refusal);
        }
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            if (watch != null) {
                watch.close();
            }
        }
        provider.close();
    }
}
