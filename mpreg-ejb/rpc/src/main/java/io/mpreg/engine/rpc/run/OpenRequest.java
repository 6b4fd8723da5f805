package io.mpreg.engine.rpc.run;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.spi.TraceScope;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.monitor.Spans;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.provider.Provider;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.wire.rpc.TriggeredCalls;
import io.mpreg.wire.rpc.WorkflowOptions;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A request from its admission to its result. Subclasses decide when commands start; {@link
 * CommandRun} runs them.
 *
 * <p><b>Threads.</b> The public methods are thread-safe.
 */
public abstract sealed class OpenRequest permits SingleCall, GraphRequest, DrivenRequest {

    private static final Logger LOG = System.getLogger(OpenRequest.class.getName());

    final RequestServices services;
    final ClientContext caller;
    final RequestIdentity identity;
    final RpcRequest request;
    final Headers headers;
    private final Spans.@Nullable OpenSpan span;
    final RequestEvents events;
    final Duration timeout;
    final long acceptedAt;

    /** True for the call of a message without a guarantee. It is set before the request begins. */
    boolean triggered;

    private @Nullable Instant acceptedInstant;
    private final Consumer<OpenRequest> onEnd;
    private final CompletableFuture<RpcResult> result = new CompletableFuture<>();

    OpenRequest(
            RequestServices services,
            ClientContext caller,
            RpcRequest request,
            Consumer<OpenRequest> onEnd) {
        this.services = services;
        this.caller = caller;
        this.identity = services.identities().apply(request, caller);
        this.request = request;
        Headers given =
                WorkflowOptions.removedFrom(request.headers())
                        .without(Headers.PRINCIPAL)
                        .without(Headers.ROLES);
        this.span =
                services.host()
                        .monitor()
                        .span(
                                caller.codec().edition().has(EditionOption.PLAIN_SPAN_NAMES)
                                        ? Spans.Step.CALL
                                        : Spans.Step.NAMED_CALL,
                                request.commands().size() == 1
                                        ? request.commands().get(0).function()
                                        : "graph",
                                given,
                                identity.correlationId());
        this.headers = span == null ? given : span.context().onto(given);
        this.events = new RequestEvents(services, identity, request, caller);
        this.timeout = services.settings().timeoutOf(request);
        this.acceptedAt = services.clock().nanos();
        this.onEnd = onEnd;
    }

    /**
     * Returns the time of admission. It is derived on demand and then kept, because lists are paged
     * by it.
     */
    final synchronized Instant acceptedInstant() {
        if (acceptedInstant == null) {
            acceptedInstant =
                    services.clock().instant().minusNanos(services.clock().nanos() - acceptedAt);
        }
        return acceptedInstant;
    }

    /** Returns the correlation id and the trace context under which the caller continues. */
    public final @Nullable Object scope() {
        return TraceScope.ofMessage(identity.correlationId(), request.headers());
    }

    public final RequestIdentity identity() {
        return identity;
    }

    /** Returns the future result; the thread that ends the request completes it. */
    public final CompletableFuture<RpcResult> result() {
        return result;
    }

    /** Cancels every command that has no outcome yet. */
    public abstract void cancel(String reason);

    /**
     * Starts the commands that have no dependencies.
     *
     * @throws io.mpreg.api.MpregLimitException if a limit refuses the request; nothing has run
     */
    abstract void begin();

    abstract List<CommandRun> commands();

    /** Returns the commands, and their compensations. */
    List<CommandRun> calls() {
        return commands();
    }

    /** Returns the time from which its commands have waited, on the monotonic clock. */
    long submittedAt() {
        return acceptedAt;
    }

    /** Returns whether a command has failed because its arguments do not fit its function. */
    public final boolean hasUnreadableArguments() {
        return commands().stream()
                .anyMatch(
                        run ->
                                run.outcome() instanceof CommandEnd.Failed failed
                                        && failed.type().isUnreadable());
    }

    /** Returns whether a publication has caused the request. */
    final boolean isTriggered() {
        return triggered || TriggeredCalls.includes(request);
    }

    /** Returns whether the request is in storage, and outlives this object. */
    boolean isSubmitted() {
        return false;
    }

    /** Returns whether it is one try of a call from a function's queue. */
    boolean isQueued() {
        return false;
    }

