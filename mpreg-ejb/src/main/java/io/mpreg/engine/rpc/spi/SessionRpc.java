package io.mpreg.engine.rpc.spi;

import io.mpreg.api.Registration;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import java.util.concurrent.CompletableFuture;

/**
 * The forms of RPC operations that do not wait for other nodes, for the thread that reads a
 * connection.
 */
public interface SessionRpc extends RpcClient {

    /** Registers a function; other nodes can call it once {@link #announced} completes. */
    Registration registerHere(FunctionSpec spec, FunctionHandler handler);

    /**
     * Returns a future that completes when all nodes know the registrations so far. It never fails.
     */
    CompletableFuture<?> announced();

    /** Cancels a request of any node. */
    CompletableFuture<Boolean> cancelAsync(String requestId);
}
