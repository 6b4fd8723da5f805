package io.mpreg.engine.lock;

import io.mpreg.api.lock.LockInfo;
import io.mpreg.engine.lock.LockQuestions.Verdict;
import io.mpreg.engine.lock.WaitingLine.Waiter;
import io.mpreg.engine.registry.spi.LeaderQuestions;
import io.mpreg.engine.registry.spi.Ledger;
import io.mpreg.engine.registry.spi.Ledger.Batch;
import io.mpreg.engine.registry.spi.Tenure;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The locks during one tenure. The registry says who holds a lock; the times of the leases and the
 * waiters are only in memory.
 *
 * <p><b>Threads.</b> Thread-safe. Its state belongs to the ledger's loop.
 */
final class LockKeeper implements AutoCloseable {

    /** The part of a lease's time that is added for clocks that run at different speeds. */
    private static final int DRIFT = 500;

    /** The state in memory of a lock that is held. */
    private static final class Held {
        final WaitingLine line = new WaitingLine();
        @Nullable LeaseId timed;
        long deadline;
        Timers.@Nullable Timer timer;
    }

    private final LockContext context;
    private final Ledger ledger;
    private final Map<String, Held> locks = new HashMap<>();
    final Allowance held;
    final Allowance waiting;

    LockKeeper(LockContext context, Tenure tenure) {
        this.context = context;
        this.ledger = new Ledger(tenure, context.platform(), context.questions(), this::load);
        int limit = context.settings().maxLocks();
        this.held =
                new Allowance(
                        context.memory(), limit, "locks that are held", "mpreg.lock.max-locks");
        this.waiting =
                new Allowance(
                        context.memory(),
                        limit,
                        "requests that wait for a lock",
                        "mpreg.lock.max-locks");
        ledger.maintain(batch -> {});
    }

    private void load(Batch batch) {
        batch.keys(StoredLease.KIND).forEach(lock -> stored(batch, lock));
        // These are the grants of a commit that has failed.
        locks.keySet().stream()
                .filter(lock -> batch.get(StoredLease.KIND, lock).isEmpty())
                .forEach(this::reviewSoon);
    }

    /**
     * Returns the stored lease of a lock, and starts its time if this leader has not seen it yet.
     */
    private Optional<StoredLease> stored(Batch batch, String lock) {
        Optional<StoredLease> lease = batch.get(StoredLease.KIND, lock).map(StoredLease::of);
        // An earlier leader may have renewed it until a moment ago.
        lease.map(StoredLease::claim)
                .filter(claim -> !claim.id().equals(track(lock).timed))
                .ifPresent(claim -> prolong(track(lock), claim));
        return lease;
    }

    private boolean hasExpired(String lock) {
        return now() - track(lock).deadline >= 0;
    }

    private boolean hasEnded(Claim claim) {
        return hasExpired(claim.id().lock())
                || (!claim.detached() && context.hasRestarted(claim.via()));
    }

    private Held track(String lock) {
        return locks.computeIfAbsent(
                lock,
                name -> {
                    held.add(1);
                    return new Held();
                });
    }

    private void reviewSoon(String lock) {
        ledger.maintain(batch -> holder(batch, lock));
    }

    /**
     * Returns the lease of a lock. One that has ended is first replaced by that of the next waiter.
     */
    private Optional<StoredLease> holder(Batch batch, String lock) {
        Optional<StoredLease> lease = stored(batch, lock);
        if (lease.isEmpty()) {
            return locks.containsKey(lock) ? passOn(batch, lock) : lease;
        }
        if (hasExpired(lock)) {
            context.expired().increment();
        }
        return hasEnded(lease.get().claim()) ? passOn(batch, lock) : lease;
    }

    private void prolong(Held state, Claim claim) {
        long ttl = TimeUnit.MILLISECONDS.toNanos(claim.ttlMs());
        state.timed = claim.id();
        state.deadline = now() + ttl + ttl / DRIFT;
        Timers.cancel(state.timer);
        watch(state, claim.id());
    }

    private void watch(Held state, LeaseId lease) {
        state.timer =
                context.platform()
                        .timers()
                        .schedule(
                                Duration.ofNanos(Math.max(0, state.deadline - now())),
                                () ->
                                        ledger.maintain(
                                                batch -> {
                                                    // A timer may fire a little early.
                                                    if (holder(batch, lease.lock()).isPresent()
                                                            && lease.equals(state.timed)) {
                                                        Timers.cancel(state.timer);
                                                        watch(state, lease);
                                                    }
                                                }));
    }

    /** Ends the lease of a lock, and grants it to the first waiter whose node is there. */
    private Optional<StoredLease> passOn(Batch batch, String lock) {
        Held state = track(lock);
        while (state.line.size() > 0) {
            Waiter waiter = state.line.first();
            if (context.isMember(waiter.claim.via())) {
                StoredLease lease = grant(batch, waiter.claim);
                dismiss(batch, state, waiter, Verdict.granted(lease.fence()));
                return Optional.of(lease);
            }
            dismiss(batch, state, waiter, Verdict.WAITING);
        }
        batch.remove(StoredLease.KIND, lock);
        Timers.cancel(state.timer);
        state.timed = null;
        locks.remove(lock);
        held.add(-1);
        return Optional.empty();
    }

    private StoredLease grant(Batch batch, Claim claim) {
        StoredLease lease = new StoredLease(claim, Fences.next(batch), false);
        batch.put(StoredLease.KIND, claim.id().lock(), lease.toBytes());
        prolong(track(claim.id().lock()), claim);
        return lease;
    }

    private void dismiss(Batch batch, Held state, Waiter waiter, Verdict verdict) {
        state.line.remove(waiter);
        waiting.add(-1);
        answer(batch, waiter, verdict);
    }

