package io.mpreg.engine.rpc.run;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandProgress;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.route.Lane;
import io.mpreg.engine.rpc.graph.CallArguments;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.provider.Attempt;
import io.mpreg.engine.rpc.provider.AttemptEnd;
import io.mpreg.engine.rpc.provider.Invocation;
import io.mpreg.engine.rpc.provider.Provider;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A request of one command that depends on nothing and asks for nothing but its result: most are of
 * that kind, and need neither a graph nor a mailbox. To others it looks like any other request.
 *
 * <p><b>Threads.</b> Attempts follow each other; who ends the last one, the timer and who cancels
 * race for the outcome, and the first one has it.
 */
final class SingleCall implements OpenRequest {

    private static final double NANOS_PER_MS = 1e6;

    private final RequestServices services;
    private final ClientContext caller;
    private final RequestIdentity identity;
    private final RpcRequest request;
    private final RequestEvents events;
    private final Consumer<OpenRequest> onEnd;
    private final CommandRun run;
    private final long acceptedAt;
    private final AtomicBoolean over = new AtomicBoolean();
    private final CompletableFuture<RpcResult> result = new CompletableFuture<>();

    /** Made for large arguments. */
    private volatile @Nullable RequestMemory holding;

    private volatile @Nullable Attempt call;
    private volatile Timers.@Nullable Timer alarm;

    /**
     * @param step its command, whose arguments have no references
     */
    SingleCall(
            RequestServices services,
            ClientContext caller,
            RequestIdentity identity,
            RpcRequest request,
            CommandPlan step,
            CallArguments arguments,
            Consumer<OpenRequest> onEnd) {
        this.services = services;
        this.caller = caller;
        this.identity = identity;
        this.request = request;
        this.events = RequestEvents.of(services, identity, false);
        this.onEnd = onEnd;
        this.run = new CommandRun(step);
        this.acceptedAt = services.clock().nanos();
        run.arguments = arguments;
    }

    /** Whether a request is of that kind, as far as can be seen without its arguments. */
    static boolean suits(RpcRequest request) {
        return request.commands().size() == 1
                && request.commands().get(0).after().isEmpty()
                && request.delivery() == Guarantee.FIRE_AND_FORGET
                && !request.intermediate()
                && !request.summary()
                && !request.progress()
                && !request.cacheable();
    }

    @Override
    public RequestIdentity identity() {
        return identity;
    }

    @Override
    public CompletableFuture<RpcResult> result() {
        return result;
    }

    @Override
    public void begin() {
        hold();
        RpcSettings settings = services.settings();
        Command command = run.plan.command();
        Duration whole = RpcSettings.bounded(request.timeout().orElse(settings.requestTimeout()));
        Duration own = RpcSettings.bounded(command.timeout().orElse(settings.commandTimeout()));
        boolean ownFirst = own.compareTo(whole) < 0;
        Duration time = ownFirst ? own : whole;
        run.deadline = acceptedAt + time.toNanos();
        try {
            alarm = services.timeouts().schedule(time, () -> later(() -> timeUp(ownFirst, time)));
            events.requestStarted(1);
            next();
        } catch (RuntimeException e) {
            broke(e);
        }
        // It may have been over before there was anything to give up.
        callOff();
    }

    private void hold() {
        long weight = Objects.requireNonNull(run.arguments).weight();
        if (weight >= RequestMemory.MIN_BYTES) {
            RequestMemory fresh = new RequestMemory(services.host().requestMemory());
            fresh.reserve(weight, services.host().memory());
            holding = fresh;
        }
    }

    /* The timer's thread must not be held up. */
    private void later(Runnable action) {
        try {
            services.host().platform().workers().execute(action);
        } catch (RejectedExecutionException e) {
            // The node is stopping; it must take effect all the same.
            action.run();
        }
    }

    private void timeUp(boolean own, Duration time) {
        if (over.get()) {
            return;
        }
        Provider provider = run.provider;
        if (own && provider != null) {
            provider.health().failed();
        }
        settle(
                new CommandEnd.TimedOut(
                        own
                                ? "command '" + run.plan.name() + "' did not end within " + time
                                : "the request's time of "
                                        + time
                                        + " was over while the command ran"));
    }

    @Override
    public void cancel(String reason) {
        settle(new CommandEnd.Cancelled(reason));
    }

