package io.mpreg.engine.rpc.provider;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The tries of workflow steps that this node's providers have not ended, whether or not anybody
 * still waits for them.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class RunningSteps {
    private final Map<String, Integer> tries = new ConcurrentHashMap<>();

    /** Notes a try, and returns the action for its end. */
    Runnable begin(Invocation invocation) {
        String key = invocation.key();
        tries.merge(key, 1, Integer::sum);
        return () -> tries.computeIfPresent(key, (same, count) -> count == 1 ? null : count - 1);
    }

    /** Returns whether a try with an idempotency key runs or waits. */
    public boolean has(String key) {
        return tries.containsKey(key);
    }
}
