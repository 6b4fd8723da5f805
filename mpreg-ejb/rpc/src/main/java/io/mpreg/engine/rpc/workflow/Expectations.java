package io.mpreg.engine.rpc.workflow;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The workflows of this node that wait for another to begin or to end. An announcement only spares
 * them the rest of a pause.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Expectations {
    private final Map<String, Map<WorkflowHandle, Runnable>> byTarget = new HashMap<>();
    private final Map<WorkflowHandle, Set<String>> targets = new HashMap<>();

    synchronized void add(String target, WorkflowHandle waiting, Runnable wake) {
        byTarget.computeIfAbsent(target, any -> new LinkedHashMap<>(2)).put(waiting, wake);
        targets.computeIfAbsent(waiting, any -> new HashSet<>(2)).add(target);
    }

    synchronized void forget(WorkflowHandle ended) {
        for (String target : Objects.requireNonNullElse(targets.remove(ended), Set.<String>of())) {
            byTarget.computeIfPresent(
                    target,
                    (same, waiting) -> {
                        waiting.remove(ended);
                        return waiting.isEmpty() ? null : waiting;
                    });
        }
    }

    /** Wakes those that wait for a workflow. */
    public void announce(String target) {
        Map<WorkflowHandle, Runnable> waiting;
        synchronized (this) {
            waiting = byTarget.remove(target);
        }
        if (waiting != null) {
            waiting.values().forEach(Runnable::run);
        }
    }
}
