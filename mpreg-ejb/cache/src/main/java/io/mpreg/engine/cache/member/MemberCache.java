package io.mpreg.engine.cache.member;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.RegionSpec.WithoutMajority;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cache.cluster.PeerCluster;
import io.mpreg.engine.cache.region.InFlightLoad;
import io.mpreg.engine.cache.region.KeyCoordination;
import io.mpreg.engine.cache.region.LocalLoadQueue;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.RegionWriter;
import io.mpreg.engine.cache.region.Regions;
import io.mpreg.engine.cache.region.SharedRegionState;
import io.mpreg.engine.cache.spi.CoordinationSettings;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.cluster.spi.Standing;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.form.Nothing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The coordination of keys among the members of a cluster.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class MemberCache implements KeyCoordination {
    /** The time after its start in which a node without peers may still be about to find them. */
    static final Duration STARTING = Duration.ofMinutes(1);

    private static final Duration GOODBYE_TIME = Duration.ofSeconds(1);
    private static final Duration GOODBYE_POLL = Duration.ofMillis(10);
    private static final MemberQuestion<Nothing, Nothing> LEAVE =
            ClusterPeers.question(FrameType.CACHE_LEAVE, BodyCodec.NOTHING, BodyCodec.NOTHING)
                    .within(GOODBYE_TIME);

    private final ClusterPeers peers;
    private final Timers timers;
    private final Duration joinTime;
    private final MajorityRule majority;
    private final AbsenceWatch absences;
    private final FirstFetch firstFetch;
    private final ReservedBallots reservations;
    private final ClusterLeases leases;
    private final ClusterLoads loads;
    private final LocalLoadQueue localLoads;
    private final KeyAgreement.Services agreement;
    private final CompletableFuture<Boolean> joined = new CompletableFuture<>();

    /** The actions that end the waits of blocked callers. */
    private final Set<Runnable> waits = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    /** Registers with the cluster, which must not have started. */
    public MemberCache(
            ClusterPeers peers,
            PeerCluster coordinators,
            Regions regions,
            SharedRegionState shared,
            Platform platform) {
        CoordinationSettings settings = regions.settings().coordination();
        this.peers = peers;
        timers = platform.timers();
        joinTime = settings.checkTimeout();
        majority = new MajorityRule(peers.electorate(), platform.clock(), settings.quorumTime());
        absences = new AbsenceWatch(peers, coordinators, regions, platform);
        firstFetch = new FirstFetch(peers, coordinators, regions, majority, platform);
        leases = new ClusterLeases(peers);
        loads = new ClusterLoads(peers, leases, regions, shared);
        localLoads = new LocalLoadQueue(timers);
        Duration stepTime = settings.checkTimeout().multipliedBy(2);
        reservations =
                new ReservedBallots(
                        platform.clock(),
                        new ReservationLimit(peers.cluster(), shared.memoryLimit()));
        KeyPromises promises =
                new KeyPromises(peers, regions, reservations, platform.clock(), stepTime);
        agreement =
                new KeyAgreement.Services(
                        peers,
                        leases,
                        promises,
                        reservations,
                        majority,
                        absences,
                        platform,
                        stepTime);
        timers.schedule(STARTING, () -> joined.complete(false));
        peers.answer(
                LEAVE,
                (from, nothing) ->
                        peers.cluster()
                                .workers()
                                .until(() -> !coordinators.isBehind(), GOODBYE_TIME, GOODBYE_POLL)
                                .thenApply(caughtUp -> nothing));
        peers.open(new PeerEvents(coordinators));
        peers.cluster().witness().join("cache", new CacheMarks(peers, coordinators));
    }

    private final class PeerEvents implements ClusterPeers.Listener {
        private final PeerCluster coordinators;

        PeerEvents(PeerCluster coordinators) {
            this.coordinators = coordinators;
        }

        @Override
        public void greet(String peer) {
            coordinators.greet(peer);
        }

        @Override
        public void repair(String peer) {
            reservations.peersChanged();
            coordinators.repeatLifetimes(peer);
        }

        @Override
        public void greeted(String peer) {
            peers.electorate().acquainted(true);
            absences.greeted(peer);
            joined.complete(true);
        }

        @Override
        public void joined(String peer) {
            reservations.peersChanged();
            absences.joined(peer);
        }

        @Override
        public void leaving() {
            reservations.peersChanged();
            majority.peerLost();
        }

        @Override
        public void lost(String peer, boolean left) {
            if (left) {

                absences.left(peer);
            }
            leases.lost(peer);
        }
    }

    @Override
    public boolean isClustered() {
        return true;
    }

    @Override
    public boolean isJoining() {
        return !joined.isDone();
    }

    @Override
    public void awaitJoin(WithoutMajority rule) {
        Standing standing = peers.cluster().standing();
        if (!standing.isCurrent() && !majority.isWaived(rule)) {
            CompletableFuture<Void> current = standing.whenCurrent().copy();
            await(
                    current,
                    () ->
                            current.completeExceptionally(
                                    MpregException.of(
                                            ErrorCode.UNAVAILABLE,
                                            "the node's cache has stopped")));
        }
        if (isJoining()) {
            timers.schedule(joinTime, () -> joined.complete(false));
            await(joined, () -> joined.complete(false));
        }
    }

    @Override
    public boolean isStarting() {
        return firstFetch.isStarting();
    }

    @Override
    public void awaitEntries(String region, boolean remote) {
        firstFetch.await(region, remote);
    }

    @Override
    public void awaitDelivered() {
        CompletableFuture<Void> delivered = delivered().copy();
        await(delivered, () -> delivered.complete(null));
    }

    @Override
    public void checkAwake() {
        absences.check();
    }

    @Override
    public boolean isRecovering() {
        return absences.isAwaited();
    }

    @Override
    public void awaitRecovery() {
        absences.awaitRecovery(joinTime);
    }

    @Override
    public <R> Supplier<RegionWriter.Changed<R>> begin(
            Region region,
            String key,
            BiFunction<@Nullable RegionEntry, RegionWriter.NextEntry, R> change) {
        if (!region.isShared()) {
            return KeyCoordination.super.begin(region, key, change);
        }
        CompletableFuture<RegionWriter.Changed<R>> result =
                new KeyAgreement<>(agreement, region, key, change).start();
        return () ->
                await(
                        result,
                        () ->
                                result.completeExceptionally(
                                        MpregException.of(
                                                ErrorCode.TIMED_OUT,
                                                "the node stopped during the atomic operation on '"
                                                        + new KeyRef(region.name(), key)
                                                        + "', which may or may not take effect")));
    }

    private boolean sharesLoads(Region region) {
        return region.isShared() && !peers.others().isEmpty();
    }

    @Override
    public CompletableFuture<Optional<Payload>> turn(
            Region region, InFlightLoad load, Duration patience) {
        return sharesLoads(region)
                ? loads.turn(region, load, patience)
                : localLoads.turn(region, load, patience);
    }

    @Override
    public Optional<Payload> awaitTurn(Region region, InFlightLoad load, Duration patience) {
        if (!sharesLoads(region)) {
            return Optional.empty();
        }
        CompletableFuture<Optional<Payload>> turn = loads.turn(region, load, patience);
        return await(turn, () -> turn.complete(Optional.empty()));
    }

    @Override
    public CompletableFuture<Void> delivered() {
        return peers.delivered();
    }

    private <T extends @Nullable Object> T await(CompletableFuture<T> future, Runnable atClose) {
        waits.add(atClose);
        try {
            if (closed) {
                atClose.run();
            }
            return peers.cluster().await(future);
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        } finally {
            waits.remove(atClose);
        }
    }

    @Override
    public void leave() {
        peers.cluster()
                .await(
                        Futures.forAll(
                                        List.copyOf(peers.others()),
                                        node -> peers.ask(node, LEAVE, Nothing.VALUE))
                                .exceptionally(silent -> null));
    }

    @Override
    public void close() {
        closed = true;
        absences.close();
        firstFetch.end();
        leave();
        waits.forEach(Runnable::run);
    }
}
