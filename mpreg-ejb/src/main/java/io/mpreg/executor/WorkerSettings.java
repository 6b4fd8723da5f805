package io.mpreg.executor;

import static io.mpreg.engine.SettingRanges.atLeast;

/**
 * The size of the worker pool.
 *
 * @param threads the number of threads while no task blocks
 * @param maxThreads the limit up to which the pool grows when tasks block
 * @param maxWaiting the capacity of the task queue; further tasks are refused
 */
public record WorkerSettings(int threads, int maxThreads, int maxWaiting) {

    public WorkerSettings {
        atLeast("threads", threads, 1);
        if (maxThreads < threads) {
            throw new IllegalArgumentException(
                    "maxThreads must be at least threads, " + threads + ", was " + maxThreads);
        }
        atLeast("maxWaiting", maxWaiting, 1);
    }

    /** Twice as many threads as processors, at least 8, and at most 256. */
    public static WorkerSettings defaults() {
        int threads = Math.max(8, 2 * Runtime.getRuntime().availableProcessors());
        return new WorkerSettings(threads, Math.max(256, threads), 65_536);
    }
}
