package io.mpreg.engine.cache.cluster;

import io.mpreg.api.cache.EntryEvent;
import io.mpreg.engine.cache.cluster.protocol.FirstCopy;
import io.mpreg.engine.cache.cluster.protocol.PeerMessage;
import io.mpreg.engine.cache.cluster.protocol.RegionFingerprints;
import io.mpreg.engine.cache.cluster.protocol.ReplicationProgress;
import io.mpreg.engine.cache.cluster.protocol.SweepLog;
import io.mpreg.engine.cache.cluster.protocol.WriteRecord;
import io.mpreg.engine.cache.cluster.protocol.WriteStamp;
import io.mpreg.engine.cache.operation.CacheEventPublisher;
import io.mpreg.engine.cache.operation.ChangeCause;
import io.mpreg.engine.cache.operation.InvalidationCascade;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.spi.CacheSettings;
import io.mpreg.engine.cache.spi.ConflictResolver;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.time.VectorClock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Coordinates a region in REPLICATED mode, where every node holds every entry. It also serves the
 * shared keys of an {@link InvalidationCoordinator}, without sweeps.
 *
 * <p><b>Threads.</b> Thread-safe. Lock order: the key lock, then the monitor of {@code progress}.
 */
final class ReplicationCoordinator implements RegionCoordinator {

    /** The number of comparison rounds to remember. */
    private static final int COMPARISONS = 16;

    private final Region region;
    private final PeerOutbox outbox;
    private final InvalidationCascade cascade;
    private final WriteTable records;
    private final Replica replica;
    private final StateTransfer transfer;
    private final ReplicationProgress progress = new ReplicationProgress();
    private final SweepLog sweeps;
    private final ComparisonPolicy mismatches = new ComparisonPolicy();
    private final PendingFetches fetches = new PendingFetches();
    private final FormerWriters former;
    private final ReplicatedKeys keys;
    private final Lifetimes lifetimes;
    private final FirstCopy firstCopy = new FirstCopy();

    /** Whether a peer has sent its entries once. */
    private boolean warm;

    /** The progress of each peer by its latest digest. */
    private final Map<String, VectorClock> reported = new HashMap<>();

    /** The progress in the latest complete reply, which also names writers that are not tracked. */
    private VectorClock transferred = VectorClock.ZERO;

    /** The latest rounds that were comparisons. */
    private final Deque<Long> comparisons = new ArrayDeque<>();

    ReplicationCoordinator(
            Region region,
            CacheSettings settings,
            PeerOutbox outbox,
            InvalidationCascade cascade,
            CacheEventPublisher events) {
        this.region = region;
        this.outbox = outbox;
        this.cascade = cascade;
        this.records =
                new WriteTable(
                        ConflictResolver.of(
                                region.spec().conflict(), settings.coordination().resolver()),
                        settings.coordination().maxTombstones(),
                        settings.coordination().tombstoneTime().toNanos(),
                        region);
        this.lifetimes = new Lifetimes(region, records, outbox);
        this.replica = new Replica(region, records, lifetimes, outbox, cascade, events);
        this.former = new FormerWriters(settings.coordination().tombstoneTime());
        this.keys = new ReplicatedKeys(region, outbox, records, replica, progress, former);
        this.sweeps = new SweepLog(region.name());
        this.transfer = new StateTransfer(region, outbox, records);
    }

    @Override
    public void wrote(RegionEntry entry) {
        keys.replicate(entry.key(), entry, PeerMessage.Purpose.CHANGE);
    }

    @Override
    public void loaded(RegionEntry entry) {
        wrote(entry);
    }

    @Override
    public void dropped(String key, EntryEvent.Kind kind) {
        // Replicated even if the key is unknown here, because a peer may still have it.
        keys.replicate(
                key,
                null,
                kind == EntryEvent.Kind.REMOVED
                        ? PeerMessage.Purpose.CHANGE
                        : PeerMessage.Purpose.INVALIDATION);
    }

    @Override
    public void touched(RegionEntry before, RegionEntry after) {
        lifetimes.touched(before, after);
    }

    @Override
    public void repeatLifetimes(String peer) {
        lifetimes.repeat(peer);
    }

    @Override
    public void evicted(RegionEntry entry) {
        records.evicted(entry, outbox.clock().nanos());
    }

    @Override
    public ReplicatedKeys keys() {
        return keys;
    }

    @Override
    public void invalidated(Invalidation invalidation) {
        // The removal of a key is already replicated, but peers may hold other dependents.
        Invalidation.By by =
                invalidation.by() == Invalidation.By.KEY
                        ? Invalidation.By.DEPENDENCY
                        : invalidation.by();
        synchronized (progress) {
            PeerMessage.Sweep sweep = sweeps.append(by.name(), invalidation.value(), outbox.time());
            if (!outbox.alone()) {
                outbox.broadcast(sweep);
            }
        }
    }

