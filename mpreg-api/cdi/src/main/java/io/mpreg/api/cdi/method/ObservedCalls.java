package io.mpreg.api.cdi.method;

import io.mpreg.api.cdi.transaction.ApplicationTransactions;
import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The calls of consumer methods whose return does not show their end: the container runs them on
 * another thread, or in a transaction of their own, whose rollback it does not report. An
 * interceptor inside that thread and transaction tells the caller. It recognises the call by the
 * identity of its argument, if it has one.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ObservedCalls {

    private final ApplicationTransactions transactions;

    /** Guarded by this. The concurrency of the consumers bounds it. */
    private final List<Call> expected = new ArrayList<>();

    public ObservedCalls(ApplicationTransactions transactions) {
        this.transactions = transactions;
    }

    /** A call that a consumer is about to make. */
    final class Call {
        private final Method method;
        private final @Nullable Object[] arguments;
        private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();

        private Call(Method method, @Nullable Object[] arguments) {
            this.method = method;
            this.arguments = arguments;
        }

        /**
         * Returns a stage that completes when the method has returned and its work has committed.
         */
        CompletionStage<@Nullable Void> ended() {
            return ended;
        }

        /** Stops expecting the call; returns false if it has begun. */
        boolean withdraw() {
            synchronized (ObservedCalls.this) {
                return expected.remove(this);
            }
        }

        void failUnlessBegun(Throwable failure) {
            if (withdraw()) {
                ended.completeExceptionally(failure);
            }
        }

        @SuppressWarnings("ReferenceEquality") // the same instance
        private boolean is(Method called, @Nullable Object[] given) {
            return method.equals(called)
                    && (arguments.length == 0
                            || (method.getParameterTypes()[0].isPrimitive()
                                    ? Objects.equals(arguments[0], given[0])
                                    : arguments[0] == given[0]));
        }
    }

    synchronized Call expect(Method method, @Nullable Object[] arguments) {
        Call call = new Call(method, arguments);
        expected.add(call);
        return call;
    }

    private synchronized @Nullable Call take(InvocationContext invocation) {
        for (int i = 0; i < expected.size(); i++) {
            if (expected.get(i).is(invocation.getMethod(), invocation.getParameters())) {
                return expected.remove(i);
            }
        }
        return null;
    }

    /** Ends the observation of a subscriber's call, of which only the beginning matters. */
    public void begins(InvocationContext invocation) {
        Call call = take(invocation);
        if (call != null) {
            call.ended.complete(null);
        }
    }

    /** Intercepts a call of a consumer method, which the application may also make itself. */
    public @Nullable Object intercept(InvocationContext invocation) throws Exception {
        Call call = take(invocation);
        if (call == null) {
            return invocation.proceed();
        }
        CompletionStage<?> committed = CompletableFuture.completedFuture(null);
        Throwable failure = null;
        try {
            committed = transactions.committed();
            return invocation.proceed();
        } catch (Exception | Error e) {
            failure = e;
            throw e;
        } finally {
            Throwable own = failure;
            committed.whenComplete(
                    (none, notCommitted) -> {
                        Throwable cause = own != null ? own : notCommitted;
                        if (cause == null) {
                            call.ended.complete(null);
                        } else {
                            call.ended.completeExceptionally(cause);
                        }
                    });
        }
    }
}
