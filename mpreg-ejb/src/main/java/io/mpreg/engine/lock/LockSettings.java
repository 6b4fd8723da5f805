package io.mpreg.engine.lock;

/**
 * The limits of locks and counters in the cluster. Those of the registry's leader apply.
 *
 * @param maxLocks the number of locks that are held, and also that of the requests that wait
 */
public record LockSettings(int maxLocks, int maxCounters) {

    public static LockSettings defaults() {
        return new LockSettings(20_000, 20_000);
    }
}
