package io.mpreg.api.cdi.method;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.definition.MethodSignature;
import io.mpreg.api.cdi.node.Application;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.cdi.security.Callers;
import io.mpreg.api.cdi.security.MethodGuard;
import io.mpreg.api.cdi.transaction.ConsumerTransaction;
import io.mpreg.api.cdi.transaction.RootCause;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.spi.Identity;
import io.mpreg.concurrent.Futures;
import io.mpreg.wire.rpc.CallDenial;
import jakarta.enterprise.inject.spi.Bean;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A method with {@link MpregConsumer}. Its concurrency becomes the prefetch, so the limit also
 * holds for methods that return a stage.
 */
record ConsumerMethod(
        Bean<?> bean,
        MethodGuard guard,
        MethodSignature signature,
        MpregConsumer annotation,
        DeclaredQueues declared,
        ConsumerTransaction transaction)
        implements ServedMethod {

    private static final System.Logger LOG = System.getLogger(ConsumerMethod.class.getName());

    @Override
    public TrackedRegistration<Consumer> tracked(
            BeanInvoker invoker, CallsInFlight running, NodeTracker node) {
        ConsumerSpec plain = ConsumerSpec.of(annotation.queue()).prefetch(annotation.concurrency());
        ConsumerSpec spec = annotation.group().isEmpty() ? plain : plain.group(annotation.group());
        MethodSignature.PayloadParameter payload = signature.payloads().get(0);
        return new TrackedRegistration<>(
                "consumer "
                        + DefinitionErrors.name(signature.method())
                        + " of queue "
                        + annotation.queue(),
                (client, id) ->
                        consume(
                                client.queues(),
                                id.map(spec::id).orElse(spec),
                                payload.type(),
                                listener(invoker, running, node)));
    }

    /** Starts a consumer, and creates the queue if it is missing. */
    private Consumer consume(
            QueueClient queues, ConsumerSpec spec, Type type, DeliveryListener<Object> listener) {
        declared.apply(annotation, queues);
        try {
            return queues.consume(spec, type, listener);
        } catch (MpregRequestException e) {
            if (e.code() != ErrorCode.NOT_FOUND) {
                throw e;
            }
            queues.create(QueueSpec.named(spec.queue()));
        } catch (MpregUnavailableException e) {
            if (!createsProvisionally(queues, spec.queue())) {
                throw e;
            }
        }
        return queues.consume(spec, type, listener);
    }

    /* A node that is not current cannot tell that a queue is missing, but may be allowed to make it. */
    private static boolean createsProvisionally(QueueClient queues, String queue) {
        try {
            return queues.create(QueueSpec.named(queue));
        } catch (MpregException refused) {
            return false;
        }
    }

    private ConsumerDispatch listener(
            BeanInvoker invoker, CallsInFlight running, NodeTracker node) {
        Application application = node.application();
        Duration maxRunTime =
                DeclaredQueues.maxRunTime(annotation).orElse(application.settings().maxRunTime());
        DeliveryLeases leases =
                new DeliveryLeases(
                        DefinitionErrors.name(signature.method()),
                        maxRunTime,
                        application.threads());
        return new ConsumerDispatch(
                annotation.concurrency(),
                node,
                leases,
                (delivery, ended) ->
                        process(delivery, maxRunTime, invoker, running, node.callers(), ended));
    }

    /**
     * Calls the method and settles the delivery. A delivery that arrives while the application
     * stops returns to its queue.
     */
    private void process(
            Delivery<Object> delivery,
            Duration maxRunTime,
            BeanInvoker invoker,
            CallsInFlight running,
            Callers callers,
            Runnable ended) {
        if (!running.enter()) {
            ended.run();
            logFailure(delivery.nack(Refusal.release()));
            return;
        }
        boolean later = false;
        try {
            Identity sender = guard.admit(delivery.headers(), callers);
            if (transaction.applies()) {
                guard.call(
                        sender,
                        callers,
                        () -> {
                            processInTransaction(delivery, maxRunTime, invoker);
                            return null;
                        });
                return;
            }
            Object result = guard.call(sender, callers, () -> invoker.call(argument(delivery)));
            if (result instanceof CompletionStage<?> stage) {
                later = true;
                stage.whenComplete(
                        (value, failure) -> {
                            ended.run();
                            settle(delivery, failure, running);
                        });
            } else {
                logFailure(delivery.ack());
            }
        } catch (Exception | Error e) {
            reject(delivery, e);
        } finally {
            if (!later) {
                ended.run();
                running.leave();
            }
        }
    }

    /**
     * Settles after the commit, which is within the request context for the sake of entity
     * listeners.
     */
    private void processInTransaction(
            Delivery<Object> delivery, Duration maxRunTime, BeanInvoker invoker) throws Exception {
        invoker.inContext(
                () -> {
                    Optional<Refusal> refusal =
                            transaction.run(
                                    delivery,
                                    annotation.group(),
                                    maxRunTime,
                                    transacted -> invoker.call(argument(transacted)));
                    logFailure(refusal.isPresent() ? delivery.nack(refusal.get()) : delivery.ack());
                    return null;
                });
    }

    private @Nullable Object argument(Delivery<Object> delivery) {
        return signature.payloads().get(0).whole() ? delivery : delivery.body();
    }

    private void settle(
            Delivery<Object> delivery, @Nullable Throwable failure, CallsInFlight running) {
        try {
            if (failure == null) {
                logFailure(delivery.ack());
            } else {
                reject(delivery, Futures.unwrap(failure));
            }
        } finally {
            running.leave();
        }
    }

    private void reject(Delivery<Object> delivery, Throwable failure) {
        if (CallDenial.is(failure)) {
            // The roles of a message never change, so another attempt would be denied too.
            logFailure(delivery.nack(Refusal.deadLetter(CallDenial.REASON + failure.getMessage())));
            return;
        }
        LOG.log(
                System.Logger.Level.WARNING,
                DefinitionErrors.name(signature.method())
                        + " rejects message "
                        + delivery.messageId()
                        + " of queue '"
                        + delivery.queue()
                        + "', attempt "
                        + delivery.attempt(),
                failure);

        logFailure(delivery.nack(RootCause.describe(failure)));
    }

    static void logFailure(CompletionStage<Boolean> settling) {
        settling.exceptionally(
                failure -> {
                    LOG.log(
                            System.Logger.Level.DEBUG,
                            "a delivery was not settled and will be redelivered",
                            failure);
                    return false;
                });
    }
}
