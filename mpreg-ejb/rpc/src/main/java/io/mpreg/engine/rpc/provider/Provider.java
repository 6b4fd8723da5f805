package io.mpreg.engine.rpc.provider;

import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.InterestKind;

/**
 * A registered implementation of a function.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface Provider extends Interest {

    @Override
    default InterestKind kind() {
        return InterestKind.PROVIDER;
    }

    FunctionDescriptor descriptor();

    /** Returns the owner, as {@code Caller.owner()} names it; empty for none. */
    String ownerName();

    /** Returns the node on which the function runs. */
    String node();

    /** Returns the cluster of the provider's node. */
    String cluster();

    /** Returns the number of running and waiting attempts. */
    int outstanding();

    ProviderHealth health();

    /** Returns whether the function runs in a remote client, which outlives its node. */
    default boolean isClient() {
        return false;
    }

    /** Returns whether a guaranteed message is tried again if its call fails here. */
    default boolean retries() {
        return false;
    }

    /** Returns the application that alone may call it, as {@link CallRights} names it; or empty. */
    default String privateTo() {
        return "";
    }

    /**
     * Accepts an attempt and ends it exactly once, on any thread. Never blocks, and leaves the
     * function to its owner's executor.
     */
    void invoke(Attempt attempt);

    /** Removes expired idempotency keys. Only the node on which the function runs keeps any. */
    default void sweep() {}

    /**
     * Stops accepting attempts. Waiting attempts fail over; running attempts may finish. The
     * attempts of a provider elsewhere are ended by its node, its loss or its carrier.
     */
    default void close() {}
}
