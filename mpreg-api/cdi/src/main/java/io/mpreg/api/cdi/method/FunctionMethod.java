package io.mpreg.api.cdi.method;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Registration;
import io.mpreg.api.cdi.bean.BeanInvoker;
import io.mpreg.api.cdi.bean.BeanMethod;
import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.definition.MethodSignature;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.cdi.security.Callers;
import io.mpreg.api.cdi.security.MethodGuard;
import io.mpreg.api.rpc.CurrentCall;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.spi.Outage;
import io.mpreg.api.spi.RootCause;
import io.mpreg.client.Receiver;
import io.mpreg.concurrent.Futures;
import io.mpreg.wire.DurationText;
import io.mpreg.wire.name.TopicGrammar;
import io.mpreg.wire.name.Version;
import io.mpreg.wire.rpc.CallDenial;
import jakarta.enterprise.inject.spi.Bean;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** A method with {@link MpregFunction}. */
record FunctionMethod(
        Bean<?> bean, MethodGuard guard, MethodSignature signature, MpregFunction annotation)
        implements ServedMethod {
    private static final System.Logger LOG = System.getLogger(FunctionMethod.class.getName());

    /** Prefix of the function names reserved for the node. */
    private static final String RESERVED_PREFIX = "mpreg.";

    /** Validates a method and returns its function, if it is one. */
    static Optional<ServedMethod> of(BeanMethod found, DefinitionErrors problems) {
        Method method = found.method();
        MpregFunction function = found.read(MpregFunction.class);
        if (function == null) {
            return Optional.empty();
        }
        problems.check(MpregFunction.class, method, () -> checkFunction(function));
        if (!function.cacheFor().isEmpty() && DurationText.parse(function.cacheFor()).isEmpty()) {
            problems.add(
                    MpregFunction.class,
                    method,
                    "cacheFor is '"
                            + function.cacheFor()
                            + "', should be a duration such as 30s or 10m");
        }
        found.checkVisible(MpregFunction.class, problems);
        return MethodSignature.ofFunction(MpregFunction.class, method, problems)
                .map(
                        signature ->
                                new FunctionMethod(
                                        found.bean(), found.guard(), signature, function));
    }

    private static void checkFunction(MpregFunction function) {
        TopicGrammar.checkTopic(function.value());
        Version.parse("version", function.version());
        if (function.value().startsWith(RESERVED_PREFIX)) {
            throw MpregRequestException.field(
                    "value", "only the node provides functions below '" + RESERVED_PREFIX + "'");
        }
        if (function.concurrency() < 0) {
            throw MpregRequestException.field(
                    "concurrency",
                    "it is "
                            + function.concurrency()
                            + ", should be 0 for the node's default or more");
        }
        if (function.cacheTags().length > 0 && function.cacheFor().isEmpty()) {
            throw MpregRequestException.field(
                    "cacheTags", "there are no results to invalidate; give cacheFor as well");
        }
        for (String pattern : function.topics()) {
            TopicGrammar.checkPattern(pattern);
        }
        if (!function.publishTo().isEmpty()) {
            TopicGrammar.checkTopic(function.publishTo());
            if (function.topics().length == 0) {
                throw MpregRequestException.field(
                        "publishTo",
                        "only results of topic-triggered calls are published; give topics as well");
            }
        }
    }

    @Override
    public Optional<String> durableReceiver() {
        return Optional.of("function " + annotation.value())
                .filter(any -> annotation.topics().length > 0);
    }

    @Override
    public MethodRole role() {
        return MethodRole.FUNCTION;
    }

    @Override
    public TrackedRegistration<Registration> tracked(
            BeanInvoker invoker, CallsInFlight running, NodeTracker node, Receiver receiver) {
        receiver.maxRunTime(node.application().settings().maxRunTime());
        FunctionSpec spec = spec(node.application().settings().dev());
        ArgumentBinder arguments = new ArgumentBinder(annotation.value(), signature);
        return new TrackedRegistration<>(
                "function "
                        + annotation.value()
                        + " of "
                        + DefinitionErrors.name(signature.method()),
                (client, id) ->
                        client.rpc()
                                .register(
                                        spec,
                                        context ->
                                                call(
                                                        context,
                                                        arguments,
                                                        invoker,
                                                        running,
                                                        node.callers(),
                                                        receiver)));
    }

    private FunctionSpec spec(boolean dev) {
        FunctionSpec spec =
                FunctionSpec.named(annotation.value())
                        .version(annotation.version())
                        .resources(annotation.resources())
                        .tags(annotation.tags())
                        .idempotent(annotation.idempotent())
                        .concurrency(annotation.concurrency())
                        .description(annotation.description())
                        .result(signature.method().getGenericReturnType().getTypeName());
        for (MethodSignature.PayloadParameter parameter : signature.payloads()) {
            spec = spec.parameter(parameter.name(), parameter.type().getTypeName());
        }
        if (annotation.topics().length > 0) {
            spec = spec.topics(annotation.topics());
        }
        if (!annotation.publishTo().isEmpty()) {
            spec = spec.publishTo(annotation.publishTo());
        }
        Optional<Duration> kept = DurationText.parse(annotation.cacheFor());
        if (kept.isPresent() && guard.allowed().isPresent()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "cacheFor of {0} is refused: the node would give cached results to callers"
                            + " without its roles. Restrict the function by a rule instead",
                    guard.name());
            return spec;
        }
        return kept.isPresent() && !dev ? spec.cacheable(kept.get(), annotation.cacheTags()) : spec;
    }

    private @Nullable Object call(
            RpcContext context,
            ArgumentBinder arguments,
            BeanInvoker invoker,
            CallsInFlight running,
            Callers callers,
            Receiver receiver)
            throws Exception {
        if (!running.enter()) {
            throw MpregException.of(
                    ErrorCode.PROVIDER_UNREACHABLE,
                    "the application that provides " + annotation.value() + " is stopping");
        }
        boolean later = false;
        receiver.callBegins();
        try {
            Identity caller = guard.admit(context, callers);
            Object result =
                    guard.call(
                            caller,
                            callers,
                            () ->
                                    CurrentCall.with(
                                            context, () -> invoker.call(arguments.bind(context))));
            if (result instanceof CompletionStage<?> stage) {
                later = true;
                return running.untilAbandoned(stage)
                        .handle((answer, failure) -> ended(answer, failure, running, receiver));
            }
            Object value = result instanceof Future<?> future ? running.valueOf(future) : result;
            receiver.worked();
            return value;
        } catch (Exception | Error e) {
            MpregException lost = asLost(e, running, receiver);
            if (lost != null) {
                throw lost;
            }
            throw e;
        } finally {
            receiver.callReturned();
            if (!later) {
                running.leave();
            }
        }
    }

    private @Nullable Object ended(
            @Nullable Object value,
            @Nullable Throwable failure,
            CallsInFlight running,
            Receiver receiver) {
        try {
            if (failure == null) {
                receiver.worked();
                return value;
            }
            MpregException lost = asLost(failure, running, receiver);
            throw failure instanceof CompletionException wrapped && lost == null
                    ? wrapped
                    : new CompletionException(lost == null ? failure : lost);
        } finally {
            running.leave();
        }
    }

    /**
     * Returns the loss of the provider for a failure that is not the function's, so that a stored
     * request runs again and an idempotent call goes to another provider.
     */
    private @Nullable MpregException asLost(
            Throwable failure, CallsInFlight running, Receiver receiver) {
        boolean stopping = running.isStopping() && !CallDenial.is(failure);
        Outage outage = Outage.of(failure);
        receiver.failed(Futures.unwrap(failure));
        // A caller may catch the exception of Fault Tolerance by its type.
        if (!stopping && (outage == Outage.NONE || outage == Outage.CALL_REFUSED)) {
            return null;
        }
        return MpregException.of(
                ErrorCode.PROVIDER_UNREACHABLE,
                "the application that provides "
                        + annotation.value()
                        + " "
                        + (stopping ? "has stopped during the call" : outage.predicate())
                        + ": "
                        + RootCause.describe(Futures.unwrap(failure)),
                Map.of(),
                failure);
    }
}
