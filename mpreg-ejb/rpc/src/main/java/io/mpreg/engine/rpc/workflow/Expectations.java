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
    /** A workflow can await the end of its own child, and both of its steps need their wake-up. */
    private record Waiter(WorkflowHandle workflow, boolean relative) {}

    private final Map<String, Map<Waiter, Runnable>> byTarget = new HashMap<>();
    private final Map<WorkflowHandle, Set<String>> targets = new HashMap<>();

    void add(String target, WorkflowHandle waiting, Runnable wake) {
        add(target, waiting, wake, false);
    }

    /** Adds a wait, perhaps that of a parent or a child. */
    synchronized void add(String target, WorkflowHandle waiting, Runnable wake, boolean relative) {
        byTarget.computeIfAbsent(target, any -> new LinkedHashMap<>(2))
                .put(new Waiter(waiting, relative), wake);
        targets.computeIfAbsent(waiting, any -> new HashSet<>(2)).add(target);
    }

    synchronized void forget(WorkflowHandle ended) {
        for (String target : Objects.requireNonNullElse(targets.remove(ended), Set.<String>of())) {
            byTarget.computeIfPresent(
                    target,
                    (same, waiting) -> {
                        waiting.remove(new Waiter(ended, false));
                        waiting.remove(new Waiter(ended, true));
                        return waiting.isEmpty() ? null : waiting;
                    });
        }
    }

    /** Wakes those that wait for a workflow. */
    public void announce(String target) {
        Map<Waiter, Runnable> waiting;
        synchronized (this) {
            waiting = byTarget.remove(target);
        }
        if (waiting != null) {
            waiting.values().forEach(Runnable::run);
        }
    }
}
