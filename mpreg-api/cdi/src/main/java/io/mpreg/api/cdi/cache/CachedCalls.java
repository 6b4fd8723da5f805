package io.mpreg.api.cdi.cache;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.Value;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.CacheLoader;
import io.mpreg.api.cache.CacheLookup;
import io.mpreg.api.cache.CacheReservation;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cdi.node.Application;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.transaction.ApplicationTransactions;
import io.mpreg.api.cdi.transaction.CacheWork;
import io.mpreg.concurrent.Futures;
import io.mpreg.wire.cache.UnreadableEntries;
import io.mpreg.wire.text.LogText;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The calls of cached methods. An unreachable cache or an unreadable entry never fails one: the
 * method runs instead.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class CachedCalls {

    private static final System.Logger LOG = System.getLogger(CachedCalls.class.getName());

    private final NodeTracker node;
    private final String deployment = UUID.randomUUID().toString();
    private final ApplicationTransactions transactions;
    private final Map<LoadKey, CompletableFuture<Object>> stages = new ConcurrentHashMap<>();

    private final UnreadableEntries unreadable = new UnreadableEntries(LOG);

    CachedCalls(NodeTracker node, ApplicationTransactions transactions) {
        this.node = node;
        this.transactions = transactions;
    }

    /**
     * The method behind the interceptor.
     *
     * @param rolledBack tells after a call whether the method's own transaction has not committed
     */
    record Target(Callable<?> body, BooleanSupplier rolledBack) {
        @Nullable Object call() throws Exception {
            return body.call();
        }
    }

    /** Signal for a result whose transaction has not committed. It never reaches the caller. */
    private static final class RolledBack extends RuntimeException {

        private static final long serialVersionUID = 1L;

        RolledBack() {
            super("the method's transaction has not committed", null, false, false);
        }
    }

    /** The key under which concurrent calls share one stage. */
    private record LoadKey(String region, String key, String generation) {}

    /**
     * Signal for a null result that must not be cached. It never reaches the caller, so it has no
     * stack trace.
     */
    private static final class UncachedNull extends RuntimeException {

        private static final long serialVersionUID = 1L;

        UncachedNull() {
            super("null is not cached", null, false, false);
        }
    }

    /** One run of a method as a cache loader. Only a run on the caller's thread is recorded. */
    private static final class Load {
        private final Target method;
        private final CachedMethod cached;
        private final Thread caller = Thread.currentThread();
        private boolean ran;
        private @Nullable Exception failure;
        private @Nullable Object result;

        Load(Target method, CachedMethod cached) {
            this.method = method;
            this.cached = cached;
        }

        @Nullable Object runUncached() throws Exception {
            ran = true;
            try {
                Object returned = method.call();
                result = returned instanceof Optional<?> held ? held.orElse(null) : returned;
                return result;
            } catch (Exception e) {
                failure = e;
                throw e;
            }
        }

        @Nullable Object run() throws Exception {
            if (!caller.equals(Thread.currentThread())) {
                // A refresh in the background.
                return new Load(method, cached).run();
            }
            runUncached();
            if (method.rolledBack().getAsBoolean()) {
                throw new RolledBack();
            }
            if (result == null && !cached.cacheNull()) {
                throw new UncachedNull();
            }
            return result;
        }
    }

    /** Returns the cached result, or runs the method and caches its result. */
    @Nullable Object call(CachedMethod cached, @Nullable Object[] arguments, Target method)
            throws Exception {
        Optional<CacheClient> cache = reachable(cached.region());
        if (cache.isEmpty()) {
            return method.call();
        }
        String key = cached.key().key(arguments);
        PutOptions options = cached.options(author(), arguments);
        if (cached.async()) {
            return callAsync(cache.get(), key, cached, options, method);
        }
        Object value = value(cache.get(), key, cached, options, new Load(method, cached));
        return cached.optional() ? Optional.ofNullable(value) : value;
    }

    private Optional<CacheClient> reachable(String region) {
        try {
            return node.connectedClient().map(client -> node.regions().open(client, region));
        } catch (MpregUnavailableException e) {
            return Optional.empty();
        }
    }

    private @Nullable Object value(
            CacheClient cache, String key, CachedMethod cached, PutOptions options, Load load)
            throws Exception {
        try {
            Object found = getOrLoad(cache, key, options, load);
            try {
                return found instanceof Value value ? value.as(cached.type()) : found;
            } catch (RuntimeException e) {
                dropUnreadable(cache, key, e);
            }
            if (!load.ran) {
                getOrLoad(cache, key, options, load);
            }
            return load.ran && load.failure == null ? load.result : load.runUncached();
        } catch (MpregException e) {
            if (load.failure != null) {
                throw load.failure;
            }
            if (e.getCause() instanceof RolledBack) {
                return load.ran ? load.result : load.runUncached();
            }
            if (e.getCause() instanceof UncachedNull) {
                return null;
            }
            if (load.ran) {
                logNotCached(cached, key, e);
                return load.result;
            }
            if (e instanceof MpregUnavailableException) {
                return load.runUncached();
            }
            throw sharedFailure(e);
        }
    }

    /** Returns the entry as a {@link Value}, or the object that this caller has loaded. */
    @SuppressWarnings({"unchecked", "rawtypes"}) // the region does not cast the loaded value
    private @Nullable Object getOrLoad(
            CacheClient cache, String key, PutOptions options, Load load) {
        Class<Object> type = (Class) Value.class;
        CacheLoader<Object> loader = name -> load.run();
        Optional<CacheWork> work = transactions.cacheWork(null);
        return work.isPresent()
                ? work.get().getOrLoad(cache, key, type, loader, options)
                : cache.getOrLoad(key, type, loader, options);
    }

    /** Removes an entry that the codec cannot decode as the method's type. */
    private void dropUnreadable(CacheClient cache, String key, RuntimeException failure) {
        unreadable.report(cache.region(), key, failure);
        cache.remove(key);
    }

    /** Unwraps the failure of another caller's load that this call waited for. */
    private static Exception sharedFailure(MpregException e) {
        return e.code() == ErrorCode.EXECUTION_FAILED
                        && e.getCause() instanceof RuntimeException own
                ? own
                : e;
    }

    private static void logNotCached(CachedMethod cached, String key, Exception e) {
        LOG.log(
                System.Logger.Level.WARNING,
                "the result for key ''{0}'' is not cached in region ''{1}'': {2}",
                LogText.of(key),
                cached.region(),
                LogText.of(e).toString());
    }

    @SuppressWarnings("unchecked") // the stage has the method's result type
    private CompletionStage<Object> callAsync(
            CacheClient cache, String key, CachedMethod cached, PutOptions options, Target method)
            throws Exception {
        CacheLookup found;
        try {
            found = getOrReserve(cache, key, options);
            if (found.value().isPresent()) {
                try {
                    Object value = found.value().get().as(cached.type());
                    found.reservation().ifPresent(old -> refresh(old, key, cached, method));
                    return CompletableFuture.completedFuture(
                            cached.optional() ? Optional.ofNullable(value) : value);
                } catch (RuntimeException e) {
                    found.reservation().ifPresent(CacheReservation::close);
                    dropUnreadable(cache, key, e);
                    found = getOrReserve(cache, key, options);
                }
            }
        } catch (MpregUnavailableException e) {
            return (CompletionStage<Object>) Objects.requireNonNull(method.call());
        }
        if (found.reservation().isEmpty()) {
            return (CompletionStage<Object>) Objects.requireNonNull(method.call());
        }
        CacheReservation reservation = found.reservation().get();
        LoadKey shared = new LoadKey(cached.region(), key, reservation.generation());
        CompletableFuture<Object> mine = new CompletableFuture<>();
        CompletableFuture<Object> others = stages.putIfAbsent(shared, mine);
        if (others != null) {
            reservation.close();
            return others.copy();
        }
        CompletionStage<?> stage;
        try {
            stage = (CompletionStage<?>) Objects.requireNonNull(method.call());
        } catch (Exception | Error e) {
            stages.remove(shared, mine);
            reservation.close();
            mine.completeExceptionally(e);
            throw e;
        }
        stage.whenComplete(
                (value, failure) -> {
                    keep(reservation, key, cached, method, value, failure);
                    stages.remove(shared, mine);
                    end(mine, value, failure);
                });
        return mine.copy();
    }

    private CacheLookup getOrReserve(CacheClient cache, String key, PutOptions options) {
        Optional<CacheWork> work = transactions.cacheWork(null);
        return work.isPresent()
                ? work.get().getOrReserve(cache, key, options)
                : cache.getOrReserve(key, options);
    }

    /** Runs the method to refresh an old entry. If that fails, the next call tries again. */
    private static void refresh(
            CacheReservation reservation, String key, CachedMethod cached, Target method) {
        try {
            ((CompletionStage<?>) Objects.requireNonNull(method.call()))
                    .whenComplete(
                            (value, failure) ->
                                    keep(reservation, key, cached, method, value, failure));
        } catch (Exception e) {
            reservation.close();
            logNotCached(cached, key, e);
        }
    }

    private static void keep(
            CacheReservation reservation,
            String key,
            CachedMethod cached,
            Target method,
            @Nullable Object value,
            @Nullable Throwable failure) {
        Object held = value instanceof Optional<?> optional ? optional.orElse(null) : value;
        try (reservation) {
            if (failure == null
                    && !method.rolledBack().getAsBoolean()
                    && (held != null || cached.cacheNull())) {
                reservation.keep(held);
            }
        } catch (MpregException e) {
            logNotCached(cached, key, e);
        }
    }

    private static void end(
            CompletableFuture<Object> mine, @Nullable Object value, @Nullable Throwable failure) {
        if (failure == null) {
            mine.complete(value);
        } else {
            mine.completeExceptionally(Futures.unwrap(failure));
        }
    }

    /* In development, the results of an earlier deployment are those of other code. */
    private String author() {
        Application application = node.application();
        return application.settings().dev() ? deployment : application.identity();
    }
}
