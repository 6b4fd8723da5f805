package io.mpreg.api.cdi.transaction;

import io.mpreg.api.spi.Outage;
import jakarta.interceptor.InvocationContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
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
    private static final String KEY = RetriedCalls.class.getName();

    @SuppressWarnings("ThreadLocalUsage") // each application has its own transactions
    private final ThreadLocal<@Nullable Try> current = new ThreadLocal<>();

    /** The latest try of a call. */
    private static final class Try {
        /** The actions that withdraw its sends, in the order of the sends. */
        final Deque<Runnable> withdrawals = new ArrayDeque<>();

        final Thread thread = Thread.currentThread();
        volatile @Nullable Throwable failure;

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
                Optional.ofNullable(last.failure)
                        .ifPresent(cause -> Outage.noteFailedTry(e, cause));
            }
            throw e;
        }
        Try last = latest.get();
        if (last != null && last.thread == Thread.currentThread()) {
            if (last.interrupted && !last.thread.isInterrupted() && hasFallback(call)) {
                // Fault Tolerance has taken back the interrupt of its @Timeout, so the result is
                // the fallback's.
                last.withdraw();
            }
            // This call may be a part of another's try.
            last.withdrawals.forEach(this::note);
        }
        return result;
    }

    private static boolean hasFallback(InvocationContext call) {
        return Stream.of(call.getMethod().getAnnotations())
                .anyMatch(any -> any.annotationType().getName().equals(FALLBACK));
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
            return call.proceed();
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
