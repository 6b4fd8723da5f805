package io.mpreg.engine.session.lock;

import static io.mpreg.engine.gate.Action.ADMINISTER;
import static io.mpreg.engine.gate.Action.COUNT;
import static io.mpreg.engine.gate.Action.LOCK;
import static io.mpreg.engine.session.core.BreakerRule.UNLESS_FORCED;
import static io.mpreg.engine.session.core.Threading.OVERTAKING;
import static io.mpreg.engine.session.core.Threading.READER;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.lock.NodeCounters;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.wire.Fields;
import io.mpreg.wire.lock.CounterForms;
import io.mpreg.wire.lock.LeaseService;
import io.mpreg.wire.lock.LockForms;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The operations of locks and counters in one session, with the leases that end with it.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class LockOperations {

    private static final int MIN_SWEEP = 64;

    /** The time to live of a lease, and the monotonic time by which it has run out. */
    private record Term(long ttl, long end) {}

    private final SessionCore session;
    private final ReplyThread replies;

    /** The open requests that have an id. */
    private final Map<String, CompletableFuture<?>> waiting = new ConcurrentHashMap<>();

    // Guarded by this.
    private final Map<String, Term> attached = new HashMap<>();
    private int sweepAt = MIN_SWEEP;

    public LockOperations(SessionCore session) {
        this.session = session;
        this.replies = new ReplyThread(session);
    }

    public static void operations(OperationRows<LockOperations> rows) {
        rows.addByHand(LockForms.ACQUIRE, LOCK, READER, LockOperations::acquire);
        rows.breaker(UNLESS_FORCED).add(LockForms.CANCEL, LOCK, READER, LockOperations::cancel);
        rows.breaker(UNLESS_FORCED)
                .addAsync(LockForms.RENEW, LOCK, OVERTAKING, LockOperations::renew);
        rows.breaker(UNLESS_FORCED)
                .addAsync(LockForms.RELEASE, LOCK, READER, LockOperations::release);
        rows.addAsync(
                LockForms.LIST, LOCK, READER, (on, none) -> on.replies.after(on.leases().list()));
        rows.addAsync(
                LockForms.REVOKE,
                ADMINISTER,
                READER,
                (on, lock) -> on.replies.after(on.leases().revoke(lock)));
        rows.addAsync(
                CounterForms.ADD,
                COUNT,
                READER,
                (on, add) -> on.counters(all -> all.adding(add.counter(), add.by())));
        rows.addAsync(
                CounterForms.GET,
                COUNT,
                READER,
                (on, name) -> on.counters(all -> all.getting(name)));
        rows.addAsync(
                CounterForms.LIST, COUNT, READER, (on, none) -> on.counters(NodeCounters::listing));
        rows.addAsync(
                CounterForms.REMOVE,
                ADMINISTER,
                READER,
                (on, name) -> on.counters(all -> all.removing(name)));
    }

    private <T> CompletionStage<T> counters(Function<NodeCounters, CompletableFuture<T>> request) {
        return replies.after(request.apply(session.client().counters()));
    }

    private LeaseService leases() {
        return session.client()
                .leases(session.name().isEmpty() ? session.caller().application() : session.name());
    }

    private void acquire(Fields fields, PendingReply answer) {
        LockForms.Acquisition request = LockForms.ACQUIRE.request().read(fields);
        if (request.requestId().filter(waiting::containsKey).isPresent()) {
            throw fields.invalid("requestId", "an open request of this connection has it");
        }
        CompletableFuture<LockForms.Grant> result = leases().acquire(request);
        request.requestId()
                .ifPresent(
                        id -> {
                            waiting.put(id, result);
                            result.whenComplete((grant, failure) -> waiting.remove(id, result));
                        });
        answer.onAbandon(() -> result.cancel(false));
        answer.okWhenDone(
                replies.after(result),
                grant -> {
                    grant.lease().ifPresent(lease -> granted(lease, request));
                    return PendingReply.fields(LockForms.ACQUIRE, grant, false);
                });
        if (session.isClosed()) {
            result.cancel(false);
        }
    }

    private boolean cancel(String requestId) {
        CompletableFuture<?> open = waiting.remove(requestId);
        return open != null
                && open.completeExceptionally(
                        MpregException.of(
                                ErrorCode.CANCELLED, "the wait for the lock is cancelled"));
    }

    private void granted(String lease, LockForms.Acquisition request) {
        synchronized (this) {
            if (!session.isClosed()) {
                if (!request.detached()) {
                    attach(lease, request.ttl().toNanos());
                }
                return;
            }
        }
        // Its client will never learn of it.
        leases().release(lease);
    }

    /* A client that lets its leases run out must not fill the map. */
    private synchronized void attach(String lease, long ttl) {
        long now = session.host().platform().clock().nanos();
        if (attached.size() >= sweepAt) {
            attached.values().removeIf(term -> now - term.end > 0);
            sweepAt = Math.max(MIN_SWEEP, 2 * attached.size());
        }
        attached.put(lease, new Term(ttl, now + ttl));
    }

    private CompletionStage<Boolean> renew(String lease) {
        return replies.after(leases().renew(lease))
                .thenApply(
                        held -> {
                            synchronized (this) {
                                Optional.ofNullable(attached.get(lease))
                                        .filter(term -> held)
                                        .ifPresent(term -> attach(lease, term.ttl));
                            }
                            return held;
                        });
    }

    private CompletionStage<Boolean> release(String lease) {
        return replies.after(leases().release(lease))
                .thenApply(
                        released -> {
                            synchronized (this) {
                                attached.remove(lease);
                            }
                            return released;
                        });
    }

    /** Ends the leases that are attached to the session. */
    public void close() {
        List<String> all;
        synchronized (this) {
            all = List.copyOf(attached.keySet());
            attached.clear();
        }
        all.forEach(lease -> leases().release(lease));
    }
}
