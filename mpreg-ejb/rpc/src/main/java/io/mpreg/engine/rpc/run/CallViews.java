package io.mpreg.engine.rpc.run;

import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.spi.CallView;
import io.mpreg.engine.time.Clock;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Describes requests for operators, and keeps the descriptions of the last finished graphs. Under
 * load it keeps a sample, so that graphs do not get slower. Thread-safe.
 */
final class CallViews {
    private static final int MAX_GRAPHS = 100;
    private static final int MAX_COMMANDS = 5_000;
    private static final int MAX_PER_SECOND = 50;
    private static final int MAX_TEXT = 300;
    private static final double NANOS_PER_MILLI = 1e6;

    private final ArrayDeque<CallView> finished = new ArrayDeque<>();
    private int commands;
    private long second;
    private int keptInSecond;
    private volatile long fullSecond = Long.MIN_VALUE;

    void finished(OpenRequest request) {
        long now = TimeUnit.NANOSECONDS.toSeconds(request.services.clock().nanos());
        if (now != fullSecond) {
            keep(of(request), now);
        }
    }

    private synchronized void keep(CallView view, long now) {
        keptInSecond = now == second ? keptInSecond + 1 : 1;
        second = now;
        if (keptInSecond >= MAX_PER_SECOND) {
            fullSecond = now;
        }
        finished.addFirst(view);
        commands += view.commands().size();
        while (finished.size() > MAX_GRAPHS || commands > MAX_COMMANDS) {
            commands -= finished.removeLast().commands().size();
        }
    }

    /** Returns the finished graphs, newest first. */
    synchronized List<CallView> last() {
        return List.copyOf(finished);
    }

    static CallView of(OpenRequest request) {
        Clock clock = request.services.clock();
        long now = clock.nanos();
        List<CommandRun> runs = request.commands();
        return new CallView(
                request.identity.requestId(),
                request.identity.correlationId(),
                request.caller.caller(),
                state(runs),
                request.acceptedInstant(),
                (now - request.acceptedAt) / NANOS_PER_MILLI,
                runs.stream().map(run -> step(run, runs, request.acceptedAt, now)).toList());
    }

    private static String state(List<CommandRun> runs) {
        if (!runs.stream().allMatch(CommandRun::isEnded)) {
            return "RUNNING";
        }
        List<CommandStatus> ends =
                runs.stream()
                        .map(
                                run ->
                                        Optional.ofNullable(run.outcome())
                                                .map(CommandEnd::status)
                                                .orElse(CommandStatus.FAILED))
                        .toList();
        if (ends.contains(CommandStatus.CANCELLED)) {
            return "CANCELLED";
        }
        return ends.stream().allMatch(CommandStatus.SUCCEEDED::equals) ? "SUCCEEDED" : "FAILED";
    }

    private static CallView.Step step(
            CommandRun run, List<CommandRun> all, long acceptedAt, long now) {
        CommandPlan plan = run.plan();
        return new CallView.Step(
                run.progress(now),
                plan.level(),
                plan.dependencies().stream().map(i -> all.get(i).plan().name()).toList(),
                plan.command().after().stream().map(EventDependency::pattern).toList(),
                run.attempts(),
                run.started()
                        ? Optional.of((run.startedAt() - acceptedAt) / NANOS_PER_MILLI)
                        : Optional.empty(),
                Optional.ofNullable(run.outcome())
                        .flatMap(CommandEnd::error)
                        .map(error -> error.code() + ": " + error.message())
                        .map(
                                text ->
                                        text.length() > MAX_TEXT
                                                ? text.substring(0, MAX_TEXT) + "..."
                                                : text));
    }
}
