package io.mpreg.engine.cache.member;

import io.mpreg.engine.cache.cluster.PeerCluster;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.Regions;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The recovery of a node that was out of touch, and may have missed invalidations.
 *
 * <pre>
 * event                              effect
 * the clock jumps a little: a nap    withhold all entries, ask for greetings; readers wait
 * all have greeted, or the nap's     end the nap
 *   limit has passed
 * the clock jumps: the node slept    withhold all entries, ask for greetings, recover
 * a peer that had left returns       recover
 * all members have greeted           end; drop the copies if a peer of that time is gone
 * the recovery outlasts its limit    end; drop the copies
 * </pre>
 *
 * <p>A greeting reveals the missed messages of its sender. Nobody reveals those of a peer that is
 * gone. A region that never evicts withholds nothing; its readers wait for the recovery instead.
 *
 * <p><b>Threads.</b> Thread-safe. Its lock comes before those of the cache.
 */
final class AbsenceWatch {
    private static final Duration BEAT = Duration.ofMillis(100);

    /** The pause between two beats that counts as a nap; less than a writer waits for this node. */
    private static final long NAP_NANOS = DeliveryBarrier.PATIENCE.minusMillis(25).toNanos();

    private static final Duration NAP_LIMIT = Duration.ofSeconds(1);

    /** The pause between two beats that counts as sleep; less than the time to an exclusion. */
    private static final long SLEEP_NANOS = Duration.ofSeconds(2).toNanos();

    /** The time within which the peers behind one cut leave the view. */
    private static final long SAME_CUT_NANOS = Duration.ofSeconds(5).toNanos();

    private static final Duration POLL = Duration.ofMillis(20);
    private static final long LIMIT_NANOS = Duration.ofSeconds(30).toNanos();

    /** The number of former peers that are remembered; the oldest go first. */
    private static final int MAX_GONE = 256;

    private final ClusterPeers peers;
    private final PeerCluster coordinators;
    private final Regions regions;
    private final Clock clock;
    private final Timers timers;

    private volatile long awakeAt;
    private volatile boolean closed;
    private volatile boolean backFromSleep;

    /** The future that readers wait for after a nap; null if they are not to wait. */
    private volatile @Nullable CompletableFuture<Void> waking;

    /** The future that readers of regions that never evict wait for after a sleep; or null. */
    private volatile @Nullable CompletableFuture<Void> recovery;

    // Guarded by this.
    private final Set<String> ungreeted = new HashSet<>();
    private final Map<String, Long> goneAt = RecentMap.lastAdded(MAX_GONE);
    private boolean recovering;
    private boolean napping;
    private long napDeadline;
    private long absentSince;
    private long deadline;

    AbsenceWatch(ClusterPeers peers, PeerCluster coordinators, Regions regions, Platform platform) {
        this.peers = peers;
        this.coordinators = coordinators;
        this.regions = regions;
        clock = platform.clock();
        timers = platform.timers();
        awakeAt = clock.nanos();
        timers.schedule(BEAT, this::beat);
    }

    private void beat() {
        if (!closed) {
            timers.schedule(BEAT, this::beat);
            review();
        }
    }

    /**
     * Notices a pause that has just ended, before the timer does. After a nap it waits for the
     * peers, because all reads that the nap has held up would otherwise miss.
     */
    void check() {
        if (clock.nanos() - awakeAt >= NAP_NANOS) {
            review();
        }
        CompletableFuture<Void> awake = waking;
        if (awake != null) {
            peers.cluster().await(awake, DeliveryBarrier.PATIENCE);
            stopWaiting(awake);
        }
    }

    /** Returns whether {@link #awaitRecovery} would wait. */
    boolean isAwaited() {
        return recovery != null;
    }

    /** Waits for the recovery from a sleep. After one wait in vain, no reader waits for it. */
    void awaitRecovery(Duration limit) {
        CompletableFuture<Void> recovered = recovery;
        if (recovered != null) {
            peers.cluster().await(recovered, limit);
            stopWaiting(recovered);
        }
    }

