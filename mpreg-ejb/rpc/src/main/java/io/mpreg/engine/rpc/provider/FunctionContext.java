package io.mpreg.engine.rpc.provider;

import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.rpc.spi.RelayedCall;
import io.mpreg.wire.rpc.CallScope;
import io.mpreg.wire.rpc.StepHandler;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A local function's view of an attempt. */
final class FunctionContext implements RpcContext, RelayedCall {

    private static final Logger LOG = System.getLogger(FunctionContext.class.getName());

    private final LocalProvider provider;
    private final Attempt attempt;
    private final Invocation invocation;
    private final long queuedAt;
    private final Consumer<AttemptEnd> finish;

    // Guarded by this.
    private boolean relayed;
    private Optional<CommandOutcome.Usage> usage = Optional.empty();

    FunctionContext(
            LocalProvider provider, Attempt attempt, long queuedAt, Consumer<AttemptEnd> finish) {
        this.finish = finish;
        this.queuedAt = queuedAt;
        this.provider = provider;
        this.attempt = attempt;
        this.invocation = attempt.invocation();
    }

    @Override
    public List<Value> args() {
        ValueCodec codec = provider.owner.codec();
        List<Payload> args = invocation.args();
        List<Value> values = new ArrayList<>(args.size());
        for (int i = 0; i < args.size(); i++) {
            values.add(new Value(args.get(i), codec));
        }
        return Collections.unmodifiableList(values);
    }

    @Override
    public Map<String, Value> kwargs() {
        if (invocation.kwargs().isEmpty()) {
            return Map.of();
        }
        ValueCodec codec = provider.owner.codec();
        Map<String, Value> values = new LinkedHashMap<>();
        invocation.kwargs().forEach((name, arg) -> values.put(name, new Value(arg, codec)));
        return Collections.unmodifiableMap(values);
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // the Type argument names T
    public <T> @Nullable T arg(int index, Type type) {
        List<Payload> args = invocation.args();
        if (index < 0 || index >= args.size()) {
            throw missing("args[" + index + "]", type, args.size() + " positional arguments");
        }
        return decode("args[" + index + "]", args.get(index), type);
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // the Type argument names T
    public <T> @Nullable T kwarg(String name, Type type) {
        Payload arg = invocation.kwargs().get(name);
        if (arg == null) {
            throw missing(
                    "kwargs." + name, type, "the named arguments " + invocation.kwargs().keySet());
        }
        return decode("kwargs." + name, arg, type);
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // the Type argument names T
    private <T> @Nullable T decode(String argument, Payload payload, Type type) {
        try {
            return provider.owner.codec().decode(payload, type);
        } catch (MpregException e) {
            throw MpregException.of(
                    ErrorCode.CONVERSION,
                    "argument "
                            + argument
                            + " of '"
                            + invocation.function()
                            + "' is not a "
                            + type.getTypeName()
                            + ": "
                            + e.getMessage(),
                    Map.of("field", argument, "reason", String.valueOf(e.getMessage())),
                    e);
        }
    }

    private MpregRequestException missing(String argument, Type type, String given) {
        return MpregRequestException.field(
                argument,
                "'"
                        + invocation.function()
                        + "' needs a "
                        + type.getTypeName()
                        + " here, the caller gave "
                        + given);
    }

    @Override
    public String requestId() {
        return invocation.requestId();
    }

    @Override
    public String command() {
        return invocation.command();
    }

    @Override
    public String function() {
        return invocation.function();
    }

    @Override
    public String version() {
        return provider.descriptor().spec().version();
    }

    @Override
    public String correlationId() {
        return invocation.correlationId();
    }

    @Override
    public Set<String> roles() {
        return invocation.roles();
    }

    @Override
    public Optional<String> principal() {
        return Optional.of(invocation.principal()).filter(name -> !name.isEmpty());
    }

    @Override
    public String idempotencyKey() {
        return invocation.key();
    }

    @Override
    public Duration timeLeft() {
        return Duration.ofNanos(Math.max(0, attempt.deadline() - provider.clock.nanos()));
    }

    @Override
    public void renew() {
        if (invocation.queued() || (invocation.step() && provider.handler instanceof StepHandler)) {
            attempt.waited(provider.clock.nanos() - queuedAt);
        }
    }

    @Override
    public void refuse(String reason) {
        finish.accept(new AttemptEnd.Refused(reason));
    }

    @Override
    public boolean isCancelled() {
        return attempt.isCancelled();
    }

    @Override
    public void onCancel(Runnable action) {
        attempt.onCancel(
                () -> {
                    try {
                        provider.owner
                                .callbacks()
                                .execute(() -> Correlation.run(correlationId(), action));
                    } catch (RejectedExecutionException e) {
                        LOG.log(
                                Level.WARNING,
                                "the cancellation of {0} did not reach its function: {1}",
                                LogText.of(invocation.key()),
                                e.getMessage());
                    }
                });
    }

    @Override
    public void progress(double percent, String step) {
        if (!(percent >= 0 && percent <= 100)) {
            throw MpregRequestException.field("percent", "it must be 0 to 100, was " + percent);
        }
        attempt.progress(percent, step);
    }

    @Override
    public Headers headers() {
        return CallScope.seenBy(provider.descriptor().spec(), invocation.headers());
    }

    @Override
    public Optional<Runnable> goesOn() {
        return invocation.step() ? Optional.of(provider.steps.begin(invocation)) : Optional.empty();
    }

    @Override
    public void returnedLate(Payload value) {
        provider.returnedLate(invocation, value);
    }

    @Override
    public void assumeRunning(Duration timeout) {
        provider.steps.assumeRunning(invocation, timeout, provider.timers);
    }

    @Override
    public boolean hasRequestHeaders() {
        return !invocation.headers().values().isEmpty();
    }

    @Override
    public boolean wantsUsage() {
        return invocation.measured() && provider.owner.caller().origin() != Caller.Origin.REMOTE;
    }

    @Override
    public void relayed(Optional<CommandOutcome.Usage> reported) {
        if (invocation.measured()) {
            synchronized (this) {
                relayed = true;
                usage = reported;
            }
        }
    }

    /** Records the usage of the invoking thread, unless the function runs in a client. */
    synchronized void used(Optional<CommandOutcome.Usage> own) {
        if (!relayed) {
            usage = own;
        }
    }

    synchronized Optional<CommandOutcome.Usage> usage() {
        return usage;
    }
}
