package io.mpreg.engine.cluster;

import io.mpreg.engine.cluster.spi.ReleaseCheck;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.cluster.spi.Witness;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps this node apart from the peers with which it cannot share a release level, and from those
 * that the casting vote refuses.
 *
 * <pre>
 * the peer's release is below this node's level    the peer stays out
 * this node's release is below the peer's level    the peer stays out
 * two peers refuse each other                      the older one stays out, unless this node's
 *                                                  registry knows it; then the newer one does
 * </pre>
 *
 * <p>The last rule keeps a node from bridging two groups. Without it, a node that has founded a
 * registry by itself could bring its level into a cluster that is half upgraded, and expel the
 * rest.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ReleaseAdmission implements ReleaseCheck {
    /** The time after which a peer that neither calls nor answers counts as stopped. */
    private static final long STOPPED = Duration.ofSeconds(15).toNanos();

    private static final int REMEMBERED = 512;

    private final Cluster cluster;
    private final Clock clock;
    private final Map<String, Peer> peers = RecentMap.lastUsed(REMEMBERED);

    private record Peer(String node, Claim claim, long seenAt) {
        boolean isTooOldFor(Peer other) {
            return claim.release().isBelow(other.claim.level());
        }
    }

    ReleaseAdmission(Cluster cluster, Clock clock) {
        this.cluster = cluster;
        this.clock = clock;
    }

    @Override
    public ReleaseLevel level() {
        return cluster.releaseGate().level();
    }

    @Override
    public Witness witness() {
        return cluster.witness();
    }

    @Override
    public synchronized Optional<String> refusal(String node, Claim claim) {
        Peer peer = new Peer(node, claim, clock.nanos());
        peers.put(node, peer);
        forgetStopped();
        return judge(peer);
    }

    synchronized Map<String, String> refused() {
        forgetStopped();
        Map<String, String> refused = new TreeMap<>();
        peers.forEach((node, peer) -> judge(peer).ifPresent(why -> refused.put(node, why)));
        return refused;
    }

    private void forgetStopped() {
        long now = clock.nanos();
        peers.values().removeIf(peer -> now - peer.seenAt > STOPPED);
    }

    private Optional<String> judge(Peer peer) {
        Peer self =
                new Peer(
                        cluster.self().node(),
                        new Claim(cluster.release(cluster.self()), level(), true),
                        0);
        if (peer.isTooOldFor(self)) {
            return Optional.of(explain(peer, self));
        }
        if (self.isTooOldFor(peer)) {
            return Optional.of(explain(self, peer));
        }
        for (Peer other : peers.values()) {
            if (other.isTooOldFor(self) || self.isTooOldFor(other)) {
                continue;
            }
            if (peer.isTooOldFor(other) && !isKnown(peer)) {
                return Optional.of(explain(peer, other));
            }
            if (other.isTooOldFor(peer) && isKnown(other)) {
                return Optional.of(explain(other, peer));
            }
        }
        return witness().refusal(peer.node);
    }

    private boolean isKnown(Peer peer) {
        return cluster.standing().releases().containsKey(peer.node);
    }

    /* Both sides log the text, so it names both. */
    private static String explain(Peer older, Peer newer) {
        return "node '"
                + older.node
                + "' runs release "
                + older.claim.release()
                + (older.claim.exact() ? "" : " or older")
                + ", which is below the release level "
                + newer.claim.level()
                + " of node '"
                + newer.node
                + "'; stop node '"
                + older.node
                + "', upgrade it to "
                + newer.claim.release()
                + ", and start it with its data folder"
                + (newer.claim.level().isBelow(newer.claim.release())
                        ? ". A rolling upgrade cannot skip a release, so do this with all such nodes at once"
                        : "");
    }
}
