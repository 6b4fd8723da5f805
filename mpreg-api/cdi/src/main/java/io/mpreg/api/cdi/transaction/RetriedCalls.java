package io.mpreg.api.cdi.transaction;

import io.mpreg.api.spi.Outage;
import jakarta.interceptor.InvocationContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls of methods with Fault Tolerance's {@code @Retry}. All tries of a call share the
 * caller's transaction, so the sends of a failed try are taken out of it again.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class RetriedCalls {

    private static final String FALLBACK = "org.eclipse.microprofile.faulttolerance.Fallback";
    private static final String BREAKER = "org.eclipse.microprofile.faulttolerance.CircuitBreaker";
    private static final String KEY = RetriedCalls.class.getName();

    @SuppressWarnings("ThreadLocalUsage") // each application has its own transactions
    private final ThreadLocal<@Nullable Try> current = new ThreadLocal<>();

    /** The latest try of a call. */
    private static final class Try {
        /** The actions that withdraw its sends, in the order of the sends. */
        final Deque<Runnable> withdrawals = new ArrayDeque<>();

        final Thread thread = Thread.currentThread();
        volatile @Nullable Throwable failure;
        volatile @Nullable Object result;

        /** Whether an interrupt has come while it ran. */
        boolean interrupted;

        /* The transaction of an asynchronous try is not the caller's. */
        void withdraw() {
            while (thread == Thread.currentThread() && !withdrawals.isEmpty()) {
                withdrawals.removeLast().run();
            }
        }
    }

    /** Notes how to withdraw a send, if this thread runs a try. */
    void note(Runnable withdrawal) {
        Try running = current.get();
        if (running != null) {
            running.withdrawals.add(withdrawal);
        }
    }

    /** Intercepts a whole call, outside Fault Tolerance. */
    public @Nullable Object aroundCall(InvocationContext call) throws Exception {
        AtomicReference<@Nullable Try> latest = new AtomicReference<>();
        call.getContextData().put(KEY, latest);
        Object result;
        try {
            result = call.proceed();
        } catch (Exception e) {
            Try last = latest.get();
            if (last != null) {
                last.withdraw();
            }
            noteFailedTry(e, last);
            throw e;
        }
        Try last = latest.get();
        if (last != null && last.thread == Thread.currentThread()) {
            if (last.interrupted && !last.thread.isInterrupted() && has(call, FALLBACK)) {
                // Fault Tolerance has taken back the interrupt of its @Timeout, so the result is
                // the fallback's.
                last.withdraw();
            }
            // This call may be a part of another's try.
            last.withdrawals.forEach(this::note);
        }
        return result instanceof Future && has(call, BREAKER)
                ? LateFailures.observed(
                        call.getMethod().getReturnType(),
                        result,
                        failure -> noteFailedTry(failure, latest.get()))
                : result;
    }

    /* A call that fails after a try has run shows that the try has failed, even if it threw nothing. */
    private static void noteFailedTry(Throwable end, @Nullable Try last) {
        if (last != null) {
            Throwable thrown =
                    last.result instanceof CompletableFuture<?> stage
                            ? stage.toCompletableFuture()
                                    .handle((value, failure) -> failure)
                                    .getNow(null)
                            : last.failure;
            Outage.noteFailedTry(
                    end,
                    thrown != null ? thrown : new IllegalStateException("the try has timed out"));
        }
    }

    private static boolean has(InvocationContext call, String annotation) {
        return Stream.of(
                        call.getMethod().getAnnotations(),
                        call.getMethod().getDeclaringClass().getAnnotations())
                .flatMap(Stream::of)
                .anyMatch(any -> any.annotationType().getName().equals(annotation));
    }

    /** Intercepts one try, inside Fault Tolerance. */
    public @Nullable Object aroundTry(InvocationContext call) throws Exception {
        Try own = new Try();
        @SuppressWarnings("unchecked") // aroundCall has put it there
        var latest = (AtomicReference<@Nullable Try>) call.getContextData().get(KEY);
        Try earlier = latest == null ? null : latest.getAndSet(own);
        if (earlier != null) {
            // A try that has returned can still have failed, by its @Timeout.
            earlier.withdraw();
        }
        Try outer = current.get();
        current.set(own);
        boolean wasInterrupted = own.thread.isInterrupted();
        try {
            Object result = call.proceed();
            own.result = result;
            return result;
        } catch (Exception | Error e) {
            own.failure = e;
            own.withdraw();
            throw e;
        } finally {
            own.interrupted = !wasInterrupted && own.thread.isInterrupted();
            current.set(outer);
        }
    }
}
