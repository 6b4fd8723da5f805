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
import io.mpreg.api.cdi.carrier.ReceiverValues;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.outbox.DatabaseCall;
import io.mpreg.api.cdi.startup.HeldCall;
import io.mpreg.api.cdi.transaction.ConsumerTransaction;
import io.mpreg.api.cdi.transaction.InboxShare;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.CurrentCall;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.spi.BeforeBody;
import io.mpreg.api.spi.FailureText;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.spi.Outage;
import io.mpreg.api.spi.RootCause;
import io.mpreg.api.spi.WaitingCall;
import io.mpreg.api.topic.CopyOptions;
import io.mpreg.api.topic.Publication;
import io.mpreg.client.FailureRule;
import io.mpreg.client.Receiver;
import io.mpreg.concurrent.Futures;
import io.mpreg.wire.queue.UnreadablePayload;
import io.mpreg.wire.rpc.CallDenial;
import io.mpreg.wire.rpc.CallRefusal;
import io.mpreg.wire.rpc.CallScope;
import io.mpreg.wire.rpc.DeferringHandler;
import io.mpreg.wire.rpc.FunctionFailure;
import io.mpreg.wire.rpc.ReportedFailure;
import io.mpreg.wire.rpc.StepHandler;
import io.mpreg.wire.rpc.StepTry;
import io.mpreg.wire.rpc.ThrownFailures;
import io.mpreg.wire.rpc.TriggeredCalls;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one function method. A step, and a call that a guaranteed publication has caused,
 * run as the call of a consumer does.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class FunctionCalls {
    private final FunctionMethod method;
    private final String name;
    private final BeanInvoker invoker;
    private final CallsInFlight running;
    private final NodeTracker node;
    private final Receiver receiver;
    private final ArgumentBinder arguments;
    private final FailureRule rule;
    private final boolean retries;
    private final Edition edition;
    private final StepCalls steps;
    private final ReceiverValues values;

    /** The exception that the node gets in place of a failure; null for the failure itself. */
    private interface Report {
        @Nullable Exception of(Throwable failure);
    }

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
        this.steps = new StepCalls(method, running, node.application());
        this.values = method.values(invoker, node);
        this.edition = node.application().settings().edition();
        this.rule =
                new FailureRule(
                        receiver,
                        edition,
                        node.application().threads()::millis,
                        method.signature().method(),
                        "its calls");
        this.retries = edition.has(EditionOption.LONG_RETRIES);
    }

    /** Returns the handler to register. In an older edition, a step is a call like any other. */
    FunctionHandler handler() {
        return retries
                        || edition.has(EditionOption.DURABLE_TRANSACTIONS)
                        || method.asStep().touches().isPresent()
                ? new HandlerOfSteps()
                : new Handler();
    }

    private final class HandlerOfSteps extends Handler implements StepHandler {
        @Override
        public @Nullable Object step(RpcContext context, StepTry terms) throws Exception {
            return FunctionCalls.this.invoke(context, Optional.of(terms));
        }
    }

    private class Handler implements FunctionHandler, DeferringHandler {
        @Override
        public @Nullable Object invoke(RpcContext context) throws Exception {
            return FunctionCalls.this.invoke(context, Optional.empty());
        }

        @Override
        public Optional<CompletionStage<?>> defer(RpcContext context, Optional<StepTry> terms) {
            ConsumerTransaction transaction = method.transaction();
            boolean ofMessage = TriggeredCalls.isId(context.requestId(), name);
            if (running.isStarting() || running.isStopping() || (!ofMessage && terms.isEmpty())) {
                return Optional.empty();
            }
            BooleanSupplier givesUp =
                    () -> running.isStopping() || transaction.obstacle().isPresent();
            return (ofMessage ? transaction.lineUp() : steps.lineUp())
                    .map(
                            turn ->
                                    new PoolWait(turn, node.application().threads(), givesUp)
                                            .begin(context));
        }
    }

    private @Nullable Object invoke(RpcContext context, Optional<StepTry> terms) throws Exception {
        Optional<Ulid> message = TriggeredCalls.message(context.requestId(), name);
        // Release 0.4.0 has stored the calls of messages as workflows. The inbox knows those.
        Optional<StepTry> step = terms.filter(given -> message.isEmpty() || given.isInquiry());
        Report report =
                failure ->
                        step.isPresent()
                                ? reportedOfStep(context, failure)
                                : reported(message, failure);
        if (running.isStarting()) {
            HeldCall.await(invoker.hold(), context, () -> node.client().rpc());
        }
        if (!running.enter()) {
            throw step.isPresent()
                    ? CallRefusal.of(ThrownFailures.message(stopping()))
                    : stopping();
        }
        boolean later = false;
        receiver.callBegins();
        try {
            Identity caller = method.guard().admit(context, node.callers());
            Object result =
                    CurrentCall.with(
                            context,
                            () -> {
                                if (step.isPresent()) {
                                    return step(context, caller, step.get());
                                }
                                return message.isPresent() && method.transaction().applies()
                                        ? callInTransaction(context, caller, message.get())
                                        : call(context, caller);
                            });
            if (result instanceof CompletionStage<?> stage) {
                later = true;
                return running.untilAbandoned(stage)
                        .handle((answer, failure) -> ended(report, answer, failure));
            }
            receiver.worked();
            return result;
        } catch (Exception | Error e) {
            Exception reported = report.of(e);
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

    private @Nullable Object step(RpcContext context, Identity caller, StepTry terms)
            throws Exception {
        Callable<?> work =
                () -> steps.run(context, terms, () -> arguments.bind(context), () -> call(context));
        return callFor(caller, context, () -> invoker.inContext(work));
    }

    private @Nullable Object call(RpcContext context, Identity caller) throws Exception {
        return callFor(caller, context, () -> call(context));
    }

    private @Nullable Object callFor(Identity caller, RpcContext context, Callable<?> work)
            throws Exception {
        return method.guard().call(caller, node.callers(), values.around(context, work));
    }

    /** Calls the method, and waits for a future that it returns unless that is a stage. */
    private @Nullable Object call(RpcContext context) throws Exception {
        @Nullable Object[] bound;
        try {
            bound = arguments.bind(context);
        } catch (MpregException e) {
            if (passesOver(context, e)) {
                return null;
            }
            throw e;
        }
        try {
            Object result = invoker.call(bound);
            return result instanceof Future<?> future && !(result instanceof CompletionStage)
                    ? running.valueOf(future)
                    : result;
        } catch (Exception | Error e) {
            throwIfRefusal(e);
            throw e;
        }
    }

    /* As for a shared subscriber, another case of the type would wait in the function's queue. */
    private boolean passesOver(RpcContext context, MpregException unreadable) {
        return edition.has(EditionOption.STRICT_CHECKS)
                && TriggeredCalls.isId(context.requestId(), name)
                && RootCause.chain(unreadable).stream()
                        .anyMatch(
                                one ->
                                        one instanceof MpregException typed
                                                && UnreadablePayload.isOtherCase(typed));
    }

    private void throwIfRefusal(Throwable failure) {
        Optional<ReportedFailure> refusal = method.refusals().refusal(failure, edition);
        if (refusal.isPresent() && !running.isStopping()) {
            throw refusal.get();
        }
    }

    /** Returns the result that is left for the node to publish; null if the outbox has it. */
    @SuppressWarnings("try") // the place only needs closing
    private @Nullable Object callInTransaction(RpcContext context, Identity caller, Ulid message)
            throws Exception {
        AtomicReference<@Nullable Object> left = new AtomicReference<>();
        Callable<Boolean> body =
                () -> {
                    Object value =
                            running.awaited(
                                    method.guard()
                                            .call(caller, node.callers(), () -> call(context)));
                    left.set(value == null || publishAtCommit(context, value) ? null : value);
                    return true;
                };
        ConsumerTransaction transaction = method.transaction();
        try (FreeWait wait = new FreeWait(context, node.application().threads());
                InboxShare.Place place =
                        transaction.awaitPlace(
                                method.annotation().concurrency(), running::isStopping)) {
            wait.end();
            if (running.isStopping()) {
                throw stopping();
            }
            Callable<?> work =
                    () ->
                            transaction.run(
                                    name,
                                    message,
                                    context.headers(),
                                    node.application().settings().maxRunTime(),
                                    cause -> refuse(context, cause),
                                    body);
            invoker.inContext(values.around(context, work));
        }
        return left.get();
    }

    /** Sends a call whose thread hangs to another provider. */
    static void refuse(RpcContext context, String cause) {
        if (context instanceof WaitingCall waiting) {
            waiting.refuse("'" + context.function() + "' cannot run here, because " + cause);
        }
    }

    private boolean publishAtCommit(RpcContext context, Object value) {
        String topic = method.annotation().publishTo();
        return !topic.isEmpty()
                && method.transaction().publishByOutbox(() -> publication(topic, context, value));
    }

    private Optional<Publication> publication(String topic, RpcContext context, Object value) {
        Payload payload =
                value instanceof Value ready
                        ? ready.payload()
                        : node.application().codec().encode(value);
        return payload.equals(Payload.NULL)
                ? Optional.empty()
                : Optional.of(
                        Publication.on(topic)
                                .payload(payload)
                                .headers(CallScope.inherit(context.headers(), Headers.NONE))
                                .copies(CopyOptions.in(context.headers()))
                                .correlationId(context.correlationId())
                                .guarantee(Guarantee.AT_LEAST_ONCE));
    }

    private @Nullable Object ended(
            Report report, @Nullable Object value, @Nullable Throwable failure) {
        try {
            if (failure == null) {
                receiver.worked();
                return value;
            }
            throwIfRefusal(Futures.unwrap(failure));
            Exception reported = report.of(failure);
            throw failure instanceof CompletionException wrapped && reported == null
                    ? wrapped
                    : new CompletionException(reported == null ? failure : reported);
        } finally {
            running.leave();
        }
    }

    private @Nullable Exception reportedOfStep(RpcContext context, Throwable failure) {
        Throwable cause = Futures.unwrap(failure);
        if (CallRefusal.is(cause) || CallDenial.is(cause)) {
            return null;
        }
        if (ReceiverValues.isUnfit(cause)) {
            // A refusal would undo the workflow, whose compensations lack the value too.
            receiver.failed(cause);
            return notRun(cause);
        }
        if (cause instanceof ReportedFailure) {
            receiver.worked();
            return null;
        }
        Ulid id = new Ulid(context.requestId().hashCode(), context.command().hashCode());
        boolean free = rule.judge(id, cause).isPresent() || DatabaseCall.isLockedOut(cause);
        if (BeforeBody.of(cause, method.signature().method()).isPresent()) {
            return notRun(cause);
        }
        if (running.isStopping()) {
            return lost("has stopped during the call", failure);
        }
        return free ? lost("cannot run it now", failure) : withRootCause(cause);
    }

    private MpregException notRun(Throwable cause) {
        return CallRefusal.of("'" + name + "' has not run: " + RootCause.describe(cause));
    }

    /*
     * The wrapper shows the root cause, such as that of a failed commit. It also keeps the node from
     * taking the lost provider of a nested call for this one, and makes it log an error of MPREG.
     */
    private static @Nullable Exception withRootCause(Throwable cause) {
        boolean wraps =
                cause instanceof MpregException typed
                        ? typed.code() == ErrorCode.PROVIDER_UNREACHABLE
                                || FailureText.of(cause).isPresent()
                        : RootCause.chain(cause).size() > 1;
        return wraps ? new ExecutionException(RootCause.describe(cause), cause) : null;
    }

    private @Nullable Exception reported(Optional<Ulid> message, Throwable failure) {
        Throwable cause = Futures.unwrap(failure);
        if (running.isStopping() && !CallDenial.is(failure)) {
            return lost("has stopped during the call", failure);
        }
        if (cause instanceof MpregException unfit && ReceiverValues.isUnfit(unfit)) {
            receiver.failed(unfit);
            return reportedOfValue(unfit, message.isPresent());
        }
        if (message.isPresent() && running.isStarting() && !CallDenial.is(failure)) {
            return lost("is still starting", failure);
        }
        if (message.isPresent() && retries) {
            if (rule.judge(message.get(), cause).isPresent()) {
                return postponed(cause, failure);
            }
            return withRootCause(cause);
        }
        receiver.failed(cause);
        if (message.isPresent() && BeforeBody.of(cause, method.signature().method()).isPresent()) {
            return postponed(cause, failure);
        }
        // A caller may catch the exception of Fault Tolerance by its type.
        Outage outage = Outage.of(failure);
        return outage == Outage.NONE || outage == Outage.CALL_REFUSED
                ? null
                : lost(outage.predicate(), failure);
    }

    /* A refusal makes a dead letter at once. */
    private static Exception reportedOfValue(MpregException unfit, boolean ofMessage) {
        String text = ThrownFailures.message(unfit);
        if (ofMessage) {
            return new ReportedFailure(
                    new FunctionFailure(
                            FunctionFailure.Kind.REFUSAL, text, List.of(unfit.code().id())));
        }
        return unfit.code() == ErrorCode.FORBIDDEN ? CallDenial.of(text) : unfit;
    }

    /* What keeps this provider from beginning need not hinder another, unless it is a lock. */
    private MpregException postponed(Throwable cause, Throwable failure) {
        return BeforeBody.of(cause, method.signature().method()).orElse(null) == BeforeBody.GUARD
                ? notRun(cause)
                : lost("cannot run it now", failure);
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
