package io.mpreg.api.cdi.receiver;

import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.cdi.transaction.MethodNotCalledException;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.spi.RootCause;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.Receiver;
import io.mpreg.wire.rpc.CallDenial;
import io.mpreg.wire.text.LogText;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;

/**
 * The settlement of the failed deliveries of one consumer. A failure that is not the message's
 * fault costs no attempt: the delivery returns to its place in the queue after a pause, during
 * which it keeps the consumer from getting another.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class FailedDeliveries {

    private static final System.Logger LOG = System.getLogger(FailedDeliveries.class.getName());

    private static final Duration GRACE = Duration.ofSeconds(30);

    private final Receiver receiver;
    private final CallsInFlight running;
    private final ClientThreads threads;
    private final Predicate<Throwable> isFinal;

    public FailedDeliveries(Receiver receiver, CallsInFlight running, ClientThreads threads) {
        this(receiver, running, threads, any -> false);
    }

    public FailedDeliveries(
            Receiver receiver,
            CallsInFlight running,
            ClientThreads threads,
            Predicate<Throwable> isFinal) {
        this.isFinal = isFinal;
        this.receiver = receiver;
        this.running = running;
        this.threads = threads;
    }

    /** Notes a delivery that the method has processed. */
    public void succeeded() {
        receiver.worked();
    }

    /** Returns whether deliveries are being given back, because the method cannot work. */
    public boolean isPostponing() {
        return receiver.hasFailed();
    }

    /** Settles a delivery for which the method has failed. */
    public void settle(Delivery<?> delivery, Throwable failure) {
        if (CallDenial.is(failure)) {
            // The roles of a message never change, so another attempt would be denied too.
            refuse(delivery, Refusal.deadLetter(CallDenial.REASON + failure.getMessage()));
        } else if (running.isStopping()) {
            LOG.log(System.Logger.Level.DEBUG, "a call has failed in a stop", LogText.of(failure));
            refuse(delivery, Refusal.release());
        } else if (failure instanceof MethodNotCalledException
                || receiver.excuses(delivery.messageId(), failure)) {
            postpone(delivery, RootCause.describe(failure));
        } else {
            receiver.worked();
            LOG.log(
                    System.Logger.Level.WARNING,
                    receiver.name()
                            + " rejects message "
                            + delivery.messageId()
                            + " of queue '"
                            + LogText.of(delivery.queue())
                            + "', attempt "
                            + delivery.attempt(),
                    LogText.of(failure));
            String reason = RootCause.describe(failure);
            logFailure(
                    isFinal.test(failure)
                            ? delivery.nack(Refusal.deadLetter(reason))
                            : delivery.nack(reason));
        }
    }

    /** Gives a delivery back after a pause that grows until the method works again. */
    public void postpone(Delivery<?> delivery, String cause) {
        Duration pause = receiver.pause("the messages of queue '" + delivery.queue() + "'", cause);
        if (!running.enter()) {
            refuse(delivery, Refusal.release());
            return;
        }
        Runnable release =
                () -> {
                    try {
                        refuse(delivery, Refusal.release());
                    } finally {
                        running.leave();
                    }
                };
        logFailure(delivery.keepAlive(pause.plus(GRACE)));
        try {
            threads.after(pause, release);
        } catch (RejectedExecutionException stopping) {
            release.run();
        }
    }

    private static void refuse(Delivery<?> delivery, Refusal refusal) {
        logFailure(delivery.nack(refusal));
    }

    public static void logFailure(CompletionStage<Boolean> settling) {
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
