package io.mpreg.api.cdi.method;

import io.mpreg.api.Message;
import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.cdi.bean.RequestScope;
import io.mpreg.api.cdi.carrier.Carriers;
import io.mpreg.api.cdi.carrier.ReceiverValues;
import io.mpreg.api.cdi.definition.MethodSignature;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.cdi.receiver.SubscriberCalls;
import io.mpreg.api.cdi.security.Callers;
import io.mpreg.api.cdi.security.MethodGuard;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.topic.MessageListener;
import io.mpreg.api.topic.OnTopic;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.client.Receiver;
import jakarta.enterprise.inject.spi.EventContext;
import jakarta.enterprise.inject.spi.EventMetadata;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * An observer method with {@link OnTopic}.
 *
 * @param observer the method
 * @param name its class and method
 * @param method null for a synthetic observer
 * @param guard its security annotations
 * @param annotation the annotation with the pattern
 * @param type the type that payloads are converted to
 * @param whole whether it observes whole messages instead of payloads
 */
record TopicObserver(
        ObserverMethod<Object> observer,
        String name,
        @Nullable Method method,
        MethodGuard guard,
        OnTopic annotation,
        Type type,
        boolean whole) {

    /** Wraps an observer if its event parameter has the annotation. */
    @SuppressWarnings("unchecked") // events are converted to the observed type
    static Optional<TopicObserver> of(
            ObserverMethod<?> observer, String name, @Nullable Method method, MethodGuard guard) {
        return observer.getObservedQualifiers().stream()
                .filter(OnTopic.class::isInstance)
                .map(OnTopic.class::cast)
                .findFirst()
                .map(
                        annotation -> {
                            Type observed = observer.getObservedType();
                            boolean whole = MethodSignature.erased(observed) == Message.class;
                            return new TopicObserver(
                                    (ObserverMethod<Object>) observer,
                                    name,
                                    method,
                                    guard,
                                    annotation,
                                    whole ? MethodSignature.argument(observed) : observed,
                                    whole);
                        });
    }

    TrackedRegistration<Subscription> tracked(
            RequestScope requests, CallsInFlight running, NodeTracker node, Receiver receiver) {
        SubscriptionSpec spec = SubscriptionSpec.of(annotation.value());
        SubscriberCalls calls = new SubscriberCalls(spec, method, receiver, running, node);
        ReceiverValues values =
                new ReceiverValues(
                        node.carriers(),
                        requests::call,
                        Carriers.isShared(method, observer.getBeanClass()));
        MessageListener<Object> listener =
                message ->
                        calls.deliver(
                                message.id(),
                                () -> call(message, requests, values, node.callers()));
        return new TrackedRegistration<>(
                "observer " + StartLine.shortName(name) + " of " + annotation.value(),
                (client, id) ->
                        client.topics().subscribe(id.map(spec::id).orElse(spec), type, listener));
    }

    private @Nullable Object call(
            Message<Object> message, RequestScope requests, ReceiverValues values, Callers callers)
            throws Exception {
        requests.hold().await();
        Identity sender = guard.admit(message.headers(), callers);
        Callable<?> notify =
                () -> {
                    observer.notify(new TopicEvent(event(message), this));
                    return null;
                };
        return guard.call(sender, callers, values.around(message, () -> requests.call(notify)));
    }

    private @Nullable Object event(Message<Object> message) {
        return whole ? message : message.body();
    }

    /** A message as the event that the observer expects. */
    private record TopicEvent(@Nullable Object event, TopicObserver by)
            implements EventContext<Object>, EventMetadata {

        @Override
        public @Nullable Object getEvent() {
            return event;
        }

        @Override
        public EventMetadata getMetadata() {
            return this;
        }

        @Override
        public Set<Annotation> getQualifiers() {
            return Set.of(by.annotation());
        }

        @Override
        public @Nullable InjectionPoint getInjectionPoint() {
            return null;
        }

        @Override
        public Type getType() {
            return by.observer().getObservedType();
        }
    }
}
