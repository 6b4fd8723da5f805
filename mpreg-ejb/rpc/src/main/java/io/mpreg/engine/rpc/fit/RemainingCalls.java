package io.mpreg.engine.rpc.fit;

import io.mpreg.engine.rpc.history.History;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The calls that the waiting workflows of a node have still to make. Workflows with equal calls
 * form a group, so a check reads no record and its cost does not grow with their number.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class RemainingCalls {
    /** The heap for groups. A workflow that would need a further group is only counted. */
    private static final int MAX_BYTES = 4 << 20;

    /** The workflows with the same remaining calls. */
    public static final class Group {
        private final List<RemainingCall> calls;
        private final long bytes;
        private long members;

        private Group(List<RemainingCall> calls) {
            this.calls = calls;
            this.bytes = 3L * calls.toString().length();
        }
    }

    // Guarded by this.
    private final Map<List<RemainingCall>, Group> groups = new HashMap<>();
    private final Group unchecked = new Group(List.of());
    private long bytes;

    /** Counts a workflow, and returns the group that it must {@link #leave}. */
    public Group join(String kind, History history) {
        return join(RemainingCall.allOf(kind, history));
    }

    synchronized Group join(List<RemainingCall> calls) {
        Group group = groups.getOrDefault(calls, unchecked);
        if (group == unchecked && bytes < MAX_BYTES) {
            group = new Group(calls);
            groups.put(calls, group);
            bytes += group.bytes;
        }
        group.members++;
        return group;
    }

    public synchronized void leave(Group group) {
        if (--group.members == 0 && groups.remove(group.calls, group)) {
            bytes -= group.bytes;
        }
    }

    /** Returns the number of workflows for whose calls there was no room. */
    public synchronized long unchecked() {
        return unchecked.members;
    }

    /** Returns the number of workflows for each call. */
    synchronized Map<RemainingCall, Long> counts() {
        Map<RemainingCall, Long> counts = new HashMap<>();
        groups.forEach(
                (calls, group) ->
                        calls.forEach(call -> counts.merge(call, group.members, Long::sum)));
        return counts;
    }
}
