package io.mpreg.engine.cache.member;

import io.mpreg.engine.cache.cluster.PeerCluster;
import io.mpreg.engine.cluster.spi.VoteParticipant;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The cache's part in the casting vote. Its one mark is the number of a broadcast digest, which
 * names the writes that this node holds in each region.
 *
 * <p>An atomic operation writes first, and then checks that its node still casts. So a digest from
 * after the casting covers all that was confirmed alone.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class CacheMarks implements VoteParticipant {

    private final ClusterPeers peers;
    private final PeerCluster coordinators;

    CacheMarks(ClusterPeers peers, PeerCluster coordinators) {
        this.peers = peers;
        this.coordinators = coordinators;
    }

    /* A returning partner must yield its regions before it gets the turn. */
    @Override
    public boolean doesWithoutSeat() {
        return peers.haveAllGreeted();
    }

    @Override
    public CompletableFuture<List<Mark>> marks() {
        coordinators.broadcastDigest();
        return CompletableFuture.completedFuture(
                List.of(new Mark(peers.self(), 0, peers.broadcasts())));
    }

    @Override
    public CompletableFuture<Boolean> hasReached(List<Mark> marks) {
        return CompletableFuture.completedFuture(
                marks.stream()
                        .allMatch(
                                mark ->
                                        peers.hasApplied(mark.item(), mark.index())
                                                && coordinators.catchUp(mark.item())));
    }
}
