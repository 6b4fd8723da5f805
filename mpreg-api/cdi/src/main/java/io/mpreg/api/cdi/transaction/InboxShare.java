package io.mpreg.api.cdi.transaction;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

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

    /** The time for which a place is kept for a call. That may wait for its lock first. */
    private static final long RESERVATION_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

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

    /** A call that waits for a place. */
    public final class Turn {
        private final Calls method;
        private final CompletableFuture<@Nullable Void> over = new CompletableFuture<>();

        /** True if its thread waits, and takes the place at once. */
        private final boolean blocks;

        // Guarded by the share.
        private boolean admitted;
        private long admittedAt;

        private Turn(Calls method, boolean blocks) {
            this.method = method;
            this.blocks = blocks;
        }

        /** Completes when a place is reserved for a call of its method, or it has given up. */
        public CompletionStage<@Nullable Void> over() {
            return over;
        }

        /** Returns whether it still waits, after the places that nobody has come for are freed. */
        public boolean isAwaited() {
            admit();
            return !over.isDone();
        }

        public void giveUp() {
            over.complete(null);
        }
    }

    private final LongSupplier nanos;

    // Guarded by this.
    private final Deque<Turn> waiting = new ArrayDeque<>();

    /** The places that are kept for calls on their way to a thread, the oldest first. */
    private final Deque<Turn> reserved = new ArrayDeque<>();

    private int poolSize;
    private int taken;
    private int takenBySteps;

    InboxShare(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Returns the share of a pool. */
    static InboxShare of(Object pool) {
        synchronized (BY_POOL) {
            return BY_POOL.computeIfAbsent(pool, any -> new InboxShare(System::nanoTime));
        }
    }

    /**
     * Waits for a place, in the order of arrival.
     *
     * @param size the most connections of the pool, which an operator may change
     * @param stopping ends the wait without a place, for a call that will not begin
     */
    Place await(Calls method, int size, BooleanSupplier stopping) {
        Turn turn = new Turn(method, true);
        synchronized (this) {
            poolSize = size;
            if (claimReserved(method)) {
                return () -> leave(method);
            }
            waiting.add(turn);
        }
        boolean interrupted = false;
        while (turn.isAwaited() && !stopping.getAsBoolean()) {
            try {
                turn.over.get(POLL_MS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                interrupted = true;
            } catch (TimeoutException | ExecutionException stillWaiting) {
                // The loop looks again.
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        synchronized (this) {
            if (!turn.admitted) {
                waiting.remove(turn);
                return Place.NONE;
            }
        }
        return () -> leave(method);
    }

    /**
     * Lines a call up without its thread, unless there is room now. In both cases it then takes its
     * place with {@link #await}.
     */
    synchronized Optional<Turn> lineUp(Calls method, int size) {
        poolSize = size;
        if (hasRoom(method)) {
            return Optional.empty();
        }
        Turn turn = new Turn(method, false);
        waiting.add(turn);
        return Optional.of(turn);
    }

    private boolean claimReserved(Calls method) {
        for (Iterator<Turn> all = reserved.iterator(); all.hasNext(); ) {
            if (all.next().method.equals(method)) {
                all.remove();
                return true;
            }
        }
        return false;
    }

    private void leave(Calls method) {
        synchronized (this) {
            count(method, -1);
        }
        admit();
    }

    private void count(Calls method, int change) {
        taken += change;
        takenBySteps += method.ofSteps ? change : 0;
        method.running.addAndGet(change);
    }

    private boolean hasRoom(Calls method) {
        boolean first = method.running.get() == 0;
        if (taken >= Math.max(1, poolSize * 3 / 4)) {
            return false;
        }
        return method.ofSteps
                ? takenBySteps < method.limit(poolSize) || (first && takenBySteps < poolSize / 2)
                : first || taken < method.limit(poolSize) || taken - takenBySteps < poolSize / 4;
    }

    private void admit() {
        List<Turn> served = new ArrayList<>(0);
        synchronized (this) {
            while (!reserved.isEmpty()
                    && nanos.getAsLong() - reserved.element().admittedAt > RESERVATION_NANOS) {
                count(reserved.remove().method, -1);
            }
            for (Iterator<Turn> all = waiting.iterator(); all.hasNext(); ) {
                Turn next = all.next();
                if (next.over.isDone()) {
                    all.remove();
                } else if (hasRoom(next.method)) {
                    all.remove();
                    grant(next);
                    served.add(next);
                }
            }
        }
        served.forEach(turn -> turn.over.complete(null));
    }

    private void grant(Turn turn) {
        count(turn.method, 1);
        turn.admitted = true;
        if (!turn.blocks) {
            turn.admittedAt = nanos.getAsLong();
            reserved.add(turn);
        }
    }
}
