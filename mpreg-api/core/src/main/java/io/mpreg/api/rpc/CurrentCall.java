package io.mpreg.api.rpc;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The call that an annotated function serves. A method of an {@link MpregProvider} gets its context
 * here, because its interface has no parameter for it.
 *
 * <pre>{@code
 * bookings.book(CurrentCall.context().idempotencyKey(), order);
 * }</pre>
 *
 * <p><b>Threads.</b> Each thread has its own call, so take the context before you pass work on.
 *
 * @since 0.4
 */
public final class CurrentCall {

    private static final ThreadLocal<RpcContext> RUNNING = new ThreadLocal<>();

    private CurrentCall() {}

    /**
     * Returns the context of the function that runs on this thread.
     *
     * @throws MpregException if none runs
     */
    public static RpcContext context() {
        RpcContext context = RUNNING.get();
        if (context == null) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "no function runs on this thread; call it through @MpregService, and without @Asynchronous");
        }
        return context;
    }

    /** Runs work with a context, as a container or a unit test does. */
    public static @Nullable Object with(RpcContext context, Callable<?> work) throws Exception {
        RpcContext outer = RUNNING.get();
        RUNNING.set(context);
        try {
            return work.call();
        } finally {
            RUNNING.set(outer);
        }
    }
}
