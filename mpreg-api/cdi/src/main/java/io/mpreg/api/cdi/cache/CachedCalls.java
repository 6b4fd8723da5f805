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
import io.mpreg.wire.cache.UnreadableEntries;
import io.mpreg.wire.text.LogText;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The calls of cached methods. An unreachable cache or an unreadable entry never fails one: the
 * method runs instead.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class CachedCalls {

    private static final System.Logger LOG = System.getLogger(CachedCalls.class.getName());

    /** The ends of another caller's load that say nothing about this call. */
    private static final Set<ErrorCode> FAILED_LOADS =
            Set.of(ErrorCode.EXECUTION_FAILED, ErrorCode.PAYLOAD_TOO_LARGE);

    private final NodeTracker node;
    private final String deployment = UUID.randomUUID().toString();
    private final ApplicationTransactions transactions;
    private final ResultForms forms;

    /**
     * The running asynchronous loads. Each ends with the source of results for its other callers.
     */
    private final Map<LoadKey, CompletableFuture<Supplier<@Nullable Object>>> stages =
            new ConcurrentHashMap<>();

    private final UnreadableEntries unreadable = new UnreadableEntries(LOG);

    CachedCalls(NodeTracker node, ApplicationTransactions transactions, ResultForms forms) {
        this.forms = forms;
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

    /**
     * Signal for a result that only its own caller may have, such as one whose transaction has not
     * committed. It never reaches a caller.
     */
    private static final class Unshared extends RuntimeException {

        private static final long serialVersionUID = 1L;

        Unshared() {
            super("the result is not cached", null, false, false);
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
    private final class Load {
        private final Target method;
        private final CachedMethod cached;
        private final String key;
        private final Thread caller = Thread.currentThread();
        private boolean ran;
        private @Nullable Exception failure;
        private @Nullable Object result;

        Load(Target method, CachedMethod cached, String key) {
            this.key = key;
            this.method = method;
            this.cached = cached;
        }

        @Nullable Object runUncached() throws Exception {
            ran = true;
            try {
                result = cached.content(method.call());
                return result;
            } catch (Exception e) {
                failure = e;
                throw e;
            }
        }

        /** Returns the form to store. */
        Value run() throws Exception {
            if (!caller.equals(Thread.currentThread())) {
                // A refresh in the background.
                return new Load(method, cached, key).run();
            }
            runUncached();
            if (method.rolledBack().getAsBoolean()) {
                throw new Unshared();
            }
            if (result == null && !cached.cacheNull()) {
                throw new UncachedNull();
            }
            return form(cached, key, result).orElseThrow(Unshared::new);
        }

        boolean hasResult() {
            return ran && failure == null;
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
        return cached.result(
                value(cache.get(), key, cached, options, new Load(method, cached, key)));
    }

    /** Returns the form in which a result is stored and shared, if it has one. */
    private Optional<Value> form(CachedMethod cached, String key, @Nullable Object content) {
        try {
            return forms.of(cached, content);
        } catch (MpregException e) {
            logNotCached(cached, key, e);
            return Optional.empty();
        }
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
            Value found = getOrLoad(cache, key, options, load);
            if (load.hasResult()) {
                return load.result;
            }
            try {
                return found == null ? null : found.as(cached.type());
            } catch (RuntimeException e) {
                dropUnreadable(cache, key, e);
            }
            if (!load.ran) {
                getOrLoad(cache, key, options, load);
            }
            return load.hasResult() ? load.result : load.runUncached();
        } catch (MpregException e) {
            if (load.failure != null) {
                throw load.failure;
            }
            if (e.getCause() instanceof Unshared) {
                return load.ran ? load.result : load.runUncached();
            }
            if (e.getCause() instanceof UncachedNull) {
                return null;
            }
            if (load.ran) {
                logNotCached(cached, key, e);
                return load.result;
            }
            if (e.code() == ErrorCode.EXECUTION_FAILED
                    && e.getCause() instanceof Exception own
                    && cached.mayThrow(own)
                    && !(own instanceof InterruptedException || own instanceof MpregException)) {
                // The answer of the method to the caller whose load this one has waited for.
                throw own;
            }
            if (e instanceof MpregUnavailableException || FAILED_LOADS.contains(e.code())) {
                return load.runUncached();
            }
            throw e;
        }
    }

    private @Nullable Value getOrLoad(
            CacheClient cache, String key, PutOptions options, Load load) {
        CacheLoader<Value> loader = name -> load.run();
        Optional<CacheWork> work = transactions.cacheWork(null);
        return work.isPresent()
                ? work.get().getOrLoad(cache, key, Value.class, loader, options)
                : cache.getOrLoad(key, Value.class, loader, options);
    }

    /** Removes an entry that the codec cannot decode as the method's type. */
    private void dropUnreadable(CacheClient cache, String key, RuntimeException failure) {
        unreadable.report(cache.region(), key, failure);
        cache.remove(key);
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
                    return CompletableFuture.completedFuture(cached.result(value));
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
        CompletableFuture<Supplier<@Nullable Object>> mine = new CompletableFuture<>();
        CompletableFuture<Supplier<@Nullable Object>> others = stages.putIfAbsent(shared, mine);
        CompletableFuture<Object> answer = new CompletableFuture<>();
        if (others != null) {
            reservation.close();
            var unused = others.whenComplete((results, failure) -> end(answer, results, failure));
            return answer;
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
                    Optional<Value> form = Optional.empty();
                    try {
                        form = keep(reservation, key, cached, method, value, failure);
                    } finally {
                        stages.remove(shared, mine);
                        if (failure == null) {
                            mine.complete(copies(cached, form, value));
                        } else {
                            mine.completeExceptionally(failure);
                        }
                        end(answer, () -> value, failure);
                    }
                });
        return answer;
    }

    /** Returns the source of results that their callers may change, if the result has a form. */
    private static Supplier<@Nullable Object> copies(
            CachedMethod cached, Optional<Value> form, @Nullable Object result) {
        return () -> {
            try {
                return form.isPresent() ? cached.result(form.get().as(cached.type())) : result;
            } catch (MpregException unreadable) {
                return result;
            }
        };
    }

    private CacheLookup getOrReserve(CacheClient cache, String key, PutOptions options) {
        Optional<CacheWork> work = transactions.cacheWork(null);
        return work.isPresent()
                ? work.get().getOrReserve(cache, key, options)
                : cache.getOrReserve(key, options);
    }

    /** Runs the method to refresh an old entry. If that fails, the next call tries again. */
    private void refresh(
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

    /** Stores the result of a stage if it may be stored, and returns its form. */
    private Optional<Value> keep(
            CacheReservation reservation,
            String key,
            CachedMethod cached,
            Target method,
            @Nullable Object value,
            @Nullable Throwable failure) {
        Object held = cached.content(value);
        Optional<Value> form = Optional.empty();
        try (reservation) {
            if (failure == null && (held != null || cached.cacheNull())) {
                form = form(cached, key, held);
            }
            if (form.isPresent() && !method.rolledBack().getAsBoolean()) {
                reservation.keep(form.get());
            }
        } catch (MpregException e) {
            logNotCached(cached, key, e);
        }
        return form;
    }

    /* A dependent stage would wrap the failure, which the method's own stage does not. */
    private static void end(
            CompletableFuture<Object> answer,
            Supplier<@Nullable Object> result,
            @Nullable Throwable failure) {
        if (failure == null) {
            answer.complete(result.get());
        } else {
            answer.completeExceptionally(failure);
        }
    }

    /* In development, the results of an earlier deployment are those of other code. */
    private String author() {
        Application application = node.application();
        return application.settings().dev() ? deployment : application.identity();
    }
}
