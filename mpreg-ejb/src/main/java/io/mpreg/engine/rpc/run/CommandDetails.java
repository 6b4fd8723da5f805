package io.mpreg.engine.rpc.run;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the monitor is told of commands, made once for those that are alike: a function that is
 * called often yields the same facts each time.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class CommandDetails {

    private static final int SLOTS = 256;

    /** What was made last, each at a place of its own; immutable, and so without order. */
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
     * The facts about a command.
     *
     * @param status how it ended; empty if it runs
     */
    Map<String, String> of(CommandRun run, String status) {
        String node = run.node();
        String function = run.plan().requirements().function();
        int hash = function.hashCode() * 31 + run.plan().name().hashCode();
        int place = (hash ^ hash >>> 16) + status.length() & SLOTS - 1;
        Entry known = cache[place];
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
        cache[place] = new Entry(run.plan().name(), function, node, run.attempts(), status, made);
        return made;
    }
}
