package io.mpreg.reactive;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import jakarta.enterprise.inject.spi.ProcessManagedBean;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.eclipse.microprofile.reactive.streams.operators.PublisherBuilder;
import org.reactivestreams.Publisher;

/**
 * The CDI extension that reads the payload types of channels from their consumers, which the
 * specification does not tell a connector. The container loads it as a service.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.3
 */
public class PayloadTypes implements Extension {

    private static final List<Class<?>> STREAMS =
            List.of(Publisher.class, PublisherBuilder.class, Flow.Publisher.class);

    private final Map<String, Set<Type>> byChannel = new ConcurrentHashMap<>();
    private final ChannelMethods methods = new ChannelMethods();

    /** Creates the extension; called by the container. */
    public PayloadTypes() {}

    void bean(@Observes ProcessManagedBean<?> event) {
        AnnotatedType<?> bean = event.getAnnotatedBeanClass();
        for (AnnotatedMethod<?> method : bean.getMethods()) {
            if (!method.getJavaMember().isBridge()) {
                for (Incoming incoming : incomings(method)) {
                    add(incoming.value(), resolve(payload(element(method.getJavaMember())), bean));
                    methods.addBean(bean.getJavaClass());
                    methods.addIncoming(incoming.value(), method.getJavaMember());
                }
                if (method.isAnnotationPresent(Outgoing.class)) {
                    methods.addBean(bean.getJavaClass());
                    methods.addOutgoing(
                            method.getAnnotation(Outgoing.class).value(), method.getJavaMember());
                }
            }
        }
    }

    /* WildFly lets the annotation repeat. Open Liberty fails if it is asked for repeated ones. */
    private static Set<Incoming> incomings(AnnotatedMethod<?> method) {
        if (method.isAnnotationPresent(Incoming.class)) {
            return Set.of(method.getAnnotation(Incoming.class));
        }
        boolean repeated =
                method.getAnnotations().stream()
                        .anyMatch(any -> any.annotationType().getSimpleName().equals("Incomings"));
        return repeated ? method.getAnnotations(Incoming.class) : Set.of();
    }

    void injected(@Observes ProcessInjectionPoint<?, ?> event) {
        InjectionPoint point = event.getInjectionPoint();
        for (Annotation qualifier : point.getQualifiers()) {
            if (qualifier instanceof Channel channel && isStream(point.getType())) {
                add(channel.value(), payload(argument(point.getType())));
            }
        }
    }

    private void add(String channel, Type type) {
        byChannel.computeIfAbsent(channel, name -> ConcurrentHashMap.newKeySet()).add(type);
    }

    ChannelMethods methods() {
        return methods;
    }

    /** Returns the types that the consumers of a channel ask for. */
    Set<Type> of(String channel) {
        return Set.copyOf(byChannel.getOrDefault(channel, Set.of()));
    }

    /* A method without a parameter returns a subscriber or a processor, or the builder of one. */
    private static Type element(Method method) {
        if (method.getParameterCount() == 0) {
            return argument(method.getGenericReturnType());
        }
        Type parameter = method.getGenericParameterTypes()[0];
        return isStream(parameter) ? argument(parameter) : parameter;
    }

    private static Type payload(Type element) {
        return is(Message.class, element) ? argument(element) : element;
    }

    static boolean isStream(Type type) {
        return STREAMS.stream().anyMatch(stream -> is(stream, type));
    }

    private static boolean is(Class<?> wanted, Type type) {
        Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
        return raw instanceof Class<?> plain && wanted.isAssignableFrom(plain);
    }

    private static Type argument(Type type) {
        if (!(type instanceof ParameterizedType generic)) {
            return Object.class;
        }
        Type first = generic.getActualTypeArguments()[0];
        if (first instanceof WildcardType wildcard) {
            Type[] lower = wildcard.getLowerBounds();
            return lower.length > 0 ? lower[0] : wildcard.getUpperBounds()[0];
        }
        return first;
    }

    /* A method of a generic superclass has the type that the bean gives that class. */
    private static Type resolve(Type type, AnnotatedType<?> bean) {
        if (type instanceof TypeVariable<?> variable) {
            for (Type parent : bean.getTypeClosure()) {
                if (parent instanceof ParameterizedType generic
                        && generic.getRawType().equals(variable.getGenericDeclaration())) {
                    var declared = List.of(variable.getGenericDeclaration().getTypeParameters());
                    return generic.getActualTypeArguments()[declared.indexOf(variable)];
                }
            }
        }
        return type;
    }
}
