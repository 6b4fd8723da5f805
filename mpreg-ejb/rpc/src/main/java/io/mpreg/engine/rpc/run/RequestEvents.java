package io.mpreg.engine.rpc.run;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.rpc.LevelResult;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.rpc.await.EventWaitRegistry;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.topic.TopicName;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The lifecycle events of one request. They go to the monitor and, with progress on, to topics. An
 * event without receivers is never built.
 */
final class RequestEvents {

    private static final Map<String, String> SINGLE = Map.of("commands", "1");
    private static final Map<String, String> COMPLETE = Map.of("successRate", "100.0");

    private final Monitor monitor;
    private final RequestIdentity identity;
    private final EventWaitRegistry waits;
    private final CommandDetails details;
    private final ProgressPublisher topics;
    private final boolean progress;

    /**
     * Whether a function has refused a call of the request. Used by the thread that ends commands.
     */
    private boolean refused;

    /** Whether a user has cancelled its workflow. Used by the same thread. */
    private boolean cancelled;

    RequestEvents(
            RequestServices services,
            RequestIdentity identity,
            RpcRequest request,
            ClientContext caller) {
        this.monitor = services.host().monitor();
        this.identity = identity;
        this.waits = services.waits();
        this.details = services.details();
        this.topics = new ProgressPublisher(services, identity, request, caller);
        this.progress = request.progress();
    }

    void requestStarted(int commands) {
        if (watched()) {
            record(
                    "rpc.started",
                    0,
                    true,
                    commands == 1 ? SINGLE : Map.of("commands", Integer.toString(commands)));
        }
    }

    /**
     * Records the end of the request.
     *
     * @param healthy whether it has succeeded, or has failed by refusals or a user's cancellation
     *     alone
     */
    void requestCompleted(long nanos, double successRate, boolean healthy) {
        if (watched()) {
            record(
                    "rpc.completed",
                    nanos,
                    healthy,
                    successRate == 100
                            ? COMPLETE
                            : Map.of("successRate", Double.toString(successRate)));
        }
    }

    void commandStarted(CommandRun run) {
        if (watched()) {
            record("rpc.command.started", 0, true, details.of(run, ""));
        }
        if (progress) {
            topics.commandStarted(run);
        }
    }

    /** Records and publishes progress that the function reported. */
    void commandProgressed(CommandRun run, double percent, String step) {
        if (progress && watched()) {
            Map<String, String> details = new LinkedHashMap<>(this.details.of(run, ""));
            details.put("percent", Double.toString(percent));
            details.put("step", step);
            record("rpc.command.progress", 0, true, details);
        }
        publishProgress(run, percent, step);
    }

    /** Publishes progress without recording it in the monitor. */
    void publishProgress(CommandRun run, double percent, String step) {
        if (progress) {
            topics.commandProgressed(run, percent, step);
        }
    }

    void commandEnded(CommandRun run, CommandEnd outcome) {
        if (watched()) {
            record(
                    outcome.succeeded() ? "rpc.command.completed" : "rpc.command.failed",
                    run.started() ? run.endedAt() - run.startedAt() : 0,
                    outcome.succeeded() || isExcused(outcome),
                    ending(run, outcome));
        }
        // Another request may wait for this command's end even if progress is off.
        boolean awaited = waits.commandsAwaited();
        if (progress || awaited) {
            topics.commandEnded(run, outcome, awaited);
        }
    }

    /** Notes a refusal ahead of the ends of the commands that it has stopped. */
    void refused() {
        refused = true;
    }

    void cancelled() {
        cancelled = true;
    }

    boolean isCancelled() {
        return cancelled;
    }

    /* A refusal does not count against health, nor a command that it or a user has stopped. */
    private boolean isExcused(CommandEnd outcome) {
        if (outcome.error().filter(CommandOutcome.Error::refusal).isPresent()) {
            refused = true;
            return true;
        }
        return (refused || cancelled)
                && (outcome.status() == CommandStatus.SKIPPED
                        || outcome.status() == CommandStatus.CANCELLED);
    }

    void functionEnded(TopicName topic, CommandRun run, CommandEnd outcome) {
        topics.functionEnded(topic, run, outcome);
    }

    void levelStarted(int level) {
        if (progress) {
            topics.levelStarted(level);
        }
    }

    /** Publishes the end of a level, with its intermediate result if the request asked for it. */
    void levelCompleted(int level, Optional<LevelResult> result) {
        if (progress) {
            topics.levelCompleted(level, result);
        }
    }

    /** Publishes that a dependency, a command or an event, is resolved. */
    void resolved(String from, CommandRun to) {
        if (progress) {
            topics.resolved(from, to.plan().name());
        }
    }

    private boolean watched() {
        return monitor.watches(MpregSystem.RPC);
    }

    private Map<String, String> ending(CommandRun run, CommandEnd outcome) {
        Map<String, String> known = details.of(run, outcome.status().name());
        Optional<CommandOutcome.Error> error = outcome.error();
        Optional<String> because = outcome.skippedBecause();
        if (error.isEmpty() && because.isEmpty()) {
            return known;
        }
        Map<String, String> all = new LinkedHashMap<>(known);
        error.ifPresent(e -> all.put("code", e.code()));
        error.filter(e -> !e.type().isEmpty()).ifPresent(e -> all.put("errorType", e.type()));
        error.filter(CommandOutcome.Error::refusal).ifPresent(e -> all.put("refusal", "true"));
        because.ifPresent(other -> all.put("skippedBecause", other));
        return all;
    }

    private void record(String type, long nanos, boolean success, Map<String, String> details) {
        monitor.record(
                new Event(
                        identity.requestId(),
                        identity.correlationId(),
                        type,
                        MpregSystem.RPC,
                        null,
                        null,
                        nanos,
                        success,
                        details));
    }
}
