package io.mpreg.api.cdi.transaction;

import io.mpreg.api.transaction.DeferredOperation;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * The workflows that one open transaction starts. If it also cancels one, the cancellation goes
 * first and waits at the node, so that no step of that workflow begins.
 *
 * <p><b>Threads.</b> Used by the transaction's thread.
 */
final class OpenStarts {
    private static final int MAX_STARTS = 10_000;
    private static final int MAX_BYTES = 16 << 20;

    private record Start(
            DeferredOperation.Call call, JoinedWork work, BooleanSupplier withdrawal) {}

    private final Map<String, Start> starts = new HashMap<>();
    private long bytes;
    private boolean overflowed;

    /**
     * Notes a start.
     *
     * @param withdrawal takes it out of its work, and tells whether that was possible
     */
    void add(DeferredOperation.Call call, JoinedWork work, BooleanSupplier withdrawal) {
        if (starts.size() < MAX_STARTS && bytes < MAX_BYTES) {
            starts.putIfAbsent(call.requestId(), new Start(call, work, withdrawal));
            bytes += call.request().size();
        } else {
            overflowed = true;
        }
    }

    /** Returns whether the transaction starts a workflow, or has too many starts to tell. */
    boolean mayInclude(String workflow) {
        return overflowed || starts.containsKey(workflow);
    }

    /**
     * Adds a cancellation to the transaction, ahead of its workflow's start where that is possible.
     */
    void cancel(String workflow, Runnable addCancellation) {
        Start start = starts.get(workflow);
        boolean moves = start != null && start.withdrawal.getAsBoolean();
        try {
            addCancellation.run();
        } finally {
            if (start != null && moves) {
                starts.put(workflow, new Start(start.call, start.work, () -> false));
                start.work.add(start.call);
            }
        }
    }
}
