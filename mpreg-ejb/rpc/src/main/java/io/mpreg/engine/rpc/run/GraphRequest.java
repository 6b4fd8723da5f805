package io.mpreg.engine.rpc.run;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.ExecutionSummary;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.concurrent.SerialExecutor;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.await.EventWaits;
import io.mpreg.engine.rpc.graph.CallArguments;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.EventPlan;
import io.mpreg.engine.rpc.graph.Graph;
import io.mpreg.engine.rpc.graph.LazyJson;
import io.mpreg.engine.rpc.graph.RetryRules;
import io.mpreg.engine.rpc.graph.Template;
import io.mpreg.engine.rpc.provider.Provider;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A request with a dependency graph. It starts each command as soon as the command's dependencies
 * are resolved.
 *
 * <p><b>Threads.</b> All state changes are tasks of a serial executor, and no task blocks. After
 * each task, {@link #proceed} starts the commands that have become ready.
 */
final class GraphRequest extends OpenRequest implements EventWaits.Listener {

    private final Graph graph;
    private final SerialExecutor<Runnable> serial;
    private final LevelLog levels;
    private final RequestMemory memory;
    private final ArrayDeque<CommandRun> ready = new ArrayDeque<>();
    private final @Nullable LazyJson[] eventValues;
    private final Map<Integer, Timers.Timer> pauses = new HashMap<>();

    // Indexed by command.
    private final CommandRun[] runs;
    private final int[] unresolved;
    private final int[] tries;
    private final @Nullable LazyJson[] values;

    private @Nullable EventWaits waits;
    private Timers.@Nullable Timer requestTimer;
    private Timers.@Nullable Timer heartbeatTimer;
    private int remaining;
    private int running;
    private int maxParallel;
    private boolean stopping;
    private boolean finished;

    GraphRequest(
            RequestServices services,
            ClientContext caller,
            RpcRequest request,
            Graph graph,
            Consumer<OpenRequest> onEnd) {
        super(services, caller, request, onEnd);
        this.graph = graph;
        // The graph bounds the number of tasks, and none of them may be dropped.
        this.serial =
                new SerialExecutor<>(
                        services.host().platform().workers(),
                        Integer.MAX_VALUE,
                        Integer.MAX_VALUE,
                        new TaskHandler());
        this.remaining = graph.commands().size();
        this.runs = new CommandRun[remaining];
        this.unresolved = new int[remaining];
        this.tries = new int[remaining];
        this.values = new LazyJson[remaining];
        this.eventValues = new LazyJson[graph.events().size()];
        for (CommandPlan plan : graph.commands()) {
            runs[plan.index()] = new CommandRun(this, plan, serial);
            unresolved[plan.index()] = plan.dependencies().size() + plan.events().size();
        }
        this.levels = new LevelLog(graph, caller.codec(), acceptedAt, request.intermediate());
        this.memory = new RequestMemory(services.host().requestMemory());
    }

    private final class TaskHandler implements SerialExecutor.Handler<Runnable> {
        @Override
        public void run(Runnable task) {
            try {
                task.run();
                proceed();
            } catch (RuntimeException e) {
                abort(e);
            }
        }
    }

    @Override
    void post(Runnable task) {
        serial.offer(task);
    }

    @Override
    List<CommandRun> commands() {
        return List.of(runs);
    }

    @Override
    void begin() {
        memory.reserve(graph.weight(), services.host().memory());
        EventWaits reserved;
        try {
            reserved =
                    graph.events().isEmpty()
                            ? null
                            : services.waits().reserve(graph.events(), this);
        } catch (RuntimeException e) {
            memory.close();
            throw e;
        }
        serial.offerHere(() -> open(reserved));
    }

    private void open(@Nullable EventWaits reserved) {
        waits = reserved;
        if (finished) {
            release();
            return;
        }
        requestTimer = schedule(timeout, () -> stop(CommandRun::requestTimedOut));
        if (reserved != null) {
            reserved.open();
        }
        events.requestStarted(runs.length);
        if (request.progress()) {
            heartbeatTimer = schedule(progressInterval(), this::heartbeat);
        }
        CompletableFuture<Void> announced =
                reserved == null ? null : services.host().router().announced();
        if (announced == null || announced.isDone()) {
            startRoots();
        } else {
            // A command may cause an awaited event on another node, which must know of the wait.
            announced.thenRun(() -> post(this::startRoots));
        }
    }

    private void startRoots() {
        for (int i = 0; i < runs.length; i++) {
            if (runs[i].plan().dependencies().isEmpty() && runs[i].plan().events().isEmpty()) {
                enqueue(runs[i]);
            }
        }
    }

    private void proceed() {
        while (running < services.settings().maxParallel() && !ready.isEmpty()) {
            CommandRun run = ready.remove();
            if (!run.isEnded()) {
                start(run);
            }
        }
        if (remaining == 0 && !finished) {
            finish();
        }
    }

    private void start(CommandRun run) {
        long now = services.clock().nanos();
        CommandPlan plan = run.plan();
        CallArguments arguments;
        try {
            arguments = CallArguments.of(plan, name -> value(plan, name), caller.gate());
        } catch (Template.Unresolvable e) {
            run.end(
                    new CommandEnd.Failed(
                            ErrorCode.UNRESOLVABLE_REFERENCE,
                            "command '" + plan.name() + "': " + e.getMessage()));
            return;
        } catch (MpregException e) {
            run.end(new CommandEnd.Failed(e.code(), String.valueOf(e.getMessage())));
            return;
        }
        tries[plan.index()]++;
        run.start(arguments, now);
    }

    /** Returns the value of the command or event that a reference names. */
    private LazyJson value(CommandPlan plan, String name) {
        Integer command = graph.indexes().get(name);
        LazyJson value = command != null ? values[command] : eventValues[graph.event(plan, name)];
        if (value == null) {
            throw new IllegalStateException(plan.name() + " started before " + name);
        }
        return value;
    }

    @Override
    void attemptStarted(CommandRun run, Provider provider) {
        if (run.attempts() == 1) {
            running++;
            maxParallel = Math.max(maxParallel, running);
            if (levels.started(run.plan(), run.startedAt())) {
                events.levelStarted(run.plan().level());
            }
        }
        if (!provider.cluster().equals(services.host().node().cluster())) {
            levels.crossedCluster();
        }
    }

    @Override
    void commandEnded(CommandRun run, CommandEnd outcome) {
        remaining--;
        if (run.started()) {
            running--;
        }
        CommandPlan plan = run.plan();
        int before = levels.ended(plan, run.endedAt(), outcome.value().orElse(null));
        for (int level = before; level < levels.reported(); level++) {
            events.levelCompleted(level, levels.result(level));
        }
        if (outcome instanceof CommandEnd.Succeeded success) {
            values[plan.index()] = retain(success.payload());
            for (int index : plan.dependants()) {
                resolve(plan.name(), runs[index]);
            }
        } else if (!stopping && outcome.skippedBecause().isEmpty()) {
            skipDependants(plan);
        }
    }

    /** Skips all transitive dependants, depth first. Recursion would overflow on a long chain. */
    private void skipDependants(CommandPlan failed) {
        CommandEnd skipped = new CommandEnd.Skipped(failed.name());
        ArrayDeque<Integer> pending = new ArrayDeque<>(failed.dependants());
        while (!pending.isEmpty()) {
            CommandRun run = runs[pending.pop()];
            if (!run.isEnded()) {
                run.end(skipped);
                List<Integer> dependants = run.plan().dependants();
                for (int i = dependants.size() - 1; i >= 0; i--) {
                    pending.push(dependants.get(i));
                }
            }
        }
    }

    @Override
    public void arrived(EventPlan event, Payload value) {
        post(
                () -> {
                    if (!finished) {
                        eventValues[event.index()] = retain(value);
                        forEachWaiting(event, run -> resolve(event.name(), run));
                    }
                });
    }

    @Override
    public void failed(EventPlan event, CommandEnd outcome) {
        post(() -> forEachWaiting(event, run -> run.end(outcome)));
    }

    private void forEachWaiting(EventPlan event, Consumer<CommandRun> action) {
        for (CommandRun run : runs) {
            if (run.plan().events().contains(event.index())) {
                action.accept(run);
            }
        }
    }

    private LazyJson retain(Payload value) {
        memory.add(value.weight());
        return new LazyJson(value);
    }

    private void resolve(String dependency, CommandRun run) {
        events.resolved(dependency, run);
        if (--unresolved[run.plan().index()] == 0) {
            enqueue(run);
        }
    }

    private void enqueue(CommandRun run) {
        Command command = run.plan().command();
        if (command.delay().isZero() && command.notBefore().isEmpty()) {
            ready.add(run);
            return;
        }
        Instant now = services.clock().instant();
        Duration early = Duration.between(now, command.notBefore().orElse(now));
        enqueueAfter(run, early.compareTo(command.delay()) > 0 ? early : command.delay());
    }

    private void enqueueAfter(CommandRun run, Duration pause) {
        Timers.cancel(
                pauses.put(
                        run.plan().index(),
                        schedule(RpcSettings.bounded(pause), () -> ready.add(run))));
    }

    @Override
    boolean isLastTry(CommandRun run, CommandEnd end) {
        // A try that could not start in time would hide the failure behind a time-out.
        long now = run.endedAt();
        return stopping
                || pause(run, end).filter(pause -> pause.toNanos() < deadline(now) - now).isEmpty();
    }

    private Optional<Duration> pause(CommandRun run, CommandEnd end) {
        int tried = tries[run.plan().index()];
        return tried == 0 ? Optional.empty() : RetryRules.pause(run.plan().command(), tried, end);
    }

    @Override
    void tryEnded(CommandRun run, CommandEnd end) {
        if (run.started()) {
            running--;
        }
        CommandRun next = new CommandRun(this, run.plan(), serial).after(run.report().attempt());
        runs[run.plan().index()] = next;
        enqueueAfter(next, pause(run, end).orElseThrow());
    }

    @Override
    public void cancel(String reason) {
        serial.offerHere(() -> stop(run -> run.end(new CommandEnd.Cancelled(reason))));
    }

    /** Ends every open command in the same way, instead of skipping dependants. */
    private void stop(Consumer<CommandRun> end) {
        stopping = true;
        commands().forEach(end);
    }

    private void heartbeat() {
        if (!finished) {
            heartbeatTimer = schedule(repeatProgress(), this::heartbeat);
        }
    }

    private Timers.Timer schedule(Duration delay, Runnable task) {
        return services.host().platform().timers().schedule(delay, () -> post(task));
    }

    private void finish() {
        long now = services.clock().nanos();
        List<CommandOutcome> outcomes = new ArrayList<>(runs.length);
        for (CommandRun run : runs) {
            outcomes.add(run.report());
        }
        Optional<ExecutionSummary> summary =
                request.summary()
                        ? Optional.of(levels.summary(now, maxParallel, outcomes))
                        : Optional.empty();
        complete(GraphResult.of(identity, graph, outcomes, levels, summary), now);
    }

    @Override
    void release() {
        finished = true;
        Timers.cancel(requestTimer);
        Timers.cancel(heartbeatTimer);
        pauses.values().forEach(Timers.Timer::cancel);
        if (waits != null) {
            waits.close();
        }
        memory.close();
    }
}
