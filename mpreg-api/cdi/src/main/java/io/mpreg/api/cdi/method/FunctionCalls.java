package io.mpreg.api.cdi.method;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.Value;
import io.mpreg.api.cdi.bean.BeanInvoker;
import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.startup.HeldCall;
import io.mpreg.api.cdi.transaction.ConsumerTransaction;
import io.mpreg.api.cdi.transaction.InboxShare;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.CurrentCall;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.spi.BeforeBody;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.spi.Outage;
import io.mpreg.api.spi.RootCause;
import io.mpreg.api.topic.CopyOptions;
import io.mpreg.api.topic.Publication;
import io.mpreg.client.FailureRule;
import io.mpreg.client.Receiver;
import io.mpreg.concurrent.Futures;
import io.mpreg.wire.rpc.CallDenial;
import io.mpreg.wire.rpc.CallScope;
import io.mpreg.wire.rpc.TriggeredCalls;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one function method. One that a guaranteed publication has caused runs as that of a
 * consumer does.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class FunctionCalls implements FunctionHandler {
    private final FunctionMethod method;
    private final String name;
    private final BeanInvoker invoker;
    private final CallsInFlight running;
    private final NodeTracker node;
    private final Receiver receiver;
    private final ArgumentBinder arguments;
    private final FailureRule rule;
    private final boolean retries;

    FunctionCalls(
            FunctionMethod method,
            BeanInvoker invoker,
            CallsInFlight running,
            NodeTracker node,
            Receiver receiver) {
        this.method = method;
        this.name = method.annotation().value();
        this.invoker = invoker;
        this.running = running;
        this.node = node;
        this.receiver = receiver;
        this.arguments = new ArgumentBinder(name, method.signature());
        Edition edition = node.application().settings().edition();
        this.rule =
                new FailureRule(
                        receiver,
                        edition,
                        node.application().threads()::millis,
                        method.signature().method(),
                        "its calls");
        this.retries = edition.has(EditionOption.LONG_RETRIES);
    }

    @Override
    public @Nullable Object invoke(RpcContext context) throws Exception {
        Optional<Ulid> message = TriggeredCalls.message(context.requestId(), name);
        if (running.isStarting()) {
            HeldCall.await(invoker.hold(), context, () -> node.client().rpc());
        }
        if (!running.enter()) {
            throw stopping();
        }
        boolean later = false;
        receiver.callBegins();
        try {
            Identity caller = method.guard().admit(context, node.callers());
            boolean transacts = message.isPresent() && method.transaction().applies();
            Object result =
                    CurrentCall.with(
                            context,
                            () ->
                                    transacts
                                            ? callInTransaction(
                                                    context, caller, message.orElseThrow())
                                            : call(context, caller));
            if (result instanceof CompletionStage<?> stage) {
                later = true;
                return running.untilAbandoned(stage)
                        .handle((answer, failure) -> ended(message, answer, failure));
            }
            receiver.worked();
            return result;
        } catch (Exception | Error e) {
            Exception reported = reported(message, e);
            if (reported != null) {
                throw reported;
            }
            throw e;
        } finally {
            receiver.callReturned();
            if (!later) {
                running.leave();
            }
        }
    }

    private MpregException stopping() {
        return MpregException.of(
                ErrorCode.PROVIDER_UNREACHABLE,
                "the application that provides " + name + " is stopping");
    }

    /** Calls the method, and waits for a future that it returns unless that is a stage. */
    private @Nullable Object call(RpcContext context, Identity caller) throws Exception {
        Object result =
                method.guard()
                        .call(caller, node.callers(), () -> invoker.call(arguments.bind(context)));
        return result instanceof Future<?> future && !(result instanceof CompletionStage)
                ? running.valueOf(future)
                : result;
    }

    /** Returns the result that is left for the node to publish; null if the outbox has it. */
    @SuppressWarnings("try") // the place only needs closing
    private @Nullable Object callInTransaction(RpcContext context, Identity caller, Ulid message)
            throws Exception {
        AtomicReference<@Nullable Object> left = new AtomicReference<>();
        Callable<Boolean> body =
                () -> {
                    Object result = call(context, caller);
                    Object value =
                            result instanceof CompletionStage<?> stage
                                    ? running.valueOf(running.untilAbandoned(stage))
                                    : result;
                    left.set(value == null || publishAtCommit(context, value) ? null : value);
                    return true;
                };
        ConsumerTransaction transaction = method.transaction();
        try (InboxShare.Place place =
                FreeWait.of(
                        context,
                        running::isStopping,
                        givesUp ->
                                transaction.awaitPlace(
                                        method.annotation().concurrency(), givesUp))) {
            if (running.isStopping()) {
                throw stopping();
            }
            invoker.inContext(
                    () ->
                            transaction.run(
                                    "mpreg.function." + name,
                                    message,
                                    node.application().settings().maxRunTime(),
                                    body));
        }
        return left.get();
    }

    private boolean publishAtCommit(RpcContext context, Object value) {
        String topic = method.annotation().publishTo();
        if (topic.isEmpty()) {
            return false;
        }
        Payload payload =
                value instanceof Value ready
                        ? ready.payload()
                        : node.application().codec().encode(value);
        return payload.equals(Payload.NULL)
                || method.transaction()
                        .publishByOutbox(
                                Publication.on(topic)
                                        .payload(payload)
                                        .headers(CallScope.inherit(context.headers(), Headers.NONE))
                                        .copies(CopyOptions.in(context.headers()))
                                        .correlationId(context.correlationId())
                                        .guarantee(Guarantee.AT_LEAST_ONCE));
    }

    private @Nullable Object ended(
            Optional<Ulid> message, @Nullable Object value, @Nullable Throwable failure) {
        try {
            if (failure == null) {
                receiver.worked();
                return value;
            }
            Exception reported = reported(message, failure);
            throw failure instanceof CompletionException wrapped && reported == null
                    ? wrapped
                    : new CompletionException(reported == null ? failure : reported);
        } finally {
            running.leave();
        }
    }

    /**
     * Returns the exception that the node gets in place of a failure; null for the failure itself.
     */
    private @Nullable Exception reported(Optional<Ulid> message, Throwable failure) {
        Throwable cause = Futures.unwrap(failure);
        if (running.isStopping() && !CallDenial.is(failure)) {
            return lost("has stopped during the call", failure);
        }
        if (message.isPresent() && running.isStarting() && !CallDenial.is(failure)) {
            return lost("is still starting", failure);
        }
        if (message.isPresent() && retries) {
            if (rule.judge(message.get(), cause).isPresent()) {
                return lost("cannot run it now", failure);
            }
            // The wrapper shows the root cause, such as that of a failed commit. It also keeps the
            // node from taking the lost provider of a nested call for this one.
            boolean wraps =
                    cause instanceof MpregException typed
                            ? typed.code() == ErrorCode.PROVIDER_UNREACHABLE
                            : RootCause.chain(cause).size() > 1;
            return wraps ? new ExecutionException(RootCause.describe(cause), cause) : null;
        }
        receiver.failed(cause);
        if (message.isPresent() && BeforeBody.of(cause, method.signature().method()).isPresent()) {
            return lost("cannot run it now", failure);
        }
        // A caller may catch the exception of Fault Tolerance by its type.
        Outage outage = Outage.of(failure);
        return outage == Outage.NONE || outage == Outage.CALL_REFUSED
                ? null
                : lost(outage.predicate(), failure);
    }

    /**
     * Returns the loss of the provider, so that a stored call runs again without costing a try, and
     * an idempotent one goes to another provider.
     */
    private MpregException lost(String predicate, Throwable failure) {
        return MpregException.of(
                ErrorCode.PROVIDER_UNREACHABLE,
                "the application that provides "
                        + name
                        + " "
                        + predicate
                        + ": "
                        + RootCause.describe(Futures.unwrap(failure)),
                Map.of(),
                failure);
    }
}
