package io.mpreg.api.cdi.method;

import io.mpreg.api.cdi.bean.BeanInvoker;
import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.cdi.carrier.ReceiverValues;
import io.mpreg.api.cdi.lock.BusyLocks;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.receiver.FailedDeliveries;
import io.mpreg.api.cdi.transaction.InboxShare;
import io.mpreg.api.cdi.transaction.TransactedBatch;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.spi.Identity;
import io.mpreg.client.DeliveryLeases;
import io.mpreg.client.Receiver;
import io.mpreg.concurrent.Futures;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one consumer method. A delivery is acknowledged only when the method's work has run
 * and committed.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
record ConsumerCalls(
        ConsumerMethod method,
        BeanInvoker invoker,
        CallsInFlight running,
        NodeTracker node,
        Receiver receiver,
        FailedDeliveries failed,
        DeliveryLeases leases,
        Duration maxRunTime,
        BusyLocks locks,
        Standby standby,
        ReceiverValues values)
        implements ConsumerDispatch.Method {

    @Override
    public int concurrency() {
        return method.annotation().concurrency();
    }

    @Override
    public InboxShare.Place awaitDatabase() {
        invoker.hold().await();
        return method.transaction().awaitPlace(concurrency(), running::isStopping);
    }

    /* A delivery that arrives while the application stops returns to its queue. */
    @Override
    public void process(Delivery<Object> delivery, Runnable handedBack, Runnable ended) {
        if (!running.enter()) {
            ended.run();
            FailedDeliveries.logFailure(delivery.nack(Refusal.release()));
            return;
        }
        boolean later = false;
        try {
            Identity sender = method.guard().admit(delivery.headers(), node.callers());
            if (method.transaction().applies()) {
                callFor(sender, delivery, () -> callInTransaction(delivery, handedBack));
            } else if (callFor(sender, delivery, () -> callApart(arguments(delivery)))
                    instanceof CompletionStage<?> stage) {
                later = true;
                running.untilAbandoned(stage)
                        .whenComplete((value, failure) -> settle(delivery, failure, ended));
            } else {
                acknowledge(delivery);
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

    /* A batch method sees the same values for one message as for several. */
    private @Nullable Object callFor(Identity sender, Delivery<Object> delivery, Callable<?> work)
            throws Exception {
        return method.guard()
                .call(
                        sender,
                        node.callers(),
                        method.input().batch().isPresent()
                                ? values.aroundBatch(List.of(delivery), work)
                                : values.around(delivery, work));
    }

    /**
     * Calls the method for several deliveries of one sender, and settles them if that succeeds.
     *
     * @param handBack gives them back, if the database falls silent
     * @return whether they are settled; a failure is that of the call, and has settled none
     */
    CompletionStage<Boolean> processTogether(
            List<Delivery<Object>> deliveries,
            Identity sender,
            ConsumerMethod.Batch list,
            Runnable handBack) {
        if (!running.enter()) {
            return CompletableFuture.completedFuture(false);
        }
        TransactedBatch batch = new TransactedBatch(deliveries);
        CompletionStage<Boolean> worked;
        try {
            @Nullable Object[] arguments = list.arguments(batch.deliveries());
            boolean joins = method.transaction().applies();
            Callable<?> work =
                    () ->
                            joins
                                    ? callInTransaction(batch, arguments, handBack)
                                    : callApart(arguments);
            Object result =
                    method.guard()
                            .call(sender, node.callers(), values.aroundBatch(deliveries, work));
            worked =
                    result instanceof CompletionStage<?> stage
                            ? running.untilAbandoned(stage).thenApply(any -> true)
                            : CompletableFuture.completedFuture(
                                    !joins || Boolean.TRUE.equals(result));
        } catch (Exception | Error e) {
            worked = CompletableFuture.failedFuture(e);
        }
        return worked.whenComplete(
                (done, failure) -> {
                    try {
                        if (Boolean.TRUE.equals(done)) {
                            failed.succeeded();
                            batch.settle().forEach(FailedDeliveries::logFailure);
                        }
                    } finally {
                        running.leave();
                    }
                });
    }

    private @Nullable Object callInTransaction(
            TransactedBatch batch, @Nullable Object[] arguments, Runnable handBack)
            throws Exception {
        return invoker.inContext(
                () ->
                        method.transaction()
                                .run(
                                        batch,
                                        method.annotation().group(),
                                        maxRunTime,
                                        cause -> handBack.run(),
                                        () -> running.awaited(call(arguments))));
    }

    /**
     * Settles after the commit, which is within the request context for the sake of entity
     * listeners.
     */
    private @Nullable Object callInTransaction(Delivery<Object> delivery, Runnable handedBack)
            throws Exception {
        return invoker.inContext(
                () -> {
                    Optional<CompletionStage<Boolean>> refusal =
                            method.transaction()
                                    .run(
                                            delivery,
                                            method.annotation().group(),
                                            maxRunTime,
                                            cause -> {
                                                handedBack.run();
                                                failed.postpone(delivery, cause);
                                            },
                                            this::callAndWait);
                    if (refusal.isPresent()) {
                        FailedDeliveries.logFailure(refusal.get());
                    } else {
                        acknowledge(delivery);
                    }
                    return null;
                });
    }

    private void callAndWait(Delivery<Object> delivery) throws Exception {
        running.awaited(call(arguments(delivery)));
    }

    /** Calls the method, and waits for a future that it returns unless that is a stage. */
    private @Nullable Object call(@Nullable Object[] arguments) throws Exception {
        receiver.callBegins();
        try {
            Object result = locks.during(() -> invoker.call(arguments));
            if (result instanceof Future<?> future && !(result instanceof CompletionStage)) {
                running.valueOf(future);
                return null;
            }
            return result;
        } finally {
            receiver.callReturned();
        }
    }

    /** Calls the method outside MPREG's transaction; returns a stage if its work goes on. */
    private @Nullable Object callApart(@Nullable Object[] arguments) throws Exception {
        if (!method.transaction().needsObserver()) {
            return call(arguments);
        }
        return new ObservedEnd(
                        method.observed(),
                        method.signature().method(),
                        method.transaction().leavesThread(),
                        node.application().threads(),
                        maxRunTime)
                .of(arguments, () -> call(arguments));
    }

    private @Nullable Object[] arguments(Delivery<Object> delivery) {
        return method.input().arguments().apply(delivery);
    }

    private void settle(Delivery<Object> delivery, @Nullable Throwable failure, Runnable ended) {
        try {
            if (failure == null) {
                acknowledge(delivery);
            } else {
                reject(delivery, Futures.unwrap(failure));
            }
        } finally {
            ended.run();
            running.leave();
        }
    }

    private void reject(Delivery<Object> delivery, Throwable failure) {
        node.host()
                .consumerFailed(
                        method.signature().method(),
                        method.declared().consumer(method.annotation()),
                        delivery,
                        failure);
        failed.settle(delivery, failure);
    }

    private void acknowledge(Delivery<Object> delivery) {
        failed.succeeded();
        FailedDeliveries.logFailure(delivery.ack());
    }
}
