package io.mpreg.engine.rpc.provider;

import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The tries of workflow steps that this node's providers have not ended, whether or not anybody
 * still waits for them.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class RunningSteps {
    private static final Duration MAX_GRACE = Duration.ofMinutes(1);

    private final Map<String, Integer> tries = new ConcurrentHashMap<>();

    private final LateValues late = new LateValues();

    /** Returns the values of the tries that have ended too late. */
    public LateValues late() {
        return late;
    }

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

    /** Returns the time for which a try counts as running if its provider cannot report its end. */
    public static Duration grace(Duration timeout) {
        return timeout.compareTo(MAX_GRACE) < 0 ? timeout : MAX_GRACE;
    }

    /** Counts a try as running for its {@link #grace}. Does nothing for a call that is no step. */
    public void assumeRunning(Invocation invocation, Duration timeout, Timers timers) {
        if (invocation.step() && !timeout.isNegative()) {
            timers.schedule(grace(timeout), begin(invocation));
        }
    }
}
