package io.mpreg.api.cdi.method;

import io.mpreg.api.Message;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.definition.MethodSignature;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.cdi.security.Callers;
import io.mpreg.api.cdi.security.MethodGuard;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionOptions;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.wire.topic.ListenerStop;
import jakarta.enterprise.inject.spi.Bean;
import org.jspecify.annotations.Nullable;

/** A method with {@link MpregSubscribe}. */
record SubscriberMethod(
        Bean<?> bean,
        MethodGuard guard,
        MethodSignature signature,
        MpregSubscribe annotation,
        @Nullable SubscriptionOptions options,
        boolean shared)
        implements ServedMethod {

    @Override
    public TrackedRegistration<Subscription> tracked(
            BeanInvoker invoker, CallsInFlight running, NodeTracker node) {
        SubscriptionSpec spec = DeclaredSubscription.of(annotation, options).shared(shared);
        MethodSignature.PayloadParameter payload = signature.payloads().get(0);
        return new TrackedRegistration<>(
                "subscriber "
                        + DefinitionErrors.name(signature.method())
                        + " to "
                        + String.join(", ", annotation.value()),
                (client, id) ->
                        client.topics()
                                .<Object>subscribe(
                                        id.map(spec::id).orElse(spec),
                                        payload.type(),
                                        message ->
                                                deliver(
                                                        message,
                                                        payload,
                                                        invoker,
                                                        running,
                                                        node.callers())));
    }

    boolean isPersistent() {
        return DeclaredSubscription.of(annotation, options).persistent();
    }

    private void deliver(
            Message<Object> message,
            MethodSignature.PayloadParameter payload,
            BeanInvoker invoker,
            CallsInFlight running,
            Callers callers)
            throws Exception {
        if (!running.enter()) {
            if (isPersistent()) {
                throw new ListenerStop();
            }
            return;
        }
        try {
            Identity sender = guard.admit(message.headers(), callers);
            guard.call(
                    sender,
                    callers,
                    () -> invoker.call(payload.whole() ? message : message.body()));
        } finally {
            running.leave();
        }
    }
}
