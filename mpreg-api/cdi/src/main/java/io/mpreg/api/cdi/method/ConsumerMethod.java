package io.mpreg.api.cdi.method;

import io.mpreg.api.Payload;
import io.mpreg.api.cdi.bean.BeanInvoker;
import io.mpreg.api.cdi.bean.BeanMethod;
import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.definition.MethodSignature;
import io.mpreg.api.cdi.lock.BusyLocks;
import io.mpreg.api.cdi.node.Application;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.Prerequisite;
import io.mpreg.api.cdi.node.Prerequisites;
import io.mpreg.api.cdi.receiver.FailedDeliveries;
import io.mpreg.api.cdi.security.MethodGuard;
import io.mpreg.api.cdi.transaction.ApplicationTransactions;
import io.mpreg.api.cdi.transaction.ConsumerTransaction;
import io.mpreg.api.cdi.transaction.DurableKind;
import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.MpregAbortOn;
import io.mpreg.api.queue.MpregBatch;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregReplicas;
import io.mpreg.api.queue.MpregThrottle;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.stream.MpregStream;
import io.mpreg.api.topic.SharedSubscription;
import io.mpreg.api.topic.SubscriptionOptions;
import io.mpreg.client.DeliveryLeases;
import io.mpreg.client.Receiver;
import io.mpreg.wire.name.NameGrammar;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.Bean;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A method with {@link MpregConsumer} or {@link MpregSchedule}, which a {@link MethodConsumer} or a
 * {@link BatchConsumer} calls.
 */
