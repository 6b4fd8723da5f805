package io.mpreg.engine.rpc.run;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.LevelResult;
import io.mpreg.engine.monitor.Event;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.rpc.await.EventWaitRegistry;
import io.mpreg.engine.rpc.graph.CommandEnd;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tells the course of one request to those who want to know: the monitor, and with progress on the
 * subscribers of its topics. Nothing is built for nobody.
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

    RequestEvents(RequestServices services, RequestIdentity identity, boolean progress) {
        this.monitor = services.host().monitor();
        this.identity = identity;
        this.waits = services.waits();
        this.details = services.details();
        this.topics = new ProgressPublisher(services.host(), identity);
        this.progress = progress;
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

    void requestCompleted(long nanos, double successRate) {
        if (watched()) {
            record(
                    "rpc.completed",
                    nanos,
                    successRate == 100,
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

    /** The function says how far it is. */
    void commandProgressed(CommandRun run, double percent, String step) {
        if (progress && watched()) {
            Map<String, String> details = new LinkedHashMap<>(this.details.of(run, ""));
            details.put("percent", Double.toString(percent));
            details.put("step", step);
            record("rpc.command.progress", 0, true, details);
        }
        publishProgress(run, percent, step);
    }

    /** A command has run for a while since it was heard of. */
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
                    outcome.succeeded(),
                    ending(run, outcome));
        }
        // A command of another request may wait for this one's end, whether or not it is watched.
        if (progress || waits.commandsAwaited()) {
            topics.commandEnded(run, outcome);
        }
    }

    void levelStarted(int level) {
        if (progress) {
            topics.levelStarted(level);
        }
    }

    /**
     * @param result what it yielded, if that is asked for
     */
    void levelCompleted(int level, Optional<LevelResult> result) {
        if (progress) {
            topics.levelCompleted(level, result);
        }
    }

    /**
     * @param from a command or an event
     */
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
