package io.mpreg.client;

import io.mpreg.api.Ulid;
import io.mpreg.api.spi.Backoff;
import io.mpreg.api.spi.Outage;
import io.mpreg.api.spi.RootCause;
import io.mpreg.wire.monitor.ReceiverReport;
import io.mpreg.wire.monitor.ReceiverReport.State;
import io.mpreg.wire.text.LogText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * One method, channel or bean that MPREG calls, with its state. {@link FailureRule} judges its
 * failures.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.4
 */
@ApiStatus.Internal
public final class Receiver {
    private static final Backoff PAUSES = new Backoff(125, 4_000);

    /**
     * The number of failures that are excused for one message although it may have caused them. It
     * covers a pool of connections that a restart of the database has broken.
     */
    public static final int MAX_EXCUSES = 20;

    private static final System.Logger LOG = System.getLogger(Receiver.class.getName());

    private static final Duration DEFAULT_MAX_RUN_TIME = Duration.ofMinutes(30);

    /**
     * The time between two warnings. A receiver without a failure for that long no longer counts as
     * paused, because others may have taken its messages.
     */
    private static final long REMINDER_MS = 60_000;

    /** The number of messages whose excuses are counted; the oldest count is forgotten. */
    private static final int MAX_MESSAGES = 1024;

    /** The kinds of application code that MPREG calls. */
    public enum Kind {
        CONSUMER,
        SUBSCRIBER,
        OBSERVER,
        FUNCTION,
        SCHEDULE,
        LEADER,
        /** Code that was registered through the injected client. */
        LISTENER,
        INCOMING_CHANNEL,
        OUTGOING_CHANNEL,
        MESSAGE_DRIVEN_BEAN;

        /** Returns its name in lists, such as {@code incoming channel}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace("e_d", "e-d").replace('_', ' ');
        }
    }

    private final Kind kind;
    private final String name;
    private final LongSupplier millis;
    private final Consumer<Receiver> removal;

    // Guarded by this.
    private final Map<Ulid, Integer> excuses = new LinkedHashMap<>();
    private State registration = State.WAITING;
    private String registrationProblem = "it is not registered yet";
    private long unregisteredSince;
    private String failure = "";
    private String withoutTransaction = "";
    private long failingSince;
    private long failedAt;
    private long nextWarning = Long.MIN_VALUE;
    private boolean warned;
    private boolean answered;
    private Duration maxRunTime = DEFAULT_MAX_RUN_TIME;
    private long returnsAtLastReport;
    private boolean busyAtLastReport;
    private long progressAt;

    private final LongAdder calls = new LongAdder();
    private final LongAdder returns = new LongAdder();

    /** The excused failures since the last call that has reached its end. */
    private volatile long failures;

    Receiver(Kind kind, String name, LongSupplier millis, Consumer<Receiver> removal) {
        this.kind = kind;
        this.name = name;
        this.millis = millis;
        this.removal = removal;
        restartClock();
    }

    synchronized void restartClock() {
        unregisteredSince = millis.getAsLong();
    }

    /** Returns its class and method. */
    public String name() {
        return name;
    }

    /** Notes that the node has its registration. */
    public void registered() {
        register(State.RUNNING, "");
    }

    /** Notes that the node lacks its registration, which is tried again. */
    public void waiting(String reason) {
        register(State.WAITING, reason);
    }

    /** Notes that it gets no more work. */
    public void ended(String reason) {
        register(State.ENDED, reason);
    }

    private synchronized void register(State state, String reason) {
        if (registration == State.RUNNING) {
            restartClock();
        }
        answered |= state != State.WAITING;
        registration = state;
        registrationProblem = reason;
    }

    /**
     * Returns whether it has ever been registered, or has ended.
     *
     * @since 0.6
     */
    public synchronized boolean wasAnswered() {
        return answered;
    }

    /**
     * Notes that it goes on without the transaction that it was deployed with.
     *
     * @since 0.6
     */
    public synchronized void lostTransaction(String reason) {
        withoutTransaction = reason;
    }

    /** Takes it off the list, because its application has closed it. */
    public void remove() {
        synchronized (this) {
            answered = true;
        }
        removal.accept(this);
    }