    @Override
    public void receive(String from, PeerMessage message) {
        if (message instanceof PeerMessage.Write write) {
            received(from, write);
        } else if (message instanceof PeerMessage.Sweep sweep) {
            received(from, sweep);
        } else if (message instanceof PeerMessage.Missed missed) {
            answer(from, missed);
        } else if (message instanceof PeerMessage.Ask ask) {
            transfer.answer(from, ask, keys.held());
        } else if (message instanceof PeerMessage.State state) {
            received(from, state);
        } else if (message instanceof PeerMessage.Touches touches) {
            touches.touches().forEach(lifetimes::received);
            cascade.processEvictions();
        }
    }

    private void received(String from, PeerMessage.Write write) {
        WriteStamp stamp = write.record().stamp();
        boolean gap;
        synchronized (progress) {
            if (progress.had(stamp.owner(), stamp.sequence())) {
                // A duplicate. It could look new if the write that replaced it is forgotten.
                return;
            }
            gap = progress.detectGap(stamp.owner(), stamp.sequence());
        }
        if (gap) {
            replica.lost(List.of(stamp.owner()));
        }
        replica.apply(write.record(), write.known(), write.purpose());
        boolean incomplete;
        synchronized (progress) {
            progress.arrived(stamp.owner(), stamp.sequence());
            incomplete = progress.lacks(from);
        }
        if (gap || (incomplete && !transfer.isUnderWay())) {
            ask(from);
        }
        cascade.processEvictions();
    }

    private void received(String from, PeerMessage.Sweep sweep) {
        cascade.invalidate(
                region.name(),
                new Invalidation(Invalidation.By.valueOf(sweep.by()), sweep.value()),
                ChangeCause.ofPeer(from),
                sweep.issued());
        boolean misses;
        synchronized (progress) {
            sweeps.arrived(sweep, from);
            misses = sweeps.misses(from);
        }
        if (misses) {
            askSweeps(from);
        }
    }

    private void askSweeps(String peer) {
        PeerMessage.Missed question;
        synchronized (progress) {
            question = new PeerMessage.Missed(region.name(), sweeps.held(peer));
        }
        outbox.send(peer, question);
    }

    private void answer(String from, PeerMessage.Missed missed) {
        List<PeerMessage.Sweep> again;
        synchronized (progress) {
            again = sweeps.after(missed.held());
        }
        again.forEach(sweep -> outbox.send(from, sweep));
    }

    private void received(String from, PeerMessage.State state) {
        boolean compares;
        synchronized (progress) {
            compares = comparisons.contains(state.round());
        }
        boolean repaired = false;
        int visible = 0;
        for (WriteRecord record : state.records()) {
            boolean had = keys.had(record.stamp());
            boolean isNew = received(record, state, had, compares);
            repaired |= had && isNew;
            visible += isNew && record.isLive() ? 1 : 0;
        }
        fetches.arrived(state, visible);
        boolean awaited;
        synchronized (progress) {
            awaited = progress.awaits(state.round());
        }
        if (awaited && transfer.complete(state)) {
            if (state.complete() != 0) {
                List<WriteRecord> dead = transfer.unknownTo(state, compares);
                repaired |= !dead.isEmpty();
                replica.forget(dead);
            }
            synchronized (progress) {
                progress.answered(state.round(), state.held().retain(this::isTracked));
                warm = true;
                transferred = state.held();
                if (outbox.isStarting()) {
                    firstCopy.fetched(from, state.held());
                }
            }
            firstSource().ifPresent(this::ask);
        }
        if (compares && repaired) {
            synchronized (progress) {
                mismatches.repaired(from);
            }
        }
        cascade.processEvictions();
    }

    /*
     * A write that was received and is now forgotten was removed, overwritten, evicted or expired. In the first two cases it must not come back, neither from a peer that lags behind nor through a comparison, where either node may be wrong.
     */
    /** Merges one write of a state transfer and returns whether it was new. */
    private boolean received(
            WriteRecord record, PeerMessage.State state, boolean had, boolean compares) {
        boolean believed = !had || records.of(record.key()) != null;
        if (!believed && !compares && records.mayHaveBeenEvicted(record.stamp())) {
            synchronized (progress) {
                believed = !progress.ahead(state.held());
            }
        }
        return believed && replica.apply(record, state.held(), PeerMessage.Purpose.CHANGE);
    }

