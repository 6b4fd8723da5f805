package io.mpreg.engine.rpc.provider;

import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.concurrent.Gatherer;
import io.mpreg.engine.gate.AwaitedCallback;
import io.mpreg.engine.monitor.Spans;
import io.mpreg.engine.rpc.graph.CallArguments;
import io.mpreg.engine.rpc.graph.FailureType;
import io.mpreg.engine.rpc.spi.RelayedCall;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.traffic.TrafficMeter;
import io.mpreg.wire.rpc.CallDenial;
import io.mpreg.wire.rpc.CallRefusal;
import io.mpreg.wire.rpc.CallScope;
import io.mpreg.wire.rpc.DeferringHandler;
import io.mpreg.wire.rpc.FunctionFailure;
import io.mpreg.wire.rpc.ReportedFailure;
import io.mpreg.wire.rpc.SignalIds;
import io.mpreg.wire.rpc.StepTry;
import io.mpreg.wire.rpc.ThrownFailures;
import io.mpreg.wire.rpc.TriggeredCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One run of a function on its owner's executor. */
final class FunctionRun implements AwaitedCallback {

    /**
     * The number of runs after which a thread returns to its executor, so that other tasks can run.
     */
    private static final int MAX_CHAIN = 32;

    private final LocalProvider provider;
    private final Attempt attempt;
    private final Consumer<AttemptEnd> ended;
    private final AtomicBoolean slotReleased = new AtomicBoolean();
    private final AtomicBoolean finished = new AtomicBoolean();
    private Spans.@Nullable OpenSpan span;
    private boolean begun;
    private boolean deferred;

    // Set for a step only.
    private volatile boolean invoked;
    private volatile Timers.@Nullable Timer renewal;

    // Set for a measured invocation, and the first also for a step.
    private final long queuedAt;
    private long startedAt;
    private @Nullable FunctionContext measured;

    FunctionRun(LocalProvider provider, Attempt attempt, Consumer<AttemptEnd> ended) {
        this.provider = provider;
        this.attempt = attempt;
        this.ended = ended;
        this.queuedAt =
                attempt.invocation().measured() || attempt.invocation().step()
                        ? provider.clock.nanos()
                        : 0;
    }

    Attempt attempt() {
        return attempt;
    }

    /** Returns the nanoseconds that the function of a step may take. */
    long timeout() {
        return attempt.invocation().deadline() - queuedAt;
    }

    void waitWith(Timers.Timer timer) {
        renewal = timer;
    }

    /** Begins the time of a step anew, unless its function has begun. */
    boolean renewIfWaiting() {
        boolean waits = !invoked && !attempt.isOver();
        if (waits) {
            attempt.waited(provider.clock.nanos() - queuedAt);
        }
        return waits;
    }

    /** Ends a run whose function was never invoked. */
    void notStarted(AttemptEnd end) {
        ended.accept(end);
    }

    @Override
    public boolean abandon(RuntimeException reason) {
        if (!begun) {
            finish(
                    new AttemptEnd.Lost(
                            "the application that provides '"
                                    + provider.descriptor().name()
                                    + "' cannot run it: "
                                    + ThrownFailures.message(reason),
                            false));
        }
        return !begun;
    }

    @Override
    public void run() {
        begun = true;
        FunctionRun next = this;
        for (int i = 1; next != null; i++) {
            List<FunctionRun> ready = next.once();
            boolean ends =
                    ready.isEmpty() || i == MAX_CHAIN || Thread.currentThread().isInterrupted();
            next = ends ? null : ready.get(0);
            ready.subList(next == null ? 0 : 1, ready.size()).forEach(FunctionRun::submit);
        }
    }

    private void submit() {
        provider.submit(this);
    }

    /** Runs the function and returns the runs that its end made ready on the same executor. */
    private List<FunctionRun> once() {
        AttemptEnd end = invoke();
        if (end == null) {
            return List.of();
        }
        List<FunctionRun> ready = new ArrayList<>(2);
        Gatherer<Successors> gatherer = provider.successors;
        gatherer.during(
                () -> {
                    Objects.requireNonNull(gatherer.current())
                            .collect(provider.owner.callbacks(), ready);
                    finish(end);
                });
        return ready;
    }

