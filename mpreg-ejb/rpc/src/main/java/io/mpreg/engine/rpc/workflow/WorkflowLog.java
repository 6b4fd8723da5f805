package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.workflow.StopCause;
import io.mpreg.concurrent.RateLimit;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.rpc.EncodedDecision;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The log of the workflows that have not succeeded, and of operators' decisions.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class WorkflowLog {
    private static final Logger LOG = System.getLogger(WorkflowLog.class.getName());
    private static final Logger AUDIT = System.getLogger("io.mpreg.audit");

    /** The lines in a minute for each cause, so that declined workflows hide no broken one. */
    private static final int MAX_LINES = 60;

    private final RateLimit minutes;

    /** The ends in this minute. Guarded by this. */
    private final Map<StopCause, Integer> ends = new EnumMap<>(StopCause.class);

    WorkflowLog(Clock clock) {
        minutes = new RateLimit(Duration.ofMinutes(1), clock::nanos);
    }

    void stopped(String id, Fact.End end, StopCause cause, List<String> staysDone) {
        int number = count(cause);
        Logger.Level level = cause == StopCause.BROKEN ? Logger.Level.WARNING : Logger.Level.INFO;
        String word = cause.name().toLowerCase(Locale.ROOT);
        if (number == MAX_LINES + 1) {
            LOG.log(
                    level,
                    "further {0} workflows of this minute are logged at DEBUG; see ''mpreg workflow ls --cause {0}''",
                    word);
        }
        LOG.log(
                number <= MAX_LINES ? level : Logger.Level.DEBUG,
                "workflow ''{0}''{1} has ended as {2} ({3}): {4}{5}",
                LogText.of(id),
                end.kind().map(kind -> " of the kind " + LogText.of(kind)).orElse(""),
                end.state(),
                word,
                LogText.message(end.reason()),
                staysDone.isEmpty() ? "" : "; these steps stay done: " + LogText.of(staysDone));
    }

    private synchronized int count(StopCause cause) {
        if (minutes.allows()) {
            ends.clear();
        }
        return ends.merge(cause, 1, Integer::sum);
    }

    /** Writes a decision without its values, on whatever way it has come. */
    static void decided(String id, EncodedDecision decision, Caller by) {
        AUDIT.log(
                Logger.Level.INFO,
                "audit: {0} ({1}): {2} for {3}workflow ''{4}''",
                by.principal().isEmpty()
                        ? "anonymous"
                        : "user '" + LogText.of(by.principal()) + "'",
                LogText.of(by.application()),
                decision.kind(),
                decision.step().isEmpty() ? "" : LogText.of(decision.subject()) + " of ",
                LogText.of(id));
    }
}
