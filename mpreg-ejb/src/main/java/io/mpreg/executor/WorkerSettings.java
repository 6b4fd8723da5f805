package io.mpreg.executor;

import static io.mpreg.engine.SettingRanges.atLeast;

import io.mpreg.concurrent.WorkerPool;
import io.mpreg.engine.time.Timers;
import java.util.concurrent.ThreadFactory;

/**
 * The size of each of the node's two pools: one for applications, and one for the engine.
 *
 * @param threads {@code mpreg.node.threads}: the threads for listeners and functions while none
 *     blocks. Default: twice the processors, at least 8.
 * @param maxThreads {@code mpreg.node.max-threads}: the size to which the thread pool grows when
 *     tasks block. A larger {@code threads} raises the default.
 * @param maxWaiting {@code mpreg.node.max-waiting}: the limit of tasks that wait for a thread.
 *     Further ones are refused.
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

    /** Creates a pool of this size. */
    public WorkerPool pool(ThreadFactory factory, Timers timers) {
        return new WorkerPool(threads, maxThreads, maxWaiting, factory, timers::schedule);
    }
}
