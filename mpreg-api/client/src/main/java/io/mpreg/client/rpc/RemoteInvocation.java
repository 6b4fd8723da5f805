package io.mpreg.client.rpc;

import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.spi.CleanCall;
import io.mpreg.api.spi.ThreadTransaction;
import io.mpreg.api.spi.WaitingCall;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.bin.InvokeCodec;
import io.mpreg.wire.rpc.CallDenial;
import io.mpreg.wire.rpc.CallRefusal;
import io.mpreg.wire.rpc.CallScope;
import io.mpreg.wire.rpc.DeferringHandler;
import io.mpreg.wire.rpc.FunctionFailure;
import io.mpreg.wire.rpc.ReportedFailure;
import io.mpreg.wire.rpc.RpcForms;
import io.mpreg.wire.rpc.SignalIds;
import io.mpreg.wire.rpc.StepHandler;
import io.mpreg.wire.rpc.StepTry;
import io.mpreg.wire.rpc.ThreadUsage;
import io.mpreg.wire.rpc.ThrownFailures;
import io.mpreg.wire.rpc.TriggeredCalls;
import io.mpreg.wire.text.LogText;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An invocation that came over a connection. */
final class RemoteInvocation implements RpcContext, WaitingCall {

    private static final System.Logger LOG = System.getLogger(RemoteInvocation.class.getName());
    private static final String RETURN = "rpc.return";
    private static final Duration LONG = Duration.ofDays(1);

    private final Connection connection;
    private final long epoch;
    private final InvokeCodec.Invoked invoked;
    private final String id;
    private final boolean compact;
    private final ValueCodec codec;
    private volatile long deadline;
    private final List<Runnable> onCancel = new ArrayList<>(0);
    private boolean cancelled;

    // Set before the function runs, or by its thread.
    private Headers headers = Headers.NONE;
    private boolean metered;
    private Optional<StepTry> terms = Optional.empty();
    private Optional<CommandOutcome.Usage> usage = Optional.empty();

    private RemoteInvocation(
            InvokeCodec.Invoked invoked,
            String id,
            boolean compact,
            ValueCodec codec,
            Connection connection) {
        this.connection = connection;
        this.epoch = connection.epoch();
        this.invoked = invoked;
        this.id = id;
        this.compact = compact;
        this.codec = codec;
        this.deadline = connection.threads().millis() + invoked.deadlineMs();
    }

    /** Creates an invocation that arrived in binary form and replies in it. */
    static RemoteInvocation of(
            InvokeCodec.Invoked invoked, ValueCodec codec, Connection connection) {
        return new RemoteInvocation(invoked, id(invoked.number()), true, codec, connection);
    }

    /** Creates an invocation that arrived as JSON. */
    static RemoteInvocation of(Fields push, ValueCodec codec, Connection connection) {
        String id = push.text("invocation");
        InvokeCodec.Invoked invoked =
                new InvokeCodec.Invoked(
                        0,
                        push.text("provider", ""),
                        push.text("function"),
                        push.text("version", ""),
                        push.items("args").stream().map(Payloads::fromFrame).toList(),
                        push.object("kwargs").each(Payloads::fromFrame),
                        push.has("deadlineMs") ? push.whole("deadlineMs") : LONG.toMillis(),
                        push.text("command", ""),
                        push.text("requestId", ""),
                        push.text(Headers.CORRELATION_ID, ""),
                        push.text("idempotencyKey", id),
                        push.text(Headers.PRINCIPAL, ""),
                        Set.copyOf(push.texts("roles")));
        RemoteInvocation invocation = new RemoteInvocation(invoked, id, false, codec, connection);
        invocation.headers = push.headers();
        invocation.metered = push.flag("measure");
        invocation.terms = push.optionalObject("step").map(StepTry.FORM::read);
        return invocation;
    }

    /**
     * Runs the function under the correlation of the call, and measures it if the node asks for
     * that.
     */
    @Nullable Object run(FunctionSpec spec, FunctionHandler handler) throws Exception {
        headers = CallScope.seenBy(spec, headers);
        Supplier<Optional<CommandOutcome.Usage>> meter =
                metered ? ThreadUsage.start() : Optional::empty;
        Object before = enter();
        SignalIds.Call signals = SignalIds.enter(codec.edition(), this, terms);
        try {
            return CleanCall.call(
                    ThreadTransaction.ofServer(),
                    () ->
                            terms.isPresent() && handler instanceof StepHandler ofSteps
                                    ? ofSteps.step(this, terms.get())
                                    : handler.invoke(this));
        } finally {
            SignalIds.leave(signals);
            Correlation.leave(before);
            usage = meter.get();
        }
    }

