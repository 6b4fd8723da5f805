package io.mpreg.engine.session.rpc;

import static io.mpreg.engine.gate.Action.REGISTER;
import static io.mpreg.engine.session.core.BreakerRule.UNLESS_FORCED;
import static io.mpreg.engine.session.core.Threading.READER;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Registration;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.rpc.spi.ProviderOptions;
import io.mpreg.engine.rpc.spi.RelayedCall;
import io.mpreg.engine.rpc.spi.SessionRpc;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.transport.CorrelationTracker;
import io.mpreg.engine.transport.CorrelationTracker.Outcome;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.bin.InvokeCodec;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.queue.ConsumerForms;
import io.mpreg.wire.rpc.FunctionFailure;
import io.mpreg.wire.rpc.ReportedFailure;
import io.mpreg.wire.rpc.RpcForms;
import io.mpreg.wire.rpc.StepHandler;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.ws.CloseCode;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The provider operations of one session, with its functions and running invocations. */
public final class ProviderOperations {

    private static final Logger LOG = System.getLogger(ProviderOperations.class.getName());

    private static final int MAX_OVERDUE = 10_000;
    private static final Form<ExceptionText> EXCEPTION = Form.of(ExceptionText.class);

    private final SessionCore session;

    /** A step that its client runs beyond its cancellation, and the action for its end. */
    private record Overdue(RemoteInvocation invocation, Runnable end) {}

    private final Map<Long, Overdue> overdue = new ConcurrentHashMap<>();
    private final Map<String, RemoteFunction> providers = new ConcurrentHashMap<>();
    private final Map<Long, RemoteInvocation> running = new ConcurrentHashMap<>();
    private final Consumer<CorrelationTracker.Ended<Long>> recordHealth;

    public ProviderOperations(SessionCore session) {
        this.session = session;
        this.recordHealth = this::recordHealth;
    }

    public static void operations(OperationRows<ProviderOperations> rows) {
        rows.addByHand(RpcForms.REGISTER, REGISTER, READER, ProviderOperations::register);
        OperationRows<ProviderOperations> finishing = rows.breaker(UNLESS_FORCED);
        finishing.addVoid(RpcForms.UNREGISTER, REGISTER, READER, ProviderOperations::unregister);
        finishing.addByHand("rpc.return", REGISTER, READER, ProviderOperations::returned);
        finishing.addByHand("rpc.progress", REGISTER, READER, ProviderOperations::progress);
    }

    /** Notes a cancelled step. All Java clients say when its function has ended. */
    void awaitLateAnswer(RemoteInvocation invocation, RelayedCall call) {
        if (session.supports(Feature.LATE)
                || session.supports(Feature.CALLS)
                || session.permissions().caller().origin() != Caller.Origin.REMOTE) {
            call.goesOn()
                    .ifPresent(
                            end -> overdue.put(invocation.number(), new Overdue(invocation, end)));
            if (overdue.size() > MAX_OVERDUE) {
                session.close(
                        CloseCode.GOING_AWAY,
                        "more than " + MAX_OVERDUE + " cancelled invocations have had no answer");
            }
        } else {
            invocation.assumeRunning();
        }
    }

    void answeredLate(long number) {
        Overdue step = overdue.isEmpty() ? null : overdue.remove(number);
        if (step != null) {
            step.end.run();
        }
    }

    private void keepIfLate(long number, Supplier<@Nullable Payload> answer) {
        Overdue step = overdue.isEmpty() ? null : overdue.get(number);
        Payload value = step == null ? null : answer.get();
        if (step == null || value == null) {
            return;
        }
        try {
            checkSize(value);
            if (value.isJson()) {
                Json.check(value.bytes());
            }
            step.invocation.succeedLate(value);
        } catch (JsonException | MpregException e) {
            LOG.log(
                    Level.DEBUG,
                    "a late value is unusable, so its step stays in doubt",
                    LogText.of(e));
        }
    }

    SessionCore session() {
        return session;
    }

    private void register(Fields fields, PendingReply answer) {
        FunctionSpec spec = RpcForms.REGISTER.request().read(fields);
        session.admission().checkRegistrationLimit("functions", providers.size(), false);
        RemoteFunction function = new RemoteFunction(this);
        SessionRpc rpc = session.client().rpc();
        Registration registration =
                rpc.registerHere(
                        spec,
                        new ProviderOptions(
                                fields.flag(ConsumerForms.LONG_RETRIES),
                                fields.flag(RpcForms.PRIVATE)),
                        function.handler(fields.flag(StepHandler.FIELD)),
                        why -> session.sendError(why, RpcForms.REGISTER.name()));
        function.registered(registration);
        providers.put(registration.id(), function);
        rpc.announced()
                .thenRun(
                        () -> {
                            answer.announcesReceiver();
                            answer.okWith(RpcForms.REGISTER, registration.id());
                            function.open();
                        });
        if (session.isClosed()) {
            close();
        }
    }

    private void unregister(String id) {
        RemoteFunction function = providers.remove(id);
        if (function == null) {
            throw MpregRequestException.notFound("provider", id);
        }
        function.close();
    }

