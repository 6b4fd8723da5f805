package io.mpreg.engine.cache.member;

import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cache.cluster.PeerCluster;
import io.mpreg.engine.cache.cluster.ReplicatedKeys;
import io.mpreg.engine.cache.cluster.protocol.RegionMemory;
import io.mpreg.engine.cache.cluster.protocol.WriteStamp;
import io.mpreg.engine.cache.member.KeyPromises.Confirmation;
import io.mpreg.engine.cache.member.ReservedBallots.Recalled;
import io.mpreg.engine.cache.member.ReservedBallots.Reserved;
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
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * One linearizable change of a key in a shared region, in the manner of CASPaxos (Rystsov, 2018).
 *
 * <pre>
 * step     action
 * lease    queue behind other changes of the key; meanwhile recall its reserved ballot
 * prepare  all peers promise the ballot, and send their writes
 * share    without a shared entry, a node shares its copy
 * apply    merge, change, replicate with the ballot's time
 * confirm  a majority still has the promise, and the write; it may reserve the next ballot
 * </pre>
 *
 * <p>The holder of a {@linkplain ReservedBallots reserved ballot} begins at <i>apply</i>. After a
 * failure the steps begin again, and so they do if that holder has missed a plain write. They then
 * find the earlier write of this change in one of three states:
 *
 * <pre>
 * the earlier write    apply
 * is the latest        repeats it, and keeps its result
 * was the first, lost  changes the key again
 * otherwise            keeps its result if it was confirmed; otherwise the effect is unknown
 * </pre>
 *
 * <p>An unconfirmed write may appear later. It loses against every write of a later ballot, and a
 * ballot that finds an unfinished promise always writes, which supersedes it.
 *
 * <p><b>Threads.</b> The steps run one after another, on the caller's and the cluster's threads.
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
            ReservedBallots reservations,
            MajorityRule majority,
            AbsenceWatch absences,
            Platform platform,
            Duration timeout) {}

    /** The part of reservations in a ballot. */
    private enum Kind {
        /** It was prepared. */
        PLAIN,
        /** It was prepared, and reserves the next one. */
        RESERVING,
        /** It was reserved, and reserves the next one. */
        RESERVED
    }

    /**
     * A write of this change under an earlier ballot.
     *
     * @param stamp empty if its tombstone was forgotten at once
     * @param first whether no write of this change came before it
     */
    private record Earlier<R>(
            Optional<WriteStamp> stamp,
            RegionWriter.Changed<R> changed,
            boolean first,
            boolean confirmed) {
        boolean is(WriteStamp other) {
            return stamp.filter(other::same).isPresent();
        }
    }

    /**
     * The state of the key after the step <i>apply</i>.
     *
     * @param latest the time of its latest write
     */
    private record Applied<R>(
            RegionWriter.Changed<R> changed, boolean wrote, long fingerprint, long latest) {}

    private final Services services;
    private final Region region;
    private final KeyRef id;
    private final BiFunction<@Nullable RegionEntry, RegionWriter.NextEntry, R> change;
    private final @Nullable String correlation = Correlation.current().orElse(null);
    private final CompletableFuture<RegionWriter.Changed<R>> result = new CompletableFuture<>();
    private final long deadline;
    private volatile @Nullable Earlier<R> earlier;
    private volatile boolean undecidable;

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
        long losses = services.reservations().losses();
        List<String> nodes = services.peers().all();
        ReplicatedKeys keys = PeerCluster.keys(region);
        long reserved =
                services.peers().electorate().isMajority(nodes)
                        ? services.reservations().take(id, keys.fingerprint(id.key()))
                        : 0;
        if (reserved == 0) {
            attempt();
        } else {
            var unused =
                    decide(
                                    nodes,
                                    keys,
                                    new ReplicatedKeys.Ballot(reserved, true, false, 0),
                                    Kind.RESERVED,
                                    losses)
                            .whenComplete(
                                    (changed, failure) -> {
                                        if (failure == null) {
                                            result.complete(changed);
                                        } else if (!result.isDone()) {
                                            attempt();
                                        }
                                    });
        }
        return result;
    }

    private void attempt() {
        try {
            admit(services.peers().all());
        } catch (MpregException minority) {
            if (services.majority().awaitsVote()) {
                retry(minority);
            } else {
                fail(minority);
            }
            return;
        }
        ClusterLeases.Lease lease = services.leases().acquire("change " + id, services.timeout());
        Optional<Reserved> seen = services.reservations().of(id);
        CompletableFuture<Recalled> early = services.promises().recall(id, seen);
        var unused =
                lease.granted()
                        .thenCompose(
                                previous ->
                                        early.thenCompose(first -> recallAgain(seen, first))
                                                .thenCompose(
                                                        recalled ->
                                                                prepare(
                                                                        recalled,
                                                                        previous.isEmpty())))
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

    /** Recalls a ballot that was reserved while this change waited for its lease. */
    private CompletableFuture<Recalled> recallAgain(Optional<Reserved> seen, Recalled first) {
        Optional<Reserved> now = services.reservations().of(id);
        return now.isEmpty() || now.equals(seen) || now.get().ballot() == first.unused()
                ? CompletableFuture.completedFuture(first)
                : services.promises().recall(id, now);
    }

    private long admit(List<String> nodes) {
        return services.majority().admit(region.spec().withoutMajority(), nodes);
    }

    private CompletableFuture<RegionWriter.Changed<R>> prepare(
            Recalled recalled, boolean uncontended) {
        long losses = services.reservations().losses();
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
                                    earlier != null
                                            || promises.stream()
                                                    .anyMatch(
                                                            promise ->
                                                                    promise.isUnfinished(
                                                                            recalled.unused()));
                            // A recall costs a message, so a ballot is reserved only where the same
                            // node is likely to come next.
                            boolean reserves =
                                    uncontended
                                            && provisional == 0
                                            && outlivesAPeer(nodes)
                                            && (recalled.paid() || wroteLast(keys))
                                            && services.reservations().begin(id);
                            return decide(
                                    nodes,
                                    keys,
                                    new ReplicatedKeys.Ballot(
                                            time, fingerprint != 0, rewrites, provisional),
                                    reserves ? Kind.RESERVING : Kind.PLAIN,
                                    losses);
                        });
    }

    /**
     * Returns whether a change can end without one of its peers. A holder writes before it learns
     * of a loss.
     */
    private boolean outlivesAPeer(List<String> nodes) {
        return nodes.size() > 1
                && (services.peers().electorate().isMajority(nodes.subList(1, nodes.size()))
                        || services.peers().electorate().isSeated()
                        || services.majority().servesAlone(region.spec().withoutMajority()));
    }

    private boolean wroteLast(ReplicatedKeys keys) {
        return keys.winner(id.key())
                .map(stamp -> stamp.owner().equals(services.peers().self()))
                .orElse(true);
    }

    /** Applies the change under a promised ballot, and has it confirmed. */
    private CompletableFuture<RegionWriter.Changed<R>> decide(
            List<String> nodes,
            ReplicatedKeys keys,
            ReplicatedKeys.Ballot ballot,
            Kind kind,
            long losses) {
        Applied<R> applied;
        try {
            applied = apply(keys, ballot);
        } catch (RuntimeException e) {
            end(kind, null);
            return CompletableFuture.failedFuture(e);
        }
        boolean reserves =
                kind == Kind.RESERVED || (kind == Kind.RESERVING && applied.fingerprint() != 0);
        long next = reserves ? Math.max(services.peers().time(), applied.latest() + 1) : 0;
        return services.promises()
                .confirm(
                        nodes,
                        ballot.provisional() != 0,
                        new KeyPromises.Confirm(
                                id, ballot.time(), applied.wrote(), next, applied.latest()))
                .whenComplete(
                        (reply, failure) ->
                                end(
                                        kind,
                                        reply == null
                                                        || (kind == Kind.RESERVED
                                                                && reply == Confirmation.DIFFERING)
                                                ? null
                                                : new ReservedBallots.Outcome(
                                                        next,
                                                        reply == Confirmation.RESERVED
                                                                ? applied.fingerprint()
                                                                : 0,
                                                        losses,
                                                        kind == Kind.RESERVED)))
                .thenApply(
                        reply -> {
                            if (kind == Kind.RESERVED && reply == Confirmation.DIFFERING) {
                                Earlier<R> own = earlier;
                                earlier =
                                        own == null
                                                ? null
                                                : new Earlier<>(
                                                        own.stamp(), own.changed(), true, true);
                                throw KeyPromises.overtaken();
                            }
                            return applied.changed();
                        });
    }

    private void end(Kind kind, ReservedBallots.@Nullable Outcome outcome) {
        if (kind != Kind.PLAIN) {
            services.reservations().end(id, outcome);
        }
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

    private Applied<R> apply(ReplicatedKeys keys, ReplicatedKeys.Ballot ballot) {
        if (region.isRemoved()) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE, "the region was removed meanwhile; try again");
        }
        String key = id.key();
        Object before = Correlation.enter(correlation);
        ReentrantLock keyLock = region.keyLock(id);
        keyLock.lock();
        try {
            Earlier<R> own = earlier;
            Earlier<R> kept = own == null || isVoid(own, keys) ? null : own;
            if (kept != null && !kept.confirmed() && keys.winner(key).filter(kept::is).isEmpty()) {
                undecidable = true;
                throw KeyPromises.overtaken();
            }
            RegionWriter.Changed<R> changed =
                    change(keys, ballot, kept).orElseThrow(KeyPromises::overtaken);
            boolean effect = changed.effect() != RegionWriter.Effect.NONE;
            if (kept != null) {
                changed = kept.changed();
            }
            if ((own != null || effect) && (kept == null || !kept.confirmed())) {
                earlier = new Earlier<>(keys.winner(key), changed, own == null, false);
            }
            return new Applied<>(
                    changed, effect || ballot.rewrites(), keys.fingerprint(key), keys.time(key));
        } finally {
            keyLock.unlock();
            Correlation.leave(before);
        }
    }

    /**
     * Returns whether a write has lost to another before any change has built on it. Of a later
     * write that is not known, because a change may have built on the first.
     */
    private boolean isVoid(Earlier<R> own, ReplicatedKeys keys) {
        return own.first()
                && keys.winner(id.key()).filter(own::is).isEmpty()
                && keys.writes(id.key()).stream().anyMatch(write -> own.is(write.stamp()));
    }

    /** Runs the change, or only repeats the key's entry if an earlier result is kept. */
    private Optional<RegionWriter.Changed<R>> change(
            ReplicatedKeys keys, ReplicatedKeys.Ballot ballot, @Nullable Earlier<R> kept) {
        try {
            return keys.change(
                    id.key(),
                    ballot,
                    kept == null ? change : (entry, writer) -> kept.changed().result());
        } catch (RuntimeException invalid) {
            if (earlier == null) {
                result.completeExceptionally(invalid);
            } else {
                fail(invalid);
            }
            throw invalid;
        }
    }

    private void retry(Throwable failure) {
        if (undecidable
                || result.isDone()
                || region.isRemoved()
                || services.platform().clock().nanos() - deadline >= 0) {
            fail(failure);
        } else {
            services.platform().timers().schedule(PAUSE, this::attempt);
        }
    }

    private void fail(Throwable cause) {
        Earlier<R> own = earlier;
        if (own != null && own.confirmed()) {
            // Only its order with a plain write is open, as for any two concurrent writes.
            result.complete(own.changed());
            return;
        }
        boolean wrote = own != null;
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
