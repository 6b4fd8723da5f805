package io.mpreg.network.fabric.mesh;

import io.mpreg.engine.time.Clock;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The log of problems that repeat with every retry. A problem is reported once, and again only
 * after it has been absent for a while.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class MeshLog {
    private static final Logger LOG = System.getLogger(Mesh.class.getName());

    /** The limit of current problems; further ones only show in the counters. */
    private static final int MAX_PROBLEMS = 500;

    private final Clock clock;
    private final long patience;
    private final Consumer<PeerRefusedException> refusals;
    private final Map<String, Problem> problems = new HashMap<>();

    private record Problem(long first, long last, boolean reported) {}

    MeshLog(Clock clock, Duration failureTimeout, Consumer<PeerRefusedException> refusals) {
        this.refusals = refusals;
        this.clock = clock;
        this.patience = failureTimeout.plusSeconds(2).toNanos();
    }

    void warn(String key, String text) {
        report(key, text, 0);
    }

    void refusal(String peer, PeerRefusedException refusal) {
        refusals.accept(refusal);
        // The text of a failure may be longer than that of a value.
        String reason =
                LogText.of(refusal)
                        .toString()
                        .replace(PeerRefusedException.class.getName() + ": ", "");
        String text = "no cluster with " + peer + ": " + reason;
        report(text, text, refusal.mayPass() ? patience : 0);
    }

    private synchronized void report(String key, String text, long delay) {
        long now = clock.nanos();
        problems.values()
                .removeIf(
                        problem ->
                                now - problem.last()
                                        > (problem.reported() ? 10 * patience : patience));
        if (problems.size() >= MAX_PROBLEMS && !problems.containsKey(key)) {
            return;
        }
        Problem known = problems.getOrDefault(key, new Problem(now, now, false));
        boolean due = now - known.first() >= delay;
        problems.put(key, new Problem(known.first(), now, due));
        if (due && !known.reported()) {
            LOG.log(Level.WARNING, "{0}", text);
        }
    }

    /** Notes the end of a problem, and says so if it was reported. */
    synchronized void solved(String key, String text) {
        if (problems.remove(key) != null) {
            LOG.log(Level.INFO, "{0}", text);
        }
    }

    void debug(String text, Throwable failure) {
        LOG.log(Level.DEBUG, text, failure);
    }
}