    private void returned(Fields fields, PendingReply answer) {
        try {
            keepIfLate(
                    number(fields.text("invocation", "")),
                    () -> fields.has("error") ? null : fields.payload("value"));
            takeAnswer(fields, answer);
        } finally {
            answeredLate(number(fields.text("invocation", "")));
        }
    }

    private void takeAnswer(Fields fields, PendingReply answer) {
        RemoteInvocation invocation = running(fields.text("invocation"));
        invocation.reported(fields);
        if (fields.has("error")) {
            failed(
                    invocation,
                    FunctionFailure.read(fields.optionalObject("error").orElseThrow()),
                    fields.optionalObject("exception").map(EXCEPTION::read));
        } else {
            Payload value = fields.payload("value");
            succeeded(invocation, value);
        }
        answer.ok();
    }

    /** Returns -1, which no invocation has, for a malformed id. */
    private static long number(String id) {
        try {
            return Long.parseLong(id, Character.MAX_RADIX);
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    private RemoteInvocation running(String id) {
        RemoteInvocation invocation = running.get(number(id));
        if (invocation == null) {
            throw MpregRequestException.notFound("invocation", id);
        }
        return invocation;
    }

    /** Handles a compact return, which gets no reply. */
    public void returned(InvokeCodec.Returned returned) {
        takeAnswer(returned);
        keepIfLate(returned.number(), returned::value);
        answeredLate(returned.number());
    }

    private void takeAnswer(InvokeCodec.Returned returned) {
        RemoteInvocation invocation = running.get(returned.number());
        if (invocation == null) {
            return;
        }
        try {
            Payload value = returned.value();
            if (value == null) {
                failed(invocation, Objects.requireNonNull(returned.failure()), Optional.empty());
            } else {
                if (value.isJson()) {
                    Json.check(value.bytes());
                }
                succeeded(invocation, value);
            }
        } catch (JsonException e) {
            String reason = "the value is " + e.getMessage();
            failed(invocation, FunctionFailure.unsendable(reason), Optional.empty());
            session.sendError(MpregRequestException.field("value", reason), "rpc.return");
        } catch (MpregException e) {
            session.sendError(e, "rpc.return");
        }
    }

    private void succeeded(RemoteInvocation invocation, Payload value) {
        invocation.succeed(value);
        ended(invocation, Outcome.ANSWERED);
        checkSize(value);
    }

    private void failed(
            RemoteInvocation invocation,
            FunctionFailure failure,
            Optional<ExceptionText> exception) {
        ended(
                invocation,
                failure.kind() == FunctionFailure.Kind.REFUSAL ? Outcome.ANSWERED : Outcome.FAILED);
        invocation.fail(new ReportedFailure(failure, exception));
    }

    /*
     * Reports an oversized result to the provider; the caller gets its own error.
     */
    private void checkSize(Payload value) {
        int limit = session.host().settings().maxPayload();
        if (value.sizeBound() > limit && value.size() > limit) {
            throw MpregException.of(
                    ErrorCode.PAYLOAD_TOO_LARGE,
                    "the value has " + value.size() + " bytes, at most " + limit + " are allowed",
                    Map.of("limit", limit, "bytes", value.size()));
        }
    }

    private void progress(Fields fields, PendingReply answer) {
        RemoteInvocation invocation = running(fields.text("invocation"));
        if (fields.flag("waiting")) {
            invocation.renew();
        } else {
            invocation.progress(
                    fields.requiring("percent").number("percent"), fields.text("step", ""));
        }
        answer.ok();
    }

    void started(RemoteInvocation invocation) {
        Long number = invocation.number();
        running.put(number, invocation);
        session.host().tracker().started(number, recordHealth);
        if (session.isClosed() && ended(invocation, Outcome.LOST)) {
            invocation.lost();
        }
    }

    private void recordHealth(CorrelationTracker.Ended<Long> ended) {
        session.requests()
                .invoked(
                        ended.latencyNanos(),
                        switch (ended.outcome()) {
                            case ANSWERED -> null;
                            case FAILED -> ErrorCode.EXECUTION_FAILED;
                            case CANCELLED -> ErrorCode.CANCELLED;
                            case LOST -> ErrorCode.PROVIDER_UNREACHABLE;
                            case EXPIRED -> ErrorCode.CALL_TIMED_OUT;
                        });
    }

    /** Ends an invocation and returns whether it was still running. */
    boolean ended(RemoteInvocation invocation, Outcome how) {
        Long number = invocation.number();
        session.host().tracker().ended(number, how);
        return running.remove(number, invocation);
    }

    public void close() {
        for (RemoteFunction function : providers.values()) {
            try {
                function.close();
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "a function could not be withdrawn", LogText.of(e));
            }
        }
        providers.clear();
        for (RemoteInvocation invocation : running.values()) {
            if (ended(invocation, Outcome.LOST)) {
                invocation.lost();
            }
        }
        overdue.values().forEach(step -> step.invocation.assumeRunning());
        overdue.keySet().forEach(this::answeredLate);
    }
}
