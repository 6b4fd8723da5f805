package io.mpreg.wire.lock;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.concurrent.Futures;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * One acquisition by a Java client. It waits on through the loss of its connection, and hands out
 * no lease whose time it does not know.
 *
 * <p><b>Threads.</b> The attempts follow one another, on any thread.
 */
final class LockAttempts {

    private static final Duration RETRY = Duration.ofMillis(100);

    private final LeasingClient client;
    private final LeaseService service;
    private final LeaseThreads threads;
    private final LockSpec spec;
    private final long began;
    private final CompletableFuture<Optional<RenewedLock>> result = new CompletableFuture<>();
    private volatile CompletableFuture<?> asking = result;

    LockAttempts(LeasingClient client, LockSpec spec) {
        this.client = client;
        this.service = client.service();
        this.threads = client.threads();
        this.spec = spec;
        this.began = threads.nanos();
    }

    /** Returns the result, whose cancellation gives up. */
    CompletableFuture<Optional<RenewedLock>> run() {
        HeldLeases held = client.held();
        held.waiting.add(this);
        result.whenComplete(
                (lock, failure) -> {
                    held.waiting.remove(this);
                    asking.cancel(false);
                });
        if (held.isClosed()) {
            abort();
        }
        ask(spec.waitFor());
        return result;
    }

    private Duration waitLeft() {
        Duration left = spec.waitFor().minusNanos(threads.nanos() - began);
        return left.isNegative() ? Duration.ZERO : left;
    }

    private void ask(Duration wait) {
        if (result.isDone()) {
            return;
        }
        long sent = threads.nanos();
        CompletableFuture<LockForms.Grant> request =
                service.acquire(LockForms.Acquisition.detached(spec.waitFor(wait)));
        asking = request;
        if (result.isDone()) {
            request.cancel(false);
        }
        request.whenComplete(
                (grant, failure) -> {
                    if (failure != null) {
                        failed(failure);
                    } else if (!grant.acquired()) {
                        result.complete(Optional.empty());
                    } else if (isRecent(sent)) {
                        handOut(grant, sent);
                    } else {
                        confirm(grant);
                    }
                });
    }

    private boolean isRecent(long sent) {
        return threads.nanos() - sent < spec.ttl().toNanos() / RenewedLock.RENEWALS;
    }

    /* The lease began at some moment of a long wait. */
    private void confirm(LockForms.Grant grant) {
        String lease = grant.lease().orElseThrow();
        long sent = threads.nanos();
        service.renew(lease)
                .whenComplete(
                        (held, failure) -> {
                            if (failure == null
                                    && held
                                    && threads.nanos() - sent < spec.ttl().toNanos() / 2) {
                                handOut(grant, sent);
                            } else {
                                service.release(lease);
                                failed(
                                        failure != null
                                                ? failure
                                                : MpregException.of(
                                                        ErrorCode.TIMED_OUT,
                                                        "the lease of lock '"
                                                                + spec.name()
                                                                + "' ran out on its way; choose a longer time to live",
                                                        Map.of("lock", spec.name())));
                            }
                        });
    }

    private void handOut(LockForms.Grant grant, long confirmedAt) {
        HeldLeases held = client.held();
        RenewedLock lock =
                new RenewedLock(service, threads, spec, grant, confirmedAt, held.locks::remove);
        held.locks.add(lock);
        lock.start();
        if (held.isClosed()) {
            abort();
        }
        if (!result.complete(Optional.of(lock))) {
            lock.release();
        }
    }

    private void failed(Throwable failure) {
        if (LeasingClient.isPassing(failure) && waitLeft().compareTo(RETRY) > 0) {

            threads.after(RETRY, () -> ask(waitLeft()));
        } else {
            result.completeExceptionally(Futures.unwrap(failure));
        }
    }

    /** Fails the acquisition of a client that closes. */
    void abort() {
        result.completeExceptionally(
                MpregException.of(ErrorCode.UNAVAILABLE, "the client or its node has stopped"));
    }
}
