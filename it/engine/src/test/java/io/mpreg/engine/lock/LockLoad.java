package io.mpreg.engine.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregException;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.node.AuditedLoad;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.history.CounterAudit;
import io.mpreg.history.LockAudit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import java.util.random.RandomGenerator;

/** Callers that contend for a lock and raise a counter. Both histories must be linearizable. */
public final class LockLoad implements AuditedLoad {

    private static final Duration TTL = Duration.ofSeconds(3);
    private static final Duration MAX_WAIT = Duration.ofSeconds(4);

    private final SimulatedNodes lab;
    private final RandomGenerator random;
    private final LockAudit lock;
    private final CounterAudit counter = new CounterAudit();
    private final List<Holder> holders = new ArrayList<>();

    /** The starts of the latest requests that have succeeded. */
    private long grantedAt;

    private long addedAt;

    private record Holder(FencedLock lock, LockAudit.Attempt attempt) {}

    public LockLoad(SimulatedNodes lab, RandomGenerator random) {
        this.lab = lab;
        this.random = random;
        this.lock = new LockAudit(lab.network().time()::nanos, TTL.plus(MAX_WAIT));
    }

    @Override
    public void step(List<String> awake) {
        request(awake);
        for (Holder holder : List.copyOf(holders)) {
            if (!holder.lock.isHeld()
                    || random.nextInt(holder.lock.fence() % 5 == 0 ? 80 : 2) == 0) {
                release(holder);
            }
        }
    }

    @Override
    public boolean hasServedSince(long nanos) {
        // A holder that keeps the lock for long must not look like an outage.
        releaseAll();
        return Math.min(grantedAt, addedAt) > nanos;
    }

    @Override
    public void disturbed() {
        lock.disturbed();
    }

    @Override
    public void recovered() {
        lock.recovered();
    }

    @Override
    public void check(ObjLongConsumer<String> totals) {
        releaseAll();
        Map.of("grants", lock.check(), "additions", counter.check())
                .forEach(
                        (what, result) -> {
                            assertThat(result.violations()).as(what).isEmpty();
                            totals.accept(what, result.succeeded());
                            totals.accept("uncertain " + what, result.uncertain());
                        });
    }

    void releaseLost() {
        holders.stream().filter(holder -> !holder.lock.isHeld()).toList().forEach(this::release);
    }

    private void releaseAll() {
        List.copyOf(holders).forEach(this::release);
    }

    void request(List<String> awake) {
        if (awake.isEmpty()) {
            return;
        }
        String id = awake.get(random.nextInt(awake.size()));
        long began = lab.network().time().nanos();
        var addition = counter.adding(1);
        lab.application(id)
                .counters()
                .addAsync("n", 1)
                .whenComplete(
                        (value, failure) -> {
                            if (failure == null) {
                                addition.returned(value);
                                addedAt = Math.max(addedAt, began);
                            } else if (Futures.unwrap(failure) instanceof MpregException e
                                    && Boolean.FALSE.equals(e.details().get("uncertain"))) {
                                addition.refused();
                            }
                        });
        if (random.nextInt(3) == 0) {
            acquire(id);
        }
    }

    private void acquire(String id) {
        LockAudit.Attempt attempt = lock.acquiring(id);
        long began = lab.network().time().nanos();
        Duration wait =
                random.nextBoolean()
                        ? Duration.ZERO
                        : Duration.ofMillis(random.nextLong(MAX_WAIT.toMillis()));
        lab.application(id)
                .locks()
                .acquireAsync(LockSpec.of("l").ttl(TTL).waitFor(wait))
                .whenComplete(
                        (result, failure) -> {
                            boolean outlastedALease =
                                    lab.network().time().nanos() - began >= TTL.toNanos();
                            if (failure != null || (result.isEmpty() && outlastedALease)) {
                                attempt.ended();
                            } else if (result.isEmpty()) {
                                attempt.refused();
                            } else {
                                FencedLock granted = result.get();
                                // A node that has slept since the grant hands out a lock that
                                // is lost already.
                                if (!granted.isHeld()) {
                                    attempt.ended();
                                }
                                attempt.granted(granted.fence());
                                grantedAt = Math.max(grantedAt, began);
                                granted.onLost(attempt::ended);
                                Holder holder = new Holder(granted, attempt);
                                holders.add(holder);
                                watch(holder);
                            }
                        });
    }

    /* A node that has ended tells its holders nothing, so they have to ask, also while a fault blocks. */
    private void watch(Holder holder) {
        if (!holder.lock.isHeld()) {
            holder.attempt.ended();
        } else {
            lab.network().time().schedule(Duration.ofMillis(50), () -> watch(holder));
        }
    }

    /* An interrupted thread does not wait for the release. */
    private void release(Holder holder) {
        holders.remove(holder);
        holder.attempt.ended();
        Thread.currentThread().interrupt();
        holder.lock.close();
        Thread.interrupted();
    }
}