    /** Returns the end of the wait that a handler asks for before this call. */
    Optional<CompletionStage<?>> deferBy(FunctionHandler handler) {
        return handler instanceof DeferringHandler deferring
                ? deferring.defer(this, terms)
                : Optional.empty();
    }

    @Override
    public Headers headers() {
        return headers;
    }

    private Request withUsage(Request reply) {
        return usage.isPresent() ? reply.with("usage", RpcForms.USAGE.json(usage.get())) : reply;
    }

    /** Returns an invocation's id as it appears in JSON. */
    static String id(long number) {
        return Long.toString(number, Character.MAX_RADIX);
    }

    String id() {
        return id;
    }

    /** Puts the calling thread under the correlation id of the call. */
    @Nullable Object enter() {
        String correlation = invoked.correlationId();
        return Correlation.enter(correlation.isEmpty() ? null : CallScope.of(correlation, headers));
    }

    boolean isStale() {
        return epoch != connection.epoch();
    }

    /**
     * Returns a value to the caller.
     *
     * @param alone true if no further reply is expected soon
     */
    void succeed(@Nullable Object value, boolean alone) {
        Payload payload = codec.encode(value);
        if (compact) {
            sendOneWay(
                    (out, none) -> InvokeCodec.returned(out, invoked.number(), payload),
                    alone,
                    this::tooLong);
        } else {
            ask(
                    withUsage(Request.op(RETURN).with("value", Payloads.toFrame(payload))),
                    this::tooLong);
        }
    }

    void fail(Throwable thrown) {
        if (CallDenial.is(thrown)) {
            fail(FunctionFailure.fault(ThrownFailures.message(thrown), CallDenial.TYPE));
        } else if (thrown instanceof MpregException typed
                && (isLoss(typed) || CallRefusal.is(typed))) {
            fail(
                    new FunctionFailure(
                            FunctionFailure.Kind.FAULT,
                            ThrownFailures.message(thrown),
                            TriggeredCalls.isOfNestedCall(typed)
                                    ? List.of(typed.code().id(), TriggeredCalls.NESTED)
                                    : List.of(typed.code().id())));
        } else if (isOfMessage()) {
            FunctionFailure failure = ThrownFailures.of(thrown);
            ExceptionText text =
                    thrown instanceof ReportedFailure report && report.exception().isPresent()
                            ? report.exception().get()
                            : ExceptionText.of(thrown);
            // The compact form has no field for the stack, which a dead letter keeps.
            ask(
                    withUsage(
                            Request.op(RETURN)
                                    .with("error", failure.json())
                                    .with(
                                            "exception",
                                            Map.of("type", text.type(), "stack", text.stack()))),
                    refusal -> {
                        if (refusal.code() == ErrorCode.PAYLOAD_TOO_LARGE) {
                            fail(failure);
                        } else {
                            note(refusal);
                        }
                    });
        } else {
            fail(ThrownFailures.of(thrown, codec.edition()));
        }
    }

    private boolean isOfMessage() {
        return TriggeredCalls.isId(requestId(), function());
    }

    /* A loss costs no try, so that of a nested call would keep a message from its dead letter. */
    private boolean isLoss(MpregException thrown) {
        return thrown.code() == ErrorCode.PROVIDER_UNREACHABLE
                && !(isOfMessage()
                        && codec.edition().has(EditionOption.LONG_RETRIES)
                        && TriggeredCalls.isOfNestedCall(thrown));
    }

    @Override
    public void refuse(String reason) {
        refuse(ErrorCode.LIMIT_REACHED, reason);
    }

    /** Reports that the provider, not the function, has failed: it is gone, or full. */
    void refuse(ErrorCode code, String message) {
        fail(FunctionFailure.fault(message, code.id()));
    }

    /** Reports that the function has returned a value that cannot be sent. */
    void unsendable(Throwable reason) {
        fail(FunctionFailure.unsendable(ThrownFailures.message(reason)));
    }

    private void fail(FunctionFailure failure) {
        send(
                failure,
                refusal -> {
                    if (refusal.code() == ErrorCode.PAYLOAD_TOO_LARGE) {
                        // The caller still learns the kind of a failure whose message is too long.
                        send(
                                new FunctionFailure(
                                        failure.kind(),
                                        ThrownFailures.message(refusal),
                                        failure.types()),
                                RemoteInvocation::note);
                    } else {
                        note(refusal);
                    }
                });
    }

    private void send(FunctionFailure failure, Consumer<MpregException> otherwise) {
        if (compact) {
            sendOneWay(
                    (out, none) -> InvokeCodec.failed(out, invoked.number(), failure),
                    true,
                    otherwise);
        } else {
            ask(withUsage(Request.op(RETURN).with("error", failure.json())), otherwise);
        }
    }