    private static void answer(Batch batch, Waiter waiter, Verdict verdict) {
        if (waiter.question != null) {
            batch.answer(waiter.question, verdict);
            waiter.question = null;
        }
    }

    CompletableFuture<Verdict> acquire(LockQuestions.Ask ask) {
        long since = now() - ask.waitedNanos();
        return ledger.decideLater(
                (batch, reply) -> {
                    Claim claim = ask.claim();
                    StoredLease lease = holder(batch, claim.id().lock()).orElse(null);
                    if (lease == null) {
                        held.check();
                        batch.answer(reply, Verdict.granted(grant(batch, claim).fence()));
                    } else if (lease.claim().id().equals(claim.id())) {
                        // The grant came between two questions, or its answer was lost.
                        prolong(track(claim.id().lock()), claim);
                        batch.answer(reply, Verdict.granted(lease.fence()));
                    } else if (ask.waitMs() == 0) {
                        stopWaiting(batch, claim.id(), lease);
                        batch.answer(reply, Verdict.refused(lease.claim().holder()));
                    } else {
                        enqueue(batch, ask, since, reply);
                    }
                });
    }

    private void enqueue(
            Batch batch, LockQuestions.Ask ask, long since, CompletableFuture<Verdict> reply) {
        Held state = track(ask.claim().id().lock());
        Waiter waiter =
                state.line
                        .find(ask.claim().id())
                        .orElseGet(
                                () -> {
                                    waiting.check();
                                    waiting.add(1);
                                    return state.line.add(ask.claim(), since);
                                });
        answer(batch, waiter, Verdict.WAITING);
        waiter.question = reply;
        later(
                state,
                waiter,
                Math.min(ask.waitMs(), LockQuestions.POLL.toMillis()),
                next -> {
                    answer(next, waiter, Verdict.WAITING);
                    later(
                            state,
                            waiter,
                            LockQuestions.POLL.toMillis(),
                            last -> dismiss(last, state, waiter, Verdict.WAITING));
                });
    }

    /**
     * Makes a decision about a waiter after a delay, unless it has asked again or left the line.
     */
    private void later(Held state, Waiter waiter, long delayMs, Consumer<Batch> decision) {
        long turn = ++waiter.turn;
        Timers.cancel(waiter.timer);
        waiter.timer =
                context.platform()
                        .timers()
                        .schedule(
                                Duration.ofMillis(delayMs),
                                () ->
                                        ledger.maintain(
                                                batch -> {
                                                    if (waiter.turn == turn
                                                            && state.line
                                                                    .find(waiter.claim.id())
                                                                    .equals(Optional.of(waiter))) {
                                                        decision.accept(batch);
                                                    }
                                                }));
    }

    private void stopWaiting(Batch batch, LeaseId id, StoredLease inTheWay) {
        Held state = track(id.lock());
        state.line
                .find(id)
                .ifPresent(
                        waiter ->
                                dismiss(
                                        batch,
                                        state,
                                        waiter,
                                        Verdict.refused(inTheWay.claim().holder())));
    }

    CompletableFuture<Boolean> renew(LeaseId id) {
        return ledger.decide(
                batch -> {
                    Optional<StoredLease> own =
                            holder(batch, id.lock())
                                    .filter(
                                            lease ->
                                                    lease.claim().id().equals(id)
                                                            && !lease.revoked());
                    own.ifPresent(lease -> prolong(track(id.lock()), lease.claim()));
                    return own.isPresent();
                });
    }

    CompletableFuture<Boolean> release(LeaseId id) {
        return ledger.decide(
                batch -> {
                    StoredLease lease = holder(batch, id.lock()).orElse(null);
                    if (lease == null) {
                        return false;
                    }
                    if (!lease.claim().id().equals(id)) {
                        stopWaiting(batch, id, lease);
                        return false;
                    }
                    passOn(batch, id.lock());
                    return true;
                });
    }

    CompletableFuture<Boolean> revoke(String lock) {
        return ledger.decide(
                batch -> {
                    Optional<StoredLease> present = holder(batch, lock);
                    present.ifPresent(
                            lease ->
                                    batch.put(
                                            StoredLease.KIND,
                                            lock,
                                            new StoredLease(lease.claim(), lease.fence(), true)
                                                    .toBytes()));
                    return present.isPresent();
                });
    }

    /* It writes nothing, so that its commit stays small however many leases have ended. */
    CompletableFuture<List<LockInfo>> list() {
        return ledger.decide(
                batch ->
                        batch.keys(StoredLease.KIND).stream()
                                .flatMap(lock -> stored(batch, lock).stream())
                                .filter(lease -> !hasEnded(lease.claim()))
                                .map(this::info)
                                .toList());
    }

    private LockInfo info(StoredLease lease) {
        Claim claim = lease.claim();
        String lock = claim.id().lock();
        return new LockInfo(
                lock, claim.holder(), claim.via().node(), lease.fence(), track(lock).line.size());
    }

    private long now() {
        return context.platform().clock().nanos();
    }

    /** Sends the waiters to the next leader. */
    CompletableFuture<Long> raiseFence(long least) {
        return ledger.decide(batch -> Fences.raise(batch, least));
    }

    @Override
    public void close() {
        ledger.close();
        ledger.execute(
                () -> {
                    for (Held state : locks.values()) {
                        Timers.cancel(state.timer);
                        for (Waiter waiter : state.line.all()) {
                            state.line.remove(waiter);
                            Optional.ofNullable(waiter.question)
                                    .ifPresent(
                                            open ->
                                                    open.completeExceptionally(
                                                            LeaderQuestions.notDeciding()));
                        }
                    }
                    locks.clear();
                    held.set(0);
                    waiting.set(0);
                });
    }
}