    /** Returns whether the node has slept, and has not yet recovered from that. */
    boolean isBackFromSleep() {
        review();
        return backFromSleep;
    }

    private void review() {
        boolean paused;
        synchronized (this) {
            long now = clock.nanos();
            long before = awakeAt;
            boolean slept =
                    now - before >= SLEEP_NANOS
                            && (!peers.others().isEmpty() || goneSince(before).isPresent());
            paused =
                    slept
                            || (now - before >= NAP_NANOS
                                    && !peers.others().isEmpty()
                                    && regions.all().stream().anyMatch(Region::isShared));
            if (paused) {
                regions.all().forEach(region -> region.contents().withhold(region.isShared()));
                ungreeted.addAll(peers.others());
            }
            if (slept) {
                backFromSleep = true;
                if (recovery == null) {
                    recovery = new CompletableFuture<>();
                }
                peers.electorate().acquainted(false);
                recover(before);
            } else if (paused) {
                nap(now);
            }
            // Last, so that a concurrent check waits for the lock until the entries are withheld.
            awakeAt = now;
            if (napping && now - napDeadline >= 0) {
                endNap();
            }
        }
        if (paused) {
            peers.askForGreetings();
        }
    }

    private void nap(long now) {
        napping = true;
        napDeadline = now + NAP_LIMIT.toNanos();
        if (waking == null) {
            waking = new CompletableFuture<>();
        }
    }

    private void endNap() {
        napping = false;
        release();
        Optional.ofNullable(waking).ifPresent(this::stopWaiting);
    }

    @SuppressWarnings("ReferenceEquality") // each nap has its own future
    private synchronized void stopWaiting(CompletableFuture<Void> awake) {
        if (waking == awake) {
            waking = null;
        }
        if (recovery == awake) {
            recovery = null;
        }
        awake.complete(null);
    }

    private void release() {
        if (!napping && !backFromSleep) {
            regions.all().forEach(region -> region.contents().withhold(false));
        }
    }

    synchronized void joined(String peer) {
        ungreeted.add(peer);
        Long left = goneAt.remove(peer);
        if (left != null) {
            recover(left - SAME_CUT_NANOS);
        }
    }

    synchronized void greeted(String peer) {
        ungreeted.remove(peer);
        if (napping && ungreeted.isEmpty()) {
            endNap();
        }
    }

    synchronized void left(String peer) {
        ungreeted.remove(peer);
        goneAt.put(peer, clock.nanos());
    }

    private void recover(long since) {
        deadline = clock.nanos() + LIMIT_NANOS;
        if (!recovering || since - absentSince < 0) {
            absentSince = since;
        }
        if (!recovering) {
            recovering = true;
            schedulePoll();
        }
    }

    private void schedulePoll() {
        peers.cluster().workers().after(POLL, this::poll);
    }

    private void poll() {
        Optional<String> unheard;
        long judged;
        synchronized (this) {
            if (closed) {
                return;
            }
            if (!hasCaughtUp() && clock.nanos() - deadline < 0) {
                schedulePoll();
                return;
            }
            judged = deadline;
            unheard = goneSince(absentSince).or(() -> ungreeted.stream().findAny());
        }
        // Outside the lock, because it publishes events.
        unheard.ifPresent(coordinators::dropCopies);
        synchronized (this) {
            recovering = deadline != judged;
            if (recovering) {
                schedulePoll();
            } else {
                backFromSleep = false;
                Optional.ofNullable(recovery).ifPresent(this::stopWaiting);
                release();
            }
        }
    }

    private boolean hasCaughtUp() {
        int others = peers.others().size();
        return (others > 0 || peers.cluster().witness().casts())
                && others + 1 >= peers.cluster().members().size()
                && ungreeted.isEmpty()
                && !coordinators.isBehind();
    }

    private Optional<String> goneSince(long time) {
        return goneAt.entrySet().stream()
                .filter(gone -> gone.getValue() - time >= 0)
                .map(Map.Entry::getKey)
                .findFirst();
    }

    void close() {
        closed = true;
        Optional.ofNullable(recovery).ifPresent(this::stopWaiting);
    }
}
