package io.mpreg.api.cdi.cache;

import io.mpreg.api.Correlation;
import io.mpreg.api.MpregException;
import io.mpreg.api.cdi.carrier.Carriers;
import io.mpreg.api.cdi.carrier.ReceiverValues;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.transaction.ApplicationTransactions;
import io.mpreg.api.cdi.transaction.CacheWork;
import io.mpreg.api.codec.mapping.MappingRules;
import jakarta.interceptor.InvocationContext;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The entry of the cache interceptors, and the invalidations of annotated methods.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class CacheCalls {

    /** The key of the context data that says that a call's invalidations are in its transaction. */
    private static final String JOINED = CacheCalls.class.getName() + ".joined";

    /** The key of the context data with the cache work of a cached method's transaction. */
    private static final String WORK = CacheCalls.class.getName() + ".work";

    private final NodeTracker node;
    private final ApplicationTransactions transactions;
    private final CacheMethods methods;
    private final CachedCalls cachedCalls;

    public CacheCalls(
            NodeTracker node,
            CacheMethods methods,
            ApplicationTransactions transactions,
            Supplier<Optional<MappingRules>> rules) {
        this.transactions = transactions;
        this.node = node;
        this.methods = methods;
        this.cachedCalls =
                new CachedCalls(node, transactions, new ResultForms(node::application, rules));
    }

    /** Intercepts a call of a cached method. */
    public @Nullable Object interceptCached(InvocationContext call) throws Exception {
        Optional<CachedMethod> cached = methods.cached(call.getTarget(), call.getMethod());
        if (cached.isEmpty()) {
            return call.proceed();
        }
        Carriers carriers = node.carriers();
        Callable<?> body = call::proceed;
        BooleanSupplier rolledBack = () -> hasRolledBack(call);
        if (cached.get().carried().isEmpty()) {
            return cachedCalls.call(
                    cached.get(), call.getParameters(), new CachedCalls.Target(body, rolledBack));
        }
        Map<String, String> values = carriers.captureForKeys(cached.get().carried());
        Thread caller = Thread.currentThread();
        // A refresh in the background must compute the result for the values of its key.
        Callable<?> anywhere =
                () ->
                        caller.equals(Thread.currentThread())
                                ? body.call()
                                : new ReceiverValues(carriers, true).around(values, body).call();
        return cachedCalls.call(
                cached.get(),
                Carriers.withValues(call.getParameters(), values),
                new CachedCalls.Target(anywhere, rolledBack));
    }

    /** Intercepts such a call within the method's transaction, which may roll back silently. */
    public @Nullable Object watchTransaction(InvocationContext call) throws Exception {
        transactions.cacheWork(null).ifPresent(work -> call.getContextData().put(WORK, work));
        return call.proceed();
    }

    private static boolean hasRolledBack(InvocationContext call) {
        return call.getContextData().get(WORK) instanceof CacheWork work && work.hasFailed();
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
        InvalidatingMethod invalidation = methods.invalidation(call.getMethod()).orElse(null);
        if (invalidation == null) {
            return call.proceed();
        }
        @Nullable Object[] arguments = arguments(invalidation, call);
        Object result = call.proceed();
        if (!transactions.isActive(null)) {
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

    /**
     * Runs a method, and invalidates entries once it has returned or its stage has completed
     * normally.
     *
     * @throws MpregException if the invalidation fails
     */
    private @Nullable Object invalidateAfter(
            InvalidatingMethod invalidation, InvocationContext call) throws Exception {
        @Nullable Object[] arguments = arguments(invalidation, call);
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

    /* The values are captured before the call, whose stage may end on another thread. */
    private @Nullable Object[] arguments(InvalidatingMethod invalidation, InvocationContext call) {
        return node.carriers().forKeys(call.getParameters(), invalidation.carried());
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