    private void sendOneWay(
            Request.Compact form, boolean alone, Consumer<MpregException> otherwise) {
        try {
            connection.sendOneWay(epoch, Request.oneWay(RETURN, invoked.number(), form), alone);
        } catch (MpregException e) {
            otherwise.accept(e);
        }
    }

    private void ask(Request request, Consumer<MpregException> otherwise) {
        if (!isStale()) {
            connection
                    .request(request.with("invocation", id))
                    .exceptionally(
                            failure -> {
                                otherwise.accept(ClientFailures.unwrapped(failure));
                                return null;
                            });
        }
    }

    /*
     * Sends the caller an error in place of a value that is too large.
     */
    private void tooLong(MpregException failure) {
        if (failure.code() == ErrorCode.PAYLOAD_TOO_LARGE) {
            unsendable(failure);
        } else {
            note(failure);
        }
    }

    private static void note(MpregException failure) {
        LOG.log(
                System.Logger.Level.DEBUG,
                "the node refused a result or progress report: {0}",
                failure.toString());
    }

    @Override
    public List<Value> args() {
        List<Value> args = new ArrayList<>(invoked.args().size());
        for (Payload arg : invoked.args()) {
            args.add(new Value(arg, codec));
        }
        return Collections.unmodifiableList(args);
    }

    @Override
    public Map<String, Value> kwargs() {
        if (invoked.kwargs().isEmpty()) {
            return Map.of();
        }
        Map<String, Value> kwargs = new LinkedHashMap<>();
        invoked.kwargs().forEach((name, arg) -> kwargs.put(name, new Value(arg, codec)));
        return Collections.unmodifiableMap(kwargs);
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // the Type argument determines T
    public <T> @Nullable T arg(int index, Type type) {
        List<Payload> args = invoked.args();
        if (index < 0 || index >= args.size()) {
            throw MpregRequestException.field(
                    "args[" + index + "]", "is missing; there are " + args.size());
        }
        return converted("args[" + index + "]", new Value(args.get(index), codec), type);
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // the Type argument determines T
    public <T> @Nullable T kwarg(String name, Type type) {
        Payload value = invoked.kwargs().get(name);
        if (value == null) {
            throw MpregRequestException.field(
                    "kwargs." + name, "is missing; there are " + invoked.kwargs().keySet());
        }
        return converted("kwargs." + name, new Value(value, codec), type);
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // the Type argument determines T
    private static <T> @Nullable T converted(String name, Value value, Type type) {
        try {
            return value.as(type);
        } catch (MpregRequestException e) {
            throw MpregRequestException.field(name, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public String requestId() {
        return invoked.requestId();
    }

    @Override
    public String command() {
        return invoked.command();
    }

    @Override
    public String function() {
        return invoked.function();
    }

    @Override
    public String version() {
        return invoked.version();
    }

    @Override
    public String correlationId() {
        return invoked.correlationId();
    }

    @Override
    public Optional<String> principal() {
        return Optional.of(invoked.principal()).filter(name -> !name.isEmpty());
    }

    @Override
    public Set<String> roles() {
        return invoked.roles();
    }

    @Override
    public String idempotencyKey() {
        return invoked.idempotencyKey();
    }

    @Override
    public Duration timeLeft() {
        return Duration.ofMillis(Math.max(0, deadline - connection.threads().millis()));
    }

    @Override
    public void renew() {
        if (isOfMessage() || terms.isPresent()) {
            deadline = connection.threads().millis() + invoked.deadlineMs();
            ask(Request.op("rpc.progress").with("waiting", true), RemoteInvocation::note);
        }
    }

    @Override
    public boolean isCancelled() {
        synchronized (onCancel) {
            return cancelled;
        }
    }

    @Override
    public void onCancel(Runnable action) {
        synchronized (onCancel) {
            if (!cancelled) {
                onCancel.add(action);
                return;
            }
        }
        action.run();
    }

    void cancel() {
        List<Runnable> actions;
        synchronized (onCancel) {
            if (cancelled) {
                return;
            }
            cancelled = true;
            actions = List.copyOf(onCancel);
        }
        for (Runnable action : actions) {
            Object before = enter();
            try {
                action.run();
            } catch (RuntimeException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "an action on cancellation failed",
                        LogText.of(e));
            } finally {
                Correlation.leave(before);
            }
        }
    }

    @Override
    public void progress(double percent, String step) {
        ask(
                Request.op("rpc.progress").with("percent", percent).with("step", step),
                RemoteInvocation::note);
    }
}
