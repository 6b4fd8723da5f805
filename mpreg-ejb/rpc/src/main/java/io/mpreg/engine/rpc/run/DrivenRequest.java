package io.mpreg.engine.rpc.run;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.concurrent.SerialExecutor;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.graph.CallArguments;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.Graph;
import io.mpreg.engine.rpc.provider.Provider;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.rpc.StepTry;
import io.mpreg.wire.rpc.TriggeredCalls;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A submitted request while it has something to do in this process. Its workflow decides which call
 * starts, and when an outcome is final; this class makes the calls and reports on them.
 *
 * <p><b>Threads.</b> All methods run on the serial executor of the workflow.
 */
public final class DrivenRequest extends OpenRequest {

    private static final Duration NEVER = Duration.ofDays(1_000);

    private final Graph graph;
    private final SerialExecutor<Runnable> serial;
    private final BiConsumer<CommandPlan, TryEnd> listener;
    private final LevelLog levels;
    private final long submittedAt;

    // Indexed by call.
    private final CommandRun[] runs;
    private final int[] hops;

    private Timers.@Nullable Timer heartbeatTimer;
    private boolean released;
    private final Map<String, Duration> limits = new HashMap<>();

    DrivenRequest(
            RequestServices services,
            ClientContext caller,
            RpcRequest request,
            Graph graph,
            Duration age,
            SerialExecutor<Runnable> serial,
            BiConsumer<CommandPlan, TryEnd> listener,
            Consumer<OpenRequest> onEnd) {
        super(services, caller, TriggeredCalls.withExpiry(request), onEnd);
        this.graph = graph;
        this.submittedAt = acceptedAt - RpcSettings.bounded(age).toNanos();
        this.serial = serial;
        this.listener = listener;
        this.levels =
                new LevelLog(
                        graph,
                        caller.codec(),
                        acceptedAt,
                        request.progress() && request.intermediate());
        this.runs = new CommandRun[graph.calls()];
        this.hops = new int[runs.length];
        graph.commands().forEach(this::renew);
        graph.compensations().values().forEach(this::renew);
    }

    private CommandRun renew(CommandPlan plan) {
        runs[plan.index()] = new CommandRun(this, plan, serial);
        return runs[plan.index()];
    }

    @Override
    void begin() {
        if (request.progress()) {
            heartbeat();
        }
    }

    private void heartbeat() {
        if (!released) {
            heartbeatTimer =
                    services.host()
                            .platform()
                            .timers()
                            .schedule(repeatProgress(), () -> post(this::heartbeat));
        }
    }

    /** Reports the start of the request. */
    public void started() {
        events.requestStarted(graph.commands().size());
    }

    /** Notes that a function has refused a call, before the outcomes are reported. */
    public void refused() {
        events.refused();
    }

    /** Notes that a user has cancelled the workflow, before the outcomes are reported. */
    public void cancelledOnPurpose() {
        events.cancelled();
    }

    /** Takes an outcome that was reported earlier. */
    public void restore(CommandPlan plan, CommandEnd end) {
        runs[plan.index()].restore(end);
        if (isCommand(plan)) {
            levels.started(plan, acceptedAt);
            levels.ended(plan, acceptedAt, end.value().orElse(null));
        }
    }

    /** Begins one try of a call. The listener gets its end as a task of its own. */
    public void start(
            CommandPlan plan, CallArguments arguments, int earlierAttempts, StepTry terms) {
        CommandRun run = renew(plan).after(earlierAttempts).on(terms);
        hops[plan.index()] = 0;
        if (earlierAttempts == 0) {
            plan.events().forEach(event -> events.resolved(graph.events().get(event).name(), run));
        }
        run.start(arguments, services.clock().nanos());
    }

    /** Gives a call only a part of the request's timeout. */
    public void limit(CommandPlan plan, Duration left) {
        limits.put(plan.command().name(), left);
    }

    /** Cancels the try of a call. */
    public void interrupt(int call, String reason) {
        runs[call].end(new CommandEnd.Cancelled(reason));
    }

    @Override
    void attemptStarted(CommandRun run, Provider provider) {
        if (isCommand(run.plan()) && levels.started(run.plan(), run.startedAt())) {
            events.levelStarted(run.plan().level());
        }
        if (!provider.cluster().equals(services.host().node().cluster())) {
            hops[run.plan().index()]++;
        }
    }

    @Override
    boolean isLastTry(CommandRun run, CommandEnd end) {
        return false;
    }

    @Override
    void tryEnded(CommandRun run, CommandEnd end) {
        CommandOutcome report = run.report();
        TryEnd tried =
                new TryEnd(
                        end,
                        report.node(),
                        report.attempt(),
                        report.durationMs(),
                        run.wasLost(),
                        run.vanished(),
                        hops[run.plan().index()],
                        report.usage());
        post(() -> listener.accept(run.plan(), tried));
    }

    /** Reports a stored outcome. If it is the success of the call's last try, it has that value. */
    public void ended(CommandPlan plan, CommandEnd stored) {
        CommandRun run = runs[plan.index()];
        CommandEnd tried = run.outcome();
        CommandEnd end = tried != null && tried.succeeded() && stored.succeeded() ? tried : stored;
        run.restore(end);
        run.announce(end);
        commandEnded(run, end);
        // The store has the value from now on.
        run.restore(stored);
    }

    @Override
    void commandEnded(CommandRun run, CommandEnd end) {
        CommandPlan plan = run.plan();
        if (isCommand(plan)) {
            int before = levels.ended(plan, services.clock().nanos(), end.value().orElse(null));
            for (int level = before; level < levels.reported(); level++) {
                events.levelCompleted(level, levels.result(level));
            }
        }
        if (end.succeeded()) {
            plan.dependants().forEach(next -> events.resolved(plan.name(), runs[next]));
        }
    }

    private boolean isCommand(CommandPlan plan) {
        return plan.index() < graph.commands().size();
    }

    /** Reports the end of the request. */
    public void finish(RpcResult result) {
        complete(result, services.clock().nanos());
    }

    /** Cancels the open tries without a report. The request goes on later, perhaps elsewhere. */
    public void suspend() {
        leave("");
    }

    @Override
    public Duration timeOf(Command command) {
        Duration own = super.timeOf(command);
        boolean bounded = request.timeout().isPresent() || command.timeout().isEmpty();
        Duration limit = limits.getOrDefault(command.name(), timeout);
        return bounded && limit.compareTo(own) < 0 ? limit : own;
    }

    @Override
    long deadline(long now) {
        return now + NEVER.toNanos();
    }

    /** Does nothing: only the workflow can end its request. */
    @Override
    public void cancel(String reason) {}

    @Override
    boolean isSubmitted() {
        return true;
    }

    @Override
    long submittedAt() {
        return submittedAt;
    }

    @Override
    List<CommandRun> commands() {
        return List.of(runs).subList(0, graph.commands().size());
    }

    @Override
    List<CommandRun> calls() {
        return List.of(runs);
    }

    @Override
    void post(Runnable task) {
        serial.offer(task);
    }

    @Override
    void release() {
        released = true;
        Timers.cancel(heartbeatTimer);
    }
}
