package io.mpreg.api.cdi.rewrite;

import io.mpreg.api.MpregException;
import io.mpreg.api.cdi.config.Placeholders;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.node.Application;
import io.mpreg.api.config.Configuration;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.MpregProvider;
import io.mpreg.api.topic.OnTopic;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.configurator.AnnotatedMethodConfigurator;
import jakarta.enterprise.inject.spi.configurator.AnnotatedTypeConfigurator;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the annotations of discovered types with their configured forms, and reads qualifiers
 * likewise. A type's errors count only if it becomes a bean.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class AnnotationRewriter {

    private final Supplier<Configuration> configuration;

    // Guarded by this.
    private final Map<ClassLoader, Configuration> byModule = new HashMap<>();
    private final Map<Class<?>, DefinitionErrors> errorsByClass = new HashMap<>();
    private final Set<Class<?>> beans = new LinkedHashSet<>();
    private final Overrides overrides = new Overrides();
    private ClassLoader application = Application.contextLoader();

    /**
     * Creates the rewriter.
     *
     * @param configuration returns that of the thread's class loader
     */
    public AnnotationRewriter(Supplier<Configuration> configuration) {
        this.configuration = configuration;
    }

    /**
     * Takes the calling thread's class loader for the application's, because later events may come
     * on other threads.
     */
    public synchronized void begin() {
        application = Application.contextLoader();
    }

    /* The class loader of an EAR does not see the properties of its WARs. */
    private synchronized Configuration configurationOf(Class<?> type) {
        return byModule.computeIfAbsent(application, this::load)
                .or(
                        byModule.computeIfAbsent(
                                Objects.requireNonNullElse(type.getClassLoader(), application),
                                this::load));
    }

    private Configuration load(ClassLoader loader) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return configuration.get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Returns the expansion with the keys that a class sees. */
    public Expansion expansion(Class<?> type) {
        return new Expansion(new Placeholders(key -> configurationOf(type).apply(key)));
    }

    /** Rewrites the annotations of a class, of its methods and of their observed events. */
    public synchronized <T> void rewrite(ProcessAnnotatedType<T> discovered) {
        AnnotatedType<T> type = discovered.getAnnotatedType();
        Class<T> bean = type.getJavaClass();
        if (bean.isInterface()) {
            return;
        }
        DefinitionErrors errors =
                errorsByClass.computeIfAbsent(bean, any -> new DefinitionErrors());
        AnnotatedTypeConfigurator<T> edit = discovered.configureAnnotatedType();
        Map<Class<?>, Annotation> ofType = expanded(type, null, bean, errors);
        edit.remove(one -> ofType.containsKey(one.annotationType()));
        ofType.values().forEach(edit::add);
        Map<Method, MpregFunction> provided = new HashMap<>();
        if (ofType.get(MpregProvider.class) instanceof MpregProvider provider) {
            errors.check(
                    MpregProvider.class,
                    bean.getName(),
                    () -> provided.putAll(ProvidedFunctions.of(type, provider, expansion(bean))));
        }
        edit.methods().forEach(method -> rewrite(method, provided, bean, errors));
    }

    private void rewrite(
            AnnotatedMethodConfigurator<?> edit,
            Map<Method, MpregFunction> provided,
            Class<?> bean,
            DefinitionErrors errors) {
        Method method = edit.getAnnotated().getJavaMember();
        if (method.isBridge()) {
            return;
        }
        Map<Class<?>, Annotation> all = expanded(edit.getAnnotated(), method, bean, errors);
        Optional.ofNullable(provided.get(method))
                .ifPresent(function -> all.put(MpregFunction.class, function));
        try {
            overrides
                    .of(bean, all, () -> configurationOf(bean))
                    .forEach(one -> all.put(one.annotationType(), one));
        } catch (MpregException e) {
            errors.add(
                    all.containsKey(MpregConsumer.class)
                            ? MpregConsumer.class
                            : MpregFunction.class,
                    method,
                    String.valueOf(e.getMessage()));
        }
        edit.remove(one -> all.containsKey(one.annotationType()));
        all.values().forEach(edit::add);
        edit.filterParams(parameter -> parameter.isAnnotationPresent(OnTopic.class))
                .forEach(
                        parameter -> {
                            parameter.remove(Expansion::applies);
                            expanded(parameter.getAnnotated(), method, bean, errors)
                                    .values()
                                    .forEach(parameter::add);
                        });
    }

    private Map<Class<?>, Annotation> expanded(
            Annotated element, @Nullable Method method, Class<?> bean, DefinitionErrors errors) {
        Map<Class<?>, Annotation> all = new HashMap<>();
        element.getAnnotations().stream()
                .filter(Expansion::applies)
                .forEach(
                        one ->
                                errors.check(
                                        one.annotationType(),
                                        method == null
                                                ? bean.getName()
                                                : DefinitionErrors.name(method),
                                        () ->
                                                all.put(
                                                        one.annotationType(),
                                                        expansion(bean).expand(one, method))));
        return all;
    }

    /** Notes that a class is a bean, and returns whether its annotations are complete. */
    public synchronized boolean admit(Class<?> bean) {
        DefinitionErrors errors = errorsByClass.get(bean);
        if (errors != null) {
            beans.add(bean);
        }
        return errors == null || errors.texts().isEmpty();
    }

    /** Returns a qualifier of an injection point with the values of its placeholders. */
    public <A extends Annotation> Optional<A> qualifier(InjectionPoint point, Class<A> type) {
        return point.getQualifiers().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .map(one -> expansion(point).expand(one, null));
    }

    /** Returns the expansion with the keys that an injection point sees. A lookup has no member. */
    public Expansion expansion(InjectionPoint point) {
        return expansion(
                point.getMember() == null ? Object.class : point.getMember().getDeclaringClass());
    }

    /** Returns the definition errors. */
    public synchronized List<String> problems() {
        return beans.stream()
                .flatMap(bean -> Objects.requireNonNull(errorsByClass.get(bean)).texts().stream())
                .toList();
    }

    /** Returns a line for each override that nothing has read. */
    public synchronized List<String> unknownKeys() {
        Configuration own = configurationOf(Object.class);
        return overrides.unknown(beans, byModule.values().stream().reduce(own, Configuration::or));
    }
}
