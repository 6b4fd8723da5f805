package io.mpreg.wire.lock;

import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.concurrent.Futures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A lease that renews itself. It counts as held for nine tenths of its time from the sending of its
 * last confirmed request, so it ends here before it can end in the cluster.
 *
 * <p><b>Threads.</b> Thread-safe. No foreign code runs under its lock.
 */
final class RenewedLock implements FencedLock {

    /**
     * The renewals in a time to live. They overlap, so a request that hangs delays no later one.
     */
    static final int RENEWALS = 5;

    private static final Duration RELEASE_RETRY = Duration.ofMillis(100);

    private enum State {
        HELD,
        LOST,
        CLOSED
    }

    private final LeaseService service;
    private final LeaseThreads threads;
    private final LockSpec spec;
    private final String lease;
    private final long fence;
    private final Consumer<RenewedLock> onEnd;

    // Guarded by this.
    private final List<Runnable> listeners = new ArrayList<>();
    private State state = State.HELD;
    private long confirmedAt;
    private Runnable cancelTimer = () -> {};
    private @Nullable CompletableFuture<Void> released;

    /**
     * Creates a lock that is not renewed before {@link #start}.
     *
     * @param confirmedAt the time at which the request for the grant, or a later renewal, was sent
     * @param onEnd learns that it is lost or closed
     */
    RenewedLock(
            LeaseService service,
            LeaseThreads threads,
            LockSpec spec,
            LockForms.Grant grant,
            long confirmedAt,
            Consumer<RenewedLock> onEnd) {
        this.service = service;
        this.threads = threads;
        this.spec = spec;
        this.lease = grant.lease().orElseThrow();
        this.fence = grant.fence().orElseThrow();
        this.confirmedAt = confirmedAt;
        this.onEnd = onEnd;
    }

    /** Sets the timer for the next renewal, or for the loss if that comes first. */
    synchronized void start() {
        if (state == State.HELD) {
            long delay = Math.min(spec.ttl().toNanos() / RENEWALS, nanosLeft());
            cancelTimer = threads.after(Duration.ofNanos(Math.max(0, delay)), this::tick);
        }
    }

    private synchronized long nanosLeft() {
        return confirmedAt + spec.ttl().toNanos() / 10 * 9 - threads.nanos();
    }

    private void tick() {
        if (isHeld()) {
            start();
            long sent = threads.nanos();
            service.renew(lease).thenAccept(held -> renewed(held, sent));
        }
    }

    private void renewed(boolean held, long sent) {
        if (!held) {
            lose();
        } else if (isHeld()) {
            synchronized (this) {
                confirmedAt += Math.max(0, sent - confirmedAt);
            }
        }
    }

    @Override
    public String name() {
        return spec.name();
    }

    @Override
    public long fence() {
        return fence;
    }

    @Override
    public boolean isHeld() {
        synchronized (this) {
            if (state != State.HELD || nanosLeft() > 0) {
                return state == State.HELD;
            }
        }
        lose();
        return false;
    }

    @Override
    public void onLost(Runnable action) {
        Objects.requireNonNull(action, "action");
        synchronized (this) {
            if (state == State.HELD) {
                listeners.add(action);
            }
            if (state != State.LOST) {
                return;
            }
        }
        threads.call(name(), action);
    }

    /**
     * Stops renewing, and tells the holder. The result completes when its actions have returned.
     */
    CompletableFuture<Void> lose() {
        return Futures.forAll(end(State.LOST), action -> threads.call(name(), action));
    }

    private List<Runnable> end(State next) {
        List<Runnable> waiting;
        synchronized (this) {
            if (state != State.HELD) {
                return List.of();
            }
            state = next;
            cancelTimer.run();
            waiting = List.copyOf(listeners);
            listeners.clear();
        }
        onEnd.accept(this);
        return waiting;
    }

    /**
     * Ends the lease. The result completes when the cluster knows or the time is up, and never
     * fails.
     */
    CompletableFuture<Void> release() {
        // A holder whose time has run out unnoticed is told so.
        isHeld();
        end(State.CLOSED);
        CompletableFuture<Void> done = new CompletableFuture<>();
        synchronized (this) {
            if (released != null) {
                return released;
            }
            released = done;
        }
        sendRelease(done);
        return done;
    }

    private void sendRelease(CompletableFuture<Void> done) {
        service.release(lease)
                .whenComplete(
                        (ended, failure) -> {
                            if (failure != null
                                    && LeasingClient.isPassing(failure)
                                    && nanosLeft() > 0) {
                                threads.after(RELEASE_RETRY, () -> sendRelease(done));
                            }
                            // Later attempts go on in the background: the client or its node may be
                            // stopping.
                            done.complete(null);
                        });
    }

    @Override
    public void close() {
        boolean held = isHeld();
        CompletableFuture<Void> done = release();
        if (held) {
            LeasingClient.awaitQuietly(service, done);
        }
    }

    @Override
    public String toString() {
        return "lock '" + name() + "' with fence " + fence;
    }
}
