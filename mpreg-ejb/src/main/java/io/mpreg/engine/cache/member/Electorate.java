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
 * <p><b>Threads.</b> Thread-safe.
 */
final class Electorate {
    private final Clock clock;
    private final long quorumNanos;

    /** The ids of the present voters. */
    private final Set<String> present = new HashSet<>();

    /** The time at which each absent node was lost, by its name. */
    private final Map<String, Long> lost = new HashMap<>();

    Electorate(Clock clock, Duration quorumTime) {
        this.clock = clock;
        this.quorumNanos = quorumTime.toNanos();
    }

    synchronized void joined(String id) {
        present.add(id);
    }

    /** Removes a node that leaves in an orderly way. */
    synchronized void resigned(String id) {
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
        NavigableSet<String> voters = new TreeSet<>(lost.keySet());
        present.forEach(id -> voters.add(CachePeers.node(id)));
        Set<String> votes = new TreeSet<>();
        ids.stream().map(CachePeers::node).filter(voters::contains).forEach(votes::add);
        int margin = 2 * votes.size() - voters.size();
        if (margin < 0 || (margin == 0 && !voters.isEmpty() && !votes.contains(voters.first()))) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "the nodes "
                            + votes
                            + " are no majority of "
                            + voters
                            + "; use another node, or wait for the others or for mpreg.cache.quorum-time");
        }
    }

    private void expire() {
        long now = clock.nanos();
        lost.values().removeIf(since -> now - since >= quorumNanos);
    }
}
