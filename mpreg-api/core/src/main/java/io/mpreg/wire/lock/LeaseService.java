package io.mpreg.wire.lock;

import io.mpreg.api.lock.LockInfo;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The operations on leases, in a node or over a connection.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #await} blocks. Results complete on threads that must
 * not be held up.
 */
public interface LeaseService {

    /**
     * Asks for a lease. Cancelling the result gives up the wait, and a lease that comes too late.
     */
    CompletableFuture<LockForms.Grant> acquire(LockForms.Acquisition request);

    /**
     * Gives a lease its whole time again, from no earlier than this call; false if it has ended.
     */
    CompletableFuture<Boolean> renew(String lease);

    /** Ends a lease; false if it had ended. */
    CompletableFuture<Boolean> release(String lease);

    /** Refuses a caller who may not acquire a lock, without acquiring it. */
    void checkRight(String lock);

    CompletableFuture<List<LockInfo>> list();

    CompletableFuture<Boolean> revoke(String lock);

    /**
     * Blocks for a result, and throws its failure. An interrupt ends the wait with {@code
     * CANCELLED}.
     */
    <T> T await(CompletableFuture<T> result);
}