    /** Sets the time after which it counts as paused if a call runs and none returns. */
    public synchronized void maxRunTime(Duration time) {
        maxRunTime = time;
    }

    /** Notes that a thread enters the application's code. {@link #callReturned} must follow. */
    public void callBegins() {
        calls.increment();
    }

    /** Notes that the thread is back, with or without a failure. */
    public void callReturned() {
        returns.increment();
    }

    /** Notes a failed call that is not repeated. Only an outage changes the state. */
    public void failed(Throwable cause) {
        if (Outage.of(cause) == Outage.NONE) {
            worked();
        } else {
            failing(RootCause.describe(cause));
        }
    }

    /**
     * Returns whether a failure is an outage that the message cannot have caused, or for which it
     * has an excuse left.
     */
    public boolean excuses(Ulid message, Throwable cause) {
        Outage outage = Outage.of(cause);
        return outage.isCertain() || (outage != Outage.NONE && takeExcuse(message));
    }

    private synchronized boolean takeExcuse(Ulid message) {
        int used = excuses.merge(message, 1, Integer::sum);
        if (excuses.size() > MAX_MESSAGES) {
            excuses.remove(excuses.keySet().iterator().next());
        }
        return used <= MAX_EXCUSES;
    }

    /** Notes that it cannot work now, for a receiver that has no messages to hold back. */
    public synchronized void failing(String cause) {
        long now = millis.getAsLong();
        long before = isPaused(now) ? failures : 0;
        failingSince = before == 0 ? now : failingSince;
        failedAt = now;
        failure = cause;
        failures = before + 1;
    }

    /**
     * Notes an excused failure, and returns the pause before the next call. It grows until the
     * receiver works again.
     *
     * @param messages the subject of the warning, such as {@code the messages of queue 'mail'}
     */
    public synchronized Duration pause(String messages, String cause) {
        failing(cause);
        if (failedAt >= nextWarning) {
            nextWarning = failedAt + REMINDER_MS;
            warned = true;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} cannot work, so {1} wait without using up attempts: {2}",
                    name,
                    LogText.of(messages),
                    LogText.message(cause));
        }
        return PAUSES.pause(failures - 1);
    }

    /** Returns whether its last call has failed for a cause outside the message. */
    public boolean hasFailed() {
        return failures > 0;
    }

    /** Notes a call that nothing outside the message has hindered. */
    public void worked() {
        if (failures > 0) {
            recovered();
        }
    }

    private synchronized void recovered() {
        if (warned) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "{0} works again, after {1} deliveries that cost no attempt",
                    name,
                    failures);
        }
        warned = false;
        failures = 0;
    }

    private boolean isPaused(long now) {
        return failures > 0 && now - failedAt < REMINDER_MS;
    }

    synchronized ReceiverReport report() {
        long now = millis.getAsLong();
        if (registration != State.RUNNING) {
            return new ReceiverReport(
                    kind.label(), name, registration, registrationProblem, now - unregisteredSince);
        }
        Duration overdue = withoutProgress(now).minus(maxRunTime);
        if (!overdue.isNegative()) {
            return new ReceiverReport(
                    kind.label(),
                    name,
                    State.PAUSED,
                    "a call has not returned within "
                            + maxRunTime
                            + "; a thread dump shows what it waits for",
                    overdue.toMillis());
        }
        // Only failures show that the trouble lasts: a receiver that is no longer called raises no
        // alert.
        return isPaused(now)
                ? new ReceiverReport(
                        kind.label(), name, State.PAUSED, failure, failedAt - failingSince)
                : new ReceiverReport(kind.label(), name, State.RUNNING, withoutTransaction, 0);
    }

    /* The reports compare the counts, so that no call has to read the clock. */
    private Duration withoutProgress(long now) {
        long returned = returns.sum();
        if (returned != returnsAtLastReport || !busyAtLastReport) {
            progressAt = now;
        }
        returnsAtLastReport = returned;
        busyAtLastReport = calls.sum() > returned;
        return Duration.ofMillis(now - progressAt);
    }
}