    private void next() {
        Optional<Provider> provider =
                run.attempt < services.settings().maxAttempts()
                        ? services.selector().choose(run.plan.requirements(), run.tried)
                        : Optional.empty();
        if (provider.isPresent()) {
            call(provider.get());
            return;
        }
        CommandEnd failure = run.lastFailure;
        settle(
                failure != null
                        ? failure
                        : new CommandEnd.Failed(
                                ErrorCode.UNKNOWN_FUNCTION,
                                services.selector().noProviderMessage(run.plan.requirements())));
    }

    private void call(Provider provider) {
        run.attempt++;
        run.tried.add(provider);
        run.provider = provider;
        if (!run.started) {
            run.startedAt = services.clock().nanos();
            run.meter = services.meters().started(run.plan.requirements().function());
            run.started = true;
        }
        events.commandStarted(run);
        int number = run.attempt;
        Attempt made = new Attempt(invocation(), this::progressed, end -> ended(number, end));
        call = made;
        if (over.get()) {
            made.cancel();
        } else {
            provider.invoke(made);
        }
    }

    private Invocation invocation() {
        CallArguments arguments = Objects.requireNonNull(run.arguments);
        return new Invocation(
                identity.requestId(),
                run.plan.name(),
                run.plan.requirements().function(),
                identity.correlationId(),
                identity.principal(),
                identity.chosen(),
                arguments.args(),
                arguments.kwargs(),
                request.priority(),
                run.deadline);
    }

    private void progressed(double percent, String step) {
        run.stage = new CommandRun.Stage(percent, step, services.clock().nanos());
        events.commandProgressed(run, percent, step);
    }

    private void ended(int attempt, AttemptEnd end) {
        if (over.get() || run.attempt != attempt) {
            return;
        }
        try {
            Provider provider = Objects.requireNonNull(run.provider);
            if (end instanceof AttemptEnd.Lost) {
                provider.health().failed();
            } else {
                provider.health().answered();
            }
            CommandEnd outcome = Attempts.outcome(end);
            if (Attempts.mayRepeat(end, provider)) {
                run.lastFailure = outcome;
                next();
            } else {
                settle(outcome);
            }
        } catch (RuntimeException e) {
            broke(e);
        }
    }

    private void settle(CommandEnd outcome) {
        if (!over.compareAndSet(false, true)) {
            return;
        }
        run.outcome = outcome;
        long now = services.clock().nanos();
        run.endedAt = now;
        release();
        FunctionMeter meter = run.meter;
        if (meter != null) {
            long ran = now - run.startedAt;
            meter.ended(outcome.succeeded(), ran, run.startedAt - acceptedAt);
            services.host().router().measured(Lane.RPC, ran / NANOS_PER_MS);
        }
        events.commandEnded(run);
        CommandOutcome reported = run.report(acceptedAt, caller.codec());
        RpcResult composed =
                new RpcResult(
                        identity.requestId(),
                        identity.correlationId(),
                        reported.value().isPresent()
                                ? Map.of(run.plan.name(), reported.value().get())
                                : Map.of(),
                        Map.of(run.plan.name(), reported),
                        outcome.succeeded() ? 100 : 0,
                        List.of(),
                        Optional.empty());
        onEnd.accept(this);
        events.requestCompleted(now - acceptedAt, composed.successRate());
        result.complete(composed);
    }

    /* Gives up what it holds; also what was made while it ended. */
    private void release() {
        callOff();
        Attempt open = call;
        if (open != null) {
            open.cancel();
        }
    }

    private void callOff() {
        if (!over.get()) {
            return;
        }
        Timers.Timer set = alarm;
        if (set != null) {
            set.cancel();
        }
        RequestMemory held = holding;
        if (held != null) {
            held.close();
        }
    }

    private void broke(RuntimeException e) {
        boolean first = over.compareAndSet(false, true);
        release();
        FunctionMeter meter = run.meter;
        if (first && meter != null) {
            meter.ended(false, 0, 0);
        }
        onEnd.accept(this);
        result.completeExceptionally(GraphRequest.incident(services, identity, e));
    }

    @Override
    public List<CommandProgress> active(long now) {
        return run.started && !run.settled()
                ? List.of(run.progress(identity.requestId(), now))
                : List.of();
    }

    @Override
    public Optional<CommandProgress> progress(String command, long now) {
        return run.plan.name().equals(command) && (run.started || run.settled())
                ? Optional.of(run.progress(identity.requestId(), now))
                : Optional.empty();
    }
}
