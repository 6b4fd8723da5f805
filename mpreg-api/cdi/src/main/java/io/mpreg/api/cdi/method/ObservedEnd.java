package io.mpreg.api.cdi.method;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.client.ClientThreads;
import io.mpreg.wire.Millis;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The end of the calls of a method whose return does not show it, as {@link ObservedCalls} reports
 * it.
 */
record ObservedEnd(
        ObservedCalls observed,
        Method method,
        boolean leavesThread,
        ClientThreads threads,
        Duration maxRunTime) {

    /** Makes a call, and returns a stage that completes when its work has committed. */
    CompletionStage<?> of(@Nullable Object[] arguments, Callable<?> invocation) throws Exception {
        ObservedCalls.Call call = observed.expect(method, arguments);
        Object result;
        try {
            result = invocation.call();
        } catch (Exception | Error e) {
            call.withdraw();
            throw e;
        }
        if (leavesThread && method.getReturnType() == void.class) {
            return untilEnded(call);
        }
        CompletionStage<?> returned =
                result instanceof CompletionStage<?> stage
                        ? stage
                        : CompletableFuture.completedFuture(null);
        // Another interceptor may have answered in the method's place.
        return returned.whenComplete((value, failure) -> withdrawIfFailed(call, failure))
                .thenCompose(
                        value ->
                                call.withdraw()
                                        ? CompletableFuture.completedFuture(null)
                                        : call.ended());
    }

    private static void withdrawIfFailed(ObservedCalls.Call call, @Nullable Throwable failure) {
        if (failure != null) {
            call.withdraw();
        }
    }

    /** Returns the end of a call that the container may never begin. */
    private CompletionStage<?> untilEnded(ObservedCalls.Call call) {
        Runnable cancelTimer =
                threads.after(Millis.bounded(maxRunTime), () -> call.failUnlessBegun(notBegun()));
        return call.ended().whenComplete((value, failure) -> cancelTimer.run());
    }

    private MpregException notBegun() {
        return MpregException.of(
                ErrorCode.TIMED_OUT,
                "the container has not begun the asynchronous method within " + maxRunTime);
    }
}
