package io.mpreg.api.cdi.method;

import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.bean.CallsInFlight;
import io.mpreg.api.cdi.transaction.MethodNotCalledException;
import io.mpreg.api.cdi.transaction.Outage;
import io.mpreg.api.cdi.transaction.RootCause;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Refusal;
import io.mpreg.client.ClientThreads;
import io.mpreg.wire.rpc.CallDenial;
import io.mpreg.wire.text.LogText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;

/**
 * The settlement of the failed deliveries of one consumer method. A failure that is not the
 * message's fault costs no attempt: the delivery returns to its place in the queue after a pause,
 * during which it keeps the consumer from getting another.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class FailedDeliveries {

    private static final System.Logger LOG = System.getLogger(FailedDeliveries.class.getName());

    private static final long FIRST_PAUSE_MS = 125;

    /** Makes the longest pause 4 s, which a stopping application waits for. */
    private static final int MAX_DOUBLINGS = 5;

    private static final Duration GRACE = Duration.ofSeconds(30);
    private static final long REMINDER_MS = 60_000;

    /**
     * The number of failures that are excused for one message although it may have caused them. It
     * covers a pool of connections that a restart of the database has broken.
     */
    static final int MAX_EXCUSES = 20;

    /** The number of messages whose excuses are counted; the oldest count is forgotten. */
    private static final int MAX_MESSAGES = 1024;

    private final String method;
    private final CallsInFlight running;
    private final ClientThreads threads;

    // Guarded by this.
    private final Map<Ulid, Integer> excuses = new LinkedHashMap<>();
    private long nextReminder;

    /** The deliveries that were given back since the last success. */
    private volatile long postponed;

    FailedDeliveries(String method, CallsInFlight running, ClientThreads threads) {
        this.method = method;
        this.running = running;
        this.threads = threads;
    }

    /** Notes a delivery that the method has processed. */
    void succeeded() {
        if (postponed > 0) {
            recovered();
        }
    }

    private synchronized void recovered() {
        if (postponed > 0) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "{0} works again, after {1} deliveries that cost no attempt",
                    method,
                    postponed);
            postponed = 0;
        }
    }

    /** Settles a delivery for which the method has failed. */
    void settle(Delivery<?> delivery, Throwable failure) {
        if (CallDenial.is(failure)) {
            // The roles of a message never change, so another attempt would be denied too.
            refuse(delivery, Refusal.deadLetter(CallDenial.REASON + failure.getMessage()));
        } else if (running.isStopping()) {
            LOG.log(System.Logger.Level.DEBUG, "a call has failed in a stop", LogText.of(failure));
            refuse(delivery, Refusal.release());
        } else if (isExcused(delivery.messageId(), failure)) {
            postpone(delivery, RootCause.describe(failure));
        } else {
            LOG.log(
                    System.Logger.Level.WARNING,
                    method
                            + " rejects message "
                            + delivery.messageId()
                            + " of queue '"
                            + LogText.of(delivery.queue())
                            + "', attempt "
                            + delivery.attempt(),
                    LogText.of(failure));
            logFailure(delivery.nack(RootCause.describe(failure)));
        }
    }

    private boolean isExcused(Ulid message, Throwable failure) {
        Outage outage = Outage.of(failure);
        if (failure instanceof MethodNotCalledException || outage == Outage.UNREACHABLE) {
            return true;
        }
        return outage != Outage.NONE && takeExcuse(message);
    }

    private synchronized boolean takeExcuse(Ulid message) {
        int used = excuses.merge(message, 1, Integer::sum);
        if (excuses.size() > MAX_MESSAGES) {
            excuses.remove(excuses.keySet().iterator().next());
        }
        return used <= MAX_EXCUSES;
    }

    /** Gives a delivery back after a pause that grows until the method works again. */
    void postpone(Delivery<?> delivery, String cause) {
        Duration pause = nextPause(delivery, cause);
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

    private synchronized Duration nextPause(Delivery<?> delivery, String cause) {
        long before = postponed;
        postponed = before + 1;
        long now = threads.millis();
        if (before == 0 || now >= nextReminder) {
            nextReminder = now + REMINDER_MS;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} cannot work, so the messages of queue ''{1}'' wait without using up attempts: {2}",
                    method,
                    LogText.of(delivery.queue()),
                    LogText.message(cause));
        }
        return Duration.ofMillis(FIRST_PAUSE_MS << Math.min(before, MAX_DOUBLINGS));
    }

    private static void refuse(Delivery<?> delivery, Refusal refusal) {
        logFailure(delivery.nack(refusal));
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