    /**
     * The runs that become ready while a thread finishes a function of the same executor. That
     * thread continues with one of them, which is faster than waking another thread, especially on
     * a busy machine.
     */
    static final class Successors {
        private @Nullable Executor executor;
        private List<FunctionRun> runs = List.of();

        /** Starts collecting, unless an outer run on this thread already does. */
        private void collect(Executor current, List<FunctionRun> into) {
            if (executor == null) {
                executor = current;
                runs = into;
            }
        }

        /** Takes a run; returns false if it belongs to another executor. */
        @SuppressWarnings("ReferenceEquality") // the same instance
        boolean take(Executor target, FunctionRun run) {
            return executor == target && runs.add(run);
        }
    }

    /** Invokes the function; returns null if the function returned a stage, or is deferred. */
    private @Nullable AttemptEnd invoke() {
        if (attempt.isOver()) {
            return new AttemptEnd.Lost("the call ended before it ran", false);
        }
        if (provider.isClosed()) {
            return LocalProvider.UNREGISTERED;
        }
        if (attempt.invocation().step()) {
            if (renewal != null) {
                Timers.cancel(renewal);
                renewIfWaiting();
            }
            invoked = true;
        }
        FunctionContext context = new FunctionContext(provider, attempt, queuedAt, this::finish);
        if (defer(context)) {
            return null;
        }
        countInvocation();
        Object result;
        Headers headers = context.headers();
        span =
                provider.monitor.span(
                        provider.owner.codec().edition().has(EditionOption.PLAIN_SPAN_NAMES)
                                ? Spans.Step.EXECUTE
                                : Spans.Step.NAMED_EXECUTE,
                        context.function(),
                        headers,
                        context.correlationId());
        Object before =
                Correlation.enter(
                        CallScope.of(
                                context.correlationId(),
                                span == null ? headers : span.context().onto(headers)));
        SignalIds.Call signals =
                SignalIds.enter(
                        provider.owner.codec().edition(), context, attempt.invocation().terms());
        try {
            result =
                    attempt.invocation().measured()
                            ? measure(context)
                            : provider.call(context, attempt.invocation());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return failure(e);
        } catch (Throwable e) {
            return failure(e);
        } finally {
            SignalIds.leave(signals);
            Correlation.leave(before);
        }
        if (result instanceof CompletionStage<?> later) {
            // A stage holds no thread, so cancellation frees its slot at once.
            attempt.onCancel(this::releaseSlot);
            later.whenComplete(
                    (value, error) -> finish(error == null ? encode(value) : failure(error)));
            return null;
        }
        return encode(result);
    }

    /** Leaves the thread if the function has to wait, and runs again after that. */
    private boolean defer(FunctionContext context) {
        if (deferred
                || !attempt.invocation().step()
                || !(provider.handler instanceof DeferringHandler handler)) {
            return false;
        }
        Optional<CompletionStage<?>> turn = handler.defer(context, attempt.invocation().terms());
        turn.ifPresent(
                stage -> {
                    deferred = true;
                    begun = false;
                    stage.thenRun(this::submit);
                });
        return turn.isPresent();
    }

    private void countInvocation() {
        TrafficMeter traffic = provider.owner.traffic();
        if (traffic.isDirect()) {
            Invocation call = attempt.invocation();
            traffic.delivered(1, new CallArguments(call.args(), call.kwargs()).weight());
        }
    }

    private @Nullable Object measure(FunctionContext context) throws Exception {
        Supplier<Optional<CommandOutcome.Usage>> meter =
                context.wantsUsage() ? provider.clock.threadUsage() : Optional::empty;
        measured = context;
        startedAt = provider.clock.nanos();
        try {
            return provider.call(context, attempt.invocation());
        } finally {
            context.used(meter.get());
        }
    }

    private void finish(AttemptEnd end) {
        if (finished.getAndSet(true)) {
            return;
        }
        if (span != null) {
            span.end(
                    end.outcome()
                            .error()
                            .filter(error -> !error.refusal())
                            .map(CommandOutcome.Error::code)
                            .orElse(""));
        }
        if (measured != null) {
            attempt.measured(
                    new Measurement(
                            startedAt - queuedAt,
                            provider.clock.nanos() - startedAt,
                            measured.usage()));
        }
        releaseSlot();
        ended.accept(end);
    }

