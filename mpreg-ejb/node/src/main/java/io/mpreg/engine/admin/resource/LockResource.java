package io.mpreg.engine.admin.resource;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.lock.LockInfo;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.gate.Action;
import io.mpreg.wire.lock.LeaseService;
import io.mpreg.wire.lock.LockForms;
import io.mpreg.wire.lock.LockForms.Acquisition;
import io.mpreg.wire.lock.LockForms.Grant;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Locks and their leases. An answer that gives no right to go on is an error, because a script may
 * look at nothing but the status.
 */
final class LockResource {
    /** The limit of requests that wait for a lock. It leaves room for the holder's own requests. */
    private static final int MAX_WAITING = 32;

    /** The longest wait, which is below the usual timeouts of clients and proxies. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(20);

    private static final long RETRY_AFTER_MS = 1_000;
    private static final Paging LOCKS = Paging.by("lock", "lock").searching("holder", "node");

    private final Semaphore waiting = new Semaphore(MAX_WAITING);
    private final Runnable onRefusal;

    LockResource(Runnable onRefusal) {
        this.onRefusal = onRefusal;
    }

    static Row list(Inquiry in) {
        return LOCKS.page(in, held(in).map(lock -> row(in, lock)), List.of());
    }

    static Row get(Inquiry in) {
        String name = in.text("lock");
        return held(in).filter(lock -> lock.lock().equals(name))
                .map(lock -> row(in, lock))
                .findAny()
                .orElseThrow(() -> notHeld(name));
    }

    private static Stream<LockInfo> held(Inquiry in) {
        return in.perform(LockForms.LIST, none -> in.client().locks().list()).stream();
    }

    private static Row row(Inquiry in, LockInfo lock) {
        return Row.of(LockForms.INFO.json(lock))
                .with("may", in.may(lock.lock(), Action.LOCK, Action.ADMINISTER));
    }

    Row acquire(Inquiry in) {
        Grant grant = in.perform(LockForms.ACQUIRE, request -> acquire(in, request.spec()));
        if (!grant.acquired()) {
            String holder = grant.holder().orElse("");
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "lock '"
                            + in.text("lock")
                            + "' is held by '"
                            + holder
                            + "'; waitMs waits for it",
                    Map.of("lock", in.text("lock"), "holder", holder));
        }
        return Row.of(LockForms.ACQUIRE.reply().json(grant));
    }

    private Grant acquire(Inquiry in, LockSpec spec) {
        if (spec.waitFor().compareTo(MAX_WAIT) > 0) {
            throw MpregRequestException.field(
                    "waitMs",
                    "it must be at most " + MAX_WAIT.toMillis() + "; ask again to wait longer");
        }
        int places = spec.waitFor().isZero() ? 0 : 1;
        if (!waiting.tryAcquire(places)) {
            onRefusal.run();
            throw MpregLimitException.refusal(
                    MAX_WAITING + " REST requests wait for locks; try again",
                    MAX_WAITING,
                    RETRY_AFTER_MS);
        }
        try {
            return await(in, leases -> leases.acquire(Acquisition.detached(spec)));
        } finally {
            waiting.release(places);
        }
    }

    static Row renew(Inquiry in) {
        if (!in.perform(LockForms.RENEW, lease -> await(in, leases -> leases.renew(lease)))) {
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "the lease has ended, or was revoked; stop the work under its lock");
        }
        return new Row().with("held", true);
    }

    static Row release(Inquiry in) {
        return in.reply(LockForms.RELEASE, lease -> await(in, leases -> leases.release(lease)));
    }

    static Row revoke(Inquiry in) {
        if (!in.perform(LockForms.REVOKE, in.client().locks()::revoke)) {
            throw notHeld(in.text("lock"));
        }
        return new Row().with("revoked", true);
    }

    private static <T> T await(Inquiry in, Function<LeaseService, CompletableFuture<T>> request) {
        LeaseService leases = in.client().leases(in.caller().application());
        return leases.await(request.apply(leases));
    }

    private static MpregException notHeld(String lock) {
        return MpregException.of(
                ErrorCode.NOT_FOUND,
                "lock '" + lock + "' has no holder",
                Map.of("kind", "lock", "name", lock));
    }
}
