package io.mpreg.api.rpc;

import io.mpreg.api.Headers;
import io.mpreg.api.Value;
import io.mpreg.wire.rpc.CallScope;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One invocation, as the function sees it.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.1
 */
public interface RpcContext {

    /** Returns the positional arguments. */
    List<Value> args();

    /** Returns the named arguments. */
    Map<String, Value> kwargs();

    /**
     * Converts a positional argument.
     *
     * @throws io.mpreg.api.MpregRequestException if there is none or it is not of that type; the
     *     message names the argument and the type
     */
    @SuppressWarnings("TypeParameterUnusedInFormals") // a Type cannot carry T
    <T> @Nullable T arg(int index, Type type);

    /** Converts a named argument; fails like {@link #arg}. */
    @SuppressWarnings("TypeParameterUnusedInFormals") // a Type cannot carry T
    <T> @Nullable T kwarg(String name, Type type);

    /** Returns the id of the request. */
    String requestId();

    /** Returns the name of the command within the request. */
    String command();

    /** Returns the function that was called. */
    String function();

    /** Returns the version that was chosen. */
    String version();

    /** Returns the id that links all effects of the request. */
    String correlationId();

    /**
     * Returns the authenticated caller; empty for applications in the server that have no identity,
     * and for unauthenticated callers.
     */
    Optional<String> principal();

    /** Returns the roles that the caller had when it made the request; empty without a caller. */
    default Set<String> roles() {
        return Set.of();
    }

    /**
     * Returns the headers of the request. Messages that the function sends on its own thread
     * inherit {@link Headers#TRACE_PARENT}, {@link Headers#CHAIN} and the carried values; on
     * another thread, give them these headers.
     */
    default Headers headers() {
        return Headers.NONE;
    }

    /** Returns a key that is the same for every attempt of this call. */
    String idempotencyKey();

    /** Returns the time until the call times out; zero if it has. */
    Duration timeLeft();

    /** Returns whether the caller has cancelled. */
    boolean isCancelled();

    /** Runs an action when the caller cancels, or at once if it already has. */
    void onCancel(Runnable action);

    /**
     * Reports the function's progress.
     *
     * @param percent 0 to 100
     * @param step the current step
     */
    void progress(double percent, String step);

    /**
     * Returns a copy of a request for a nested call, with this invocation's correlation id and at
     * most its remaining time.
     */
    default RpcRequest part(RpcRequest request) {
        Duration left = timeLeft();
        RpcRequest bounded =
                request.timeout().filter(own -> own.compareTo(left) <= 0).isPresent()
                        ? request
                        : request.timeout(left.isZero() ? Duration.ofNanos(1) : left);
        return bounded.correlationId(correlationId())
                .headers(CallScope.inherit(headers(), request.headers()));
    }
}
