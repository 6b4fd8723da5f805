package io.mpreg.engine.cache.member;

import io.mpreg.api.MpregException;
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
 * AUTO                as one of two without a seat, if it is current; or after the quorum time
 * </pre>
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class MajorityRule {
    /** The time after the loss of its partner in which a node may be about to win the seat. */
    private static final long TAKEOVER_NANOS = Duration.ofSeconds(5).toNanos();

    private final Electorate electorate;
    private final Clock clock;
    private final Optional<Duration> quorumTime;
    private volatile long lostAt;

    MajorityRule(Electorate electorate, Clock clock, Optional<Duration> quorumTime) {
        this.electorate = electorate;
        this.clock = clock;
        this.quorumTime = quorumTime;
        this.lostAt = clock.nanos();
    }

    /** Begins the quorum time again. */
    void peerLost() {
        lostAt = clock.nanos();
    }

    /** Returns whether this node serves although it may be neither current nor in a majority. */
    boolean isWaived(WithoutMajority rule) {
        return switch (rule) {
            case REFUSE -> false;
            case SERVE -> true;
            case AUTO ->
                    quorumTime.filter(time -> clock.nanos() - lostAt >= time.toNanos()).isPresent();
        };
    }

    /** Returns whether an operation waits for the casting vote instead of failing at once. */
    boolean awaitsVote() {
        return electorate.isSeated() && clock.nanos() - lostAt < TAKEOVER_NANOS;
    }

    /** Returns whether this node goes on without a majority. */
    boolean servesAlone(WithoutMajority rule) {
        return isWaived(rule) || (rule == WithoutMajority.AUTO && electorate.isPair());
    }

    /**
     * Returns the rank of a write among some nodes, which is 0 if they are a majority.
     *
     * @throws MpregException {@code UNAVAILABLE} if they may not write
     */
    long admit(WithoutMajority rule, Collection<String> ids) {
        if (electorate.isMajority(ids)) {
            return 0;
        }
        if (servesAlone(rule)) {
            return electorate.rank();
        }
        throw electorate.refusal(ids);
    }
}
