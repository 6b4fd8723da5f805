package io.mpreg.engine.lock;

/**
 * The limits of locks and counters in the cluster. Those of the registry's leader apply.
 *
 * @param maxLocks {@code mpreg.lock.max-locks}: the limit of held locks, and of waiting requests
 * @param maxCounters {@code mpreg.lock.max-counters}: the limit of counters
 */
public record LockSettings(int maxLocks, int maxCounters) {

    public static LockSettings defaults() {
        return new LockSettings(20_000, 20_000);
    }
}
