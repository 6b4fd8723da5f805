package io.mpreg.api.lock;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.Registration;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The locks of a cluster. A lock has at most one holder, and its waiters are served in order.
 *
 * <pre>{@code
 * try (FencedLock lock = mpreg.locks().acquire("accounts.42", Duration.ofSeconds(5))) {
 *     accounts.update(42, change, lock.fence());
 * }
 * }</pre>
 *
 * <p>A lock is not reentrant, belongs to no thread, and takes no part in a transaction. It needs no
 * declaration, and takes no memory while it is free.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * <p><b>Failure.</b> Locks need a majority of the cluster. Without one, a request waits for {@code
 * mpreg.queue.owner-wait} and then fails with {@link ErrorCode#UNAVAILABLE}.
 *
 * @since 0.3
 */
public interface LockClient {

    /**
     * Waits for a lock.
     *
     * @throws MpregTimeoutException if others have held it throughout the wait
     */
    default FencedLock acquire(String lock, Duration wait) {
        return tryAcquire(LockSpec.of(lock).waitFor(wait))
                .orElseThrow(
                        () ->
                                MpregException.of(
                                        ErrorCode.TIMED_OUT,
                                        "lock '"
                                                + lock
                                                + "' has not become free in time; wait longer, or see its holder with 'mpreg lock ls'",
                                        Map.of("lock", lock)));
    }

    /** Takes a lock if it is free now. */
    default Optional<FencedLock> tryAcquire(String lock) {
        return tryAcquire(LockSpec.of(lock));
    }

    /** Takes a lock; the result is empty if it has not become free within the wait of the spec. */
    Optional<FencedLock> tryAcquire(LockSpec spec);

    /** Works like {@link #tryAcquire(LockSpec)}, and does not block. */
    CompletionStage<Optional<FencedLock>> acquireAsync(LockSpec spec);

    /**
     * Competes for a lock, holds it for as long as possible, and competes again after a loss.
     * Closing the registration ends a leadership, and releases the lock when the listener knows.
     *
     * @param spec the lock and its time to live; a wait is refused
     */
    Registration lead(LockSpec spec, LeadershipListener listener);

    /** Returns the locks that are held and that the caller may see, sorted by name. */
    List<LockInfo> list();

    /**
     * Takes a lock from its holder. The lease is not renewed again, so the holder is told of the
     * loss, and the lock is free within its time to live.
     *
     * @return false if the lock is free
     */
    boolean revoke(String lock);
}