    /** Repeats the progress of the silent commands, and returns the time until the next turn. */
    final Duration repeatProgress() {
        Duration interval = progressInterval();
        long silentSince = services.clock().nanos() - interval.toNanos();
        calls().forEach(run -> run.heartbeat(silentSince));
        return interval;
    }

    final Duration progressInterval() {
        return RpcSettings.bounded(
                request.progressOptions().every().orElse(services.settings().progressInterval()));
    }

    /** Runs a task on a worker, on behalf of a timer or publisher that must not be delayed. */
    abstract void post(Runnable task);

    /** Handles the start of an attempt, before the provider is invoked. */
    void attemptStarted(CommandRun run, Provider provider) {}

    /** Handles the outcome of a command; called at most once for each. */
    abstract void commandEnded(CommandRun run, CommandEnd outcome);

    /** Returns whether the end of a run is the outcome of its command. */
    boolean isLastTry(CommandRun run, CommandEnd end) {
        return true;
    }

    /** Handles the end of a run that is not {@linkplain #isLastTry the last try}. */
    void tryEnded(CommandRun run, CommandEnd end) {}

    /** Returns the time that one try of a command may take. */
    Duration timeOf(Command command) {
        return RpcSettings.bounded(command.timeout().orElse(services.settings().commandTimeout()));
    }

    /** Returns the time at which the request ends a try that starts now, on the monotonic clock. */
    long deadline(long now) {
        return acceptedAt + timeout.toNanos();
    }

    /** Releases the request's own memory, timers and subscriptions; may be called repeatedly. */
    abstract void release();

    final void complete(RpcResult composed, long now) {
        release();
        onEnd.accept(this);
        boolean healthy = composed.successRate() == 100 || isOnlyRefused(composed);
        events.requestCompleted(
                now - acceptedAt,
                composed.successRate(),
                healthy || (events.isCancelled() && hasNoFault(composed)));
        if (span != null) {
            span.end(healthy ? "" : firstError(composed));
        }
        result.complete(composed);
    }

    /** Returns whether refusals for business reasons are the only failures of a request. */
    private static boolean isOnlyRefused(RpcResult result) {
        return result.outcomes().values().stream().anyMatch(OpenRequest::isRefusal)
                && hasNoFault(result);
    }

    private static boolean isRefusal(CommandOutcome outcome) {
        return outcome.error().filter(CommandOutcome.Error::refusal).isPresent();
    }

    private static boolean hasNoFault(RpcResult result) {
        return result.outcomes().values().stream()
                        .filter(outcome -> !isRefusal(outcome))
                        .map(CommandOutcome::status)
                        .noneMatch(
                                end ->
                                        end == CommandStatus.FAILED
                                                || end == CommandStatus.TIMED_OUT)
                && result.compensations().values().stream()
                        .allMatch(undo -> undo.status() == CommandStatus.SUCCEEDED);
    }

    private static String firstError(RpcResult result) {
        return result.outcomes().values().stream()
                .flatMap(outcome -> outcome.error().stream())
                .map(CommandOutcome.Error::code)
                .findFirst()
                .orElse(ErrorCode.EXECUTION_FAILED.id());
    }

    /** Ends the open commands without an outcome, and the span with an error code or none. */
    final void leave(String code) {
        release();
        calls().forEach(CommandRun::abort);
        if (span != null) {
            span.end(code);
        }
        onEnd.accept(this);
    }

    /** Fails the request after an internal error. The caller gets only the id of the log entry. */
    final void abort(RuntimeException error) {
        leave(ErrorCode.INTERNAL.id());
        String incident = services.host().ulids().next().toString();
        LOG.log(
                Level.ERROR,
                "request "
                        + LogText.of(identity.requestId())
                        + " was aborted, incident "
                        + incident,
                LogText.of(error));
        result.completeExceptionally(
                MpregException.of(
                        ErrorCode.INTERNAL,
                        "the node failed; its log has the incident " + incident,
                        Map.of("incident", incident)));
    }

    /** Converts the failure of a request's future to the exception that callers receive. */
    public static MpregException failure(Throwable error) {
        Throwable cause = Futures.unwrap(error);
        return cause instanceof MpregException known
                ? known
                : MpregException.of(ErrorCode.INTERNAL, "the request was aborted", Map.of(), cause);
    }
}
