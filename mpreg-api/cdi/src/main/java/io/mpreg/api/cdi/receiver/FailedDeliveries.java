package io.mpreg.api.cdi.receiver;

import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.spi.RootCause;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.FailureRule;
import io.mpreg.client.Receiver;
import io.mpreg.wire.rpc.CallDenial;
import io.mpreg.wire.text.LogText;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;

/**
 * The settlement of the failed deliveries of one consumer. A {@link FailureRule} says which cost no
 * attempt. Such a message waits at its queue, or here if the whole consumer pauses: it then keeps
 * the consumer from getting another.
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

    private final FailureRule rule;
    private volatile boolean postponing;
    private volatile Duration lastPause = Duration.ZERO;

    public FailedDeliveries(
            Receiver receiver,
            FailureRule rule,
            CallsInFlight running,
            ClientThreads threads,
            Predicate<Throwable> isFinal) {
        this.rule = rule;
        this.isFinal = isFinal;
        this.receiver = receiver;
        this.running = running;
        this.threads = threads;
    }

    /** Notes a delivery that the method has processed. */
    public void succeeded() {
        if (postponing) {
            postponing = false;
        }
        receiver.worked();
    }

    /** Returns whether deliveries are being given back, because the method cannot work. */
    public boolean isPostponing() {
        return postponing;
    }

    /** Returns the time for which the last of those deliveries waits. */
    public Duration lastPause() {
        return lastPause;
    }

    /** Settles a delivery for which the method has failed. */
    public void settle(Delivery<?> delivery, Throwable failure) {
        if (CallDenial.is(failure)) {
            // The roles of a message never change, so another attempt would be denied too.
            refuse(delivery, Refusal.deadLetter(CallDenial.REASON + failure.getMessage()));
        } else if (running.isStopping()) {
            LOG.log(System.Logger.Level.DEBUG, "a call has failed in a stop", LogText.of(failure));
            refuse(delivery, Refusal.release());
        } else if (running.isStarting() && !isFinal.test(failure)) {
            // The gate has let it pass early, and startup code may not have prepared its work yet.
            hold(delivery, rule.pass(delivery.messageId(), failure), RootCause.describe(failure));
        } else if (!excuse(delivery, failure)) {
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
                    delivery.nack(
                            isFinal.test(failure)
                                    ? Refusal.deadLetter(reason)
                                    : Refusal.requeue(reason),
                            ExceptionText.of(failure)));
        }
    }

    /** Makes a delivery wait if its failure costs no attempt, and returns whether it does. */
    boolean excuse(Delivery<?> delivery, Throwable failure) {
        Optional<FailureRule.Wait> wait = rule.judge(delivery, failure);
        wait.ifPresentOrElse(
                free -> hold(delivery, free, RootCause.describe(failure)),
                () -> postponing = false);
        return wait.isPresent();
    }

    /** Gives a delivery back after a pause that grows until the method works again. */
    public void postpone(Delivery<?> delivery, String cause) {
        hold(delivery, rule.pause(cause), cause);
    }

    private void hold(Delivery<?> delivery, FailureRule.Wait wait, String cause) {
        Duration pause = wait.time();
        postponing = wait.wholeReceiver();
        if (!wait.wholeReceiver()) {
            refuse(delivery, Refusal.postpone(pause, cause));
            return;
        }
        lastPause = pause;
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