    private void releaseSlot() {
        if (slotReleased.compareAndSet(false, true)) {
            provider.releaseSlot();
        }
    }

    private AttemptEnd encode(@Nullable Object value) {
        try {
            Payload payload =
                    value instanceof Value ready ? ready.payload() : provider.owner.encode(value);
            provider.owner.traffic().payloadIn(payload.weight());
            return new AttemptEnd.Returned(payload);
        } catch (MpregException e) {
            return unsendable(e);
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            provider.failures.failed(attempt.invocation(), e);
            return unsendable(e);
        }
    }

    private AttemptEnd unsendable(Throwable reason) {
        String message =
                "the result of '"
                        + provider.descriptor().name()
                        + "' cannot be sent: "
                        + ThrownFailures.message(reason);
        // An application that has stopped takes its codec and its classes along.
        return provider.isClosed()
                ? new AttemptEnd.Lost(message, true)
                : new AttemptEnd.Raised(message, FailureType.UNSENDABLE_VALUE);
    }

    private AttemptEnd failure(Throwable thrown) {
        // Not Futures.unwrap: an ExecutionException from a nested call is the function's own
        // failure, even if its cause is a lost provider.
        Throwable cause = thrown;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof ReportedFailure report) {
            return reported(report.failure(), report.exception());
        }
        if (CallRefusal.is(cause)) {
            return new AttemptEnd.Refused(ThrownFailures.message(cause));
        }
        if (CallDenial.is(cause)) {
            return new AttemptEnd.Denied(ThrownFailures.message(cause));
        }
        if (cause instanceof MpregException typed
                && typed.code() == ErrorCode.PROVIDER_UNREACHABLE
                && !(countsEveryFailure() && TriggeredCalls.isOfNestedCall(typed))) {
            return new AttemptEnd.Lost(
                    ThrownFailures.message(cause),
                    true,
                    Boolean.TRUE.equals(typed.details().get(RelayedCall.CRASHED)));
        }
        FunctionFailure failure = ThrownFailures.of(cause, provider.owner.codec().edition());
        // An MpregException and a refusal are expected and explain themselves.
        if (!(cause instanceof MpregException) && failure.kind() != FunctionFailure.Kind.REFUSAL) {
            provider.failures.failed(attempt.invocation(), cause);
        }
        return new AttemptEnd.Raised(
                failure.message(),
                typeOf(failure),
                attempt.invocation().queued()
                        ? Optional.of(ExceptionText.of(cause))
                        : Optional.empty());
    }

    /* A provider over a connection names its own trouble by the type of a fault. */
    private AttemptEnd reported(FunctionFailure failure, Optional<ExceptionText> exception) {
        String trouble = failure.kind() == FunctionFailure.Kind.FAULT ? failure.type() : "";
        String message =
                failure.message().isEmpty() ? "the function gives no reason" : failure.message();
        if (trouble.equals(CallDenial.TYPE)) {
            return new AttemptEnd.Denied(message);
        }
        if (trouble.equals(ErrorCode.LIMIT_REACHED.id())) {
            return new AttemptEnd.Refused(message);
        }
        return trouble.equals(ErrorCode.PROVIDER_UNREACHABLE.id())
                        && !(countsEveryFailure()
                                && failure.types().contains(TriggeredCalls.NESTED))
                ? new AttemptEnd.Lost(message, true)
                : new AttemptEnd.Raised(
                        message,
                        typeOf(failure),
                        exception.filter(any -> attempt.invocation().queued()));
    }

    /**
     * Returns whether any failure within the function's body costs a try. Such a provider reports
     * the refusal of its own breaker as a {@link CallRefusal}.
     */
    private boolean countsEveryFailure() {
        Invocation call = attempt.invocation();
        return provider.retries()
                && (call.queued() || call.terms().filter(StepTry::onPurpose).isPresent());
    }

    private FailureType typeOf(FunctionFailure failure) {
        FailureType type = FailureType.of(failure);
        return countsEveryFailure() ? type.asOwn() : type;
    }
}