    @Override
    public void digestReceived(String from, PeerMessage.Digest digest) {
        VectorClock theirs = digest.held().get(region.name());
        if (theirs == null) {
            return;
        }
        boolean gap;
        boolean incomplete;
        boolean misses;
        boolean comparisonDue;
        synchronized (progress) {
            if (region.isReplicated()) {
                sweeps.heard(from, digest.sent().getOrDefault(region.name(), 0L));
            }
            if (outbox.isStarting()) {
                firstCopy.heard(from, theirs);
            }
            reported.put(from, theirs);
            misses = sweeps.misses(from);
            gap = progress.heard(from, theirs.of(from));
            theirs.retain(this::isTracked)
                    .counts()
                    .forEach(
                            (owner, sequence) -> {
                                if (!owner.equals(from) && !owner.equals(outbox.self())) {
                                    progress.reportedByOther(owner, sequence);
                                }
                            });
            incomplete = progress.incomplete() || (!warm && !theirs.counts().isEmpty());
            comparisonDue = !gap && !incomplete && comparisonDue(from, theirs, digest);
        }
        if (misses) {
            askSweeps(from);
        }
        if (gap) {
            replica.lost(List.of(from));
            ask(from);
        } else if (incomplete && !transfer.isUnderWay()) {
            ask(from);
        } else if (comparisonDue) {
            repair(from);
        } else if (!transfer.isUnderWay()) {
            firstSource().ifPresent(this::ask);
        }
    }

    /** Returns a peer that has writes which this node must fetch to complete its start. */
    private Optional<String> firstSource() {
        if (!outbox.isStarting() || !region.isReplicated()) {
            return Optional.empty();
        }
        synchronized (progress) {
            return firstCopy.source(outbox.others(), progress.held());
        }
    }

    @Override
    public boolean isFetching() {
        return firstSource().isPresent();
    }

    private boolean comparisonDue(String from, VectorClock theirs, PeerMessage.Digest digest) {
        Long fingerprint = digest.fingerprints().get(region.name());
        if (fingerprint == null || fingerprint == records.fingerprints().whole()) {
            mismatches.agrees(from);
            return false;
        }
        return mismatches.differs(
                from,
                theirs.retain(outbox::isMember).equals(progress.held().retain(outbox::isMember)));
    }

    /** Asks a peer for the parts whose fingerprints differ. */
    @Override
    public void repair(String peer) {
        PeerMessage.Ask question;
        synchronized (progress) {
            long round = progress.ask();
            comparisons.add(round);
            if (comparisons.size() > COMPARISONS) {
                comparisons.remove();
            }
            question =
                    new PeerMessage.Ask(
                            region.name(), round, progress.held(), records.fingerprints());
        }
        transfer.ask(peer, question);
    }

    @Override
    public boolean isBehind() {
        synchronized (progress) {
            return progress.incomplete();
        }
    }

    @Override
    public boolean catchUp(String peer) {
        boolean whole;
        boolean swept;
        synchronized (progress) {
            whole =
                    progress.held()
                            .merge(transferred.retain(writer -> !isTracked(writer)))
                            .covers(reported.getOrDefault(peer, VectorClock.ZERO));
            swept = !sweeps.misses(peer);
        }
        if (!whole && !transfer.isUnderWay()) {
            ask(peer);
        }
        return whole && swept;
    }

    @Override
    public void detached() {
        keys.detached();
    }

    @Override
    public void tick() {
        records.purge(outbox.clock().nanos());
        List<String> overdue;
        synchronized (progress) {
            overdue = progress.overdue();
            mismatches.retain(outbox.others());
            reported.keySet().retainAll(outbox.others());
        }
        if (!overdue.isEmpty()) {
            replica.lost(overdue);
        }
        forgetFormerWriters();
    }

    /**
     * Returns whether a peer's word on a writer counts. A forgotten writer must not return by
     * gossip.
     */
    private boolean isTracked(String writer) {
        return outbox.isMember(writer) || progress.writers().contains(writer);
    }

    private void forgetFormerWriters() {
        Set<String> due;
        synchronized (progress) {
            due = former.due(progress.writers(), outbox::isMember, outbox.clock().nanos());
        }
        if (!due.isEmpty()) {
            due.removeAll(records.writers());
            synchronized (progress) {
                progress.writers().removeAll(due);
                sweeps.forget(due);
                records.retainWriters(progress.writers());
            }
        }
    }

    private void ask(String peer) {
        transfer.ask(peer, question());
    }

    private PeerMessage.Ask question() {
        synchronized (progress) {
            // Also ask for this node's own writes, which it may no longer have.
            VectorClock held = progress.held().with(outbox.self(), 0);
            return new PeerMessage.Ask(
                    region.name(), progress.ask(), held, RegionFingerprints.UNKNOWN);
        }
    }

    @Override
    public CompletableFuture<Long> fetch(String peer) {
        PeerMessage.Ask all = question();
        CompletableFuture<Long> fetched = fetches.begin(all.round());
        transfer.ask(
                peer,
                new PeerMessage.Ask(
                        all.region(), all.round(), VectorClock.ZERO, RegionFingerprints.UNKNOWN));
        return fetched;
    }

    @Override
    public void digest(DigestBuilder parts) {
        synchronized (progress) {
            parts.replicated(
                    region.name(), sweeps.count(), progress.held(), records.fingerprints().whole());
        }
    }

    @Override
    public RegionFingerprints fingerprints() {
        return records.fingerprints();
    }

    @Override
    public long fingerprint(String key) {
        return keys.fingerprint(key);
    }
}
