package io.mpreg.faults.once;

import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LeadershipListener;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.history.AuditResult;
import io.mpreg.history.LockAudit;
import io.mpreg.history.LockAudit.Attempt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Candidates for one leadership: a Java client at each node, which knows no other node. So every
 * fault meets a holder, and only a fault deposes it.
 */
final class LeaderFlow implements OnceFlow {
    private static final String LOCK = "leadership";

    /** Shorter than the long faults. A tenth of it is the time in which a loss must be told. */
    private static final Duration TTL = Duration.ofSeconds(4);

    private final LockAudit audit = new LockAudit(System::nanoTime, LockFlow.LINGER);
    private final List<RemoteMpregClient> clients = new ArrayList<>();
    private final AtomicInteger leaders = new AtomicInteger();

    @Override
    public String name() {
        return "leader";
    }

    @Override
    public List<PacedCaller.Step> callersAt(RigNode node) {
        RemoteMpregClient client = MpregClients.connect(RemoteOptions.to(node.spec().webSocket()));
        clients.add(client);
        var unused =
                client.locks()
                        .lead(
                                LockSpec.of(LOCK).ttl(TTL),
                                new Candidate("the candidate at " + node));
        return List.of(caller -> leaders.get() > 0);
    }

    @Override
    public Map<String, AuditResult> check() {
        // The campaigns that go on are not operations of unknown outcome.
        AuditResult result = audit.check();
        return Map.of(LOCK, new AuditResult(result.succeeded(), 0, result.violations()));
    }

    @Override
    public void close() {
        clients.forEach(RemoteMpregClient::close);
    }

    private final class Candidate implements LeadershipListener {
        private final String name;
        private Attempt campaign;

        Candidate(String name) {
            this.name = name;
            campaign = audit.acquiring(name);
        }

        @Override
        public synchronized void elected(FencedLock lock) {
            // The end of a leadership may overtake its beginning, and has begun the next campaign.
            if (lock.isHeld()) {
                LockFlow.recordGrant(campaign, lock);
            }
            leaders.incrementAndGet();
        }

        @Override
        public synchronized void deposed() {
            campaign.ended();
            leaders.decrementAndGet();
            campaign = audit.acquiring(name);
        }
    }
}
