package io.mpreg.engine.cache.member;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cache.spi.CachePeers;
import io.mpreg.engine.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * The nodes of which an atomic operation needs a majority: the peers, and those that were lost
 * recently without a goodbye. Exactly half is a majority if it includes the first name.
 *
 * <p>A node that has met nobody yet, or has outwaited the majority, serves <em>provisionally</em>:
 * its writes lose when the cluster merges.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Electorate {
    private final String self;
    private final long started;
    private final Clock clock;
    private final long quorumNanos;

    /** The ids of the present voters. */
    private final Set<String> present = new HashSet<>();

    /** The time at which each absent node was lost, by its name. */
    private final Map<String, Long> lost = new HashMap<>();

    private boolean provisional = true;

    /** Creates the electorate of one node, which started at a time of the hybrid clock. */
    Electorate(String self, long started, Clock clock, Duration quorumTime) {
        this.self = self;
        this.started = started;
        present.add(self);
        this.clock = clock;
        this.quorumNanos = quorumTime.toNanos();
    }

    synchronized void joined(String id) {
        present.add(id);
        provisional &= id.equals(self);
    }

    /** Returns the time of this node's start while it serves provisionally, and otherwise 0. */
    synchronized long provisional() {
        return provisional ? started : 0;
    }

    /** Removes a node that leaves in an orderly way. Its goodbye leaves a majority a majority. */
    synchronized void resigned(String id) {
        if (isMajority(present)) {
            lost.clear();
        }
        present.remove(id);
        lost.remove(CachePeers.node(id));
    }

    synchronized void lost(String id) {
        expire();
        if (present.remove(id)) {
            lost.put(CachePeers.node(id), clock.nanos());
        }
    }

    /**
     * Checks that nodes are a majority.
     *
     * @throws MpregException {@link ErrorCode#UNAVAILABLE} if they are not
     */
    synchronized void requireMajority(Collection<String> ids) {
        expire();
        if (!isMajority(ids)) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "the nodes "
                            + votes(ids, voters())
                            + " are no majority of "
                            + voters()
                            + "; use another node, or wait for the others or for mpreg.cache.quorum-time");
        }
    }

    private boolean isMajority(Collection<String> ids) {
        NavigableSet<String> voters = voters();
        Set<String> votes = votes(ids, voters);
        int margin = 2 * votes.size() - voters.size();
        return margin > 0 || (margin == 0 && (voters.isEmpty() || votes.contains(voters.first())));
    }

    private NavigableSet<String> voters() {
        NavigableSet<String> voters = new TreeSet<>(lost.keySet());
        present.forEach(id -> voters.add(CachePeers.node(id)));
        return voters;
    }

    private static Set<String> votes(Collection<String> ids, Set<String> voters) {
        Set<String> votes = new TreeSet<>();
        ids.stream().map(CachePeers::node).filter(voters::contains).forEach(votes::add);
        return votes;
    }

    private void expire() {
        long now = clock.nanos();
        if (lost.values().stream().anyMatch(since -> now - since >= quorumNanos)) {
            provisional |= !isMajority(present);
            lost.values().removeIf(since -> now - since >= quorumNanos);
        }
    }
}
