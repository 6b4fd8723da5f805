package io.mpreg.api.cdi.cache;

import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.CacheLookup;
import io.mpreg.api.cache.CacheReservation;
import io.mpreg.api.cache.MpregCache;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.transaction.ApplicationTransactions;
import io.mpreg.concurrent.Futures;
import jakarta.interceptor.InvocationContext;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The logic of both cache interceptors. An unreachable cache never fails a cached method: the
 * method runs instead.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class CacheCalls {

    private static final System.Logger LOG = System.getLogger(CacheCalls.class.getName());

    /** The key of the context data that says that a call's invalidations are in its transaction. */
    private static final String JOINED = CacheCalls.class.getName() + ".joined";

    private final NodeTracker node;
    private final ApplicationTransactions transactions;
    private final CacheMethods methods;
    private final Map<LoadKey, CompletableFuture<Object>> stages = new ConcurrentHashMap<>();

    public CacheCalls(
            NodeTracker node, CacheMethods methods, ApplicationTransactions transactions) {
        this.transactions = transactions;
        this.node = node;
        this.methods = methods;
    }

    /** Intercepts a call of a cached method. */
    public @Nullable Object interceptCached(InvocationContext call) throws Exception {
        Optional<CachedMethod> cached = methods.cached(call.getMethod());
        return cached.isPresent()
                ? call(cached.get(), call.getParameters(), call::proceed)
                : call.proceed();
    }

    /** Intercepts a call of a method that invalidates entries. */
    public @Nullable Object invalidate(InvocationContext call) throws Exception {
        Optional<InvalidatingMethod> invalidation = methods.invalidation(call.getMethod());
        return invalidation.isPresent()
                ? invalidateAfter(invalidation.get(), call)
                : call.proceed();
    }

    /** Intercepts such a call within the method's transaction, and adds the invalidations to it. */
    public @Nullable Object joinInvalidation(InvocationContext call) throws Exception {
        @Nullable Object[] arguments = call.getParameters();
        Object result = call.proceed();
        InvalidatingMethod invalidation = methods.invalidation(call.getMethod()).orElse(null);
        if (invalidation == null || !transactions.isActive(null)) {
            return result;
        }
        invalidation.forEach(
                arguments,
                (scope, selector) ->
                        transactions.deferInvalidation(invalidation.region(), scope, selector));
        // Work that is still running is outside the transaction, so its end invalidates again.
        if (!(result instanceof CompletionStage<?> stage) || stage.toCompletableFuture().isDone()) {
            call.getContextData().put(JOINED, true);
        }
        return result;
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

    /** One run of a method as a cache loader. <b>Not</b> thread-safe. */
    private static final class Load {
        private final Callable<?> method;
        private final CachedMethod cached;
        private boolean ran;
        private @Nullable Exception failure;
        private @Nullable Object result;

        Load(Callable<?> method, CachedMethod cached) {
            this.method = method;
            this.cached = cached;
        }

        @Nullable Object run() throws Exception {
            ran = true;
            try {
                Object returned = method.call();
                result = returned instanceof Optional<?> held ? held.orElse(null) : returned;
            } catch (Exception e) {
                failure = e;
                throw e;
            }
            if (result == null && !cached.cacheNull()) {
                throw new UncachedNull();
            }
            return result;
        }
    }

    /** Returns the cached result, or runs the method and caches its result. */
    private @Nullable Object call(
            CachedMethod cached, @Nullable Object[] arguments, Callable<?> method)
            throws Exception {
        Optional<CacheClient> cache =
                node.connectedClient().map(client -> client.cache(cached.region()));
        if (cache.isEmpty()) {
            return method.call();
        }
        String key = cached.key().key(arguments);
        if (cached.async()) {
            return callAsync(cache.get(), key, cached, arguments, method);
        }
        Object value = value(cache.get(), key, cached, arguments, new Load(method, cached));
        return cached.optional() ? Optional.ofNullable(value) : value;
    }

    private static @Nullable Object value(
            CacheClient cache,
            String key,
            CachedMethod cached,
            @Nullable Object[] arguments,
            Load load)
            throws Exception {
        try {
            return MpregCache.<String, Object>of(cache, cached.type())
                    .getOrLoad(key, name -> load.run(), cached.options(arguments));
        } catch (MpregException e) {
            if (load.failure != null) {
                throw load.failure;
            }
            if (e.getCause() instanceof UncachedNull) {
                return null;
            }
            if (load.ran) {
                logNotCached(cached, key, e);
                return load.result;
            }
            if (e instanceof MpregUnavailableException) {
                return load.method.call();
            }
            throw sharedFailure(e);
        }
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
                key,
                cached.region(),
                String.join(" ", e.toString().lines().toList()));
    }

    @SuppressWarnings("unchecked") // the stage has the method's result type
    private CompletionStage<Object> callAsync(
            CacheClient cache,
            String key,
            CachedMethod cached,
            @Nullable Object[] arguments,
            Callable<?> method)
            throws Exception {
        CacheLookup found;
        try {
            found = cache.getOrReserve(key, cached.options(arguments));
        } catch (MpregUnavailableException e) {
            return (CompletionStage<Object>) method.call();
        }
        Optional<CacheReservation> reserved = found.reservation();
        if (found.value().isPresent()) {
            if (reserved.isPresent()) {
                refresh(reserved.get(), key, cached, method);
            }
            Object value = found.value().get().as(cached.type());
            return CompletableFuture.completedFuture(
                    cached.optional() ? Optional.ofNullable(value) : value);
        }
        CacheReservation reservation = reserved.orElseThrow();
        LoadKey shared = new LoadKey(cached.region(), key, reservation.generation());
        CompletableFuture<Object> mine = new CompletableFuture<>();
        CompletableFuture<Object> others = stages.putIfAbsent(shared, mine);
        if (others != null) {
            reservation.close();
            return others.copy();
        }
        CompletionStage<?> stage;
        try {
            stage = (CompletionStage<?>) method.call();
        } catch (Exception | Error e) {
            stages.remove(shared, mine);
            reservation.close();
            mine.completeExceptionally(e);
            throw e;
        }
        stage.whenComplete(
                (value, failure) -> {
                    keep(reservation, key, cached, value, failure);
                    stages.remove(shared, mine);
                    end(mine, value, failure);
                });
        return mine.copy();
    }

    /** Runs the method to refresh an old entry. If that fails, the next call tries again. */
    private static void refresh(
            CacheReservation reservation, String key, CachedMethod cached, Callable<?> method) {
        try {
            ((CompletionStage<?>) method.call())
                    .whenComplete(
                            (value, failure) -> keep(reservation, key, cached, value, failure));
        } catch (Exception e) {
            reservation.close();
            logNotCached(cached, key, e);
        }
    }

    private static void keep(
            CacheReservation reservation,
            String key,
            CachedMethod cached,
            @Nullable Object value,
            @Nullable Throwable failure) {
        Object held = value instanceof Optional<?> optional ? optional.orElse(null) : value;
        try (reservation) {
            if (failure == null && (held != null || cached.cacheNull())) {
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

    /**
     * Runs a method, and invalidates entries once it has returned or its stage has completed
     * normally.
     *
     * @throws MpregException if the invalidation fails
     */
    private @Nullable Object invalidateAfter(
            InvalidatingMethod invalidation, InvocationContext call) throws Exception {
        @Nullable Object[] arguments = call.getParameters();
        Object result = call.proceed();
        if (call.getContextData().remove(JOINED) != null) {
            return result;
        }
        transactions.warnIfUnset(call.getMethod());
        if (result instanceof CompletionStage<?> stage) {
            Object correlation = Correlation.capture();
            CompletionStage<Object> after =
                    stage.thenApply(
                            value -> {
                                Object before = Correlation.enter(correlation);
                                try {
                                    invalidate(invalidation, arguments);
                                } finally {
                                    Correlation.leave(before);
                                }
                                return value;
                            });
            return result instanceof CompletableFuture ? after.toCompletableFuture() : after;
        }
        invalidate(invalidation, arguments);
        return result;
    }

    /** Invalidates the entries. Without a node there are none. */
    private void invalidate(InvalidatingMethod invalidation, @Nullable Object[] arguments) {
        node.tryAttach()
                .ifPresent(
                        reached ->
                                invalidation.run(
                                        reached.client().cache(invalidation.region()), arguments));
    }
}
