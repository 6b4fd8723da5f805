package io.mpreg.api.cdi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.CacheLookup;
import io.mpreg.api.cache.CacheReservation;
import io.mpreg.api.cache.MpregCache;
import jakarta.interceptor.InvocationContext;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The logic of both cache interceptors. An unreachable cache never fails a cached method: the
 * method runs instead.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class CacheCalls {

    private static final System.Logger LOG = System.getLogger(CacheCalls.class.getName());

    private final LateNode node;
    private final CacheMethods methods;
    private final Map<Place, CompletableFuture<Object>> stages = new ConcurrentHashMap<>();

    CacheCalls(LateNode node, CacheMethods methods) {
        this.node = node;
        this.methods = methods;
    }

    /** Intercepts a call of a cached method. */
    @Nullable Object answer(InvocationContext call) throws Exception {
        Optional<CachedMethod> how = methods.cached(call.getMethod());
        return how.isPresent()
                ? call(how.get(), call.getParameters(), call::proceed)
                : call.proceed();
    }

    /** Intercepts a call of a method that invalidates entries. */
    @Nullable Object drop(InvocationContext call) throws Exception {
        Optional<Invalidation> what = methods.invalidation(call.getMethod());
        return what.isPresent()
                ? drop(what.get(), call.getParameters(), call::proceed)
                : call.proceed();
    }

    /** The key under which concurrent calls share one stage. */
    private record Place(String region, String key, String generation) {}

    /**
     * Signal for a null result that must not be cached. It never reaches the caller, so it has no
     * stack trace.
     */
    private static final class NotKept extends RuntimeException {

        private static final long serialVersionUID = 1L;

        NotKept() {
            super("null is not kept", null, false, false);
        }
    }

    /** One run of a method as a cache loader. <b>Not</b> thread-safe. */
    private static final class Load {
        private final Callable<?> method;
        private final CachedMethod how;
        private boolean ran;
        private @Nullable Exception failure;
        private @Nullable Object result;

        Load(Callable<?> method, CachedMethod how) {
            this.method = method;
            this.how = how;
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
            if (result == null && !how.keepsNull()) {
                throw new NotKept();
            }
            return result;
        }
    }

    /** Returns the cached result, or runs the method and caches its result. */
    private @Nullable Object call(
            CachedMethod how, @Nullable Object[] arguments, Callable<?> method) throws Exception {
        Optional<CacheClient> cache = node.usable().map(client -> client.cache(how.region()));
        if (cache.isEmpty()) {
            return method.call();
        }
        String key = how.key().key(arguments);
        if (how.async()) {
            return staged(cache.get(), key, how, arguments, method);
        }
        Object value = value(cache.get(), key, how, arguments, new Load(method, how));
        return how.optional() ? Optional.ofNullable(value) : value;
    }

    private static @Nullable Object value(
            CacheClient cache,
            String key,
            CachedMethod how,
            @Nullable Object[] arguments,
            Load load)
            throws Exception {
        try {
            return MpregCache.<String, Object>of(cache, how.type())
                    .getOrLoad(key, name -> load.run(), how.options(arguments));
        } catch (MpregException e) {
            if (load.failure != null) {
                throw load.failure;
            }
            if (e.getCause() instanceof NotKept) {
                return null;
            }
            if (load.ran) {
                unkept(how, key, e);
                return load.result;
            }
            if (e instanceof MpregUnavailableException) {
                return load.method.call();
            }
            throw others(e);
        }
    }

    /** Unwraps the failure of another caller's load that this call waited for. */
    private static Exception others(MpregException e) {
        return e.code() == ErrorCode.EXECUTION_FAILED
                        && e.getCause() instanceof RuntimeException own
                ? own
                : e;
    }

    private static void unkept(CachedMethod how, String key, Exception e) {
        LOG.log(
                System.Logger.Level.WARNING,
                "the result for key ''{0}'' is not kept in region ''{1}'': {2}",
                key,
                how.region(),
                String.join(" ", e.toString().lines().toList()));
    }

    @SuppressWarnings("unchecked") // the stage has the method's result type
    private CompletionStage<Object> staged(
            CacheClient cache,
            String key,
            CachedMethod how,
            @Nullable Object[] arguments,
            Callable<?> method)
            throws Exception {
        CacheLookup found;
        try {
            found = cache.getOrReserve(key, how.options(arguments));
        } catch (MpregUnavailableException e) {
            return (CompletionStage<Object>) method.call();
        }
        Optional<CacheReservation> reserved = found.reservation();
        if (found.value().isPresent()) {
            if (reserved.isPresent()) {
                refresh(reserved.get(), key, how, method);
            }
            Object value = found.value().get().as(how.type());
            return CompletableFuture.completedFuture(
                    how.optional() ? Optional.ofNullable(value) : value);
        }
        CacheReservation place = reserved.orElseThrow();
        Place shared = new Place(how.region(), key, place.generation());
        CompletableFuture<Object> mine = new CompletableFuture<>();
        CompletableFuture<Object> others = stages.putIfAbsent(shared, mine);
        if (others != null) {
            place.close();
            return others.copy();
        }
        CompletionStage<?> stage;
        try {
            stage = (CompletionStage<?>) method.call();
        } catch (Exception | Error e) {
            stages.remove(shared, mine);
            place.close();
            mine.completeExceptionally(e);
            throw e;
        }
        stage.whenComplete(
                (value, failure) -> {
                    keep(place, key, how, value, failure);
                    stages.remove(shared, mine);
                    end(mine, value, failure);
                });
        return mine.copy();
    }

    /** Runs the method to refresh an old entry. If that fails, the next call tries again. */
    private static void refresh(
            CacheReservation place, String key, CachedMethod how, Callable<?> method) {
        try {
            ((CompletionStage<?>) method.call())
                    .whenComplete((value, failure) -> keep(place, key, how, value, failure));
        } catch (Exception e) {
            place.close();
            unkept(how, key, e);
        }
    }

    private static void keep(
            CacheReservation place,
            String key,
            CachedMethod how,
            @Nullable Object value,
            @Nullable Throwable failure) {
        Object held = value instanceof Optional<?> optional ? optional.orElse(null) : value;
        try (place) {
            if (failure == null && (held != null || how.keepsNull())) {
                place.keep(held);
            }
        } catch (MpregException e) {
            unkept(how, key, e);
        }
    }

    private static void end(
            CompletableFuture<Object> mine, @Nullable Object value, @Nullable Throwable failure) {
        if (failure == null) {
            mine.complete(value);
        } else {
            mine.completeExceptionally(
                    failure instanceof CompletionException && failure.getCause() != null
                            ? failure.getCause()
                            : failure);
        }
    }

    /**
     * Runs a method, and invalidates entries once it has returned or its stage has completed
     * normally.
     *
     * @throws MpregException if the invalidation fails
     */
    private @Nullable Object drop(
            Invalidation what, @Nullable Object[] arguments, Callable<?> method) throws Exception {
        Object result = method.call();
        if (result instanceof CompletionStage<?> stage) {
            CompletionStage<Object> after =
                    stage.thenApply(
                            value -> {
                                drop(what, arguments);
                                return value;
                            });
            return result instanceof CompletableFuture ? after.toCompletableFuture() : after;
        }
        drop(what, arguments);
        return result;
    }

    /** Invalidates the entries. Without a node there are none. */
    private void drop(Invalidation what, @Nullable Object[] arguments) {
        node.now().ifPresent(reached -> what.run(reached.client().cache(what.region()), arguments));
    }
}
