package io.mpreg.api.cdi;

import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.cache.MpregInvalidate;
import io.mpreg.api.cache.Region;
import io.mpreg.api.cdi.definition.AnnotationInstance;
import io.mpreg.api.cdi.transaction.Demarcation;
import io.mpreg.api.codec.MpregCodec;
import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.lock.MpregLocked;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregQueue;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.MpregTopic;
import io.mpreg.api.topic.OnTopic;
import io.mpreg.api.topic.SubscriptionOptions;
import jakarta.annotation.Priority;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.BeforeBeanDiscovery;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.enterprise.util.Nonbinding;
import jakarta.interceptor.Interceptor;
import java.lang.annotation.Annotation;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Declares MPREG's annotations as qualifiers and interceptor bindings. The annotations do not refer
 * to CDI themselves, so that the API also works without it.
 */
final class AnnotationDeclarations {

    /**
     * Priority outside the transaction interceptor, so that invalidation follows the end of the
     * method's transaction.
     */
    private static final int AROUND_TRANSACTIONS = Interceptor.Priority.PLATFORM_BEFORE + 100;

    /**
     * Priority inside the transaction interceptor, where the method's own transaction is active.
     */
    private static final int WITHIN_TRANSACTIONS = Interceptor.Priority.PLATFORM_BEFORE + 300;

    private static final String RETRY = "org.eclipse.microprofile.faulttolerance.Retry";

    private AnnotationDeclarations() {}

    static void declare(BeforeBeanDiscovery discovery) {
        discovery.configureQualifier(OnTopic.class);
        discovery.configureQualifier(MpregCodec.class);
        qualifier(discovery, MpregService.class);
        qualifier(discovery, Region.class);
        qualifier(discovery, MpregTransactions.class);
        discovery.addAnnotatedType(RegionProducer.class, RegionProducer.class.getName());
        qualifier(discovery, MpregQueue.class);
        qualifier(discovery, MpregTopic.class);
        discovery.addAnnotatedType(SenderProducer.class, SenderProducer.class.getName());
        MpregLocked locked = AnnotationInstance.of(MpregLocked.class, Map.of("value", ""));
        interceptor(
                discovery,
                MpregLocked.class,
                LockedInterceptor.class,
                locked,
                AROUND_TRANSACTIONS - 1);
        bind(discovery, LockedInterceptor.Inside.class, locked, Integer.MAX_VALUE - 2);
        interceptor(
                discovery,
                MpregInvalidate.class,
                InvalidateInterceptor.class,
                Literals.invalidate(""),
                AROUND_TRANSACTIONS);
        interceptor(
                discovery,
                MpregCached.class,
                CachedInterceptor.class,
                Literals.cached("", ""),
                AROUND_TRANSACTIONS + 1);
        bind(
                discovery,
                JoinedInvalidateInterceptor.class,
                Literals.invalidate(""),
                WITHIN_TRANSACTIONS);
        bind(
                discovery,
                JoinedCachedInterceptor.class,
                Literals.cached("", ""),
                WITHIN_TRANSACTIONS + 1);
        interceptor(
                discovery,
                ObservedConsumer.class,
                ObservedConsumerInterceptor.class,
                new ObservedConsumer.Literal(),
                WITHIN_TRANSACTIONS - 1);
        interceptor(
                discovery,
                Retried.class,
                RetriedCallInterceptor.class,
                new Retried.Literal(),
                WITHIN_TRANSACTIONS + 2);
        bind(discovery, RetriedTryInterceptor.class, new Retried.Literal(), Integer.MAX_VALUE);
        interceptor(
                discovery,
                ObservedSubscriber.class,
                ObservedSubscriberInterceptor.class,
                new ObservedSubscriber.Literal(),
                Integer.MAX_VALUE - 1);
        interceptor(
                discovery,
                Guarded.class,
                GuardedInterceptor.class,
                new Guarded.Literal(),
                WITHIN_TRANSACTIONS + 3);
        bind(discovery, GuardedInterceptor.Inside.class, new Guarded.Literal(), Integer.MAX_VALUE);
    }

