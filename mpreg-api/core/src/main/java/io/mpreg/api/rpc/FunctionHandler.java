package io.mpreg.api.rpc;

import org.jspecify.annotations.Nullable;

/**
 * The implementation of a function.
 *
 * <p><b>Threads.</b> Up to {@link FunctionSpec#concurrency()} invocations run at a time, on threads
 * of the server or the remote client.
 *
 * @since 0.1
 */
@FunctionalInterface
public interface FunctionHandler {

    /**
     * Runs the function. It may return a {@link java.util.concurrent.CompletionStage} to supply the
     * value later.
     *
     * @throws Exception if it fails; the caller gets the message, and the log gets the stack trace
     */
    @Nullable Object invoke(RpcContext context) throws Exception;
}
