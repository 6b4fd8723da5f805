package io.mpreg.engine.cache.member;

import io.mpreg.api.MpregException;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cache.RegionSpec.WithoutMajority;
import io.mpreg.engine.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;

/**
 * The decision whether an atomic operation may do without a majority.
 *
 * <pre>
 * the region's rule   a node without a majority serves
 * REFUSE              never
 * SERVE               always
 * AUTO                as one of two, if it is current; or after the quorum time, if there is one
 * </pre>
 *
 * <p>Unless a quorum time is set, only a replicated region has one, and only on a node that has
 * stayed awake since it lost its peers: that node has all entries up to the loss.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class MajorityRule {
    private static final Duration REPLICATED_QUORUM_TIME = Duration.ofMinutes(5);

    private final Electorate electorate;
    private final Clock clock;
    private final Optional<Duration> quorumTime;
    private volatile long lostAt;

    /** Whether the node has lost a peer and met none since. */
    private volatile boolean deserted;

    MajorityRule(Electorate electorate, Clock clock, Optional<Duration> quorumTime) {
        this.electorate = electorate;
        this.clock = clock;
        this.quorumTime = quorumTime;
        this.lostAt = clock.nanos();
    }

    /** Begins the quorum time again. */
    void peerLost() {
        lostAt = clock.nanos();
        deserted = true;
    }

    void peerMet() {
        deserted = false;
    }

    /** Returns whether this node serves although it may be neither current nor in a majority. */
    boolean isWaived(RegionSpec region) {
        return switch (region.withoutMajority()) {
            case REFUSE -> false;
            case SERVE -> true;
            case AUTO ->
                    quorumTime.isPresent()
                            ? hasPassed(quorumTime.get())
                            : region.mode() == RegionSpec.Mode.REPLICATED
                                    && deserted
                                    && electorate.isAcquainted()
                                    && hasPassed(REPLICATED_QUORUM_TIME);
        };
    }

    private boolean hasPassed(Duration time) {
        return clock.nanos() - lostAt >= time.toNanos();
    }

    /**
     * Returns the rank of a write among some nodes, which is 0 if they are a majority.
     *
     * @throws MpregException {@code UNAVAILABLE} if they may not write
     */
    long admit(RegionSpec region, Collection<String> ids) {
        if (electorate.isMajority(ids)) {
            return 0;
        }
        if (isWaived(region)
                || (region.withoutMajority() == WithoutMajority.AUTO && electorate.isPair())) {
            return electorate.rank();
        }
        throw electorate.refusal(ids);
    }
}
