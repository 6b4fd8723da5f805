package io.mpreg.api.cdi.lock;

import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.api.lock.MpregLocked;
import io.mpreg.wire.Millis;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The locks for which one consumer method has waited in vain. Its next calls only try them, and
 * otherwise wait at their queue. If each waited its whole time, a few such messages would take all
 * places. Now and then a call does wait, so that a lock with many takers comes to this one too.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class BusyLocks {

    /** The time for which a lock counts as busy, in multiples of the wait for it. */
    private static final int WAITS = 10;

    /** The number of locks that are remembered; the oldest is forgotten. */
    private static final int MAX_LOCKS = 1024;

    private static final ThreadLocal<@Nullable BusyLocks> CURRENT = new ThreadLocal<>();

    private final Method method;
    private final boolean locked;
    private final LongSupplier millis;

    /** Guarded by this. */
    private final Map<String, Long> busySince = new LinkedHashMap<>();

    public BusyLocks(Method method, LongSupplier millis) {
        this.method = method;
        this.locked = method.isAnnotationPresent(MpregLocked.class);
        this.millis = millis;
    }

    /** Makes the call for a delivery. A direct caller of the method always waits. */
    public @Nullable Object during(Callable<?> call) throws Exception {
        if (!locked) {
            return call.call();
        }
        CURRENT.set(this);
        try {
            return call.call();
        } finally {
            CURRENT.remove();
        }
    }

    /** Takes the lock for a call of a method. */
    static FencedLock hold(InjectedLocks locks, LockSpec spec, Method called) {
        BusyLocks own = CURRENT.get();
        if (own == null || !own.method.equals(called)) {
            return locks.hold(spec);
        }
        try {
            FencedLock lock = locks.hold(own.isBusy(spec) ? spec.waitFor(Duration.ZERO) : spec);
            own.forget(spec);
            return lock;
        } catch (MpregTimeoutException e) {
            own.remember(spec);
            throw e;
        }
    }

    private synchronized boolean isBusy(LockSpec spec) {
        Long since = busySince.get(spec.name());
        return since != null && (millis.getAsLong() - since) / WAITS < Millis.of(spec.waitFor());
    }

    private synchronized void remember(LockSpec spec) {
        if (!isBusy(spec)) {
            busySince.put(spec.name(), millis.getAsLong());
        }
        if (busySince.size() > MAX_LOCKS) {
            busySince.remove(busySince.keySet().iterator().next());
        }
    }

    private synchronized void forget(LockSpec spec) {
        busySince.remove(spec.name());
    }
}
