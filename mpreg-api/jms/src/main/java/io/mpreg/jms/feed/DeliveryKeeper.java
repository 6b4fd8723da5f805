package io.mpreg.jms.feed;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Delivery;
import io.mpreg.jms.link.ConnectionThreads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The renewal of a session's deliveries, which have no timeout in Jakarta Messaging. Most are
 * settled within a moment, and cost no request.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class DeliveryKeeper {

    private static final System.Logger LOG = System.getLogger(DeliveryKeeper.class.getName());

    /** Short, because the timeout of the queue is not known here. */
    private static final long FIRST_MS = 50;

    private static final long RENEWAL_MS = 20_000;
    private static final Duration LEASE = Duration.ofMillis(3 * RENEWAL_MS);

    private final ConnectionThreads threads;
    private final Line fresh = new Line(FIRST_MS);
    private final Line kept = new Line(RENEWAL_MS);

    DeliveryKeeper(ConnectionThreads threads) {
        this.threads = threads;
    }

    Lease keep(Delivery<?> delivery) {
        Lease lease = new Lease(delivery);
        fresh.add(lease);
        return lease;
    }

    private void renew(Lease lease) {
        Delivery<?> delivery = lease.delivery;
        if (delivery == null) {
            return;
        }
        kept.add(lease);
        try {
            delivery.keepAlive(LEASE).exceptionally(DeliveryKeeper::missed);
        } catch (MpregException e) {
            missed(e);
        }
    }

    /* The acknowledgement or the commit finds out if the delivery is lost. */
    private static boolean missed(Throwable failure) {
        LOG.log(System.Logger.Level.DEBUG, "a delivery was not kept alive", failure);
        return false;
    }

    /** The renewals of one delivery. */
    static final class Lease {
        private volatile @Nullable Delivery<?> delivery;

        /** Guarded by the line that has it. */
        private long due;

        private Lease(Delivery<?> delivery) {
            this.delivery = delivery;
        }

        void end() {
            delivery = null;
        }
    }

    /** Leases that all wait equally long, and so are due in their order. */
    private final class Line {
        private final long waitMs;
        private final Deque<Lease> leases = new ArrayDeque<>();
        private boolean timed;

        Line(long waitMs) {
            this.waitMs = waitMs;
        }

        synchronized void add(Lease lease) {
            lease.due = threads.millis() + waitMs;
            leases.add(lease);
            if (!timed) {
                timed = true;
                sweepAfter(waitMs);
            }
        }

        private void sweepAfter(long ms) {
            threads.after(Duration.ofMillis(ms), this::sweep);
        }

        private void sweep() {
            List<Lease> due = new ArrayList<>();
            synchronized (this) {
                long now = threads.millis();
                while (!leases.isEmpty()
                        && (leases.element().delivery == null || leases.element().due <= now)) {
                    due.add(leases.remove());
                }
                timed = !leases.isEmpty();
                if (timed) {
                    sweepAfter(Math.max(leases.element().due - now, waitMs / 4));
                }
            }
            due.removeIf(lease -> lease.delivery == null);
            if (!due.isEmpty()) {
                threads.execute(() -> due.forEach(DeliveryKeeper.this::renew));
            }
        }
    }
}
