package io.mpreg.engine.cache.member;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cache.cluster.PeerCluster;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.Regions;
import io.mpreg.engine.time.Platform;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The wait of reads on a node that has just started, until it is current, all members have greeted,
 * and it has fetched their entries.
 *
 * <pre>
 * region        a read waits for                   after that time
 * never evicts  twice the timeout                  it fails, unless the node is alone and may serve
 * any other     the timeout, if the caller is      it misses, and no later read waits
 *                 remote or the join has begun
 * </pre>
 *
 * <p>A server may open its ports only when its applications have started, so their reads cannot
 * wait for a join. No read waits on a node that has found no other for a minute.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class FirstFetch {
    private static final Duration POLL = Duration.ofMillis(10);
    private static final Duration REVIEW = Duration.ofMillis(250);

    private final ClusterPeers peers;
    private final PeerCluster coordinators;
    private final Regions regions;
    private final MajorityRule majority;
    private final Platform platform;
    private final Duration timeout;
    private final long startedAt;
    private volatile boolean starting = true;
    private volatile boolean outwaited;

    FirstFetch(
            ClusterPeers peers,
            PeerCluster coordinators,
            Regions regions,
            MajorityRule majority,
            Platform platform) {
        this.peers = peers;
        this.coordinators = coordinators;
        this.regions = regions;
        this.majority = majority;
        this.platform = platform;
        timeout = regions.settings().coordination().checkTimeout();
        startedAt = platform.clock().nanos();
        coordinators.starting(true);
        platform.timers().schedule(REVIEW, this::review);
    }

    boolean isStarting() {
        return starting;
    }

    private void review() {
        // A node that serves alone may only be waiting for its server to open a port.
        if (hasJoined()
                && (!isAlone() || hasGivenUp())
                && regions.all().stream().noneMatch(PeerCluster::isFetching)) {
            end();
        } else if (starting) {
            platform.timers().schedule(REVIEW, this::review);
        }
    }

    void end() {
        starting = false;
        coordinators.starting(false);
    }

    private boolean hasJoined() {
        return peers.cluster().standing().isCurrent()
                && peers.haveAllGreeted()
                && (!isAlone() || peers.cluster().discovery().settled());
    }

    private boolean isAlone() {
        return peers.cluster().members().size() <= 1;
    }

    /** Returns whether the node has looked for others long enough, and none has answered. */
    private boolean hasGivenUp() {
        return isAlone()
                && peers.cluster().discovery().settled()
                && platform.clock().nanos() - startedAt >= MemberCache.STARTING.toNanos();
    }

    private boolean has(String name) {
        if (!starting) {
            return true;
        }
        // The join first: it may bring the region.
        boolean joined = hasJoined();
        Region region = regions.find(name);
        return joined && (region == null || !PeerCluster.isFetching(region));
    }

    void await(String name, boolean remote) {
        if (has(name) || hasGivenUp()) {
            return;
        }
        if (lasting(name) == null
                && !outwaited
                && (remote || !isAlone())
                && !waitFor(name, timeout)) {
            outwaited = true;
        }
        Region region = lasting(name);
        if (region != null && !waitFor(name, timeout.multipliedBy(2)) && !mayServe(region)) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "the node has just started, and has not yet fetched region '"
                            + name
                            + "' from its cluster; try again, or use another node",
                    Map.of("region", name));
        }
    }

    /** Returns the region of a name if it never evicts, so that a miss must be true. */
    private @Nullable Region lasting(String name) {
        Region region = regions.find(name);
        return region == null || region.evicts() ? null : region;
    }

    /** Returns whether the node has all that it can get, and needs no majority. */
    private boolean mayServe(Region region) {
        return peers.haveAllGreeted()
                && !PeerCluster.isFetching(region)
                && majority.isWaived(region.spec().withoutMajority());
    }

    private boolean waitFor(String name, Duration limit) {
        if (!has(name)) {
            peers.cluster()
                    .await(peers.cluster().workers().until(() -> has(name), limit, POLL), limit);
        }
        return has(name);
    }
}
