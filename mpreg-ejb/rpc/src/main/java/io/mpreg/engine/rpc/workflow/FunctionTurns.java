package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.Priority;
import io.mpreg.engine.memory.MemoryAccount;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * The turns to call each function, so that the workflows behind a slow one delay no others. A
 * workflow that waits for a turn is off the heap, and no timeout runs for it.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class FunctionTurns {
    /** The name of the single turn that the calls share during which several servers were lost. */
    static final String SUSPECTS = "";

    private static final Comparator<WorkflowHandle> URGENT_FIRST =
            Comparator.<WorkflowHandle, Priority>comparing(one -> one.priority)
                    .thenComparingLong(one -> one.since)
                    .thenComparing(one -> one.id);

    private static final class Line {
        final TreeSet<WorkflowHandle> waiting = new TreeSet<>(URGENT_FIRST);
        int taken;
    }

    private final int perFunction;
    private final MemoryAccount memory;
    private final BiConsumer<WorkflowHandle, String> grant;

    /** The functions of which a turn is taken. */
    private final Map<String, Line> lines = new HashMap<>();

    /**
     * Creates the turns.
     *
     * @param grant hands a turn to a workflow that has waited; it must not block
     */
    FunctionTurns(int perFunction, MemoryAccount memory, BiConsumer<WorkflowHandle, String> grant) {
        this.perFunction = perFunction;
        this.memory = memory;
        this.grant = grant;
    }

    /** Takes a turn, if one is free. */
    boolean take(WorkflowHandle resident, String function, boolean joinsLine) {
        int limit = limit(resident, function);
        synchronized (this) {
            Line line = lines.computeIfAbsent(function, any -> new Line());
            if (line.taken >= limit) {
                if (joinsLine) {
                    line.waiting.add(resident);
                }
                return false;
            }
            line.taken++;
            return true;
        }
    }

    synchronized boolean hasFree(String function) {
        Line line = lines.get(function);
        return line == null || (line.taken < perFunction && line.waiting.isEmpty());
    }

    /* The number of functions has no bound, so each gets one turn while the memory is short. */
    private int limit(WorkflowHandle typical, String function) {
        if (function.equals(SUSPECTS) || !memory.reserve(typical.size)) {
            return 1;
        }
        memory.release(typical.size);
        return perFunction;
    }

    void giveBack(WorkflowHandle resident, String function) {
        int limit = limit(resident, function);
        List<WorkflowHandle> next = new ArrayList<>(1);
        synchronized (this) {
            Line line = Objects.requireNonNull(lines.get(function));
            for (line.taken--;
                    line.taken < limit && next.size() < 2 && !line.waiting.isEmpty();
                    line.taken++) {
                next.add(line.waiting.pollFirst());
            }
            if (line.taken == 0) {
                lines.remove(function);
            }
        }
        next.forEach(one -> grant.accept(one, function));
    }

    /** Takes a workflow that has ended or moved out of all lines. */
    synchronized void leave(WorkflowHandle resident) {
        lines.values().forEach(line -> line.waiting.remove(resident));
    }

    synchronized void clear() {
        lines.values().forEach(line -> line.waiting.clear());
    }
}
