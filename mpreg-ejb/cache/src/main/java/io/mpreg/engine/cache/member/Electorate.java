package io.mpreg.engine.cache.member;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cache.spi.CachePeers;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.cluster.spi.Standing;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The nodes of which the cache needs a majority: the voters of the registry, and its seat.
 *
 * <p>A node without that majority writes <em>provisionally</em>, with a rank. The lowest rank wins
 * a merge: that of the majority is 0, then come the nodes that have lost their peers, and last
 * those that have met nobody since their start or a sleep. Among equals the older node wins.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Electorate {
    /** A rank above every time of the hybrid clock. */
    private static final long STRANGER = 1L << 62;

    private final Cluster cluster;
    private final long started;
    private volatile boolean acquainted;

    Electorate(Cluster cluster) {
        this.cluster = cluster;
        this.started = cluster.clock().next();
    }

    /** Records whether a peer has greeted this node since its start or its latest sleep. */
    void acquainted(boolean now) {
        acquainted = now;
    }

    /** Returns the rank of this node's provisional writes. */
    long rank() {
        return acquainted ? started : STRANGER + started;
    }

    boolean isMajority(Collection<String> ids) {
        return cluster.standing()
                .quorum()
                .isMajority(ids.stream().map(CachePeers::node).collect(Collectors.toSet()));
    }

    boolean isSeated() {
        return cluster.standing().quorum().isSeated();
    }

    /**
     * Returns whether the cluster has no seat and at most two nodes, apart from those stopped in
     * order.
     */
    boolean isPair() {
        Standing standing = cluster.standing();
        int voters = standing.voters().size();
        return !isSeated()
                && cluster.members().size() + standing.missing().size() <= 2
                && (voters == 0 ? cluster.discovery().expected() : voters) <= 2;
    }

    /** Returns the failure of an operation whose nodes are no majority. */
    MpregException refusal(Collection<String> ids) {
        Quorum quorum = cluster.standing().quorum();
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "the nodes "
                        + votes(ids, quorum.voters())
                        + " are no majority of "
                        + quorum.names()
                        + "; use another node, wait for the others, or use a region whose withoutMajority is SERVE");
    }

    private static Set<String> votes(Collection<String> ids, Set<String> voters) {
        Set<String> votes = new TreeSet<>();
        ids.stream().map(CachePeers::node).filter(voters::contains).forEach(votes::add);
        return votes;
    }
}
