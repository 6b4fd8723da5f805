package io.mpreg.wire.lock;

import io.mpreg.concurrent.Futures;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The locks and campaigns of a remote client, or of all applications in a node's process.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class HeldLeases {

    /** The time for which a stop waits for listeners and releases. */
    public static final Duration PATIENCE = Duration.ofSeconds(3);

    final Set<RenewedLock> locks = ConcurrentHashMap.newKeySet();
    final Set<Campaign> campaigns = ConcurrentHashMap.newKeySet();
    final Set<LockAttempts> waiting = ConcurrentHashMap.newKeySet();
    private volatile boolean standingBy;
    private volatile boolean closed;

    boolean competes() {
        return !standingBy && !closed;
    }

    boolean isClosed() {
        return closed;
    }

    /** Ends all leaderships and competes for none; the result completes when they are released. */
    public CompletableFuture<Void> standBy() {
        standingBy = true;
        return Futures.forAll(campaigns, Campaign::resign);
    }

    /** Undoes {@link #standBy}. */
    public void resume() {
        standingBy = false;
        campaigns.forEach(Campaign::compete);
    }

    /**
     * Ends all leaderships, and tells the holders of the other locks of their loss. Those are left
     * to their holders or their time, since work under them may still be running.
     */
    public CompletableFuture<Void> close() {
        closed = true;
        waiting.forEach(LockAttempts::abort);
        Set<RenewedLock> plain = new HashSet<>(locks);
        campaigns.forEach(campaign -> campaign.lock().ifPresent(plain::remove));
        return Futures.allOf(
                List.of(
                        Futures.forAll(campaigns, Campaign::resign),
                        Futures.forAll(plain, RenewedLock::lose)));
    }

    /** Stops renewing whatever {@link #close} has left, because a listener has not returned. */
    public void abandon() {
        locks.forEach(RenewedLock::lose);
    }
}
