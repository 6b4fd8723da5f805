package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.workflow.StopCause;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.text.LogText;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The steps that may have had their effect although their workflows have ended without undoing
 * them. Each has a line in the log, and the latest have an alert for an hour.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class UnknownSteps {

    private static final System.Logger LOG = System.getLogger(UnknownSteps.class.getName());
    private static final long ALERT_MS = Duration.ofHours(1).toMillis();
    private static final int MAX_ALERTS = 20;

    private final Clock clock;

    /** The times of the ends, by the idempotency keys of the steps. Guarded by this. */
    private final Map<String, Long> endedAt = RecentMap.lastAdded(MAX_ALERTS);

    public UnknownSteps(Clock clock) {
        this.clock = clock;
    }

    /** Takes the end of a workflow, which is new or has been recovered. */
    void add(String id, Fact.End end) {
        boolean declined = end.cause().equals(Optional.of(StopCause.DECLINED));
        boolean saga = end.steps().stream().anyMatch(step -> step.compensation().isPresent());
        if (end.state() == WorkflowState.SUCCEEDED || isOld(end.at()) || !(saga || declined)) {
            return;
        }
        for (WorkflowStatus.Step step : end.steps()) {
            // An operator who has skipped a step knows of it.
            if (step.call().inDoubt() && step.call().state() != WorkflowStatus.CallState.SKIPPED) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "workflow ''{0}'' has ended as {1}, but its step ''{2}'' may have had its effect; check that, and undo it by hand. {3}",
                        LogText.of(id),
                        end.state(),
                        LogText.of(step.name()),
                        declined
                                ? "A refusal does not tell what became of an earlier try, unless its step has @MpregTouches"
                                : "With edition 0.5, such a step is settled first");
                synchronized (this) {
                    endedAt.put(id + ":" + step.name(), end.at());
                }
            }
        }
    }

    private boolean isOld(long time) {
        return clock.millis() - time >= ALERT_MS;
    }

    /** Returns the seconds since their workflows have ended, by the steps that have an alert. */
    public synchronized Map<String, Double> recent() {
        endedAt.values().removeIf(this::isOld);
        long now = clock.millis();
        return endedAt.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, one -> (now - one.getValue()) / 1e3));
    }
}
