package io.mpreg.engine.cache.member;

import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cache.cluster.PeerCluster;
import io.mpreg.engine.cache.cluster.ReplicatedKeys;
import io.mpreg.engine.cache.cluster.protocol.RegionMemory;
import io.mpreg.engine.cache.cluster.protocol.WriteStamp;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.RegionWriter;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VectorClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * One linearizable change of a key in a shared region, in the manner of CASPaxos (Rystsov, 2018).
 *
 * <pre>
 * step     action                                            after a failure
 * lease    queue behind other changes of the key             again
 * prepare  all peers promise the ballot, send their writes   again
 * share    without a shared entry, a node shares its copy    again
 * apply    merge, change, replicate with the ballot's time   again
 * confirm  a majority still has the promise, and the write   again; unknown if it wrote
 * </pre>
 *
 * <p>An unconfirmed write may appear later. It loses against every write of a later ballot, and a
 * ballot that finds an unfinished promise always writes.
 *
 * <p><b>Threads.</b> The steps run one after another, on the cluster's threads.
 */
final class KeyAgreement<R> {
    private static final Duration PAUSE = Duration.ofMillis(20);

    /**
     * The collaborators that all agreements share.
     *
     * @param timeout the longest wait for a step, and the time after which no attempt begins
     */
    record Services(
            ClusterPeers peers,
            ClusterLeases leases,
            KeyPromises promises,
            MajorityRule majority,
            AbsenceWatch absences,
            Platform platform,
            Duration timeout) {}

    private final Services services;
    private final Region region;
    private final KeyRef id;
    private final BiFunction<@Nullable RegionEntry, RegionWriter.NextEntry, R> change;
    private final @Nullable String correlation = Correlation.current().orElse(null);
    private final CompletableFuture<RegionWriter.Changed<R>> result = new CompletableFuture<>();
    private final long deadline;
    private volatile boolean wrote;

    KeyAgreement(
            Services services,
            Region region,
            String key,
            BiFunction<@Nullable RegionEntry, RegionWriter.NextEntry, R> change) {
        this.services = services;
        this.region = region;
        this.id = new KeyRef(region.name(), key);
        this.change = change;
        this.deadline = services.platform().clock().nanos() + services.timeout().toNanos();
    }

    CompletableFuture<RegionWriter.Changed<R>> start() {
        attempt();
        return result;
    }

    private void attempt() {
        try {
            admit(services.peers().all());
        } catch (MpregException minority) {
            fail(minority);
            return;
        }
        ClusterLeases.Lease lease = services.leases().acquire("change " + id, services.timeout());
        var unused =
                lease.granted()
                        .thenCompose(previous -> prepare())
                        .whenComplete(
                                (changed, failure) -> {
                                    // On a worker, because a release starts the next change, which
                                    // may end at once.
                                    services.peers().cluster().workers().execute(lease.release());
                                    if (failure == null) {
                                        result.complete(changed);
                                    } else {
                                        retry(Futures.unwrap(failure));
                                    }
                                });
    }

    private long admit(List<String> nodes) {
        return services.majority().admit(region.spec().withoutMajority(), nodes);
    }

    private CompletableFuture<RegionWriter.Changed<R>> prepare() {
        List<String> nodes = services.peers().all();
        long provisional = admit(nodes);
        if (provisional != 0 && services.absences().isBackFromSleep()) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    "the node has been paused, and looks for the others, which may have gone on");
        }
        ReplicatedKeys keys = PeerCluster.keys(region);
        long time = services.peers().time();
        long fingerprint = keys.fingerprint(id.key());
        return services.promises()
                .prepare(nodes, id, time, fingerprint)
                .thenCompose(promises -> gather(keys, promises))
                .thenCompose(
                        promises -> {
                            boolean rewrites =
                                    promises.stream().anyMatch(KeyPromises.Promise::unfinished);
                            RegionWriter.Changed<R> changed =
                                    apply(
                                                    keys,
                                                    new ReplicatedKeys.Ballot(
                                                            time,
                                                            fingerprint != 0,
                                                            rewrites,
                                                            provisional))
                                            .orElseThrow(KeyPromises::overtaken);
                            wrote = changed.effect() != RegionWriter.Effect.NONE;
                            return services.promises()
                                    .confirm(nodes, id, time, wrote || rewrites)
                                    .thenApply(confirmed -> changed);
                        });
    }

    /** Brings the key's latest entry to this node, and yields the promises. */
    private CompletableFuture<List<KeyPromises.Promise>> gather(
            ReplicatedKeys keys, List<KeyPromises.Promise> promises) {
        List<RegionMemory> witnesses =
                promises.stream()
                        .filter(KeyPromises.Promise::lacksKey)
                        .flatMap(promise -> promise.memory().stream())
                        .toList();
        if (!witnesses.isEmpty()) {
            VectorClock held = keys.held();
            keys.forget(id.key(), stamp -> wasRemoved(stamp, held, witnesses));
        }
        for (KeyPromises.Promise promise : promises) {
            // A node of an earlier release does not tell its progress.
            VectorClock held = promise.memory().map(RegionMemory::held).orElseGet(keys::held);
            keys.merge(
                    promise.writes().stream()
                            .filter(
                                    write ->
                                            !write.isLive()
                                                    || !wasRemoved(write.stamp(), held, witnesses))
                            .toList());
        }
        CompletableFuture<Void> gathered = CompletableFuture.completedFuture(null);
        // From the end, where this node is: its own copy is the one that its callers have read.
        for (int i = promises.size() - 1; i >= 0; i--) {
            KeyPromises.Promise holder = promises.get(i);
            if (holder.hasCopy()) {
                gathered =
                        gathered.thenCompose(
                                before ->
                                        keys.fingerprint(id.key()) != 0
                                                ? CompletableFuture.completedFuture(null)
                                                : services.promises()
                                                        .share(holder.node(), id, promises)
                                                        .thenAccept(keys::merge));
            }
        }
        return gathered.thenApply(done -> promises);
    }

    /**
     * Returns whether a node that has no record of the key knows that a write was removed, and its
     * tombstone forgotten.
     */
    private static boolean wasRemoved(
            WriteStamp stamp, VectorClock holder, List<RegionMemory> witnesses) {
        return witnesses.stream().anyMatch(memory -> memory.outlived(stamp, holder));
    }

    private Optional<RegionWriter.Changed<R>> apply(
            ReplicatedKeys keys, ReplicatedKeys.Ballot ballot) {
        if (region.isRemoved()) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE, "the region was removed meanwhile; try again");
        }
        Object before = Correlation.enter(correlation);
        try {
            return keys.change(id.key(), ballot, change);
        } catch (RuntimeException invalid) {
            result.completeExceptionally(invalid);
            throw invalid;
        } finally {
            Correlation.leave(before);
        }
    }

    private void retry(Throwable failure) {
        if (wrote
                || result.isDone()
                || region.isRemoved()
                || services.platform().clock().nanos() - deadline >= 0) {
            fail(failure);
        } else {
            services.platform().timers().schedule(PAUSE, this::attempt);
        }
    }

    private void fail(Throwable cause) {
        result.completeExceptionally(
                MpregException.of(
                        wrote ? ErrorCode.TIMED_OUT : ErrorCode.UNAVAILABLE,
                        "the atomic operation on '"
                                + id
                                + (wrote
                                        ? "' was not confirmed and may or may not take effect: "
                                        : "' was not carried out: ")
                                + cause.getMessage(),
                        Map.of("region", id.region(), "key", id.key()),
                        cause));
    }
}