    /**
     * Binds interceptors around and inside Fault Tolerance to the classes and methods with
     * {@code @Retry}.
     */
    static <T> void observeRetries(ProcessAnnotatedType<T> discovered) {
        AnnotatedType<T> type = discovered.getAnnotatedType();
        if (type.getJavaClass().isInterface()) {
            return;
        }
        if (hasRetry(type)) {
            discovered.configureAnnotatedType().add(new Retried.Literal());
        } else if (type.getMethods().stream().anyMatch(AnnotationDeclarations::hasRetry)) {
            discovered
                    .configureAnnotatedType()
                    .filterMethods(AnnotationDeclarations::hasRetry)
                    .forEach(method -> method.add(new Retried.Literal()));
        }
    }

    private static boolean hasRetry(Annotated element) {
        return element.getAnnotations().stream()
                .anyMatch(any -> any.annotationType().getName().equals(RETRY));
    }

    /**
     * Binds an interceptor to the consumers and persistent subscribers whose return hides the end
     * of their work.
     */
    static <T> void observeConsumers(ProcessAnnotatedType<T> discovered) {
        AnnotatedType<T> type = discovered.getAnnotatedType();
        Predicate<AnnotatedMethod<? super T>> hidden =
                method ->
                        (method.isAnnotationPresent(MpregConsumer.class)
                                        || method.isAnnotationPresent(MpregSchedule.class)
                                        || (method.isAnnotationPresent(SubscriptionOptions.class)
                                                && method.getAnnotation(SubscriptionOptions.class)
                                                        .persistent()
                                                && !Demarcation.isAdmittedLater(type, method)))
                                && Demarcation.hidesItsEnd(type, method);
        if (type.getMethods().stream().anyMatch(hidden)) {
            discovered
                    .configureAnnotatedType()
                    .filterMethods(hidden)
                    .forEach(method -> method.add(new ObservedConsumer.Literal()));
        }
    }

    /** Binds an interceptor to the subscribers whose return does not show that they have run. */
    static <T> void observeSubscribers(ProcessAnnotatedType<T> discovered) {
        AnnotatedType<T> type = discovered.getAnnotatedType();
        Predicate<AnnotatedMethod<? super T>> late =
                method ->
                        method.isAnnotationPresent(MpregSubscribe.class)
                                && Demarcation.isAdmittedLater(type, method);
        if (type.getMethods().stream().anyMatch(late)) {
            discovered
                    .configureAnnotatedType()
                    .filterMethods(late)
                    .forEach(method -> method.add(new ObservedSubscriber.Literal()));
        }
    }

    /**
     * Declares a qualifier with non-binding members, which the producer reads from the injection
     * point.
     */
    private static void qualifier(
            BeforeBeanDiscovery discovery, Class<? extends Annotation> qualifier) {
        discovery
                .configureQualifier(qualifier)
                .methods()
                .forEach(method -> method.add(Nonbinding.Literal.INSTANCE));
    }

    private static void interceptor(
            BeforeBeanDiscovery discovery,
            Class<? extends Annotation> binding,
            Class<?> interceptor,
            Annotation bound,
            int priority) {
        discovery
                .configureInterceptorBinding(binding)
                .methods()
                .forEach(method -> method.add(Nonbinding.Literal.INSTANCE));
        bind(discovery, interceptor, bound, priority);
    }

    private static void bind(
            BeforeBeanDiscovery discovery, Class<?> interceptor, Annotation bound, int priority) {
        discovery
                .addAnnotatedType(interceptor, interceptor.getName())
                .add(new InterceptorLiteral())
                .add(new PriorityLiteral(priority))
                .add(bound);
    }

    @SuppressWarnings("all") // an annotation literal
    private static final class InterceptorLiteral extends AnnotationLiteral<Interceptor>
            implements Interceptor {
        private static final long serialVersionUID = 1L;
    }

    @SuppressWarnings("all") // an annotation literal
    private static final class PriorityLiteral extends AnnotationLiteral<Priority>
            implements Priority {
        private static final long serialVersionUID = 1L;
        private final int value;

        PriorityLiteral(int value) {
            this.value = value;
        }

        @Override
        public int value() {
            return value;
        }
    }
}
