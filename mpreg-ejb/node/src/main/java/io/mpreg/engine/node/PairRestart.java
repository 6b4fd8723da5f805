package io.mpreg.engine.node;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.VoteStatus.Condition;
import io.mpreg.engine.registry.ClusterRegistry;
import io.mpreg.engine.registry.spi.PairNode;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.List;

/**
 * The two waits that keep a pair with a witness serving through a rolling restart. A node that has
 * returned can take over only some seconds after it serves. Until then it is not ready, and its
 * partner delays a stop.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class PairRestart {

    private static final Logger LOG = System.getLogger(PairRestart.class.getName());

    /** A stopping server gives its node 25 s, of which the queues get 15 s by default. */
    private static final Duration STOP_WAIT = Duration.ofSeconds(10);

    private final Systems systems;
    private final String self;
    private volatile boolean returned;

    PairRestart(Systems systems) {
        this.systems = systems;
        this.self = systems.info().node();
    }

    /** Returns whether the wait of the start has ended. No later fault begins it again. */
    boolean hasReturned() {
        if (!returned
                && systems.sharedRegistry().map(ClusterRegistry::isReady).orElse(true)
                && !dependsOnPartner()) {
            returned = true;
        }
        return returned;
    }

    /*
     * A node waits only for a partner that is ahead of it, so never both wait. Without the database
     * neither is ahead. A partner that has just released the vote is ahead by its turn alone. The
     * extra node of a rolling update has no vote, and waits only until both voters could take over.
     */
    private boolean dependsOnPartner() {
        List<PairNode> pair = pair();
        long turn = pair.stream().filter(this::isSelf).mapToLong(PairNode::turn).sum();
        List<PairNode> ahead =
                pair.stream()
                        .filter(
                                one ->
                                        one.possible()
                                                || (one.is(Condition.CATCHING_UP)
                                                        && one.turn() > turn))
                        .toList();
        return !ahead.isEmpty()
                && ahead.stream().noneMatch(this::isSelf)
                && ahead.stream().filter(PairNode::possible).count() < 2;
    }

    /** Blocks for a bounded time while the partner catches up, and warns if it cannot take over. */
    void awaitPartner() {
        if (isPartnerCatchingUp()) {
            Cluster cluster = systems.cluster().orElseThrow();
            cluster.await(cluster.workers().until(() -> !isPartnerCatchingUp(), STOP_WAIT));
        }
        for (PairNode partner : unablePartners()) {
            LOG.log(
                    Logger.Level.WARNING,
                    "MPREG-1503: this node stops although its partner cannot take over, so keep its data folder and start it again: {0}",
                    partner.reason());
        }
    }

    private boolean isPartnerCatchingUp() {
        return unablePartners().stream()
                .anyMatch(
                        one -> one.is(Condition.CATCHING_UP, Condition.NO_SEAT, Condition.NO_KEY));
    }

    /* A partner that is absent, or stops too, has no condition. A split has its own remedy. */
    private List<PairNode> unablePartners() {
        List<PairNode> pair = pair();
        return pair.stream().anyMatch(this::isSelf)
                ? pair.stream()
                        .filter(
                                one ->
                                        !isSelf(one)
                                                && !one.possible()
                                                && one.condition()
                                                        .filter(its -> !its.isContained())
                                                        .isPresent())
                        .toList()
                : List.of();
    }

    private List<PairNode> pair() {
        return ClusterWatch.quorum(systems).isSeated()
                ? ClusterWatch.status(systems).takeover()
                : List.of();
    }

    private boolean isSelf(PairNode one) {
        return one.node().equals(self);
    }
}
