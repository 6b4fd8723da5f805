package io.mpreg.api.cdi.transaction;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * The part of a connection pool that consumers with an inbox may hold. Each of their calls has a
 * connection from its start, even if it runs no SQL. Together they get half of the pool. A method
 * without a running call may go up to three quarters, so that a busy one does not hold it up.
 *
 * <p>Steps often wait for other systems, so they get a quarter, and first calls up to half. They
 * count against the consumers' half, but leave the consumers at least a quarter.
 *
 * <p><b>Threads.</b> Thread-safe. Applications that share the API classes and a pool share its
 * part.
 */
public final class InboxShare {

    /** The time after which a waiting call looks whether its application stops. */
    private static final long POLL_MS = 250;

    private static final Map<Object, InboxShare> BY_POOL = new WeakHashMap<>();

    /** The right of one call to a connection. */
    public interface Place extends AutoCloseable {
        /** The place of a call that needs none. */
        Place NONE = () -> {};

        @Override
        void close();
    }

    /** The calls of one method. */
    static final class Calls {
        private final AtomicInteger running = new AtomicInteger();
        private final boolean ofSteps;

        Calls() {
            this(false);
        }

        Calls(boolean ofSteps) {
            this.ofSteps = ofSteps;
        }

        /** Returns the number of calls that the method can make at once. */
        int limit(int poolSize) {
            return Math.max(1, poolSize / (ofSteps ? 4 : 2));
        }
    }

    private static final class Waiter {
        final Calls method;
        final CountDownLatch admitted = new CountDownLatch(1);

        Waiter(Calls method) {
            this.method = method;
        }
    }

    // Guarded by this.
    private final Deque<Waiter> waiting = new ArrayDeque<>();
    private int poolSize;
    private int taken;
    private int takenBySteps;

    InboxShare() {}

    /** Returns the share of a pool. */
    static InboxShare of(Object pool) {
        synchronized (BY_POOL) {
            return BY_POOL.computeIfAbsent(pool, any -> new InboxShare());
        }
    }

    /**
     * Waits for a place, in the order of arrival.
     *
     * @param size the most connections of the pool, which an operator may change
     * @param stopping ends the wait without a place, for a call that will not begin
     */
    Place await(Calls method, int size, BooleanSupplier stopping) {
        Waiter waiter = new Waiter(method);
        synchronized (this) {
            poolSize = size;
            waiting.add(waiter);
            admit();
        }
        boolean interrupted = false;
        while (waiter.admitted.getCount() > 0 && !stopping.getAsBoolean()) {
            try {
                boolean unused = waiter.admitted.await(POLL_MS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        synchronized (this) {
            return waiter.admitted.getCount() > 0 && waiting.remove(waiter)
                    ? Place.NONE
                    : () -> leave(method);
        }
    }

    private synchronized void leave(Calls method) {
        taken--;
        takenBySteps -= method.ofSteps ? 1 : 0;
        method.running.decrementAndGet();
        admit();
    }

    private boolean hasRoom(Calls method) {
        boolean first = method.running.get() == 0;
        return method.ofSteps
                ? takenBySteps < method.limit(poolSize) || (first && takenBySteps < poolSize / 2)
                : first || taken < method.limit(poolSize) || taken - takenBySteps < poolSize / 4;
    }

    private void admit() {
        int forFirstCalls = Math.max(1, poolSize * 3 / 4);
        for (Iterator<Waiter> all = waiting.iterator(); all.hasNext() && taken < forFirstCalls; ) {
            Waiter next = all.next();
            if (hasRoom(next.method)) {
                all.remove();
                taken++;
                takenBySteps += next.method.ofSteps ? 1 : 0;
                next.method.running.incrementAndGet();
                next.admitted.countDown();
            }
        }
    }
}