record ConsumerMethod(
        Bean<?> bean,
        MethodGuard guard,
        MethodSignature signature,
        MpregConsumer annotation,
        String selector,
        DeclaredQueues declared,
        ConsumerTransaction transaction,
        ObservedCalls observed,
        FinalFailures finalFailures,
        Input input)
        implements ServedMethod {

    private static final int MAX_ID_NAME = 80;

    /**
     * The part of a delivery that a method takes.
     *
     * @param type the type that payloads are converted to
     * @param arguments returns the arguments of a call
     * @param batch present if the method takes a list
     */
    record Input(
            Type type,
            Function<Delivery<Object>, @Nullable Object[]> arguments,
            Optional<Batch> batch) {

        Input(Type type, Function<Delivery<Object>, @Nullable Object[]> arguments) {
            this(type, arguments, Optional.empty());
        }

        static Input of(MethodSignature.PayloadParameter parameter, @Nullable MpregBatch batches) {
            if (batches != null) {
                Batch batch = new Batch(batches.value(), parameter.whole());
                return new Input(
                        parameter.type(),
                        delivery -> batch.arguments(List.of(delivery)),
                        Optional.of(batch));
            }
            return new Input(
                    parameter.type(),
                    delivery ->
                            new @Nullable Object[] {
                                parameter.whole() ? delivery : delivery.body()
                            });
        }
    }

    /**
     * The list that a method with {@link MpregBatch} takes.
     *
     * @param size its greatest size
     * @param whole whether its items are deliveries, and not payloads
     */
    record Batch(int size, boolean whole) {

        /** Returns the arguments of a call. The method may change its list. */
        @Nullable Object[] arguments(List<? extends Delivery<Object>> deliveries) {
            List<@Nullable Object> items = new ArrayList<>(deliveries.size());
            deliveries.forEach(delivery -> items.add(whole ? delivery : delivery.body()));
            return new @Nullable Object[] {items};
        }
    }

    /** Validates a method and returns its consumer, if it is one. */
    static Optional<ServedMethod> of(
            BeanMethod found,
            DeclaredQueues queues,
            ApplicationTransactions transactions,
            ObservedCalls observed,
            DefinitionErrors problems) {
        Method method = found.method();
        MpregConsumer consumer = found.read(MpregConsumer.class);
        if (consumer == null) {
            boolean scheduled = found.has(MpregSchedule.class);
            if (found.has(MpregReplicas.class) && !scheduled) {
                problems.add(MpregReplicas.class, method, "the method is no @MpregConsumer");
            }
            if (found.has(MpregThrottle.class) && !scheduled) {
                problems.add(
                        MpregThrottle.class,
                        method,
                        "the method is no @MpregConsumer; add that annotation, which names the queue");
            }
            SubscriptionOptions options = found.read(SubscriptionOptions.class);
            if (found.has(MpregAbortOn.class)
                    && !found.has(MpregFunction.class)
                    && (options == null || !options.persistent())
                    && !scheduled) {
                problems.add(
                        MpregAbortOn.class,
                        method,
                        "only a @MpregConsumer, a @MpregSchedule, a function or a persistent subscriber takes it; remove it");
            }
            if (found.has(MpregBatch.class)) {
                problems.add(
                        MpregBatch.class,
                        method,
                        "the method is no @MpregConsumer; add that annotation, which names the queue");
            }
            if (found.has(MpregStream.class)) {
                problems.add(
                        MpregStream.class,
                        method,
                        "the method is no @MpregConsumer; add that annotation, which names the stream");
            }
            if (found.has(MpregTransactions.class)
                    && !found.has(MpregFunction.class)
                    && !found.has(SharedSubscription.class)
                    && !found.has(Produces.class)
                    && !scheduled) {
                problems.add(
                        MpregTransactions.class,
                        method,
                        "the method is no @MpregConsumer; put the annotation on the injected client or region");
            }
            return Optional.empty();
        }
        problems.check(MpregConsumer.class, method, () -> NameGrammar.checkQueue(consumer.queue()));
        declare(found, MpregConsumer.class, consumer, queues, problems);
        MpregStream stream = found.read(MpregStream.class);
        if (stream != null) {
            problems.check(
                    MpregStream.class,
                    method,
                    () -> queues.addStream(consumer, stream, DefinitionErrors.name(method)));
        }
        if (consumer.concurrency() < 1) {
            problems.add(
                    MpregConsumer.class,
                    method,
                    "concurrency is " + consumer.concurrency() + ", should be at least 1");
        }
        found.checkVisible(MpregConsumer.class, problems);
        MpregBatch batch = found.read(MpregBatch.class);
        if (batch != null && (batch.value() < 1 || batch.value() > PullConsumer.MAX_TAKE)) {
            problems.add(
                    MpregBatch.class,
                    method,
                    "the size is "
                            + batch.value()
                            + ", should be from 1 to "
                            + PullConsumer.MAX_TAKE);
        }
        return (batch == null
                        ? MethodSignature.ofReceiver(
                                MpregConsumer.class, Delivery.class, method, problems)
                        : MethodSignature.ofBatch(method, problems))
                .map(
                        signature ->
                                new ConsumerMethod(
                                        found.bean(),
                                        found.guard(),
                                        signature,
                                        consumer,
                                        DeclaredSelector.of(found),
                                        queues,
                                        new ConsumerTransaction(
                                                transactions,
                                                batch == null
                                                        ? DurableKind.CONSUMER
                                                        : DurableKind.BATCH_CONSUMER,
                                                found.bean(),
                                                found.type(),
                                                found.annotated()),
                                        observed,
                                        FinalFailures.of(found),
                                        Input.of(signature.payloads().get(0), batch)));
    }

    /**
     * Validates and records the settings that a method gives its queue.
     *
     * @param source the annotation that errors name
     */
    static void declare(
            BeanMethod found,
            Class<? extends Annotation> source,
            MpregConsumer consumer,
            DeclaredQueues queues,
            DefinitionErrors problems) {
        String name = DefinitionErrors.name(found.method());
        problems.check(
                source, name, () -> queues.add(consumer, found.read(MpregReplicas.class), name));
        MpregThrottle throttle = found.read(MpregThrottle.class);
        if (throttle != null) {
            problems.check(
                    MpregThrottle.class,
                    name,
                    () -> queues.addThrottle(consumer.queue(), throttle, name));
        }
    }

    @Override
    public Optional<ConsumerTransaction> around() {
        return Optional.of(transaction);
    }

    @Override
    public Prerequisite addTo(Prerequisites all) {
        if (role() == MethodRole.SCHEDULE) {
            // Only the node sends to its queue, so no message waits for this.
            return all.addReceiver(
                    DefinitionErrors.name(signature.method()), Optional.empty(), List.of());
        }
        return all.addConsumer(
                declared.creation(annotation.queue()),
                declared.consumer(annotation),
                (queues, group) -> {
                    declared.apply(group.queue(), queues);
                    return declared.creatingIfMissing(
                            group.queue(), queues, () -> queues.openPull(group, Payload.class));
                });
    }

    @Override
    public Optional<String> durableReceiver() {
        return Optional.of("group " + annotation.queue() + " " + annotation.group())
                .filter(any -> role() != MethodRole.SCHEDULE);
    }

    @Override
    public MethodRole role() {
        if (annotation.queue().startsWith(MpregSchedule.QUEUES)) {
            return MethodRole.SCHEDULE;
        }
        return declared.isStream(annotation.queue())
                ? MethodRole.STREAM_CONSUMER
                : MethodRole.CONSUMER;
    }

    /*
     * The id names the method for operators. With the parentheses, a broadcast does not wait for the
     * consumer once it is gone; over a connection it does, because the client comes back.
     */
    String newId(NodeTracker node) {
        Method method = signature.method();
        String name = method.getDeclaringClass().getSimpleName() + "." + method.getName();
        return name.substring(Math.max(0, name.length() - MAX_ID_NAME))
                + (node.isDirect() ? "()-" : "-")
                + UUID.randomUUID();
    }

    /** Creates the calls of this method. */
    ConsumerCalls calls(
            BeanInvoker invoker, CallsInFlight running, NodeTracker node, Receiver receiver) {
        Application application = node.application();
        Duration maxRunTime =
                DeclaredQueues.maxRunTime(annotation).orElse(application.settings().maxRunTime());
        DeliveryLeases leases =
                new DeliveryLeases(
                        DefinitionErrors.name(signature.method()),
                        maxRunTime,
                        "its maxRunTime or " + ApplicationSettings.MAX_RUN_TIME,
                        application.threads());
        FailedDeliveries failed =
                new FailedDeliveries(
                        receiver,
                        application.failureRule(
                                receiver,
                                signature.method(),
                                "the messages of queue '" + annotation.queue() + "'"),
                        running,
                        application.threads(),
                        failure ->
                                finalFailures.includes(failure, application.settings().edition()));
        receiver.maxRunTime(maxRunTime);
        return new ConsumerCalls(
                this,
                invoker,
                running,
                node,
                receiver,
                failed,
                leases,
                maxRunTime,
                new BusyLocks(signature.method(), application.threads()::millis),
                new Standby(transaction::obstacle, receiver, node),
                values(invoker, node));
    }
}
