package io.mpreg.api.cdi;

import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.MpregProvider;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.OnTopic;
import jakarta.enterprise.inject.Stereotype;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.interceptor.InterceptorBinding;
import java.lang.annotation.Annotation;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The search for receivers whose calls an interceptor may refuse. Other methods need no {@link
 * Guarded}: nothing comes before their body.
 */
final class GuardedMethods {

    /** By name, because Reactive Messaging may be absent. */
    private static final Set<String> RECEIVERS =
            Set.of(
                    MpregConsumer.class.getName(),
                    MpregSchedule.class.getName(),
                    MpregSubscribe.class.getName(),
                    MpregFunction.class.getName(),
                    "org.eclipse.microprofile.reactive.messaging.Incoming");

    private GuardedMethods() {}

    static <T> void bind(ProcessAnnotatedType<T> discovered) {
        AnnotatedType<T> type = discovered.getAnnotatedType();
        Predicate<AnnotatedMethod<? super T>> guarded =
                method ->
                        isReceiver(type, method)
                                && (hasGuard(type.getAnnotations())
                                        || hasGuard(method.getAnnotations()))
                                && isInterceptable(type, method);
        if (type.getMethods().stream().anyMatch(guarded)) {
            discovered
                    .configureAnnotatedType()
                    .filterMethods(guarded)
                    .forEach(method -> method.add(new Guarded.Literal()));
        }
    }

    private static boolean isReceiver(AnnotatedType<?> type, AnnotatedMethod<?> method) {
        return type.isAnnotationPresent(MpregProvider.class)
                || method.getAnnotations().stream()
                        .anyMatch(any -> RECEIVERS.contains(any.annotationType().getName()))
                || method.getParameters().stream()
                        .anyMatch(any -> any.isAnnotationPresent(OnTopic.class));
    }

    private static boolean hasGuard(Collection<Annotation> annotations) {
        return annotations.stream()
                .map(Annotation::annotationType)
                .anyMatch(
                        any ->
                                any.isAnnotationPresent(Stereotype.class)
                                        ? hasGuard(List.of(any.getAnnotations()))
                                        : any.isAnnotationPresent(InterceptorBinding.class)
                                                && !any.getName()
                                                        .equals(
                                                                "jakarta.transaction.Transactional"));
    }

    /* A binding may have no interceptor, as in a test. Its bean must still deploy. */
    private static boolean isInterceptable(AnnotatedType<?> type, AnnotatedMethod<?> method) {
        return (type.getJavaClass().getModifiers() & (Modifier.FINAL | Modifier.INTERFACE)) == 0
                && (method.getJavaMember().getModifiers()
                                & (Modifier.FINAL | Modifier.STATIC | Modifier.PRIVATE))
                        == 0;
    }
}
