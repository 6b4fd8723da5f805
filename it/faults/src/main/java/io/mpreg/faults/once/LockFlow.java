package io.mpreg.faults.once;

import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LockClient;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.bench.server.NodeProbe;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.history.AuditResult;
import io.mpreg.history.LockAudit;
import io.mpreg.history.LockAudit.Attempt;
import io.mpreg.wire.Fields;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;

/**
 * Contended locks, taken with and without waiting. Each node has a Java client, which can move to
 * the next node, and a caller of the bare protocol, which sometimes vanishes without a release.
 * Some holders stay longer than the time of their leases.
 */
final class LockFlow implements OnceFlow {
    private static final Duration TTL = Duration.ofSeconds(2);

    /** Longer than a wait for a leader, one for the lock, and the lease's time together. */
    static final Duration LINGER = Duration.ofSeconds(20);

    private static final Duration WAIT = Duration.ofSeconds(1);
    private static final long RENEWAL_MS = 500;
    private static final int BRIEF_HOLD_MS = 30;
    private static final int LONG_HOLD_MS = 2_500;
    private static final double LONG_SHARE = 0.02;
    private static final double VANISHING_SHARE = 0.06;

    private final Rig rig;
    private final AuditedNames<LockAudit> locks =
            new AuditedNames<>("lock", () -> new LockAudit(System::nanoTime, LINGER));
    private final List<RemoteMpregClient> clients = new ArrayList<>();
    private final AtomicInteger vanished = new AtomicInteger();

    LockFlow(Rig rig) {
        this.rig = rig;
    }

    @Override
    public String name() {
        return "lock";
    }

    @Override
    public List<PacedCaller.Step> callersAt(RigNode node) {
        RemoteMpregClient client =
                MpregClients.connect(
                        RemoteOptions.to(
                                node.spec().webSocket(), rig.next(node).spec().webSocket()));
        clients.add(client);
        AtomicInteger changes = new AtomicInteger();
        client.onState(state -> changes.incrementAndGet());
        return List.of(
                caller -> holdInJava(caller, client.locks(), changes::get), this::holdByProtocol);
    }

    private boolean holdInJava(PacedCaller caller, LockClient client, IntSupplier connectionChanges)
            throws InterruptedException {
        var named = locks.pick(caller.random());
        LockSpec spec = LockSpec.of(named.name()).ttl(TTL).waitFor(drawWait(caller.random()));
        Attempt attempt = named.audit().acquiring(caller + " in Java");
        Optional<FencedLock> lock = Optional.empty();
        int changesBefore = connectionChanges.getAsInt();
        long began = System.nanoTime();
        try {
            lock = client.tryAcquire(spec);
            if (lock.isEmpty()) {
                // A waiter asks again over a new connection, and its first request may have a
                // lease.
                if (spec.waitFor().isZero() || connectionChanges.getAsInt() == changesBefore) {
                    recordRefusal(attempt, began);
                }
                return false;
            }
            recordGrant(attempt, lock.get());
            locks.succeeded(named, began);
            lock.get().onLost(attempt::ended);
            TimeUnit.MILLISECONDS.sleep(drawHold(caller.random()));
            return true;
        } finally {
            attempt.ended();
            lock.ifPresent(FencedLock::close);
        }
    }

    /* A request that has outlasted a lease may have had one, whose grant a fault kept from its node. */
    private static void recordRefusal(Attempt attempt, long began) {
        if (System.nanoTime() - began < TTL.toNanos()) {
            attempt.refused();
        }
    }

    /** Records the grant to a Java client. Nobody believes a lock that was lost on its way. */
    static void recordGrant(Attempt attempt, FencedLock lock) {
        long before = System.nanoTime();
        attempt.granted(lock.fence());
        if (!lock.isHeld()) {
            attempt.believesUntil(before);
        }
    }

    private boolean holdByProtocol(PacedCaller caller) throws InterruptedException {
        NodeProbe probe = caller.probe();
        Random random = caller.random();
        var named = locks.pick(random);
        boolean detached = random.nextBoolean();
        // A lease of a connection may end at any moment; only a renewal proves that it has lasted.
        long promised = detached ? TTL.toNanos() : 0;
        Attempt attempt = named.audit().acquiring(caller + (detached ? ", detached" : ""));
        long began = System.nanoTime();
        attempt.believesUntil(began + promised);
        Map<String, String> lease;
        try {
            Fields grant =
                    probe.ask(
                            "lock.acquire",
                            Map.of(
                                    "lock", named.name(),
                                    "ttlMs", TTL.toMillis(),
                                    "waitMs", drawWait(random).toMillis(),
                                    "detached", detached));
            if (!grant.flag("acquired")) {
                recordRefusal(attempt, began);
                return false;
            }
            attempt.granted(grant.whole("fence"));
            locks.succeeded(named, began);
            lease = Map.of("lease", grant.text("lease"));
            for (long left = drawHold(random); left >= 0; left -= RENEWAL_MS) {
                TimeUnit.MILLISECONDS.sleep(Math.min(left, RENEWAL_MS));
                long asked = System.nanoTime();
                if (!probe.ask("lock.renew", lease).flag("held")) {
                    return false;
                }
                attempt.believesUntil(asked + promised);
            }
            if (random.nextDouble() < VANISHING_SHARE) {
                vanished.incrementAndGet();
                probe.abort();
                return true;
            }
        } finally {
            attempt.silent();
        }
        attempt.ended();
        probe.ask("lock.release", lease);
        attempt.released();
        return true;
    }

    private static Duration drawWait(Random random) {
        return random.nextBoolean() ? WAIT : Duration.ZERO;
    }

    private static long drawHold(Random random) {
        return random.nextDouble() < LONG_SHARE ? LONG_HOLD_MS : random.nextInt(BRIEF_HOLD_MS);
    }

    @Override
    public void disturbed() {
        locks.all().forEach(lock -> lock.audit().disturbed());
    }

    @Override
    public void recovered() {
        locks.all().forEach(lock -> lock.audit().recovered());
    }

    @Override
    public List<String> stalledSince(long nanoTime) {
        return locks.stalledSince(nanoTime);
    }

    @Override
    public void renew() {
        locks.replaceYoung();
    }

    @Override
    public Map<String, AuditResult> check() {
        return locks.check(LockAudit::check);
    }

    @Override
    public Map<String, Integer> counts() {
        return Map.of(
                "refused",
                locks.all().stream().mapToInt(lock -> lock.audit().refusals()).sum(),
                "vanished",
                vanished.get());
    }

    @Override
    public void close() {
        clients.forEach(RemoteMpregClient::close);
    }
}
