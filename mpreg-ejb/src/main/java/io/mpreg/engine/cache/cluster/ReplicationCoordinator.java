package io.mpreg.engine.cache.cluster;

import io.mpreg.engine.cache.cluster.WriteTable.KeyState;
import io.mpreg.engine.cache.cluster.protocol.PeerMessage;
import io.mpreg.engine.cache.cluster.protocol.RegionFingerprints;
import io.mpreg.engine.cache.cluster.protocol.ReplicationProgress;
import io.mpreg.engine.cache.cluster.protocol.Siblings;
import io.mpreg.engine.cache.cluster.protocol.SweepLog;
import io.mpreg.engine.cache.cluster.protocol.WriteContent;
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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates a region in REPLICATED mode, where every node holds every entry.
 *
 * <p><b>Threads.</b> Thread-safe. Lock order: the key lock, then {@code order}.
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
    private final Object order = new Object();
    private final ReplicationProgress progress = new ReplicationProgress();
    private final SweepLog sweeps;
    private final ComparisonPolicy mismatches = new ComparisonPolicy();
    private final PendingFetches fetches = new PendingFetches();
    private long own;

    /** The latest rounds that were comparisons. */
    private final Deque<Long> comparisons = new ArrayDeque<>();

    ReplicationCoordinator(
            Region region,
            CacheSettings settings,
            PeerOutbox outbox,
            InvalidationCascade cascade,
            CacheEventPublisher events) {
        this.region = region;
        this.own = outbox.initialSequence();
        this.outbox = outbox;
        this.cascade = cascade;
        this.records =
                new WriteTable(
                        ConflictResolver.of(
                                region.spec().conflict(), settings.coordination().resolver()),
                        settings.coordination().maxTombstones(),
                        settings.coordination().tombstoneTime().toNanos(),
                        region.heap());
        this.replica = new Replica(region, records, outbox, cascade, events);
        this.sweeps = new SweepLog(region.name());
        this.transfer = new StateTransfer(region, outbox, records);
    }

    @Override
    public void wrote(RegionEntry entry) {
        WriteContent content = new WriteContent(entry.value(), entry.attributes());
        double quality = entry.attributes().quality();
        replicate(
                entry.key(),
                quality,
                stamp -> WriteRecord.live(entry.key(), stamp, content),
                entry);
        if (!region.holds(entry)) {
            records.evicted(entry, outbox.clock().nanos());
        }
    }

    @Override
    public void loaded(RegionEntry entry) {
        wrote(entry);
    }

    @Override
    public void dropped(String key) {
        // Replicated even if the key is unknown here, because a peer may still have it.
        replicate(key, 0, stamp -> WriteRecord.gone(key, stamp), null);
    }

    @Override
    public void evicted(RegionEntry entry) {
        records.evicted(entry, outbox.clock().nanos());
    }

    private interface RecordFactory {
        WriteRecord of(WriteStamp stamp);
    }

    private void replicate(
            String key, double quality, RecordFactory record, @Nullable RegionEntry visible) {
        KeyState before = records.of(key);
        long since = before == null ? 0 : before.siblings().millis() + 1;
        VectorClock base = records.clock(before);
        synchronized (order) {
            own++;
            WriteStamp stamp =
                    new WriteStamp(
                            outbox.self(),
                            own,
                            base.with(outbox.self(), own),
                            Math.max(outbox.clock().millis(), since),
                            quality);
            WriteRecord sent = record.of(stamp);
            records.put(key, new KeyState(Siblings.of(sent), visible), outbox.clock().nanos());
            progress.holds(outbox.self(), own);
            if (!outbox.alone()) {
                outbox.broadcast(
                        region.topics().writes().topic(),
                        new PeerMessage.Write(region.name(), sent, progress.held()));
            }
        }
    }

    @Override
    public void invalidated(Invalidation invalidation) {
        // The removal of a key is already replicated, but peers may hold other dependents.
        Invalidation.By by =
                invalidation.by() == Invalidation.By.KEY
                        ? Invalidation.By.DEPENDENCY
                        : invalidation.by();
        synchronized (order) {
            PeerMessage.Sweep sweep = sweeps.append(by.name(), invalidation.value());
            if (!outbox.alone()) {
                outbox.broadcast(region.topics().coordination("invalidation"), sweep);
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
            VectorClock held;
            synchronized (order) {
                held = progress.held();
            }
            transfer.answer(from, ask, held);
        } else if (message instanceof PeerMessage.State state) {
            received(from, state);
        }
    }

    private void received(String from, PeerMessage.Write write) {
        WriteStamp stamp = write.record().stamp();
        boolean gap;
        synchronized (order) {
            if (progress.had(stamp.owner(), stamp.sequence())) {
                // A duplicate. It could look new if the write that replaced it is forgotten.
                return;
            }
            gap = progress.detectGap(stamp.owner(), stamp.sequence());
        }
        if (gap) {
            replica.lost(List.of(stamp.owner()));
        }
        replica.apply(write.record(), write.known());
        synchronized (order) {
            progress.arrived(stamp.owner(), stamp.sequence());
        }
        if (gap) {
            ask(from);
        }
        cascade.processEvictions();
    }

    private void received(String from, PeerMessage.Sweep sweep) {
        cascade.invalidate(
                region.name(),
                new Invalidation(Invalidation.By.valueOf(sweep.by()), sweep.value()),
                ChangeCause.ofPeer());
        boolean misses;
        synchronized (order) {
            sweeps.arrived(sweep, from);
            misses = sweeps.misses(from);
        }
        if (misses) {
            askSweeps(from);
        }
    }

    private void askSweeps(String peer) {
        PeerMessage.Missed question;
        synchronized (order) {
            question = new PeerMessage.Missed(region.name(), sweeps.held(peer));
        }
        outbox.send(peer, region.topics().coordination("repair"), question);
    }

    private void answer(String from, PeerMessage.Missed missed) {
        List<PeerMessage.Sweep> again;
        synchronized (order) {
            again = sweeps.after(missed.held());
        }
        again.forEach(
                sweep -> outbox.send(from, region.topics().coordination("invalidation"), sweep));
    }

    private void received(String from, PeerMessage.State state) {
        boolean compares;
        synchronized (order) {
            compares = comparisons.contains(state.round());
        }
        boolean repaired = false;
        int visible = 0;
        for (WriteRecord record : state.records()) {
            boolean had = had(record.stamp());
            boolean isNew = received(record, state, had, compares);
            repaired |= had && isNew;
            visible += isNew && record.isLive() ? 1 : 0;
        }
        fetches.arrived(state, visible);
        boolean awaited;
        synchronized (order) {
            awaited = progress.awaits(state.round());
        }
        if (awaited && transfer.complete(state)) {
            if (state.complete() != 0) {
                List<WriteRecord> dead = transfer.unknownTo(state, compares);
                repaired |= !dead.isEmpty();
                replica.forget(dead);
            }
            synchronized (order) {
                progress.answered(state.round(), state.held());
            }
        }
        if (compares && repaired) {
            synchronized (order) {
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
            synchronized (order) {
                believed = !progress.ahead(state.held());
            }
        }
        return believed && replica.apply(record, state.held());
    }

    private boolean had(WriteStamp stamp) {
        synchronized (order) {
            return progress.had(stamp.owner(), stamp.sequence());
        }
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
        synchronized (order) {
            sweeps.heard(from, digest.sent().getOrDefault(region.name(), 0L));
            misses = sweeps.misses(from);
            gap = progress.heard(from, theirs.of(from));
            theirs.counts()
                    .forEach(
                            (owner, sequence) -> {
                                if (!owner.equals(from) && !owner.equals(outbox.self())) {
                                    progress.reportedByOther(owner, sequence);
                                }
                            });
            incomplete = progress.incomplete();
            comparisonDue = !gap && !incomplete && comparisonDue(from, theirs, digest);
        }
        if (misses) {
            askSweeps(from);
        }
        if (gap) {
            replica.lost(List.of(from));
            ask(from);
        } else if (incomplete) {
            ask(from);
        } else if (comparisonDue) {
            compare(from);
        }
    }

    private boolean comparisonDue(String from, VectorClock theirs, PeerMessage.Digest digest) {
        Long fingerprint = digest.fingerprints().get(region.name());
        if (fingerprint == null || fingerprint == records.fingerprints().whole()) {
            mismatches.agrees(from);
            return false;
        }
        return mismatches.differs(from, theirs.equals(progress.held()));
    }

    /** Asks a peer for the parts whose fingerprints differ. */
    private void compare(String peer) {
        PeerMessage.Ask question;
        synchronized (order) {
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
    public void detached() {
        synchronized (order) {
            outbox.retireSequence(own);
        }
    }

    @Override
    public void tick() {
        records.purge(outbox.clock().nanos());
        List<String> overdue;
        synchronized (order) {
            overdue = progress.overdue();
            mismatches.retain(outbox.others());
        }
        if (!overdue.isEmpty()) {
            replica.lost(overdue);
        }
    }

    private void ask(String peer) {
        transfer.ask(peer, question());
    }

    private PeerMessage.Ask question() {
        synchronized (order) {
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
        synchronized (order) {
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
        return records.fingerprint(key, records.of(key));
    }

    @Override
    public VectorClock held() {
        synchronized (order) {
            return progress.held();
        }
    }

    @Override
    public void repair(String peer) {
        compare(peer);
    }
}
