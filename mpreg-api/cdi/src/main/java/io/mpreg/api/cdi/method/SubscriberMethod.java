package io.mpreg.api.cdi.method;

import io.mpreg.api.Message;
import io.mpreg.api.cdi.bean.BeanInvoker;
import io.mpreg.api.cdi.bean.BeanMethod;
import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.definition.MethodSignature;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.Prerequisite;
import io.mpreg.api.cdi.node.Prerequisites;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.cdi.receiver.SubscriberCalls;
import io.mpreg.api.cdi.security.MethodGuard;
import io.mpreg.api.cdi.transaction.ApplicationTransactions;
import io.mpreg.api.cdi.transaction.ConsumerTransaction;
import io.mpreg.api.cdi.transaction.Demarcation;
import io.mpreg.api.cdi.transaction.DurableKind;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.SharedSubscription;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionOptions;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.client.Receiver;
import io.mpreg.wire.name.TopicGrammar;
import jakarta.enterprise.inject.spi.Bean;
import java.lang.reflect.Method;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A method with {@link MpregSubscribe}. */
record SubscriberMethod(
        Bean<?> bean,
        ObservedCalls observed,
        boolean admittedLater,
        ConsumerTransaction transaction,
        FinalFailures finalFailures,
        MethodGuard guard,
        MethodSignature signature,
        MpregSubscribe annotation,
        @Nullable SubscriptionOptions options,
        boolean shared,
        String selector)
        implements ServedMethod.Registered {

    /** Validates a method and returns its subscriber, if it is one. */
    static Optional<ServedMethod> of(
            BeanMethod found,
            ApplicationTransactions transactions,
            ObservedCalls observed,
            DefinitionErrors problems) {
        Method method = found.method();
        MpregSubscribe subscribe = found.read(MpregSubscribe.class);
        SubscriptionOptions options = found.read(SubscriptionOptions.class);
        boolean shared = found.read(SharedSubscription.class) != null;
        if (shared && (options == null || !options.persistent())) {
            problems.add(
                    SharedSubscription.class,
                    method,
                    "it needs @MpregSubscribe and @SubscriptionOptions(durable = \"...\", persistent = true); add them");
        }
        if (subscribe == null) {
            if (options != null) {
                problems.add(
                        SubscriptionOptions.class,
                        method,
                        "the method has no @MpregSubscribe; add it");
            }
            return Optional.empty();
        }
        problems.check(
                SubscriptionOptions.class,
                method,
                () -> DeclaredSubscription.of(subscribe, options));
        if (subscribe.value().length == 0) {
            problems.add(MpregSubscribe.class, method, "it names no pattern; add one");
        }
        for (String pattern : subscribe.value()) {
            problems.check(MpregSubscribe.class, method, () -> TopicGrammar.checkPattern(pattern));
        }
        if (subscribe.onSlow() == SlowConsumerPolicy.COALESCE && subscribe.keyHeader().isEmpty()) {
            problems.add(
                    MpregSubscribe.class,
                    method,
                    "onSlow is COALESCE, which needs a keyHeader; name the header that tells"
                            + " messages apart");
        }
        if (subscribe.onSlow() != SlowConsumerPolicy.COALESCE
                && !subscribe.keyHeader().isEmpty()
                && (options == null || options.choice() != GroupChoice.STICKY)) {
            problems.add(
                    MpregSubscribe.class,
                    method,
                    "keyHeader has no effect unless onSlow is COALESCE; set that, or remove it");
        }
        found.checkVisible(MpregSubscribe.class, problems);
        return MethodSignature.ofReceiver(MpregSubscribe.class, Message.class, method, problems)
                .map(
                        signature ->
                                new SubscriberMethod(
                                        found.bean(),
                                        observed,
                                        Demarcation.isAdmittedLater(
                                                found.type(), found.annotated()),
                                        new ConsumerTransaction(
                                                transactions,
                                                DurableKind.SUBSCRIBER,
                                                found.bean(),
                                                found.type(),
                                                found.annotated()),
                                        FinalFailures.of(found),
                                        found.guard(),
                                        signature,
                                        subscribe,
                                        options,
                                        shared,
                                        DeclaredSelector.of(found)));
    }

    @Override
    public Prerequisite addTo(Prerequisites all) {
        SubscriptionSpec spec = spec();
        return spec.persistent()
                ? all.addName(spec)
                : all.addReceiver(
                        DefinitionErrors.name(signature.method()),
                        Optional.empty(),
                        spec.patterns());
    }

    @Override
    public Optional<String> durableReceiver() {
        return DeclaredSubscription.of(annotation, options)
                .durable()
                .filter(any -> isPersistent())
                .map(name -> "name " + name);
    }

    @Override
    public Optional<ConsumerTransaction> around() {
        return shared ? Optional.of(transaction) : Optional.empty();
    }

    @Override
    public MethodRole role() {
        if (shared) {
            return MethodRole.SHARED_SUBSCRIBER;
        }
        return annotation.group().isEmpty() ? MethodRole.SUBSCRIBER : MethodRole.GROUPED_SUBSCRIBER;
    }

    @Override
    public TrackedRegistration<Subscription> tracked(
            BeanInvoker invoker, CallsInFlight running, NodeTracker node, Receiver receiver) {
        SubscriptionSpec spec = spec();
        SubscriberSeat seat =
                new SubscriberSeat(new Standby(transaction::obstacle, receiver, node), node);
        SubscriberListener listener =
                new SubscriberListener(
                        this,
                        spec,
                        invoker,
                        running,
                        node,
                        new SubscriberCalls(spec, signature.method(), receiver, running, node),
                        seat,
                        values(invoker, node));
        MethodSignature.PayloadParameter payload = signature.payloads().get(0);
        return seat.of(
                new TrackedRegistration<>(
                        "subscriber "
                                + DefinitionErrors.name(signature.method())
                                + " to "
                                + String.join(", ", annotation.value()),
                        (client, id) ->
                                client.topics()
                                        .<Object>subscribe(
                                                id.map(spec::id).orElse(spec),
                                                payload.type(),
                                                listener)));
    }

    private SubscriptionSpec spec() {
        return DeclaredSubscription.of(annotation, options).shared(shared).selector(selector);
    }

    boolean isPersistent() {
        return DeclaredSubscription.of(annotation, options).persistent();
    }
}
