package io.mpreg.engine.rpc.durable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Durable requests, which survive a restart. Each stays in storage until its result is stored.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface DurableCalls extends AutoCloseable {

    /** The implementation for a node without queues, which refuses durable requests. */
    DurableCalls NONE =
            new DurableCalls() {
                @Override
                public CompletableFuture<String> submit(
                        RpcRequest request,
                        ClientContext caller,
                        Optional<ResultPublication> publication) {
                    throw none();
                }

                @Override
                public CompletableFuture<RpcResult> execute(
                        RpcRequest request, ClientContext caller) {
                    throw none();
                }

                @Override
                public Optional<RpcResult> result(String requestId, ClientContext caller) {
                    throw none();
                }

                @Override
                public boolean cancel(String requestId, Permissions by) {
                    return false;
                }

                @Override
                public void check(RpcRequest request, ClientContext caller) {
                    throw none();
                }

                @Override
                public void close() {}

                private MpregException none() {
                    return MpregException.of(
                            ErrorCode.UNAVAILABLE,
                            "this node has no queues, which durable requests need; use"
                                    + " FIRE_AND_FORGET");
                }
            };

    /**
     * Stores a request. Once the future yields the id, the request will run even after a crash.
     *
     * @param publication the publication of the command's value, made before the request ends
     */
    CompletableFuture<String> submit(
            RpcRequest request, ClientContext caller, Optional<ResultPublication> publication);

    /**
     * Stores a request and yields its result. After the request's timeout the future fails, but the
     * request continues.
     */
    CompletableFuture<RpcResult> execute(RpcRequest request, ClientContext caller);

    /** Returns the result of a request; empty if the request is unknown or has not ended. */
    Optional<RpcResult> result(String requestId, ClientContext caller);

    /** Fails as {@link #submit} would fail now, and stores nothing. */
    void check(RpcRequest request, ClientContext caller);

    /** Cancels a request; returns false if no open request has that id. */
    boolean cancel(String requestId, Permissions by);

    /** Stops running requests; open requests resume at the next start. */
    @Override
    void close();
}
