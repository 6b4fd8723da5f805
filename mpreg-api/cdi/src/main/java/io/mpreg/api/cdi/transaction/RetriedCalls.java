package io.mpreg.api.cdi.transaction;

import io.mpreg.api.MpregException;
import io.mpreg.api.spi.Outage;
import io.mpreg.wire.rpc.SignalIds;
import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls of methods with Fault Tolerance's {@code @Retry}. All tries of a call share the
 * caller's transaction, and edition 0.4 takes the sends of a failed try out of it when another try
 * or a fallback follows. Otherwise they commit or roll back with the try's rows.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class RetriedCalls {

    private static final System.Logger LOG = System.getLogger(RetriedCalls.class.getName());
    private static final String FALLBACK = "org.eclipse.microprofile.faulttolerance.Fallback";
    private static final String BREAKER = "org.eclipse.microprofile.faulttolerance.CircuitBreaker";
    private static final String KEY = RetriedCalls.class.getName();

    @SuppressWarnings("ThreadLocalUsage") // each application has its own transactions
    private final ThreadLocal<@Nullable Try> current = new ThreadLocal<>();

    private final Set<Method> warned = ConcurrentHashMap.newKeySet();

    /** The latest try of a call. */
    private static final class Try {
        /** The actions that withdraw its sends, in the order of the sends. */
        final Deque<BooleanSupplier> withdrawals = new ArrayDeque<>();

        /** Lets the next try repeat its signals. */
        volatile Runnable rewindSignals = () -> {};

        final Thread thread = Thread.currentThread();
        volatile @Nullable Throwable failure;
        volatile @Nullable Object result;

        /** Whether an interrupt has come while it ran. */
        boolean interrupted;
    }

    private void withdraw(Try failed, Method method) {
        try {
            // The transaction of an asynchronous try is not the caller's.
            while (failed.thread == Thread.currentThread() && !failed.withdrawals.isEmpty()) {
                if (failed.withdrawals.removeLast().getAsBoolean() && warned.add(method)) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "the sends of a failed try of {0} are withdrawn, while its rows stay in the transaction. Send again in each try, or keep them with mpreg.client.retry-withdraws=false, as edition 0.5 does",
                            method);
                }
            }
        } catch (MpregException e) {
            // Fault Tolerance would take an exception for a failed try, and lose it.
            LOG.log(
                    System.Logger.Level.ERROR,
                    "the transaction rolls back, because the sends of a failed try of "
                            + method
                            + " cannot be withdrawn: "
                            + e.getMessage(),
                    e);
        }
    }

    boolean isInTry() {
        return current.get() != null;
    }

    /** Notes an action that undoes a part of this thread's try, and tells if that was a send. */
    void note(BooleanSupplier withdrawal) {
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
            Try last = latest.get();
            if (last != null && hasFallenBack(call, last)) {
                withdraw(last, call.getMethod());
            }
        } catch (Exception e) {
            noteFailedTry(e, latest.get());
            throw e;
        } finally {
            Try last = latest.get();
            if (last != null && last.thread == Thread.currentThread()) {
                // This call may be a part of another's try.
                last.withdrawals.forEach(this::note);
            }
        }
        return result instanceof Future && has(call, BREAKER)
                ? LateFailures.observed(
                        call.getMethod().getReturnType(),
                        result,
                        failure -> noteFailedTry(failure, latest.get()))
                : result;
    }

    /* Fault Tolerance takes back the interrupt of its @Timeout before it calls the fallback. */
    private static boolean hasFallenBack(InvocationContext returned, Try last) {
        return last.failure != null
                || (last.interrupted && !last.thread.isInterrupted() && has(returned, FALLBACK));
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
            withdraw(earlier, call.getMethod());
            earlier.rewindSignals.run();
        }
        own.rewindSignals = SignalIds.rewinder();
        Try outer = current.get();
        current.set(own);
        boolean wasInterrupted = own.thread.isInterrupted();
        try {
            Object result = call.proceed();
            own.result = result;
            return result;
        } catch (Exception | Error e) {
            own.failure = e;

            throw e;
        } finally {
            own.interrupted = !wasInterrupted && own.thread.isInterrupted();
            current.set(outer);
        }
    }
}
