package io.mpreg.client;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Refusal;
import io.mpreg.wire.Millis;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the deliveries of one consumer from timing out while the application has them. Most calls
 * are short and need nothing: one timer looks at the new leases after a moment, and keeps each one
 * that is still there alive with a single request.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.3
 */
@ApiStatus.Internal
public final class DeliveryLeases {
    private static final System.Logger LOG = System.getLogger(DeliveryLeases.class.getName());
    private static final Duration SWEEP = Duration.ofMillis(50);

    private final String method;
    private final Duration maxRunTime;
    private final String setting;
    private final ClientThreads threads;
    private final Set<Lease> fresh = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /**
     * Creates the leases of a consumer.
     *
     * @param method the consumer's name in the log
     * @param maxRunTime the longest time for which a delivery waits, and then for which it runs
     * @param setting the name of that time in the log
     */
    public DeliveryLeases(
            String method, Duration maxRunTime, String setting, ClientThreads threads) {
        this.setting = setting;
        this.method = method;
        this.maxRunTime = Millis.bounded(maxRunTime);
        this.threads = threads;
    }

    /** Begins the lease of a delivery that waits for a thread. */
    public Lease open(Delivery<?> delivery) {
        Lease lease = new Lease(delivery);
        watch(lease);
        return lease;
    }

    private void watch(Lease lease) {
        fresh.add(lease);
        if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
            after(SWEEP, this::sweep);
        }
    }

    private void sweep() {
        scheduled.set(false);
        for (Lease lease : List.copyOf(fresh)) {
            if (fresh.remove(lease)) {
                lease.renew();
            }
        }
    }

    private Runnable after(Duration delay, Runnable action) {
        try {
            return threads.after(delay, action);
        } catch (RejectedExecutionException stopping) {
            return () -> {};
        }
    }

    private enum State {
        WAITING,
        RUNNING,
        ENDED
    }

    /** The application's hold on one delivery. */
    public final class Lease {
        private final Delivery<?> delivery;
        private State state = State.WAITING;
        private @Nullable Runnable cancelTimer;
        private volatile Runnable overdue = () -> {};

        private Lease(Delivery<?> delivery) {
            this.delivery = delivery;
        }

        /**
         * Starts the run time; returns false if the delivery has returned to its queue meanwhile.
         */
        public synchronized boolean start() {
            if (state != State.WAITING) {
                return false;
            }
            state = State.RUNNING;
            if (cancelTimer != null) {
                cancelTimer.run();
                watch(this);
            }
            return true;
        }

        /** Starts the run time, with a short action for the case that it is used up. */
        public boolean start(Runnable whenOverdue) {
            overdue = whenOverdue;
            return start();
        }

        /** Ends the lease, because the delivery is settled. */
        public synchronized void end() {
            state = State.ENDED;
            fresh.remove(this);
            if (cancelTimer != null) {
                cancelTimer.run();
            }
        }

        /** Returns whether the lease was ended, or its delivery has waited too long. */
        public synchronized boolean hasEnded() {
            return state == State.ENDED;
        }

        private void renew() {
            Duration time;
            synchronized (this) {
                if (state == State.ENDED) {
                    return;
                }
                boolean waits = state == State.WAITING;
                // A waiting delivery must be given back before it can time out.
                time = waits ? maxRunTime.multipliedBy(2) : maxRunTime;
                cancelTimer = after(maxRunTime, waits ? this::giveBack : this::warn);
            }
            delivery.keepAlive(time).exceptionally(this::lost);
        }

        /* Another consumer may be free, and waiting must not cost an attempt. */
        private void giveBack() {
            synchronized (this) {
                if (state != State.WAITING) {
                    return;
                }
                state = State.ENDED;
            }
            delivery.nack(Refusal.release()).exceptionally(this::lost);
        }

        private void warn() {
            if (!hasEnded()) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        ErrorCode.TIMED_OUT.id()
                                + ": "
                                + method
                                + " still runs after "
                                + maxRunTime
                                + " for message "
                                + delivery.messageId()
                                + " of queue '"
                                + delivery.queue()
                                + "', attempt "
                                + delivery.attempt()
                                + ". The delivery is no longer extended and will time out. If the method needs longer, raise "
                                + setting);
                overdue.run();
            }
        }

        private boolean lost(Throwable failure) {
            LOG.log(System.Logger.Level.DEBUG, "a delivery has ended before its lease", failure);
            return false;
        }
    }
}
