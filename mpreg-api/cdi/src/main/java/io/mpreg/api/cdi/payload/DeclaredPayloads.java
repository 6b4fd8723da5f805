package io.mpreg.api.cdi.payload;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Message;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.cache.MpregCache;
import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.cache.Region;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.definition.MethodSignature;
import io.mpreg.api.codec.mapping.ContainerMembers;
import io.mpreg.api.codec.mapping.Converter;
import io.mpreg.api.codec.mapping.GenericTypes;
import io.mpreg.api.codec.mapping.MappingRules;
import io.mpreg.api.codec.mapping.PayloadProblem;
import io.mpreg.api.codec.mapping.TypeGraph;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.MpregBatch;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.OnTopic;
import io.mpreg.api.workflow.Stage;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The payload types that an application declares, and their check during deployment. A type that
 * can never work is an error. Any other problem is a warning, because the member may always be
 * absent or the reader may use another type.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class DeclaredPayloads {

    private static final Set<Class<?>> ENVELOPES =
            Set.of(Message.class, Delivery.class, CompletionStage.class, CompletableFuture.class);
    private static final Set<Class<?>> UNMAPPED =
            Set.of(
                    void.class,
                    Void.class,
                    Payload.class,
                    Value.class,
                    RpcResult.class,
                    Stage.class,
                    RpcContext.class);

    /** A declaration, and whether the application has to read values as this type. */
    private record Use(String place, Type type, boolean read) {}

    private final Set<Use> uses = ConcurrentHashMap.newKeySet();
    private final Competitors receivers = new Competitors();
    private final QueueEnds ends = new QueueEnds(receivers);

    /** Collects the parameters and results of a bean's annotated methods. */
    public void inspect(AnnotatedType<?> bean) {
        for (AnnotatedMethod<?> annotated : bean.getMethods()) {
            Method method = annotated.getJavaMember();
            if (method.isBridge()) {
                continue;
            }
            for (Class<? extends Annotation> kind :
                    List.of(MpregFunction.class, MpregSubscribe.class, MpregConsumer.class)) {
                if (annotated.isAnnotationPresent(kind)) {
                    parameters(
                            kind,
                            method,
                            true,
                            kind == MpregConsumer.class
                                    && annotated.isAnnotationPresent(MpregBatch.class));
                }
            }
            if (annotated.isAnnotationPresent(MpregFunction.class)) {
                result(MpregFunction.class, method, false);
            }
            receivers.inspect(annotated);
            if (annotated.isAnnotationPresent(MpregCached.class)) {
                result(MpregCached.class, method, true);
            }
        }
    }

    /** Collects the event type of an observer of a topic. */
    public void inspect(ObserverMethod<?> observer, String name) {
        if (observer.getObservedQualifiers().stream().anyMatch(OnTopic.class::isInstance)) {
            add("@OnTopic on " + name, observer.getObservedType(), true);
        }
    }

    /** Collects the types of an injected service or region. */
    public void inspect(InjectionPoint point, Type injected) {
        Class<?> raw = GenericTypes.raw(injected);
        if (point.getQualifiers().stream().anyMatch(MpregService.class::isInstance)) {
            for (Method method : raw.getMethods()) {
                if (Modifier.isAbstract(method.getModifiers())) {
                    parameters(MpregService.class, method, false, false);
                    result(MpregService.class, method, true);
                }
            }
        } else if (raw == MpregCache.class
                && point.getQualifiers().stream().anyMatch(Region.class::isInstance)) {
            // An application may only fill a region with a write-only class, for other readers.
            Type value =
                    GenericTypes.argument(GenericTypes.canonical(injected), MpregCache.class, 1);
            Class<?> held = GenericTypes.raw(value);
            add(
                    "@Region on " + point.getMember(),
                    value,
                    Modifier.isAbstract(held.getModifiers())
                            && !held.isArray()
                            && !GenericTypes.isJdk(held));
        }
    }

    /** Collects the type of a sender, and its queue if it has one. */
    public void sent(String place, Type type, Optional<String> queue) {
        add(place, type, false);
        queue.ifPresent(name -> ends.sender(name, place, type));
    }

    private void parameters(
            Class<? extends Annotation> kind, Method method, boolean read, boolean batches) {
        for (Parameter parameter : method.getParameters()) {
            Type declared = parameter.getParameterizedType();
            Type type = batches ? MethodSignature.argument(declared) : declared;
            // The named arguments that a map receives are converted one by one.
            boolean named =
                    kind == MpregFunction.class
                            && parameter.getType() == Map.class
                            && UNMAPPED.contains(GenericTypes.raw(GenericTypes.value(type)));
            if (!named) {
                add(place(kind, method) + ", parameter '" + parameter.getName() + "'", type, read);
            }
        }
    }

    private void result(Class<? extends Annotation> kind, Method method, boolean read) {
        add(place(kind, method) + ", result", method.getGenericReturnType(), read);
    }

    private static String place(Class<? extends Annotation> kind, Method method) {
        return "@" + kind.getSimpleName() + " on " + DefinitionErrors.name(method);
    }

    private void add(String place, Type type, boolean read) {
        Class<?> raw = GenericTypes.raw(type);
        if (ENVELOPES.contains(raw)) {
            add(place, MethodSignature.argument(type), read);
        } else if (!UNMAPPED.contains(
                raw == Optional.class ? GenericTypes.raw(GenericTypes.item(type)) : raw)) {
            uses.add(new Use(place, type, read));
        }
    }

    /** Logs the warnings, and returns the types that can never work. */
    public List<String> check(MappingRules rules, Cases cases) {
        List<String> errors = new ArrayList<>(ends.misfits(rules, cases));
        for (Use use : uses.stream().sorted(Comparator.comparing(Use::place)).toList()) {
            for (PayloadProblem problem : PayloadProblem.of(use.type(), rules)) {
                if (use.read() ? problem.unreadable() : problem.unwritable()) {
                    errors.add(use.place() + ": " + problem.text());
                } else {
                    rules.warn(use.place() + ": some values cannot be read back", problem.text());
                }
            }
        }
        return coded(errors);
    }

    /**
     * Returns the declarations by which a message reaches a method of another type, or none, or
     * loses a part.
     */
    public List<String> mistakes(Cases cases) {
        List<String> mistakes = new ArrayList<>(receivers.confusions(cases));
        mistakes.addAll(ends.strays(cases));
        // In other editions, the check of the types has warned of these.
        if (cases.edition().has(EditionOption.STRICT_CHECKS)) {
            cases.rules().ifPresent(rules -> mistakes.addAll(containerLosses(rules)));
        }
        return coded(mistakes);
    }

    private List<String> containerLosses(MappingRules rules) {
        return uses.stream()
                .flatMap(
                        use ->
                                partsOf(use.type(), rules).stream()
                                        .flatMap(
                                                part ->
                                                        ContainerMembers.loss(part.model())
                                                                .stream())
                                        .map(loss -> use.place() + ": " + loss))
                .sorted()
                .toList();
    }

    private static Collection<TypeGraph.Part> partsOf(Type type, MappingRules rules) {
        try {
            return TypeGraph.of(type, Converter.Lookup.NONE, rules, false);
        } catch (LinkageError | TypeNotPresentException reportedByTheCheck) {
            return List.of();
        }
    }

    private static List<String> coded(List<String> texts) {
        return texts.stream().map(text -> ErrorCode.CONVERSION.id() + ": " + text).toList();
    }
}
