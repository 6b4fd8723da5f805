package io.mpreg.engine.rpc.run;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the detail maps in monitor events. A frequently called function produces the same
 * details each time.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class CommandDetails {

    private static final int SLOTS = 256;

    /**
     * The latest entry of each hash slot. Entries are immutable, so access needs no
     * synchronization.
     */
    private final @Nullable Entry[] cache = new Entry[SLOTS];

    private record Entry(
            String command,
            String function,
            String node,
            int attempt,
            String status,
            Map<String, String> details) {

        boolean is(CommandRun run, String node, String status) {
            return attempt == run.attempts()
                    && this.status.equals(status)
                    && function.equals(run.plan().requirements().function())
                    && command.equals(run.plan().name())
                    && this.node.equals(node);
        }
    }

    /**
     * Returns the details of a command.
     *
     * @param status the final status; empty while the command runs
     */
    Map<String, String> of(CommandRun run, String status) {
        String node = run.node();
        String function = run.plan().requirements().function();
        int hash = function.hashCode() * 31 + run.plan().name().hashCode();
        int slot = (hash ^ hash >>> 16) + status.length() & SLOTS - 1;
        Entry known = cache[slot];
        if (known != null && known.is(run, node, status)) {
            return known.details();
        }
        Map<String, String> details = new LinkedHashMap<>();
        details.put("command", run.plan().name());
        details.put("function", function);
        details.put("node", node);
        details.put("attempt", Integer.toString(run.attempts()));
        if (!status.isEmpty()) {
            details.put("status", status);
        }
        Map<String, String> made = Collections.unmodifiableMap(details);
        cache[slot] = new Entry(run.plan().name(), function, node, run.attempts(), status, made);
        return made;
    }
}
