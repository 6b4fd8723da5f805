package io.mpreg.api.cdi.bean;

import static io.mpreg.api.cdi.definition.MethodSignature.argument;
import static io.mpreg.api.cdi.definition.MethodSignature.erased;

import io.mpreg.api.topic.OnTopic;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.Decorator;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.Interceptor;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.enterprise.inject.spi.ProcessBean;
import jakarta.enterprise.inject.spi.ProcessSessionBean;
import jakarta.inject.Provider;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The bean classes that are EJBs or reach one by injection, an event or an interceptor. Types are
 * compared without their arguments, so a doubtful class counts as a user.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class EjbUsers {

    private static final String EJB = "jakarta.ejb.EJB";

    /** A bean or an observer, with the types of its qualifiers. */
    private record Target(Class<?> beanClass, Set<Class<?>> qualifiers) {}

    private final Set<Class<?>> direct = new HashSet<>();
    private final Map<Class<?>, Set<InjectionPoint>> injections = new HashMap<>();

    /**
     * The types and annotations of each class, by which decorators and interceptors apply to it.
     */
    private final Map<Class<?>, Set<Class<?>>> bindings = new HashMap<>();

    private final Map<Class<?>, Set<Class<?>>> wrappersByBinding = new HashMap<>();
    private final Map<Class<?>, Set<Target>> beansByType = new HashMap<>();
    private final Map<Class<?>, Set<Class<?>>> observersByType = new HashMap<>();

    public synchronized void inspect(ProcessBean<?> event) {
        Bean<?> bean = event.getBean();
        Class<?> owner = bean.getBeanClass();
        Set<Class<?>> annotations =
                event.getAnnotated() instanceof AnnotatedType<?> type
                        ? annotationsIn(type)
                        : Set.of();
        if (event instanceof ProcessSessionBean
                || annotations.stream().anyMatch(type -> type.getName().equals(EJB))) {
            direct.add(owner);
        }
        at(injections, owner).addAll(bean.getInjectionPoints());
        at(bindings, owner).addAll(annotations);
        if (bean instanceof Interceptor<?> interceptor) {
            typesOf(interceptor.getInterceptorBindings().stream())
                    .forEach(type -> at(wrappersByBinding, type).add(owner));
        } else if (bean instanceof Decorator<?> decorator) {
            at(wrappersByBinding, erased(decorator.getDelegateType())).add(owner);
        } else {
            Target target = new Target(owner, typesOf(bean.getQualifiers().stream()));
            for (Type type : bean.getTypes()) {
                at(beansByType, erased(type)).add(target);
                at(bindings, owner).add(erased(type));
            }
        }
    }

    public synchronized void inspect(ObserverMethod<?> observer) {
        boolean ofApplication =
                typesOf(observer.getObservedQualifiers().stream()).stream()
                        .noneMatch(EjbUsers::isFiredByContainer);
        if (ofApplication && !observer.isAsync()) {
            at(observersByType, erased(observer.getObservedType())).add(observer.getBeanClass());
        }
    }

    private static boolean isFiredByContainer(Class<?> qualifier) {
        return qualifier == OnTopic.class
                || qualifier.getPackageName().equals(Initialized.class.getPackageName());
    }

    public synchronized boolean contains(Class<?> beanClass) {
        Set<Class<?>> reached = new HashSet<>(Set.of(beanClass));
        Deque<Class<?>> open = new ArrayDeque<>(reached);
        while (!direct.isEmpty() && !open.isEmpty()) {
            Class<?> next = open.remove();
            if (direct.contains(next)) {
                return true;
            }
            Stream.concat(
                            all(injections, next).flatMap(this::targets),
                            all(bindings, next).flatMap(type -> all(wrappersByBinding, type)))
                    .filter(reached::add)
                    .forEach(open::add);
        }
        return false;
    }

    private Stream<Class<?>> targets(InjectionPoint point) {
        Class<?> type = erased(point.getType());
        Class<?> argument = erased(argument(point.getType()));
        if (type == Event.class) {
            return observersByType.keySet().stream()
                    .filter(
                            observed ->
                                    observed.isAssignableFrom(argument)
                                            || argument.isAssignableFrom(observed))
                    .flatMap(observed -> all(observersByType, observed));
        }
        Set<Class<?>> qualifiers = typesOf(point.getQualifiers().stream());
        return all(beansByType, type == Instance.class || type == Provider.class ? argument : type)
                .filter(target -> target.qualifiers().containsAll(qualifiers))
                .map(Target::beanClass);
    }

    private static Set<Class<?>> annotationsIn(AnnotatedType<?> type) {
        List<Annotated> parts = new ArrayList<>(List.of(type));
        parts.addAll(type.getFields());
        parts.addAll(type.getMethods());
        return typesOf(parts.stream().flatMap(part -> part.getAnnotations().stream()));
    }

    private static Set<Class<?>> typesOf(Stream<Annotation> annotations) {
        return annotations.map(Annotation::annotationType).collect(Collectors.toSet());
    }

    private static <T> Set<T> at(Map<Class<?>, Set<T>> map, Class<?> key) {
        return map.computeIfAbsent(key, any -> new HashSet<>());
    }

    private static <T> Stream<T> all(Map<Class<?>, Set<T>> map, Class<?> key) {
        return map.getOrDefault(key, Set.of()).stream();
    }
}
