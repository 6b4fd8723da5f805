package io.mpreg.api.cdi.method;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Registration;
import io.mpreg.api.cdi.bean.BeanInvoker;
import io.mpreg.api.cdi.bean.BeanMethod;
import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.cdi.carrier.Carriers;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.definition.MethodSignature;
import io.mpreg.api.cdi.lock.LockedCalls;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.Prerequisite;
import io.mpreg.api.cdi.node.Prerequisites;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.cdi.security.MethodGuard;
import io.mpreg.api.cdi.transaction.ApplicationTransactions;
import io.mpreg.api.cdi.transaction.ConsumerTransaction;
import io.mpreg.api.cdi.transaction.DurableKind;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.MpregExport;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.MpregTouches;
import io.mpreg.client.Receiver;
import io.mpreg.wire.DurationText;
import io.mpreg.wire.name.TopicGrammar;
import io.mpreg.wire.name.Version;
import io.mpreg.wire.trace.CarriedValues;
import jakarta.enterprise.inject.spi.Bean;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A method with {@link MpregFunction}. */
record FunctionMethod(
        Bean<?> bean,
        MethodGuard guard,
        MethodSignature signature,
        MpregFunction annotation,
        boolean exported,
        ConsumerTransaction transaction,
        FinalFailures refusals,
        StepCalls.Declared asStep)
        implements ServedMethod.Registered {
    private static final System.Logger LOG = System.getLogger(FunctionMethod.class.getName());

    /** Prefix of the function names reserved for the node. */
    private static final String RESERVED_PREFIX = "mpreg.";

    /** Validates a method and returns its function, if it is one. */
    static Optional<ServedMethod> of(
            BeanMethod found,
            ApplicationTransactions transactions,
            LockedCalls locks,
            DefinitionErrors problems) {
        Method method = found.method();
        MpregFunction function = found.read(MpregFunction.class);
        Optional<MpregTouches.Scope> touches =
                Optional.ofNullable(found.read(MpregTouches.class)).map(MpregTouches::value);
        if (function == null) {
            for (var companion : List.of(MpregTouches.class, MpregExport.class)) {
                if (found.has(companion)) {
                    problems.add(
                            companion,
                            method,
                            "the method is no function; add @MpregFunction, or remove it");
                }
            }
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
                                        found.bean(),
                                        found.guard(),
                                        signature,
                                        function,
                                        found.has(MpregExport.class)
                                                || found.type()
                                                        .isAnnotationPresent(MpregExport.class),
                                        new ConsumerTransaction(
                                                transactions,
                                                DurableKind.FUNCTION,
                                                found.bean(),
                                                found.type(),
                                                found.annotated()),
                                        FinalFailures.of(found),
                                        new StepCalls.Declared(touches, locks)));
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
    public Prerequisite addTo(Prerequisites all) {
        return all.addFunction(DefinitionErrors.name(signature.method()), withTopics());
    }

    @Override
    public Optional<String> durableReceiver() {
        return Optional.of("function " + annotation.value())
                .filter(any -> annotation.topics().length > 0);
    }

    /* Without topics, it still has the transaction as a step. */
    @Override
    public void shownAs(Receiver receiver) {
        transaction.shownAs(receiver);
    }

    @Override
    public Optional<ConsumerTransaction> around() {
        return Optional.of(transaction).filter(any -> annotation.topics().length > 0);
    }

    @Override
    public MethodRole role() {
        return MethodRole.FUNCTION;
    }

    @Override
    public TrackedRegistration<Registration> tracked(
            BeanInvoker invoker, CallsInFlight running, NodeTracker node, Receiver receiver) {
        receiver.maxRunTime(node.application().settings().maxRunTime());
        FunctionSpec spec = spec();
        FunctionHandler calls = new FunctionCalls(this, invoker, running, node, receiver).handler();
        return new TrackedRegistration<>(
                "function "
                        + annotation.value()
                        + " of "
                        + DefinitionErrors.name(signature.method()),
                (client, id) -> {
                    // The node publishes the results by itself.
                    spec.publishTo().ifPresent(node.prerequisites()::tryForTopic);
                    return client.rpc().register(cacheable(spec, client, node), calls);
                });
    }

    private FunctionSpec withTopics() {
        FunctionSpec spec = FunctionSpec.named(annotation.value());
        if (annotation.topics().length > 0) {
            spec = spec.topics(annotation.topics());
        }
        return annotation.publishTo().isEmpty() ? spec : spec.publishTo(annotation.publishTo());
    }

    private FunctionSpec spec() {
        FunctionSpec spec =
                withTopics()
                        .version(annotation.version())
                        .resources(annotation.resources())
                        .tags(annotation.tags())
                        .idempotent(annotation.idempotent())
                        .exported(exported)
                        .concurrency(annotation.concurrency())
                        .description(annotation.description())
                        .result(signature.method().getGenericReturnType().getTypeName());
        for (MethodSignature.PayloadParameter parameter : signature.payloads()) {
            spec = spec.parameter(parameter.name(), parameter.type().getTypeName());
        }
        return spec;
    }

    private FunctionSpec cacheable(FunctionSpec spec, MpregClient client, NodeTracker node) {
        Optional<Duration> kept = DurationText.parse(annotation.cacheFor());
        if (kept.isEmpty()) {
            return spec;
        }
        Optional<String> leak = leakOfCache(client, node.carriers());
        if (leak.isPresent()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "cacheFor of {0} is refused: the node would give cached results to {1}",
                    guard.annotated() ? guard.name() : DefinitionErrors.name(signature.method()),
                    leak.get());
            return spec;
        }
        return node.application().settings().dev()
                ? spec
                : spec.cacheable(kept.get(), annotation.cacheTags());
    }

    private Optional<String> leakOfCache(MpregClient client, Carriers carriers) {
        if (guard.allowed().isPresent()) {
            return Optional.of(
                    "callers without its roles. Restrict the function by a rule instead");
        }
        if (carriers.isEmpty() || isShared()) {
            return Optional.empty();
        }
        if (carriers.looksAtCalls()) {
            return Optional.of(
                    "callers for whom no carrier was asked accepts or ifMissing. Use @MpregCached instead");
        }
        return Optional.of("callers with other carried values. Upgrade the node")
                .filter(any -> !CarriedValues.areKnownTo(client.node().version()));
    }
}
