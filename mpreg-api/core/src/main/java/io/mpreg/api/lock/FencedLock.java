package io.mpreg.api.lock;

/**
 * One grant of a lock. The client renews it until it is closed or lost.
 *
 * <p>A holder can pause right after it has checked {@link #isHeld}, and wake when another has the
 * lock. So give the {@link #fence} to the resource that the lock protects, and let that refuse a
 * lower one than it has seen.
 *
 * <p><b>Threads.</b> Thread-safe; closing twice is harmless.
 *
 * @since 0.3
 */
public interface FencedLock extends AutoCloseable {

    /** Returns the name of the lock. */
    String name();

    /** Returns a number that is higher than that of every earlier grant of the lock. */
    long fence();

    /**
     * Returns whether nobody else can have the lock now. It asks no node, and once it has returned
     * false it stays so.
     */
    boolean isHeld();

    /**
     * Adds an action for the loss of the lock; closing is no loss. Unless the process pauses, the
     * action begins a tenth of the time to live before anybody else can get the lock. It runs at
     * once if the lock is lost already.
     */
    void onLost(Runnable action);

    /**
     * Releases the lock, and waits until the cluster knows. It does not fail: a lock that cannot be
     * released is free after its time to live.
     */
    @Override
    void close();
}
