package io.mpreg.engine.session.rpc;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.engine.rpc.spi.RelayedCall;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.engine.transport.CorrelationTracker;
import io.mpreg.engine.transport.Outgoing;
import io.mpreg.engine.transport.SizeEstimate;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.bin.InvokeCodec;
import io.mpreg.wire.json.JsonWriter;
import io.mpreg.wire.rpc.RpcForms;
import io.mpreg.wire.rpc.StepTry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One invocation of a function that a client provides.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class RemoteInvocation implements Outgoing {

    private static final int ENVELOPE = 260;
    private static final int ROLE = 24;
    private static final int TERMS = 110;

    private final ProviderOperations providers;
    private final long number;
    private final RpcContext context;
    private final Optional<StepTry> terms;
    private final List<Value> args;
    private final Map<String, Value> kwargs;
    private final CompletableFuture<Payload> result = new CompletableFuture<>();
    private final int size;
    private final Duration timeout;
    private final @Nullable RelayedCall relay;
    private volatile String provider = "";

    // Guarded by this.
    private boolean sent;
    private boolean withdrawn;

    /** Creates an invocation whose number is unique within the node. */
    RemoteInvocation(
            ProviderOperations providers,
            long number,
            RpcContext context,
            Optional<StepTry> terms) {
        this.providers = providers;
        this.number = number;
        this.context = context;
        this.terms = terms;
        this.relay = context instanceof RelayedCall call ? call : null;
        if (relay != null) {
            relay.relayed(Optional.empty());
        }
        this.timeout = context.timeLeft();
        this.args = context.args();
        this.kwargs = context.kwargs();
        this.size =
                ENVELOPE
                        + SizeEstimate.of(args)
                        + SizeEstimate.of(kwargs)
                        + (terms.isPresent() ? TERMS + SizeEstimate.of(terms.get().repeated()) : 0)
                        + ROLE * context.roles().size()
                        + (hasHeaders() ? SizeEstimate.of(context.headers().values()) : 0);
    }

    private boolean hasHeaders() {
        return relay != null && relay.hasRequestHeaders();
    }

    private boolean wantsUsage() {
        return relay != null && relay.wantsUsage();
    }

    /** Takes the usage from the client's answer, if the client was asked for it. */
    void reported(Fields answer) {
        if (relay != null && relay.wantsUsage()) {
            relay.relayed(
                    new Fields(answer.fields(), Fields.Source.CLIENT)
                            .optionalObject("usage")
                            .map(RpcForms.USAGE::read));
        }
    }

    long number() {
        return number;
    }

    /*
     * Returns the id in its JSON form.
     */
    private String id() {
        return Long.toString(number, Character.MAX_RADIX);
    }

    CompletableFuture<Payload> result() {
        return result;
    }

    void sending(String providerId) {
        provider = providerId;
    }

    void succeed(Payload value) {
        result.complete(value);
    }

    /** Takes a value that has come after the cancellation. */
    void succeedLate(Payload value) {
        if (relay != null) {
            relay.returnedLate(value);
        }
    }

    void fail(RuntimeException failure) {
        result.completeExceptionally(failure);
    }

    void renew() {
        if (relay != null) {
            relay.renew();
        }
    }

    void progress(double percent, String step) {
        context.progress(percent, step);
    }

    /** Notifies the provider of a cancellation, unless it has already answered. */
    void cancelled() {
        boolean atClient;
        synchronized (this) {
            atClient = sent;
            withdrawn = true;
        }
        // Before it leaves the running ones, so that an answer finds it in one place or both.
        if (atClient && relay != null) {
            providers.awaitLateAnswer(this, relay);
        }
        if (!providers.ended(this, CorrelationTracker.Outcome.CANCELLED)) {
            providers.answeredLate(number);
        } else {
            providers.session().send(new CancelNotice(id()), true);
            fail(MpregException.of(ErrorCode.CANCELLED, "the caller gave up"));
        }
    }

    /** Holds back the undo of a step whose end the client will not report. */
    void assumeRunning() {
        if (relay != null) {
            relay.assumeRunning(timeout);
        }
    }

    /** Fails the invocation because the provider's connection has ended. */
    void lost() {
        assumeRunning();
        fail(
                MpregException.of(
                        ErrorCode.PROVIDER_UNREACHABLE,
                        "the connection to the provider of '" + context.function() + "' was lost",
                        Map.of(RelayedCall.CRASHED, providers.session().isBroken())));
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public synchronized boolean isWanted() {
        sent |= !withdrawn && !result.isDone();
        return sent;
    }

    @Override
    public void write(JsonWriter out) {
        out.begin()
                .field("op", "rpc.invoke")
                .field("invocation", id())
                .field("provider", provider)
                .field("function", context.function())
                .field("version", context.version())
                .field("args", WireValues.values(args))
                .field("kwargs", WireValues.values(kwargs))
                .field("deadlineMs", context.timeLeft().toMillis())
                .field("command", context.command())
                .field("requestId", context.requestId())
                .field("correlationId", context.correlationId())
                .field("idempotencyKey", context.idempotencyKey());
        context.principal().ifPresent(name -> out.field(Headers.PRINCIPAL, name));
        Map<String, String> headers = context.headers().values();
        if (!headers.isEmpty()) {
            out.field("headers", headers);
        }
        terms.ifPresent(step -> out.field("step", StepTry.FORM.json(step)));
        if (wantsUsage()) {
            out.field("measure", true);
        }
        if (!context.roles().isEmpty()) {
            out.field("roles", context.roles().stream().sorted().toList());
        }
        out.end();
    }

    @Override
    public void write(BinaryWriter out) {
        if (!providers.session().supports(Feature.CALLS)
                || hasHeaders()
                || wantsUsage()
                || terms.isPresent()) {
            out.json(this::write);
            return;
        }
        List<Payload> positional = new ArrayList<>(args.size());
        for (int i = 0; i < args.size(); i++) {
            positional.add(args.get(i).payload());
        }
        Map<String, Payload> named = kwargs.isEmpty() ? Map.of() : new LinkedHashMap<>();
        kwargs.forEach((name, arg) -> named.put(name, arg.payload()));
        InvokeCodec.invoke(
                out,
                new InvokeCodec.Invoked(
                        number,
                        provider,
                        context.function(),
                        context.version(),
                        positional,
                        named,
                        context.timeLeft().toMillis(),
                        context.command(),
                        context.requestId(),
                        context.correlationId(),
                        context.idempotencyKey(),
                        providers.session().supports(Feature.PRINCIPAL)
                                ? context.principal().orElse("")
                                : "",
                        providers.session().supports(Feature.ROLES) ? context.roles() : Set.of()));
    }

    /** The notice that an invocation was cancelled. */
    private record CancelNotice(String invocation) implements Outgoing {

        private static final int SIZE = 80;

        @Override
        public int size() {
            return SIZE;
        }

        @Override
        public void write(JsonWriter out) {
            out.begin().field("op", "rpc.cancelled").field("invocation", invocation).end();
        }
    }
}
