package io.mpreg.api.rpc;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Priority;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.wire.rpc.FlowFields;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A graph of calls. The order of the commands does not matter: each starts as soon as its
 * references are resolved.
 *
 * <pre>{@code
 * RpcRequest request = RpcRequest.of(
 *         Command.of("customer", "crm.customer", 17),
 *         Command.of("offers", "sales.offers", Ref.to("customer").field("segment")));
 * List<Offer> offers = mpreg.rpc().execute(request).result("offers").as(type);
 * }</pre>
 *
 * <p>A request with an id chosen by the caller is safe to repeat. For a few minutes, a command that
 * succeeded with that id and the same arguments returns its remembered value. Idempotent functions
 * simply run again.
 *
 * <p><b>Threads.</b> Immutable if the arguments are.
 *
 * @param commands the calls
 * @param requestId the id of the request, 1 to 200 characters and unique among open requests;
 *     generated if empty
 * @param correlationId the id that links all its effects; if empty, the calling thread's or a
 *     generated one
 * @param timeout the timeout; empty for the node's default
 * @param intermediate whether the results of each level are reported
 * @param summary whether times are reported
 * @param progress whether progress is published on topics
 * @param delivery {@link Guarantee#AT_LEAST_ONCE} for a call that survives restarts
 * @param cacheable whether cached results of cacheable functions are acceptable
 * @param priority the rank among the calls that wait at a provider
 * @param deadline the time at which unfinished commands time out, and after which a submitted
 *     request no longer runs
 * @param transactions whether an injected client submits it within the caller's transaction; empty
 *     for the client's mode
 * @param progressOptions the topic, pace and data of the events; any but the defaults turn progress
 *     on
 * @param headers the context for its functions, such as {@link Headers#TRACE_PARENT}
 * @param onEnd the receiver of its result; only for a submitted request
 * @param kind the name by which tools list and count a workflow
 * @since 0.1
 */
public record RpcRequest(
        List<Command> commands,
        Optional<String> requestId,
        Optional<String> correlationId,
        Optional<Duration> timeout,
        boolean intermediate,
        boolean summary,
        boolean progress,
        Guarantee delivery,
        boolean cacheable,
        Priority priority,
        Optional<Instant> deadline,
        Optional<TransactionMode> transactions,
        ProgressOptions progressOptions,
        Headers headers,
        Optional<EndTarget> onEnd,
        Optional<String> kind) {

    /** Creates a request without a kind. */
    public RpcRequest(
            List<Command> commands,
            Optional<String> requestId,
            Optional<String> correlationId,
            Optional<Duration> timeout,
            boolean intermediate,
            boolean summary,
            boolean progress,
            Guarantee delivery,
            boolean cacheable,
            Priority priority,
            Optional<Instant> deadline,
            Optional<TransactionMode> transactions,
            ProgressOptions progressOptions,
            Headers headers,
            Optional<EndTarget> onEnd) {
        this(
                commands,
                requestId,
                correlationId,
                timeout,
                intermediate,
                summary,
                progress,
                delivery,
                cacheable,
                priority,
                deadline,
                transactions,
                progressOptions,
                headers,
                onEnd,
                Optional.empty());
    }

    /** Creates a request whose end is not announced. */
    public RpcRequest(
            List<Command> commands,
            Optional<String> requestId,
            Optional<String> correlationId,
            Optional<Duration> timeout,
            boolean intermediate,
            boolean summary,
            boolean progress,
            Guarantee delivery,
            boolean cacheable,
            Priority priority,
            Optional<Instant> deadline,
            Optional<TransactionMode> transactions,
            ProgressOptions progressOptions,
            Headers headers) {
        this(
                commands,
                requestId,
                correlationId,
                timeout,
                intermediate,
                summary,
                progress,
                delivery,
                cacheable,
                priority,
                deadline,
                transactions,
                progressOptions,
                headers,
                Optional.empty());
    }

    /** Creates a request with normal priority and no deadline. */
    public RpcRequest(
            List<Command> commands,
            Optional<String> requestId,
            Optional<String> correlationId,
            Optional<Duration> timeout,
            boolean intermediate,
            boolean summary,
            boolean progress,
            Guarantee delivery,
            boolean cacheable) {
        this(
                commands,
                requestId,
                correlationId,
                timeout,
                intermediate,
                summary,
                progress,
                delivery,
                cacheable,
                Priority.NORMAL,
                Optional.empty());
    }

    /** Creates a request that accepts no cached results. */
    public RpcRequest(
            List<Command> commands,
            Optional<String> requestId,
            Optional<String> correlationId,
            Optional<Duration> timeout,
            boolean intermediate,
            boolean summary,
            boolean progress,
            Guarantee delivery) {
        this(
                commands,
                requestId,
                correlationId,
                timeout,
                intermediate,
                summary,
                progress,
                delivery,
                false);
    }

    public RpcRequest {
        commands = List.copyOf(commands);
        Objects.requireNonNull(requestId, "requestId");
        Objects.requireNonNull(correlationId, "correlationId");
        Objects.requireNonNull(timeout, "timeout");
        Objects.requireNonNull(delivery, "delivery");
        Objects.requireNonNull(priority, "priority");
        Objects.requireNonNull(deadline, "deadline");
        Objects.requireNonNull(transactions, "transactions");
        Objects.requireNonNull(progressOptions, "progressOptions");
        Objects.requireNonNull(headers, "headers");
        Objects.requireNonNull(onEnd, "onEnd");
        progress |= !progressOptions.equals(ProgressOptions.DEFAULTS);
    }

    /** Creates a request without progress options and headers. */
    public RpcRequest(
            List<Command> commands,
            Optional<String> requestId,
            Optional<String> correlationId,
            Optional<Duration> timeout,
            boolean intermediate,
            boolean summary,
            boolean progress,
            Guarantee delivery,
            boolean cacheable,
            Priority priority,
            Optional<Instant> deadline,
            Optional<TransactionMode> transactions) {
        this(
                commands,
                requestId,
                correlationId,
                timeout,
                intermediate,
                summary,
                progress,
                delivery,
                cacheable,
                priority,
                deadline,
                transactions,
                ProgressOptions.DEFAULTS,
                Headers.NONE);
    }

    /** Creates a request with the client's transaction mode. */
    public RpcRequest(
            List<Command> commands,
            Optional<String> requestId,
            Optional<String> correlationId,
            Optional<Duration> timeout,
            boolean intermediate,
            boolean summary,
            boolean progress,
            Guarantee delivery,
            boolean cacheable,
            Priority priority,
            Optional<Instant> deadline) {
        this(
                commands,
                requestId,
                correlationId,
                timeout,
                intermediate,
                summary,
                progress,
                delivery,
                cacheable,
                priority,
                deadline,
                Optional.empty());
    }

    /** Creates a request of these commands. */
    public static RpcRequest of(Command... commands) {
        return of(List.of(commands));
    }

    /** Creates a request of these commands. */
    public static RpcRequest of(List<Command> commands) {
        return new RpcRequest(
                commands,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                false,
                false,
                Guarantee.FIRE_AND_FORGET);
    }

    /** Creates a request in which each command follows the one before it. */
    public static RpcRequest inOrder(Command... commands) {
        List<Command> chain = new ArrayList<>(commands.length);
        for (int i = 0; i < commands.length; i++) {
            chain.add(i == 0 ? commands[i] : commands[i].follows(commands[i - 1].name()));
        }
        return of(chain);
    }

    /** Returns a copy whose result is sent to a queue or topic when it ends. */
    public RpcRequest onEnd(EndTarget target) {
        return withContent(commands, requestId, correlationId, headers, Optional.of(target));
    }

    /**
     * Sets the kind of a workflow, such as {@code shipping}.
     *
     * @since 0.4
     */
    public RpcRequest kind(String name) {
        return new RpcRequest(
                commands,
                requestId,
                correlationId,
                timeout,
                intermediate,
                summary,
                progress,
                delivery,
                cacheable,
                priority,
                deadline,
                transactions,
                progressOptions,
                headers,
                onEnd,
                Optional.of(name));
    }

    /** Returns a copy with one more command. */
    public RpcRequest command(Command more) {
        List<Command> all = new ArrayList<>(commands);
        all.add(more);
        return withContent(all, requestId, correlationId, headers, onEnd);
    }

    /** Returns a copy with an id by which it can be cancelled, monitored and repeated. */
    public RpcRequest requestId(String id) {
        return withContent(commands, Optional.of(id), correlationId, headers, onEnd);
    }

    /** Returns a copy with the given correlation id. */
    public RpcRequest correlationId(String id) {
        return withContent(commands, requestId, Optional.of(id), headers, onEnd);
    }

    /** Returns a copy with a timeout, after which unfinished commands time out. */
    public RpcRequest timeout(Duration time) {
        return withTerms(Optional.of(time), delivery, cacheable, priority, deadline, transactions);
    }

    /** Returns a copy with the results of each level turned on or off. */
    public RpcRequest intermediate(boolean reported) {
        return withReports(reported, summary, progress, progressOptions);
    }

    /** Returns a copy with the timing summary turned on or off. */
    public RpcRequest summary(boolean reported) {
        return withReports(intermediate, reported, progress, progressOptions);
    }

    /**
     * Returns a copy with progress events, such as {@code mpreg.rpc.command.*.*}, turned on or off.
     */
    public RpcRequest progress(boolean published) {
        return withReports(
                intermediate,
                summary,
                published,
                published ? progressOptions : ProgressOptions.DEFAULTS);
    }

    /** Returns a copy with another guarantee. */
    public RpcRequest delivery(Guarantee guarantee) {
        return withTerms(timeout, guarantee, cacheable, priority, deadline, transactions);
    }

    /** Returns a copy that does or does not accept cached results. */
    public RpcRequest cacheable(boolean content) {
        return withTerms(timeout, delivery, content, priority, deadline, transactions);
    }

    /**
     * Returns a copy with a priority. Its calls overtake calls of lower priority that wait at a
     * provider.
     */
    public RpcRequest priority(Priority urgency) {
        return withTerms(timeout, delivery, cacheable, urgency, deadline, transactions);
    }

    /** Returns a copy with a deadline. */
    public RpcRequest deadline(Instant end) {
        return withTerms(timeout, delivery, cacheable, priority, Optional.of(end), transactions);
    }

    /**
     * Returns a copy that joins or ignores the caller's transaction, whatever the injected client's
     * mode.
     */
    public RpcRequest transactions(TransactionMode mode) {
        return withTerms(timeout, delivery, cacheable, priority, deadline, Optional.of(mode));
    }

    /** Returns a copy with progress events turned on and shaped. */
    public RpcRequest progress(ProgressOptions options) {
        return withReports(intermediate, summary, true, options);
    }

    /** Returns a copy with the headers that functions find in {@link RpcContext#headers}. */
    public RpcRequest headers(Headers context) {
        return withContent(
                commands, requestId, correlationId, FlowFields.kept(headers, context), onEnd);
    }

    // No draft as in other records: this one is copied for each call, and the JIT compiler does
    // not remove the allocation of a draft this large.

    private RpcRequest withContent(
            List<Command> commands,
            Optional<String> requestId,
            Optional<String> correlationId,
            Headers headers,
            Optional<EndTarget> onEnd) {
        return new RpcRequest(
                commands,
                requestId,
                correlationId,
                timeout,
                intermediate,
                summary,
                progress,
                delivery,
                cacheable,
                priority,
                deadline,
                transactions,
                progressOptions,
                headers,
                onEnd,
                kind);
    }

    private RpcRequest withReports(
            boolean intermediate,
            boolean summary,
            boolean progress,
            ProgressOptions progressOptions) {
        return new RpcRequest(
                commands,
                requestId,
                correlationId,
                timeout,
                intermediate,
                summary,
                progress,
                delivery,
                cacheable,
                priority,
                deadline,
                transactions,
                progressOptions,
                headers,
                onEnd,
                kind);
    }

    private RpcRequest withTerms(
            Optional<Duration> timeout,
            Guarantee delivery,
            boolean cacheable,
            Priority priority,
            Optional<Instant> deadline,
            Optional<TransactionMode> transactions) {
        return new RpcRequest(
                commands,
                requestId,
                correlationId,
                timeout,
                intermediate,
                summary,
                progress,
                delivery,
                cacheable,
                priority,
                deadline,
                transactions,
                progressOptions,
                headers,
                onEnd,
                kind);
    }
}
