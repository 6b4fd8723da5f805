package io.mpreg.wire.lock;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.Registration;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LeadershipListener;
import io.mpreg.api.lock.LockClient;
import io.mpreg.api.lock.LockInfo;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.concurrent.Futures;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The locks of one caller, on leases that outlast their connection.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public record LeasingClient(LeaseService service, LeaseThreads threads, HeldLeases held)
        implements LockClient {

    @Override
    public FencedLock acquire(String lock, Duration wait) {
        try {
            return LockClient.super.acquire(lock, wait);
        } catch (MpregTimeoutException e) {
            if (held.locks.stream().noneMatch(own -> own.name().equals(lock) && own.isHeld())) {
                throw e;
            }
            throw MpregException.of(
                    ErrorCode.TIMED_OUT,
                    "lock '"
                            + lock
                            + "' has not become free in time, and this client holds it itself. Locks are not reentrant: close it before you take it again, or wait longer for the thread that has it",
                    e.details());
        }
    }

    @Override
    public Optional<FencedLock> tryAcquire(LockSpec spec) {
        CompletableFuture<Optional<RenewedLock>> result = begin(spec);
        try {
            return service.await(result).map(FencedLock.class::cast);
        } catch (MpregException e) {
            giveUp(result);
            throw e;
        }
    }

    @Override
    public CompletionStage<Optional<FencedLock>> acquireAsync(LockSpec spec) {
        CompletableFuture<Optional<RenewedLock>> begun = begin(spec);
        CompletableFuture<Optional<FencedLock>> result =
                begun.whenCompleteAsync((lock, failure) -> {}, threads::execute)
                        .thenApply(lock -> lock.map(FencedLock.class::cast));
        // The caller may cancel the stage, or give it a timeout.
        result.whenComplete(
                (lock, failure) -> {
                    if (failure != null) {
                        giveUp(begun);
                    }
                });
        return result;
    }

    /** Ends an acquisition, and releases its lock if it has one already. */
    static void giveUp(CompletableFuture<Optional<RenewedLock>> acquisition) {
        acquisition.cancel(false);
        acquisition.thenAccept(lock -> lock.ifPresent(RenewedLock::release));
    }

    /** Begins an acquisition, whose result completes on any thread. */
    CompletableFuture<Optional<RenewedLock>> begin(LockSpec spec) {
        return new LockAttempts(this, spec).run();
    }

    @Override
    public Registration lead(LockSpec spec, LeadershipListener listener) {
        Objects.requireNonNull(listener, "listener");
        if (!spec.waitFor().isZero()) {
            throw MpregRequestException.field(
                    "waitMs", "a leadership is waited for until its registration is closed");
        }
        service.checkRight(spec.name());
        Campaign campaign = new Campaign(this, spec, listener);
        held.campaigns.add(campaign);
        campaign.compete();
        return campaign;
    }

    @Override
    public List<LockInfo> list() {
        return service.await(service.list());
    }

    @Override
    public boolean revoke(String lock) {
        return service.await(service.revoke(lock));
    }

    /**
     * Ends all locks and leaderships of a client that closes: it tells their holders, and then
     * releases them. It waits for 3 s at most, after which they end by their time.
     */
    public void close() {
        List<RenewedLock> all = List.copyOf(held.locks);
        CompletableFuture<Void> released =
                held.close().thenCompose(told -> Futures.forAll(all, RenewedLock::release));
        if (!released.isDone()) {
            awaitQuietly(service, threads.within(HeldLeases.PATIENCE, released));
        }
        held.abandon();
    }

    /** Returns whether a request has failed for want of a node or a leader. */
    static boolean isPassing(Throwable failure) {
        return Futures.unwrap(failure) instanceof MpregException known
                && (known.code() == ErrorCode.UNAVAILABLE || known.code() == ErrorCode.TIMED_OUT);
    }

    /**
     * Waits for an end that needs no waiting to happen. An interrupt ends the wait, and is kept.
     */
    static void awaitQuietly(LeaseService service, CompletableFuture<?> end) {
        try {
            service.await(end);
        } catch (MpregException interruptedOrStopping) {
            // The end goes on without this thread.
        }
    }
}
